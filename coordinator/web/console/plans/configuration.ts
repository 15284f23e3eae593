import type { ClusterDocument, Diff, Operation } from "api";
import type { Change } from "../parts/action";
import { member, post } from "../parts/api";
import type { Field } from "../parts/form";
import { consents, REASON, started, starter } from "./start";

const ALLOW_ERRORS: Field = {
  name: "allow",
  member: "allow_client_errors",
  label: "Continue even if clients fail",
  type: "checkbox",
};

export const edit = ({ text, number: against }: ClusterDocument): Change => ({
  label: "Change configuration",
  fields: [{ name: "document", label: "cluster.yaml", rows: 16, initial: text, required: true }, ALLOW_ERRORS, REASON],
  plan: async ({ document = "", allow, reason }) => {
    const request = { document, against, accept_scale: true };
    const { preview } = await post<Diff>("/v1/diff", request);
    return {
      preview,
      run: starter({ kind: "apply", ...request, allow_client_errors: Boolean(allow), reason }, preview),
    };
  },
});

export const rollBack = (id: string): Change => ({
  label: "Roll back",
  object: id,
  fields: [ALLOW_ERRORS, REASON],
  plan: async ({ allow, reason }) => {
    const { preview } = await post<Diff>(`${member("plan/operations", id)}/rollback`, {});
    const body = { ...consents(preview), allow_client_errors: Boolean(allow), reason };
    return { preview, run: () => post<Operation>(`${member("operations", id)}/rollback`, body).then(started) };
  },
});

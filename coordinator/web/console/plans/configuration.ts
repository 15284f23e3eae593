import type { ClusterDocument, Diff, Operation } from "api";
import type { Change } from "../parts/action";
import { member, post } from "../parts/api";
import type { Field, Values } from "../parts/form";
import { acceptedEffects, REASON, started, starter } from "./start";

const RISKS = [
  { name: "allow", member: "allow_client_errors", label: "Accept that the named clients fail", type: "checkbox" },
  { name: "lockout", member: "allow_lockout", label: "Accept that the named clients lose access", type: "checkbox" },
] satisfies Field[];

const allowedRisks = (values: Values): string[] => RISKS.filter(({ name }) => values[name]).map(({ member }) => member);

export const edit = ({ text, number: against }: ClusterDocument): Change => ({
  label: "Change configuration",
  fields: [{ name: "document", label: "cluster.yaml", rows: 16, initial: text, required: true }, ...RISKS, REASON],
  plan: async ({ document = "", reason, ...values }) => {
    const request = { document, against, accept_scale: true };
    const { preview } = await post<Diff>("/v1/diff", request);
    const accepted = acceptedEffects(preview, allowedRisks(values));
    return { preview, run: starter({ kind: "apply", ...request, accept_effects: accepted, reason }) };
  },
});

export const rollBack = (id: string): Change => ({
  label: "Roll back",
  object: id,
  fields: [...RISKS, REASON],
  plan: async ({ reason, ...values }) => {
    const { preview } = await post<Diff>(`${member("plan/operations", id)}/rollback`, {});
    const body = { accept_effects: acceptedEffects(preview, allowedRisks(values)), reason };
    return { preview, run: () => post<Operation>(`${member("operations", id)}/rollback`, body).then(started) };
  },
});

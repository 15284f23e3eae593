import type { ClusterDocument, Diff, Operation } from "api";
import type { Change } from "../parts/action";
import { member, post } from "../parts/api";
import type { Field } from "../parts/form";
import { Notes, Steps } from "../parts/layout";
import { Table } from "../parts/table";
import { REASON, starter, watch } from "./start";

const RESTARTS = {
  "": "cannot change while the cluster runs",
  none: "no restart",
  kafka: "brokers restart",
  zookeeper: "ZooKeeper servers restart",
  controller: "controllers restart",
  both: "brokers and controllers restart",
  all: "all nodes restart",
};

const ALLOW_ERRORS: Field = { name: "allow", label: "Continue even if clients fail", type: "checkbox" };

export const edit = ({ text, number: against }: ClusterDocument): Change => ({
  label: "Change configuration",
  fields: [{ name: "document", label: "cluster.yaml", rows: 16, initial: text, required: true }, ALLOW_ERRORS, REASON],
  preview: async ({ document = "", allow, reason }) => {
    const diff = await post<Diff>("/v1/diff", { document, against });
    const { changes, refused, notes = [], steps = [], warnings = [], restarted_nodes: restarted = [] } = diff;
    const { client_errors: cutOff = [], irreversible } = diff;
    const loses = changes.some((change) => change.may_lose_records);
    const restarts = `${plural(restarted.length, "node")} will restart, a few at a time: ${restarted.join(", ")}.`;
    return {
      summary: (
        <>
          <Table
            rows={changes}
            columns={[
              ["Change", (change) => change.what],
              ["Effect", (change) => RESTARTS[change.restarts_controllers ? "both" : change.restarts]],
            ]}
          />
          <Steps of={steps} />
          <Notes of={[...notes, restarted.length > 0 && restarts]} />
        </>
      ),
      warnings: [
        ...(diff.validation_warnings ?? []),
        ...warnings,
        ...(allow ? cutOff : []),
        irreversible,
        loses && "This change can cause records to be lost.",
        ...changes.flatMap(({ cuts_off = [] }) =>
          cuts_off.map((listener) => `Clients of ${listener} will be disconnected until they are reconfigured.`),
        ),
      ],
      refusals: [
        ...refused,
        ...(diff.not_installed ?? []),
        ...(allow ? [] : cutOff.map((line) => `${line} (or select "${ALLOW_ERRORS.label}")`)),
        ...changes
          .filter((change) => change.less_secure)
          .map(
            ({ key }) => `the change of ${key} weakens security, so it needs \`ballast apply --allow-less-security\``,
          ),
        ...(changes.length ? [] : ["there are no changes"]),
      ],
      mustType: loses || irreversible ? "yes" : undefined,
      run: starter({
        kind: "apply",
        document,
        against,
        accept_loss: loses,
        accept_irreversible: Boolean(irreversible),
        allow_client_errors: Boolean(allow),
        reason,
      }),
    };
  },
});

export const rollBack = (id: string): Change => ({
  label: "Roll back",
  fields: [
    { name: "loss", label: "Continue even if the earlier configuration can lose records", type: "checkbox" },
    ALLOW_ERRORS,
  ],
  preview: ({ loss, allow }) => ({
    summary: `This restores the cluster configuration from before ${id}, and restarts nodes if that is necessary.`,
    mustType: loss && "yes",
    run: () =>
      post<Operation>(`${member("operations", id)}/rollback`, {
        accept_loss: Boolean(loss),
        allow_client_errors: Boolean(allow),
      }).then(watch),
  }),
});

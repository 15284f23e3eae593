// One route plans all operations that have stages.
import type { KraftMigrationRequest, OperationRequest, RotateCaRequest, ScaleRequest, StagedPlan } from "api";
import type { Change, Preview } from "../parts/action";
import { post } from "../parts/api";
import { Facts, Notes, Steps } from "../parts/layout";
import { hasZooKeeper, REASON, roles, starter } from "./start";

type Details = {
  warnings?: string[];
  warning?: string;
  next?: string;
  partitions?: string;
  changes?: { key: string; old: number; new: number }[];
};

const clusterName = (): string => latest.snapshot?.health.cluster ?? "yes";

/** `danger` names a risk that the plan does not. Accepting the loss of records is left to the CLI. */
async function previewStages(request: OperationRequest, danger?: string): Promise<Preview> {
  const plan = await post<StagedPlan>("/v1/plan/operation", request);
  const { goal, stages, refusal, blocked_by, irreversible } = plan;
  const details: Details = plan.details ?? {};
  const risk = irreversible ?? danger ?? (goal.leaving.length > 0 && "This removes nodes from the cluster.");
  return {
    summary: (
      <>
        <Facts of={{ "Nodes to add": goal.joining.join(", "), "Nodes to remove": goal.leaving.join(", ") }} />
        <Notes
          of={[
            details.partitions,
            ...(details.changes ?? []).map((change) => `${change.key}: ${change.old} → ${change.new}`),
          ]}
        />
        <Steps of={stages.map((stage) => stage.summary)} />
      </>
    ),
    warnings: [
      ...(details.warnings ?? []),
      details.warning,
      details.next && `Next step: ${details.next}`,
      !refusal && risk,
    ],
    refusals: [refusal?.message, blocked_by && `${blocked_by} has not finished`].flatMap((why) => why || []),
    mustType: risk ? clusterName() : undefined,
    run: starter(irreversible ? ({ ...request, accept_irreversible: true } as OperationRequest) : request),
  };
}

const migration: Change = {
  label: "KRaft migration",
  fields: [{ name: "goal", label: "Step", choices: ["kraft", "revert", "finalize"] }, REASON],
  preview: ({ goal, reason }) =>
    previewStages({ kind: "kraft-migration", goal: goal as KraftMigrationRequest["goal"], reason }),
};

export const stagedChanges = (): Change[] => [
  {
    label: "Scale",
    fields: [
      { name: "role", label: "Role", choices: roles() },
      { name: "replicas", label: "Desired number of nodes", type: "number", required: true },
      REASON,
    ],
    preview: ({ role, replicas, reason }) =>
      previewStages({ kind: "scale", role: role as ScaleRequest["role"], replicas: Number(replicas), reason }),
  },
  {
    label: "Empty log directory",
    fields: [{ name: "directory", label: "Path of the log directory", required: true }, REASON],
    preview: ({ directory = "", reason }) => previewStages({ kind: "empty-log-dir", log_dir: directory, reason }),
  },
  {
    label: "Finalize upgrade",
    preview: () => previewStages({ kind: "finalize-upgrade" }),
  },
  ...(hasZooKeeper() ? [migration] : []),
];

export const ROTATIONS: Change[] = [
  { label: "Rotate certificates", preview: () => previewStages({ kind: "rotate-certificates" }) },
  {
    label: "Rotate CA",
    fields: [{ name: "step", label: "Step", choices: ["trust", "sign", "forget"] }],
    preview: ({ step }) =>
      previewStages(
        { kind: "rotate-ca", step: step as RotateCaRequest["step"] },
        step === "trust"
          ? undefined
          : "Clients that do not have the new CA and their new certificate will be disconnected.",
      ),
  },
  { label: "Rotate replication password", preview: () => previewStages({ kind: "rotate-password" }) },
];

export const replaceNode = (node: string): Change => ({
  label: "Replace",
  preview: () =>
    previewStages(
      { kind: "replace-node", node },
      `Use this after ${node} has lost a disk. It erases nothing: the node keeps what is on its disks, and copies what is missing from the other nodes.`,
    ),
});

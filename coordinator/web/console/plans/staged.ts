// One route plans all operations that have stages.
import type { KraftMigrationRequest, OperationRequest, ScaleRequest, StagedPlan } from "api";
import type { Change, Plan } from "../parts/action";
import { post } from "../parts/api";
import { hasZooKeeper, REASON, roles, starter } from "./start";

/** Accepting the loss of records is left to the CLI. */
async function planStages(request: OperationRequest): Promise<Plan> {
  const { preview, goal } = await post<StagedPlan>("/v1/plan/operation", request);
  // The request names the step that was previewed, so that it cannot start the next one.
  const planned = request.kind === "rotate-ca" ? ({ ...request, step: goal.step } as OperationRequest) : request;
  const isRisky =
    preview?.confirmation || goal.leaving.length || goal.step === "sign" || request.kind === "replace-node";
  return { preview, mustType: isRisky ? latest.snapshot?.health.cluster : undefined, run: starter(planned, preview) };
}

const migration: Change = {
  label: "KRaft migration",
  fields: [{ name: "goal", label: "Step", choices: ["kraft", "revert", "finalize"] }, REASON],
  plan: ({ goal, reason }) =>
    planStages({ kind: "kraft-migration", goal: goal as KraftMigrationRequest["goal"], reason }),
};

export const stagedChanges = (): Change[] => [
  {
    label: "Scale",
    fields: [
      { name: "role", label: "Role", choices: roles() },
      { name: "replicas", label: "Desired number of nodes", type: "number", required: true },
      REASON,
    ],
    plan: ({ role, replicas, reason }) =>
      planStages({ kind: "scale", role: role as ScaleRequest["role"], replicas: Number(replicas), reason }),
  },
  {
    label: "Empty log directory",
    fields: [{ name: "directory", member: "log_dir", label: "Path of the log directory", required: true }, REASON],
    plan: ({ directory = "", reason }) => planStages({ kind: "empty-log-dir", log_dir: directory, reason }),
  },
  { label: "Finalize upgrade", plan: () => planStages({ kind: "finalize-upgrade" }) },
  ...(hasZooKeeper() ? [migration] : []),
];

export const ROTATIONS: Change[] = [
  { label: "Rotate certificates", plan: () => planStages({ kind: "rotate-certificates" }) },
  { label: "Rotate CA", plan: () => planStages({ kind: "rotate-ca" }) },
  { label: "Rotate replication password", plan: () => planStages({ kind: "rotate-password" }) },
];

export const replaceNode = (node: string): Change => ({
  label: "Replace",
  object: node,
  plan: () => planStages({ kind: "replace-node", node }),
});

import type { Operation, PlanRequest, PreviewAnswer } from "api";
import type { Change, Plan } from "../parts/action";
import { member, post } from "../parts/api";
import { namesOf } from "../parts/form";
import { REASON, roles, starter } from "./start";

async function planRoll(request: PlanRequest, reason?: string): Promise<Plan> {
  const { preview } = await post<PreviewAnswer>("/v1/plan", request);
  return { preview, run: starter({ ...request, reason }) };
}

export const roll = (): Change => ({
  label: "Rolling restart",
  fields: [
    { name: "role", label: "Role", choices: ["all", ...roles()] },
    { name: "nodes", label: "Nodes", hint: "all nodes of the role" },
    REASON,
    { name: "serial", label: "Restart one node at a time", type: "checkbox" },
  ],
  plan: ({ role, nodes, serial, reason }) =>
    planRoll(
      { kind: "roll", role: role as PlanRequest["role"], nodes: namesOf(nodes), max_parallel: serial ? 1 : "auto" },
      reason,
    ),
});

export const restartNode = (node: string): Change => ({
  label: "Restart",
  object: node,
  plan: () => planRoll({ kind: "roll", nodes: [node] }),
});

export const drain = (node: string): Change => ({
  label: "Drain",
  object: node,
  plan: async () => ({
    ...(await post<PreviewAnswer>("/v1/plan/drain", { nodes: [node] })),
    run: starter({ kind: "drain", nodes: [node] }),
  }),
});

const STEERING = { pause: "Pause", resume: "Resume", cancel: "Cancel" };

export const steer = ({ id, code }: Operation, event: keyof typeof STEERING): Change => ({
  label: code === "DRAINED" ? "Undrain" : STEERING[event],
  object: id,
  plan: async () => ({
    ...(await post<PreviewAnswer>(`${member("plan/operations", id)}/${event}`, {})),
    run: () => post(`${member("operations", id)}/${event}`, {}).then(() => ({})),
  }),
});

import type { Operation, Plan, PlanRequest } from "api";
import type { Change, Preview } from "../parts/action";
import { member, post } from "../parts/api";
import { namesOf } from "../parts/form";
import { duration, Steps } from "../parts/layout";
import { messagesOf, REASON, roles, starter } from "./start";

async function previewRoll(request: PlanRequest, reason?: string): Promise<Preview> {
  const { batches, refused, costs, expected_seconds, not_checked } = await post<Plan>("/v1/plan", request);
  const nodes = batches.flatMap((batch) => batch.nodes);
  return {
    summary: batches.length > 0 && (
      <>
        <p>
          This restarts {plural(nodes.length, "node")} in about {duration(expected_seconds)}. Each batch waits until the
          previous one has recovered.
        </p>
        <Steps of={batches.map((batch) => `${batch.nodes.join(", ")}: ${batch.why}`)} />
      </>
    ),
    warnings: [...messagesOf(costs), not_checked && `Not checked: ${not_checked}`],
    refusals: messagesOf(refused),
    run: starter({ ...request, reason }),
  };
}

export const roll = (): Change => ({
  label: "Rolling restart",
  fields: [
    { name: "role", label: "Role", choices: ["all", ...roles()] },
    { name: "nodes", label: "Nodes", hint: "all nodes of the role" },
    REASON,
    { name: "serial", label: "Restart one node at a time", type: "checkbox" },
  ],
  preview: ({ role, nodes, serial, reason }) =>
    previewRoll(
      { kind: "roll", role: role as PlanRequest["role"], nodes: namesOf(nodes), max_parallel: serial ? 1 : "auto" },
      reason,
    ),
});

export const restartNode = (node: string): Change => ({
  label: "Restart",
  preview: () => previewRoll({ kind: "roll", nodes: [node] }),
});

export const drain = (node: string): Change => ({
  label: "Drain",
  preview: () => ({
    summary: `This moves the leadership away from ${node}, which keeps running and keeps its replicas. It stays drained until you undrain it.`,
    run: starter({ kind: "drain", nodes: [node] }),
  }),
});

const STEERING = {
  pause: ["Pause", "The operation finishes its current step and then waits."],
  resume: ["Resume", "The operation continues, with the same safety checks."],
  cancel: ["Cancel", "The operation ends as soon as that is safe. Finished steps are not undone."],
};

export const steer = ({ id, code }: Operation, event: keyof typeof STEERING): Change => ({
  label: code === "DRAINED" ? "Undrain" : `${STEERING[event][0]} ${id}`,
  preview: () => ({
    summary: code === "DRAINED" ? "This returns the leadership to the broker." : STEERING[event][1],
    run: () => post(`${member("operations", id)}/${event}`, {}),
  }),
});

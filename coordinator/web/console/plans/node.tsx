import type { MayStop, Operation, Operations, PreviewAnswer } from "api";
import type { VNode } from "preact";
import type { Change, Outcome } from "../parts/action";
import { member, post, url, useResource } from "../parts/api";
import { toned } from "../parts/layout";
import { steer } from "./restart";
import { REASON } from "./start";

const mayStop = (node: string): string => url("/v1/may-stop", { node });
const command = (node: string, verb: string, reason = "requested from the dashboard"): Promise<Outcome> =>
  post(`${member("nodes", node)}/${verb}`, { reason });

export function StopVerdict({ node }: { node: string }): VNode | null {
  const { data, error } = useResource<MayStop>(mayStop(node));
  if (error || data?.answer === "unknown") return toned("unknown", "Not known to be safe to stop");
  if (!data) return null;
  const codes = [...new Set(data.blockers.map(({ code }) => code))].join(", ");
  return data.answer === "yes" ? toned("good", "Safe to stop") : toned("bad", `Not safe to stop (${codes})`);
}

export const stopNode = (node: string): Change => ({
  label: "Stop",
  object: node,
  fields: [REASON],
  plan: async ({ reason }) => ({
    preview: (await post<PreviewAnswer>("/v1/stop-reservations", { nodes: [node], dry_run: true })).preview,
    run: () => command(node, "stop", reason),
  }),
});

export const startNode = (node: string): Change => ({
  label: "Start",
  object: node,
  plan: async () => ({
    ...(await post<PreviewAnswer>("/v1/plan/start", { nodes: [node] })),
    run: () => command(node, "start"),
  }),
});

export const undrain = (node: string): Change => ({
  label: "Undrain",
  object: node,
  plan: async () => {
    const { operations } = await ask<Operations>("/v1/operations");
    for (const { id, kind, ended } of operations) {
      if (kind !== "drain" || ended) continue;
      const drain = await ask<Operation>(member("operations", id));
      if (drain.options.nodes.includes(node))
        return steer(drain, drain.code === "DRAINED" ? "resume" : "cancel").plan({});
    }
    throw new Error(`${node} has no unfinished drain.`);
  },
});

import type { MayStop, Operation, Operations, StopVerdict as Verdict } from "api";
import type { VNode } from "preact";
import type { Change } from "../parts/action";
import { member, post, url, useResource } from "../parts/api";
import { toned } from "../parts/layout";
import { steer } from "./restart";
import { messagesOf, REASON } from "./start";

const mayStop = (node: string): string => url("/v1/may-stop", { node });
const command = (node: string, verb: string, reason = "requested from the dashboard"): Promise<unknown> =>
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
  fields: [REASON],
  preview: async ({ reason }) => {
    const [{ may_stop, harmless }, { operations }] = await Promise.all([
      post<Verdict>("/v1/stop-reservations", { nodes: [node], dry_run: true }),
      ask<Operations>("/v1/operations"),
    ]);
    const running = operations.filter(({ state }) => !harmless && ["RUNNING", "PAUSING", "CANCELLING"].includes(state));
    return {
      summary: `This shuts ${node} down gracefully. It keeps its data, and stays stopped until somebody starts it.`,
      refusals: [
        ...messagesOf(may_stop.blockers),
        ...running.map(({ id }) => `${id} is running; let it finish or pause it first`),
      ],
      run: () => command(node, "stop", reason),
    };
  },
});

export const startNode = (node: string, isOnHold: boolean): Change => ({
  label: "Start",
  preview: () => ({
    summary: `This starts ${node} with the data on its disks, if its pre-start checks pass.`,
    refusals: isOnHold ? [`it is on hold; run \`ballast node release ${node}\``] : [],
    run: () => command(node, "start"),
  }),
});

export const undrain = (node: string): Change => ({
  label: "Undrain",
  preview: async () => {
    const { operations } = await ask<Operations>("/v1/operations");
    for (const { id, kind, ended } of operations) {
      if (kind !== "drain" || ended) continue;
      const drain = await ask<Operation>(member("operations", id));
      if (drain.options.nodes.includes(node))
        return steer(drain, drain.code === "DRAINED" ? "resume" : "cancel").preview({});
    }
    throw new Error(`${node} has no unfinished drain.`);
  },
});

import type { RebalanceOptions, RebalancePlan, TopicDescription } from "api";
import type { Change } from "../parts/action";
import { post } from "../parts/api";
import { namesOf, numberOf } from "../parts/form";
import { acceptedEffects, REASON, starter } from "./start";

/** Without a topic, the whole cluster is rebalanced. */
export const rebalance = (topic?: TopicDescription): Change => ({
  label: "Rebalance",
  object: topic?.name,
  fields: [
    topic
      ? {
          name: "replicas",
          label: "Replication factor",
          type: "number",
          initial: topic.replication_factor,
          required: true,
        }
      : { name: "leave", label: "Brokers to empty", hint: "none" },
    {
      name: "moves",
      label: "Move",
      choices: ["replicas and leaders", "only leaders", ...(topic ? [] : ["between disks"])],
    },
    { name: "throttle", label: "Throttle in MiB/s per broker", type: "number", step: "any", hint: "automatic" },
    REASON,
  ],
  plan: async ({ replicas, leave, moves, throttle, reason }) => {
    const options: RebalanceOptions = {
      topic: topic?.name,
      replicas: numberOf(replicas),
      leave: namesOf(leave),
      leaders: moves === "only leaders",
      disks: moves === "between disks",
    };
    const request = { ...options, throttle: throttle ? Math.round(Number(throttle) * 2 ** 20) : ("auto" as const) };
    const { preview } = await post<RebalancePlan>("/v1/plan/rebalance", request);
    const accepted = acceptedEffects(preview);
    return { preview, run: starter({ kind: "rebalance", ...request, accept_effects: accepted, reason }) };
  },
});

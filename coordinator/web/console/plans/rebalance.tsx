import type { BrokerLoad, RebalanceOptions, RebalancePlan, TopicDescription } from "api";
import type { VNode } from "preact";
import type { Change } from "../parts/action";
import { post } from "../parts/api";
import { namesOf, numberOf } from "../parts/form";
import { bytes, count, type Format, rate } from "../parts/layout";
import { type Column, Table } from "../parts/table";
import { messagesOf, REASON, starter } from "./start";

type Broker = NonNullable<RebalancePlan["brokers"]>[number];

function LoadTable({ brokers }: { brokers: Broker[] }): VNode {
  const column = (title: string, key: keyof BrokerLoad, format: Format): Column<Broker> => {
    const most = Math.max(1, ...brokers.flatMap(({ before, after }) => [before[key] ?? 0, after[key] ?? 0]));
    return [
      title,
      ({ before, after }) => (
        <div class="load">
          {format(before[key])} → {format(after[key])}
          <progress class="quiet" aria-label="before" max={most} value={before[key] ?? 0} />
          <progress class="busy" aria-label="after" max={most} value={after[key] ?? 0} />
        </div>
      ),
    ];
  };
  return (
    <Table
      rows={brokers}
      columns={[
        ["Before → after", ({ node }) => node],
        column("Data", "bytes", bytes),
        column("Leaders", "leaders", count),
        column("Traffic", "traffic", rate),
      ]}
    />
  );
}

/** Without a topic, the whole cluster is rebalanced. */
export const rebalance = (topic?: TopicDescription): Change => ({
  label: "Rebalance",
  fields: [
    topic
      ? { name: "replicas", label: "Replication factor", type: "number", hint: `${topic.replication_factor}` }
      : { name: "leave", label: "Brokers to empty", hint: "none" },
    {
      name: "moves",
      label: "Move",
      choices: ["replicas and leaders", "only leaders", ...(topic ? [] : ["between disks"])],
    },
    { name: "throttle", label: "Throttle in MiB/s per broker", type: "number", hint: "automatic" },
    REASON,
  ],
  preview: async ({ replicas, leave, moves, throttle, reason }) => {
    const options: RebalanceOptions = {
      topic: topic?.name,
      replicas: numberOf(replicas),
      leave: namesOf(leave),
      leaders: moves === "only leaders",
      disks: moves === "between disks",
    };
    const plan = await post<RebalancePlan>("/v1/plan/rebalance", options);
    const moved = plan.partitions.length + (plan.on_disks?.length ?? 0);
    const deletesReplicas = Number(replicas) < (topic?.replication_factor ?? 0);
    return {
      summary: (
        <>
          <p>
            This reassigns {plural(moved, "partition")} and copies {bytes(plan.bytes)}.
          </p>
          <LoadTable brokers={plan.brokers ?? []} />
        </>
      ),
      warnings: [
        ...messagesOf(plan.warnings),
        deletesReplicas && "Replicas will be deleted.",
        plan.later > 0 && `Further rounds move ${count(plan.later)} more.`,
      ],
      refusals:
        moved || plan.refused.length || options.leaders ? messagesOf(plan.refused) : ["there is nothing to move"],
      mustType: deletesReplicas ? "yes" : undefined,
      run: starter({
        kind: "rebalance",
        ...options,
        accept_fewer_replicas: deletesReplicas,
        throttle: throttle ? Number(throttle) * 2 ** 20 : "auto",
        reason,
      }),
    };
  },
});

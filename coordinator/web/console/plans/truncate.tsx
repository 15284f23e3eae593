import type { Truncation, TruncationPlanRequest } from "api";
import type { Change } from "../parts/action";
import { member, post } from "../parts/api";
import { numberOf } from "../parts/form";
import { bytes, count, Facts, Notes } from "../parts/layout";
import { Table } from "../parts/table";

export const truncateTopic = (name: string): Change => ({
  label: "Delete records",
  fields: [
    { name: "time", label: "Only before this local time", type: "datetime-local" },
    { name: "offset", label: "Or only before this offset", type: "number", hint: "all records" },
    { name: "partition", label: "Partition", type: "number", hint: "all partitions" },
  ],
  preview: async ({ time, offset, partition }) => {
    const request: TruncationPlanRequest = {
      partition: numberOf(partition),
      before_offset: numberOf(offset),
      before_timestamp: time ? Date.parse(time) : undefined,
    };
    if (Object.values(request).some(Number.isNaN)) throw new Error("The time is not valid.");
    const plan = await post<Truncation>(`${member("plan/topics", name)}/truncate`, request);
    const { offsets, effects, groups = [], warnings, space } = plan;
    if (!offsets.length) throw new Error(["There are no records to delete", ...warnings].join("; ").concat("."));
    return {
      summary: (
        <>
          <Facts
            of={{
              "Records to delete": `at most ${count(plan.records)}`,
              "Size in all replicas": plan.bytes === null ? "unknown" : `about ${bytes(plan.bytes)}`,
              Partitions: offsets.length,
            }}
          />
          <Table
            rows={groups}
            step={5}
            empty="No group was found that has yet to read these records."
            columns={[
              ["Group that has not read them", (group) => group.name],
              ["Misses at most", (group) => count(group.unread), "number"],
            ]}
          />
          <Notes tone="quiet" of={[space]} />
        </>
      ),
      warnings: [...warnings, "This cannot be undone. Records that arrive after this preview are kept."],
      mustType: name,
      run: () => post(`${member("topics", name)}/truncate`, { offsets, accept_effects: effects.map(({ id }) => id) }),
      done: `The records were deleted. ${space}`,
    };
  },
});

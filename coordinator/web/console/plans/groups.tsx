import type { GroupDeletion, GroupReset } from "api";
import type { Change } from "../parts/action";
import { post, remove } from "../parts/api";
import { namesOf, numberOf } from "../parts/form";
import { type Content, count, toned } from "../parts/layout";
import { link } from "../parts/route";
import { markDeleted, Table } from "../parts/table";

// A group ID can be empty, very long, or impossible to type.
const confirmationOf = (group: string): string => (/^[ -~]{1,100}$/.test(group) ? group : "yes");

export const resetOffsets = (group: string): Change => ({
  label: "Reset offsets",
  fields: [
    { name: "to", label: "Reset to", choices: ["earliest", "latest", "offset", "shift", "timestamp"] },
    { name: "number", label: "Offset or shift", type: "number" },
    { name: "time", label: "Timestamp in local time", type: "datetime-local" },
    { name: "topics", label: "Topics", hint: "all topics of the group" },
  ],
  preview: async ({ to, number, time, topics }) => {
    const takesNumber = to === "offset" || to === "shift";
    if (takesNumber !== Boolean(number))
      throw new Error('Enter a number if, and only if, you reset to "offset" or "shift".');
    if ((to === "timestamp") !== Boolean(time))
      throw new Error('Enter a time if, and only if, you reset to "timestamp".');
    const value = time ? Date.parse(time) : numberOf(number);
    const { partitions, warnings } = await post<GroupReset>("/v1/plan/group/reset", {
      group,
      to,
      value,
      topics: namesOf(topics),
    });
    return {
      summary: (
        <Table
          rows={partitions}
          step={10}
          columns={[
            ["Partition", (row) => `${row.topic}-${row.partition}`],
            ["Offset", (row) => count(row.from), "number"],
            ["New offset", (row) => count(row.to), "number"],
            ["Effect", (row) => effectOf(row.to - (row.from_in_log ?? row.from ?? row.to))],
          ]}
        />
      ),
      warnings,
      mustType: confirmationOf(group),
      run: () => post("/v1/group/reset", { group, partitions }),
    };
  },
});

function effectOf(shift: number): Content {
  if (shift === 0) return "–";
  return shift > 0 ? toned("warn", `skips ${count(shift)}`) : `reads ${count(-shift)} again`;
}

export const deleteGroup = (group: string): Change => ({
  label: "Delete group",
  preview: async () => {
    const plan = await post<GroupDeletion>("/v1/plan/group/delete", { group });
    return {
      summary: `This deletes the group and its offsets in ${plural(plan.partition_count, "partition")}. It cannot be undone.`,
      mustType: confirmationOf(group),
      run: () => remove("/v1/group", { group, confirm: group }).then(() => markDeleted("/v1/usage/groups", group)),
      done: "The group was deleted.",
      next: link("groups"),
    };
  },
});

import type { GroupDeletion, GroupReset } from "api";
import type { Change } from "../parts/action";
import { post, remove } from "../parts/api";
import { numberOf } from "../parts/form";
import { link } from "../parts/route";
import { markDeleted } from "../parts/table";

// A group ID can be empty, very long, or impossible to type.
const confirmationOf = (group: string): string => (/^[ -~]{1,100}$/.test(group) ? group : "yes");

/** Splits at blanks and commas, except at the commas between the partitions of "orders:0,2". */
const topicsOf = (text?: string): string[] | undefined =>
  text?.match(/[^\s,:]+:\s*\d+(\s*,\s*\d+)*(?![^\s,])|[^\s,]+/g)?.map((topic) => topic.replace(/\s/g, ""));

export const resetOffsets = (group: string): Change => ({
  label: "Reset offsets",
  object: group,
  fields: [
    { name: "to", label: "Reset to", choices: ["earliest", "latest", "offset", "shift", "timestamp"] },
    { name: "number", member: "value", label: "Offset or shift", type: "number" },
    { name: "time", label: "Timestamp in local time", type: "datetime-local" },
    { name: "topics", label: "Topics", hint: "empty for all topics, or orders:0,2" },
  ],
  plan: async ({ to, number, time, topics }) => {
    const takesNumber = to === "offset" || to === "shift";
    if (takesNumber !== Boolean(number))
      throw new Error('Enter a number if, and only if, you reset to "offset" or "shift".');
    if ((to === "timestamp") !== Boolean(time))
      throw new Error('Enter a time if, and only if, you reset to "timestamp".');
    const request = { group, to, value: time ? Date.parse(time) : numberOf(number), topics: topicsOf(topics) };
    const { preview, partitions } = await post<GroupReset>("/v1/plan/group/reset", request);
    return { preview, mustType: confirmationOf(group), run: () => post("/v1/group/reset", { group, partitions }) };
  },
});

export const deleteGroup = (group: string): Change => ({
  label: "Delete group",
  object: group,
  plan: async () => ({
    preview: (await post<GroupDeletion>("/v1/plan/group/delete", { group })).preview,
    mustType: confirmationOf(group),
    run: async () => {
      await remove("/v1/group", { group, confirm: group });
      markDeleted("/v1/usage/groups", group);
      return { done: "The group was deleted.", next: link("groups") };
    },
  }),
});

import type { Truncation, TruncationPlanRequest } from "api";
import type { Change } from "../parts/action";
import { member, post } from "../parts/api";
import { numberOf } from "../parts/form";
import { effectIds } from "./start";

export const truncateTopic = (name: string): Change => ({
  label: "Delete records",
  object: name,
  fields: [
    { name: "time", member: "before_timestamp", label: "Only before this local time", type: "datetime-local" },
    {
      name: "offset",
      member: "before_offset",
      label: "Or only before this offset",
      type: "number",
      hint: "all records",
    },
    { name: "partition", label: "Partition", type: "number", hint: "all partitions" },
  ],
  plan: async ({ time, offset, partition }) => {
    const request: TruncationPlanRequest = {
      partition: numberOf(partition),
      before_offset: numberOf(offset),
      before_timestamp: time ? Date.parse(time) : undefined,
    };
    if (Object.values(request).some(Number.isNaN)) throw new Error("The time is not valid.");
    const { preview, offsets, effects, space } = await post<Truncation>(
      `${member("plan/topics", name)}/truncate`,
      request,
    );
    return {
      preview,
      mustType: name,
      run: async () => {
        await post(`${member("topics", name)}/truncate`, { offsets, accept_effects: effectIds(effects) });
        return { done: `The records were deleted. ${space}` };
      },
    };
  },
});

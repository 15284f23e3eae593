import type { TopicAlteration, TopicAlterRequest, TopicCreated, TopicCreateRequest, TopicDescription } from "api";
import type { Change } from "../parts/action";
import { member, post, remove } from "../parts/api";
import { type Field, numberOf, propertiesOf } from "../parts/form";
import { Notes } from "../parts/layout";
import { link } from "../parts/route";
import { withUnit } from "../parts/settings";
import { markDeleted } from "../parts/table";

const COMMON_KEYS = [
  "cleanup.policy",
  "compression.type",
  "delete.retention.ms",
  "max.message.bytes",
  "message.timestamp.type",
  "min.compaction.lag.ms",
  "min.insync.replicas",
  "retention.bytes",
  "retention.ms",
  "segment.bytes",
  "segment.ms",
];

const CONFIG: Field = {
  name: "config",
  label: "Configuration, with one key=value in each line. Values such as 7d and 10GiB work.",
  rows: 5,
  hint: "retention.ms=7d",
  keys: Object.fromEntries(COMMON_KEYS.map((key) => [key, ""])),
};

export const createTopic: Change = {
  label: "Create topic",
  fields: [
    { name: "name", label: "Name", required: true },
    { name: "partitions", label: "Partitions", type: "number", hint: "default" },
    { name: "replicas", label: "Replication factor", type: "number", hint: "default" },
    CONFIG,
  ],
  preview: async ({ name = "", partitions, replicas, config }) => {
    const request: TopicCreateRequest = {
      name: name.trim(),
      partitions: numberOf(partitions),
      replication_factor: numberOf(replicas),
      config: propertiesOf(config),
    };
    const { warnings } = await post<TopicCreated>("/v1/plan/topics", request);
    return {
      warnings,
      summary: `This creates the topic ${request.name}. You can add partitions later, but you cannot remove any.`,
      run: () => post("/v1/topics", request),
      next: link("topics", { name: request.name }),
    };
  },
};

export const alterTopic = ({ name, config, partition_count, settings = [] }: TopicDescription): Change => ({
  label: "Alter topic",
  fields: [
    { name: "partitions", label: "Partitions", type: "number", initial: partition_count },
    {
      ...CONFIG,
      keys: Object.fromEntries(settings.map((one) => [one.name, withUnit(one)])),
      initial: Object.entries(config)
        .map((entry) => `${entry.join("=")}\n`)
        .join(""),
    },
  ],
  preview: async (values) => {
    const wanted = propertiesOf(values.config);
    const partitions = numberOf(values.partitions);
    // Only the edits are sent, so somebody else's change of another key is kept.
    const request: TopicAlterRequest = {
      partitions: partitions === partition_count ? undefined : partitions,
      config: Object.fromEntries(Object.entries(wanted).filter(([key, value]) => config[key] !== value)),
      unset: Object.keys(config).filter((key) => !(key in wanted)),
    };
    const plan = await post<TopicAlteration>(`${member("plan/topics", name)}/alter`, request);
    const { summary, losses, warnings, effects = [] } = plan;
    return {
      summary: <Notes of={summary} />,
      warnings: [...losses, ...warnings],
      mustType: effects.some(({ kind, needs_consent }) => needs_consent || kind !== "warning") ? name : undefined,
      run: () => post(`${member("topics", name)}/alter`, { ...request, accept_effects: effects.map(({ id }) => id) }),
    };
  },
});

export const deleteTopic = (name: string): Change => ({
  label: "Delete topic",
  preview: async () => {
    const { id } = await ask<TopicDescription>(member("topics", name));
    return {
      summary: `This deletes the topic ${name} and all its records. It cannot be undone.`,
      mustType: name,
      run: () =>
        remove(member("topics", name), { confirm: name, id }).then((answer) => {
          markDeleted("/v1/usage/topics", name);
          return answer;
        }),
      done: `The topic ${name} was deleted.`,
      next: link("topics"),
    };
  },
});

import type {
  TopicAlteration,
  TopicAlterRequest,
  TopicCreated,
  TopicCreateRequest,
  TopicDeleted,
  TopicDeletionPlan,
  TopicDescription,
} from "api";
import type { Change } from "../parts/action";
import { member, post, remove } from "../parts/api";
import { type Field, numberOf, propertiesOf } from "../parts/form";
import { link } from "../parts/route";
import { withUnit } from "../parts/settings";
import { markDeleted } from "../parts/table";
import { effectIds } from "./start";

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
  label: "Settings",
  rows: 5,
  hint: "one in each line, such as retention.ms=7d or segment.bytes=1GiB",
  keys: Object.fromEntries(COMMON_KEYS.map((key) => [key, ""])),
};

export const createTopic: Change = {
  label: "Create topic",
  fields: [
    { name: "name", label: "Name", required: true },
    { name: "partitions", label: "Partitions", type: "number", hint: "default" },
    { name: "replicas", member: "replication_factor", label: "Replication factor", type: "number", hint: "default" },
    CONFIG,
  ],
  plan: async ({ name = "", partitions, replicas, config }) => {
    const request: TopicCreateRequest = {
      name,
      partitions: numberOf(partitions),
      replication_factor: numberOf(replicas),
      config: propertiesOf(config),
    };
    return {
      preview: (await post<TopicCreated>("/v1/plan/topics", request)).preview,
      run: async () => {
        const { warnings } = await post<TopicCreated>("/v1/topics", request);
        return { warnings, next: link("topics", { name }) };
      },
    };
  },
};

export const alterTopic = ({ name, config, partition_count, settings = [] }: TopicDescription): Change => ({
  label: "Alter topic",
  object: name,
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
  plan: async (values) => {
    const wanted = propertiesOf(values.config);
    const partitions = numberOf(values.partitions);
    // Only the edits are sent, so somebody else's change of another key is kept.
    const request: TopicAlterRequest = {
      partitions: partitions === partition_count ? undefined : partitions,
      config: Object.fromEntries(Object.entries(wanted).filter(([key, value]) => config[key] !== value)),
      unset: Object.keys(config).filter((key) => !(key in wanted)),
    };
    const { preview, effects } = await post<TopicAlteration>(`${member("plan/topics", name)}/alter`, request);
    return {
      preview,
      mustType: preview?.confirmation && name,
      run: () => post(`${member("topics", name)}/alter`, { ...request, accept_effects: effectIds(effects) }),
    };
  },
});

export const deleteTopic = (name: string): Change => ({
  label: "Delete topic",
  object: name,
  plan: async () => {
    const { preview, id } = await post<TopicDeletionPlan>(`${member("plan/topics", name)}/delete`, {});
    return {
      preview,
      mustType: name,
      run: async () => {
        const { warnings } = await remove<TopicDeleted>(member("topics", name), { confirm: name, id });
        markDeleted("/v1/usage/topics", name);
        return { warnings, done: `The topic ${name} was deleted.`, next: link("topics") };
      },
    };
  },
});

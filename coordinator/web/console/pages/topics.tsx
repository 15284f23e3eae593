import type {
  TopicAlteration,
  TopicAlterRequest,
  TopicCreated,
  TopicCreateRequest,
  TopicDescription,
  TopicUsage,
  TopicUsages,
} from "api";
import type { VNode } from "preact";
import { Action, type Change } from "../parts/action";
import { member, post, remove, url, useResource } from "../parts/api";
import { type Field, numberOf, propertiesOf } from "../parts/form";
import { bytes, type Content, count, Facts, Loaded, Notes, rate, Section, toned } from "../parts/layout";
import { currentRoute, link, setQuery } from "../parts/route";
import { RemoteTable, Table } from "../parts/table";
import { rebalance } from "../plans/rebalance";
import { GroupTable } from "./groups";

const CONFIG: Field = {
  name: "config",
  label: "Configuration, with one key=value in each line",
  rows: 5,
  hint: "retention.ms=86400000",
};

const createTopic: Change = {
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

const alterTopic = ({ name, config, partition_count }: TopicDescription): Change => ({
  label: "Alter topic",
  fields: [
    { name: "partitions", label: "Partitions", type: "number", initial: partition_count },
    {
      ...CONFIG,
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
      mustType: losses.length ? name : undefined,
      run: () => post(`${member("topics", name)}/alter`, { ...request, accept_effects: effects.map(({ id }) => id) }),
    };
  },
});

const deleteTopic = (name: string, use?: TopicUsage): Change => ({
  label: "Delete topic",
  preview: async () => {
    const { id } = await ask<TopicDescription>(member("topics", name));
    return {
      summary: `This deletes the topic ${name} and all its records. It cannot be undone.`,
      warnings: use?.groups ? [`The topic is read by ${plural(use.groups, "consumer group")}.`] : [],
      mustType: name,
      run: () => remove(member("topics", name), { confirm: name, id }),
      next: link("topics"),
    };
  },
});

function replication({ offline, under_replicated }: TopicUsage): Content {
  if (offline) return toned("bad", `${offline} offline`);
  return under_replicated ? toned("warn", `${under_replicated} under-replicated`) : "in sync";
}

export function Topics(): VNode {
  const { internal } = currentRoute().query;
  const actions = (
    <>
      <label>
        <input
          type="checkbox"
          name="internal"
          checked={Boolean(internal)}
          onChange={() => setQuery({ internal: internal ? undefined : true })}
        />{" "}
        Show internal topics
      </label>
      <Action {...createTopic} />
    </>
  );
  return (
    <Section title="Topics" actions={actions}>
      <RemoteTable<TopicUsage>
        path="/v1/usage/topics"
        filter={{ internal }}
        sort="name"
        empty="There are no topics."
        columns={[
          ["Topic", ({ name }) => <a href={link("topics", { name })}>{name}</a>, "text", "name"],
          ["Replication", replication, "short"],
          ["Partitions", (topic) => count(topic.partitions), "number", "partitions"],
          ["Replicas", (topic) => topic.replication_factor, "number"],
          ["Size", (topic) => bytes(topic.bytes), "number", "bytes"],
          ["Traffic", (topic) => rate(topic.traffic), "number", "traffic"],
          ["Groups", (topic) => count(topic.groups), "number", "groups"],
        ]}
      />
    </Section>
  );
}

export function Topic({ name }: { name: string }): VNode {
  const use = useResource<TopicUsages>(url("/v1/usage/topics", { name, internal: true })).data?.items[0];
  return (
    <Loaded from={useResource<TopicDescription>(member("topics", name))}>
      {(topic) => (
        <>
          <Section
            title={`Topic ${name}`}
            actions={
              <>
                <a href={link("records", { name })}>Records</a>
                <Action {...alterTopic(topic)} />
                <Action {...rebalance(topic)} />
                <Action {...deleteTopic(name, use)} />
              </>
            }
          >
            <Facts
              of={{
                Partitions: topic.partition_count,
                "Replication factor": topic.replication_factor,
                "Size of all replicas": bytes(use?.bytes),
                "Traffic in and out": rate(use?.traffic),
                Replication: use && replication(use),
              }}
            />
          </Section>
          <Section title="Configuration">
            <Table
              rows={Object.entries(topic.config)}
              empty={topic.config_error || "The topic uses the brokers' defaults."}
              columns={[
                ["Key", ([key]) => key],
                ["Value", ([, value]) => value, "mono"],
              ]}
            />
          </Section>
          <Section title="Partitions">
            <Table
              rows={topic.partitions}
              columns={[
                ["Partition", ({ id }) => id],
                ["Leader", ({ leader }) => (leader < 0 ? toned("bad", "none") : `kafka-${leader}`)],
                ["Replicas", ({ replicas }) => replicas.join(", ")],
                [
                  "ISR",
                  ({ isr, replicas }) =>
                    isr.length < replicas.length ? toned("warn", `only ${isr.join(", ")}`) : isr.join(", "),
                ],
                ["Min ISR", ({ min_isr }) => count(min_isr), "number"],
              ]}
            />
          </Section>
          <Section title="Consumer groups, with their lag in all topics">
            <GroupTable topic={name} />
          </Section>
        </>
      )}
    </Loaded>
  );
}

import type { TopicDescription, TopicUsage, TopicUsages } from "api";
import type { VNode } from "preact";
import { Action } from "../parts/action";
import { member, url, useResource } from "../parts/api";
import { FindingsAbout } from "../parts/findings";
import { bytes, type Content, count, Facts, Loaded, rate, Section, toned } from "../parts/layout";
import { currentRoute, link, setQuery } from "../parts/route";
import { SettingTable, withUnit } from "../parts/settings";
import { RemoteTable, Table } from "../parts/table";
import { rebalance } from "../plans/rebalance";
import { alterTopic, createTopic, deleteTopic } from "../plans/topics";
import { truncateTopic } from "../plans/truncate";
import { GroupTable } from "./groups";

const LIST = "/v1/usage/topics";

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
        path={LIST}
        filter={{ internal }}
        sort="name"
        empty="There are no topics."
        columns={[
          ["Topic", ({ name }) => <a href={link("topics", { name })}>{name}</a>, "text", "name"],
          ["State", replication, "short"],
          ["Partitions", (topic) => count(topic.partitions), "number", "partitions"],
          ["Replication factor", (topic) => topic.replication_factor, "number"],
          ["Size", (topic) => bytes(topic.bytes), "number", "bytes"],
          ["Traffic", (topic) => rate(topic.traffic), "number", "traffic"],
          ["Groups", (topic) => count(topic.groups), "number", "groups"],
        ]}
      />
    </Section>
  );
}

type Partition = TopicDescription["partitions"][number];

const offsetsIn = ({ log_start_offset: start, log_end_offset: end }: Partition): number | null =>
  typeof start === "number" && typeof end === "number" ? end - start : null;

function inSync({ isr, replicas }: Partition): Content {
  if (!isr.length) return toned("bad", "none");
  return isr.length < replicas.length ? toned("warn", `only ${isr.join(", ")}`) : isr.join(", ");
}

/** Compaction and transactions leave offsets without a record. */
function recordFacts({ partitions, settings = [] }: TopicDescription): Record<string, Content> {
  const values = Object.fromEntries(settings.map((one) => [one.name, withUnit(one)]));
  const policy = values["cleanup.policy"];
  const limits = [values["retention.ms"], `${values["retention.bytes"]} per partition`].filter(
    (limit) => policy?.includes("delete") && !limit.startsWith("-"),
  );
  const records = partitions.reduce((sum, one) => sum + (offsetsIn(one) ?? NaN), 0);
  return {
    "Records, at most": Number.isNaN(records) ? "unknown" : count(records),
    Retention: policy && (limits.join(" or ") || "unlimited"),
    "Cleanup policy": policy,
  };
}

export function Topic({ name }: { name: string }): VNode {
  const use = useResource<TopicUsages>(url(LIST, { name, internal: true })).data?.items[0];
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
                <Action {...truncateTopic(name)} />
                <Action {...deleteTopic(name)} />
              </>
            }
          >
            <FindingsAbout kind="topics" name={name} />
            <Facts
              of={{
                State: use && replication(use),
                Partitions: topic.partition_count,
                "Replication factor": topic.replication_factor,
                ...recordFacts(topic),
                "Size of all replicas": bytes(use?.bytes),
                "Traffic in and out": rate(use?.traffic),
              }}
            />
          </Section>
          <Section title="Partitions">
            <Table
              rows={topic.partitions.map((one) => ({ ...one, missing: one.replicas.length - one.isr.length }))}
              sort={topic.partitions.some(({ isr, replicas }) => isr.length < replicas.length) ? "missing" : "id"}
              columns={[
                ["Partition", ({ id }) => <a href={link("records", { name, partition: id })}>{id}</a>, "text", "id"],
                ["Leader", ({ leader }) => (leader < 0 ? toned("bad", "none") : `kafka-${leader}`)],
                ["On brokers", ({ replicas }) => replicas.join(", ")],
                ["ISR", inSync, "number", "missing"],
                ["Min ISR", ({ min_isr }) => count(min_isr), "number"],
                ["Start offset", (one) => count(one.log_start_offset), "number"],
                ["End offset", (one) => count(one.log_end_offset), "number", "log_end_offset"],
                ["Size", (one) => bytes(one.bytes), "number", "bytes"],
              ]}
            />
          </Section>
          <Section title="Effective configuration">
            <SettingTable settings={topic.settings ?? []} step={10} empty={topic.config_error} />
          </Section>
          <Section title="Consumer groups">
            <GroupTable topic={name} />
          </Section>
        </>
      )}
    </Loaded>
  );
}

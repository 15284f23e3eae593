import type { GroupDescription, GroupUsage, GroupUsages } from "api";
import type { VNode } from "preact";
import { Action } from "../parts/action";
import { url, useResource } from "../parts/api";
import { Chart } from "../parts/chart";
import { FindingsAbout } from "../parts/findings";
import { type Content, count, duration, Facts, Loaded, Notes, Section, toned } from "../parts/layout";
import { link } from "../parts/route";
import { type Column, RemoteTable, Table } from "../parts/table";
import { deleteGroup, resetOffsets } from "../plans/groups";

/** Compares the lag with that of about five minutes ago. */
function trendOf({ trend, lag, stalled_seconds }: GroupUsage): Content {
  if (stalled_seconds >= 300) return toned("bad", `stalled for ${duration(stalled_seconds)}`);
  if (lag === null || trend.length < 2) return "–";
  const change = lag - trend.slice(-6)[0].lag;
  if (change === 0) return "steady";
  return change > 0 ? toned("warn", `up ${count(change)}`) : toned("good", `down ${count(-change)}`);
}

export function GroupTable({ topic }: { topic?: string }): VNode {
  const total = (group: GroupUsage): string => `${count(group.lag)}${group.uncommitted_partitions ? "+" : ""}`;
  const inTopic = (group: GroupUsage): string => `${count(group.topic_lag)}${group.topic_lag_is_partial ? "+" : ""}`;
  const lags: Column<GroupUsage>[] = topic
    ? [
        ["Lag in this topic", inTopic, "number", "topic_lag"],
        ["In all topics", total, "number", "lag"],
      ]
    : [
        ["Lag", total, "number", "lag"],
        ["Behind at least", (group) => duration(group.lag_seconds), "number", "lag_seconds"],
        ["Last 5 minutes", trendOf, "number"],
      ];
  return (
    <RemoteTable<GroupUsage>
      path="/v1/usage/groups"
      filter={{ topic }}
      sort={topic ? "topic_lag" : "lag"}
      empty="The last measurement found no consumer groups."
      columns={[
        ["Group", ({ name }) => <a href={link("groups", { name })}>{name || '""'}</a>, "text", "name"],
        ["State", (group) => group.state, "short"],
        ["Members", (group) => count(group.members), "number", "members"],
        ...lags,
      ]}
    />
  );
}

export function Groups(): VNode {
  return (
    <Section title="Consumer groups" actions={<span class="quiet">This list is measured about every 15 seconds.</span>}>
      <GroupTable />
    </Section>
  );
}

function lateTransactionOf({ topic, partition, late_transaction }: GroupDescription["partitions"][number]): string {
  if (!late_transaction) return "";
  const effect = `holds read_committed consumers of ${topic}-${partition} at offset ${late_transaction.start_offset}`;
  return `A late transaction ${effect}. Run \`ballast topic producers ${topic}\` for the next step.`;
}

/** The lag of a member is that of the partitions that it reads. It is partial if the lag of one is not known. */
function membersWithLag({ members, partitions, next }: GroupDescription) {
  const lags = new Map<string, { lag: number | null; isPartial: boolean }>();
  for (const { lag, members: readers } of partitions) {
    for (const id of readers) {
      const sum = lags.get(id) ?? { lag: null, isPartial: Boolean(next) };
      lags.set(id, lag === null ? { ...sum, isPartial: true } : { ...sum, lag: (sum.lag ?? 0) + Math.max(lag, 0) });
    }
  }
  return members.map((member) => ({ ...member, lag: null, isPartial: false, ...lags.get(member.id) }));
}

export function Group({ name }: { name: string }): VNode {
  const use = useResource<GroupUsages>(url("/v1/usage/groups", { name })).data?.items[0];
  const trend = use?.trend ?? [];
  return (
    <Loaded from={useResource<GroupDescription>(url("/v1/group", { group: name }))}>
      {(group) => (
        <>
          <Section
            title={`Group ${name}`}
            actions={
              <>
                <Action {...resetOffsets(name)} />
                <Action {...deleteGroup(name)} />
              </>
            }
          >
            <FindingsAbout kind="groups" name={name} />
            <Facts
              of={{
                State: group.state,
                Protocol: group.type,
                Coordinator: group.coordinator,
                Lag: `${count(group.lag)}${group.lag === null || group.lag_known ? "" : "+"}`,
                "Behind at least": duration(use?.lag_seconds),
                "Last 5 minutes": use && trendOf(use),
              }}
            />
            <Chart
              title="Lag in the last hour"
              times={trend.map(({ at }) => at)}
              series={{ records: trend.map(({ lag }) => lag) }}
              format={count}
            />
          </Section>
          <Section title="Members">
            <Table
              rows={membersWithLag(group)}
              sort="lag"
              empty="The group has no members."
              columns={[
                ["Member", (one) => one.id, "text", "id"],
                ["Client ID", (one) => one.client_id],
                ["Host", (one) => one.host, "short"],
                ["Partitions", (one) => count(one.partitions), "number", "partitions"],
                [
                  "Lag",
                  ({ lag, isPartial }) => `${count(lag)}${lag !== null && isPartial ? "+" : ""}`,
                  "number",
                  "lag",
                ],
              ]}
            />
          </Section>
          <Section title="Partitions">
            <Notes
              tone="warn"
              of={[
                group.next && "These are the first 10,000 partitions. `ballast group describe` shows all.",
                ...group.partitions.map(lateTransactionOf),
              ]}
            />
            <Table
              rows={group.partitions}
              sort="lag"
              empty="The group has no offsets."
              columns={[
                ["Topic", ({ topic }) => <a href={link("topics", { name: topic })}>{topic}</a>, "text", "topic"],
                ["Partition", (row) => row.partition, "number"],
                ["Offset", (row) => count(row.current_offset), "number"],
                ["Log end", (row) => count(row.log_end_offset), "number"],
                ["Lag", (row) => count(row.lag), "number", "lag"],
                ["Member", (row) => (row.problem ? toned("warn", row.problem) : row.members.join(", "))],
              ]}
            />
          </Section>
        </>
      )}
    </Loaded>
  );
}

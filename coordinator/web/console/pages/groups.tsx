import type { GroupDeletion, GroupDescription, GroupReset, GroupUsage, GroupUsages } from "api";
import type { VNode } from "preact";
import { Action, type Change } from "../parts/action";
import { post, remove, url, useResource } from "../parts/api";
import { Chart } from "../parts/chart";
import { FindingsAbout } from "../parts/findings";
import { namesOf, numberOf } from "../parts/form";
import { type Content, count, duration, Facts, Loaded, Notes, Section, toned } from "../parts/layout";
import { link } from "../parts/route";
import { type Column, markDeleted, RemoteTable, Table } from "../parts/table";

// A group ID can be empty, very long, or impossible to type.
const confirmationOf = (group: string): string => (/^[ -~]{1,100}$/.test(group) ? group : "yes");

const resetOffsets = (group: string): Change => ({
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

const deleteGroup = (group: string): Change => ({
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
              rows={group.members}
              empty="The group has no members."
              columns={[
                ["Member", (one) => one.id],
                ["Client ID", (one) => one.client_id],
                ["Host", (one) => one.host, "short"],
                ["Partitions", (one) => count(one.partitions), "number"],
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
              empty="The group has no offsets."
              columns={[
                ["Topic", ({ topic }) => <a href={link("topics", { name: topic })}>{topic}</a>],
                ["Partition", (row) => row.partition, "number"],
                ["Offset", (row) => count(row.current_offset), "number"],
                ["Log end", (row) => count(row.log_end_offset), "number"],
                ["Lag", (row) => count(row.lag), "number"],
                ["Member", (row) => (row.problem ? toned("warn", row.problem) : row.members.join(", "))],
              ]}
            />
          </Section>
        </>
      )}
    </Loaded>
  );
}

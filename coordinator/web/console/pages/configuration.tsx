import type { ClusterDocument, Revision, Revisions } from "api";
import type { VNode } from "preact";
import { Action } from "../parts/action";
import { member, useIsOperator, useResource } from "../parts/api";
import { Difference } from "../parts/difference";
import { Facts, Loaded, Section, time } from "../parts/layout";
import { NeedsOperator } from "../parts/rights";
import { currentRoute, link, setQuery } from "../parts/route";
import { Table } from "../parts/table";
import { edit } from "../plans/configuration";

function Current(): VNode {
  const current = useResource<ClusterDocument>("/v1/document");
  return (
    <Section title="Cluster configuration" actions={current.data && <Action {...edit(current.data)} />}>
      <Loaded from={current}>
        {({ text }) => (
          <>
            <p class="quiet">
              To upgrade Kafka, change <code>kafka.version</code>.
            </p>
            <pre class="mono">{text}</pre>
          </>
        )}
      </Loaded>
    </Section>
  );
}

function Comparison({ revision, other }: { revision: Revision; other: string }): VNode {
  return (
    <Loaded from={useResource<Revision>(member("revisions", other), 0)}>
      {(compared) => {
        const [older, newer] = [compared, revision].toSorted((a, b) => a.number - b.number);
        return (
          <>
            <h3>
              Changes from revision {older.number} to {newer.number}
            </h3>
            <Difference before={older.text ?? ""} after={newer.text ?? ""} />
          </>
        );
      }}
    </Loaded>
  );
}

/** `numbers` starts with the newest revision. A revision is first compared with the one before it. */
function OneRevision({ name, numbers }: { name: string; numbers: number[] }): VNode {
  const others = numbers.filter((number) => number !== Number(name));
  const { against = (others.find((number) => number < Number(name)) ?? others[0])?.toString() } = currentRoute().query;
  const actions = (
    <>
      {against && (
        <label>
          Compare with revision{" "}
          <select name="against" value={against} onInput={(event) => setQuery({ against: event.currentTarget.value })}>
            {others.map((number) => (
              <option key={number}>{number}</option>
            ))}
          </select>
        </label>
      )}
      <a href={link("configuration")}>Current configuration</a>
    </>
  );
  return (
    <Section title={`Revision ${name}`} actions={actions}>
      <Loaded from={useResource<Revision>(member("revisions", name), 0)}>
        {(revision) => (
          <>
            <Facts of={{ Time: time(revision.at), "Requested by": revision.by, Reason: revision.reason }} />
            {against && <Comparison key={against} revision={revision} other={against} />}
            <h3>All of revision {revision.number}</h3>
            <pre class="mono">{revision.text}</pre>
          </>
        )}
      </Loaded>
    </Section>
  );
}

function ForOperators({ name }: { name?: string }): VNode {
  const list = useResource<Revisions>("/v1/revisions");
  return (
    <>
      {name ? (
        <OneRevision name={name} numbers={list.data?.revisions.map(({ number }) => number) ?? []} />
      ) : (
        <Current />
      )}
      <Section title="Revisions">
        <Loaded from={list}>
          {({ revisions }) => (
            <Table
              rows={revisions}
              columns={[
                ["Revision", ({ number }) => <a href={link("configuration", { name: number })}>{number}</a>, "short"],
                ["Time", (one) => time(one.at), "short"],
                ["Kafka", (one) => one.kafka_version],
                ["Requested by", (one) => one.by],
                ["Reason", (one) => one.reason],
              ]}
            />
          )}
        </Loaded>
      </Section>
    </>
  );
}

export function Configuration(): VNode {
  return useIsOperator() ? (
    <ForOperators name={currentRoute().query.name} />
  ) : (
    <Section title="Cluster configuration">
      <NeedsOperator to="read the cluster configuration" />
    </Section>
  );
}

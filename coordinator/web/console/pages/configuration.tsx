import type { ClusterDocument, Revisions } from "api";
import type { VNode } from "preact";
import { Action } from "../parts/action";
import { useResource } from "../parts/api";
import { Loaded, Section, time } from "../parts/layout";
import { Table } from "../parts/table";
import { edit } from "../plans/configuration";

export function Configuration(): VNode {
  const current = useResource<ClusterDocument>("/v1/document");
  return (
    <>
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
      <Section title="Revisions">
        <Loaded from={useResource<Revisions>("/v1/revisions")}>
          {({ revisions }) => (
            <Table
              rows={revisions}
              columns={[
                ["Revision", (one) => one.number],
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

import type { BrokerSettings, Node, Nodes } from "api";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Action } from "../parts/action";
import { member, useEvent, useIsOperator, useResource } from "../parts/api";
import { bytes, type Content, count, Facts, Loaded, Notes, percent, Section, toned } from "../parts/layout";
import { currentRoute, link } from "../parts/route";
import { SettingTable } from "../parts/settings";
import { Table } from "../parts/table";
import { StopVerdict, startNode, stopNode, undrain } from "../plans/node";
import { drain, restartNode } from "../plans/restart";
import { replaceNode } from "../plans/staged";
import { Entries } from "./events";

function stateOf({ state, ready, silence, heard_seconds_ago }: Node): Content {
  if (silence || heard_seconds_ago === null) return toned("unknown", "not responding");
  return ready ? toned("good", state) : toned("warn", state === "SERVING" ? "SERVING, not ready" : state);
}

const conditionOf = (node: Node): string =>
  [node.drained && "Drained", node.on_hold && "On hold", node.code].filter(Boolean).join(", ");

const diskOf = ({ disk }: Node): string => percent(disk && 100 * (1 - disk.free_bytes / disk.total_bytes));

export function NodeList(): VNode {
  return (
    <Section title="Nodes">
      <Loaded from={useResource<Nodes>("/v1/nodes", 2)}>
        {({ nodes }) => (
          <Table
            rows={nodes}
            step={50}
            columns={[
              ["Node", ({ name }) => <a href={link("nodes", { name })}>{name}</a>, "short"],
              ["State", stateOf],
              ["Condition", conditionOf],
              ["Rack", (node) => node.rack],
              ["Version", (node) => node.version],
              ["Replicas", (node) => count(node.kafka?.partitions), "number"],
              ["Leaders", (node) => count(node.kafka?.leaders), "number"],
              ["Disk used", diskOf, "number"],
              ["Restarts", (node) => node.restarts, "number"],
            ]}
          />
        )}
      </Loaded>
    </Section>
  );
}

function Log({ path }: { path: string }): VNode {
  const [paused, setPaused] = useState(false);
  const [onlyWarnings, setOnlyWarnings] = useState(false);
  return (
    <>
      <p class="asking">
        <label>
          <input type="checkbox" onChange={() => setOnlyWarnings(!onlyWarnings)} /> Only warnings and errors
        </label>
        <label>
          <input type="checkbox" onChange={() => setPaused(!paused)} /> Pause
        </label>
      </p>
      <Entries path={path} query={{ follow: true, level: onlyWarnings ? "WARN" : undefined }} paused={paused} />
    </>
  );
}

function Settings({ path }: { path: string }): VNode {
  return (
    <Loaded from={useResource<BrokerSettings>(path, 30)}>
      {({ settings }) => <SettingTable settings={settings} />}
    </Loaded>
  );
}

function Summary({ node }: { node: Node }): VNode {
  useEvent("snapshot");
  const { name } = node;
  const isDown = node.state === "STOPPED" || node.state === "HELD";
  const findings = latest.snapshot?.health.findings.filter(
    ({ code, nodes }) => nodes.includes(name) && !(node.code && code === "NODE_NOT_READY"),
  );
  const actions = (
    <>
      {isDown ? (
        <Action {...startNode(name, node.on_hold)} />
      ) : (
        <>
          <StopVerdict node={name} />
          <Action {...stopNode(name)} />
          <Action {...restartNode(name)} />
        </>
      )}
      {node.drained ? <Action {...undrain(name)} /> : node.role === "kafka" && !isDown && <Action {...drain(name)} />}
      <Action {...replaceNode(name)} />
    </>
  );
  return (
    <Section title={`Node ${name}`} actions={actions}>
      <Facts
        of={{
          State: stateOf(node),
          Condition: conditionOf({ ...node, code: "" }),
          Address: node.address,
          Rack: node.rack,
          Version: node.version,
          Replicas: node.kafka?.partitions,
          Leaders: node.kafka?.leaders,
          Mode: node.zookeeper?.mode,
          "Free disk": bytes(node.disk?.free_bytes),
        }}
      />
      <Notes
        tone="warn"
        of={[
          node.silence,
          node.code && `${node.code}: ${node.reason}`,
          node.next_step && `Next step: ${node.next_step}`,
        ]}
      />
      <Notes
        of={findings?.map(
          ({ code, message, next_step }) => `${code}: ${message}${next_step && `\nNext step: ${next_step}`}`,
        )}
      />
    </Section>
  );
}

export function NodePage({ name }: { name: string }): VNode {
  const { tab = "History" } = currentRoute().query;
  const isOperator = useIsOperator();
  const path = member("nodes", name);
  return (
    <Loaded from={useResource<Nodes>("/v1/nodes", 2)}>
      {({ nodes }) => {
        const node = nodes.find((one) => one.name === name);
        if (!node) return <Section title={`There is no node ${name}`} />;
        const tabs: Record<string, VNode | false> = {
          History: <Entries key={node.state} path={`${path}/events`} />,
          Log: isOperator && <Log path={`${path}/logs`} />,
          "Effective configuration": isOperator && node.role === "kafka" && <Settings path={`${path}/settings`} />,
        };
        return (
          <>
            <Summary node={node} />
            <section>
              <nav aria-label="Node">
                {Object.keys(tabs).map(
                  (title) =>
                    tabs[title] && (
                      <a key={title} href={link("nodes", { name, tab: title })} aria-current={title === tab}>
                        {title}
                      </a>
                    ),
                )}
              </nav>
              {tabs[tab]}
            </section>
          </>
        );
      }}
    </Loaded>
  );
}

import type { BrokerSettings, Node, Nodes } from "api";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Action } from "../parts/action";
import { member, useEvent, useIsOperator, useResource } from "../parts/api";
import { bytes, type Content, count, Facts, Loaded, Notes, percent, Section, toned } from "../parts/layout";
import { NeedsOperator } from "../parts/rights";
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

const diskOf = ({ disk }: Node): number | null => (disk ? 100 * (1 - disk.free_bytes / disk.total_bytes) : null);

export function NodeList(): VNode {
  return (
    <Section title="Nodes">
      <Loaded from={useResource<Nodes>("/v1/nodes", 2)}>
        {({ nodes }) => (
          <Table
            rows={nodes.map((node) => ({
              ...node,
              replicas: node.kafka?.partitions,
              leaders: node.kafka?.leaders,
              used: diskOf(node),
            }))}
            step={50}
            columns={[
              ["Node", ({ name }) => <a href={link("nodes", { name })}>{name}</a>, "short", "name"],
              ["State", stateOf],
              ["Condition", conditionOf],
              ["Rack", (node) => node.rack],
              ["Version", (node) => node.version],
              ["Replicas", (node) => count(node.replicas), "number", "replicas"],
              ["Leaders", (node) => count(node.leaders), "number", "leaders"],
              ["Disk used", (node) => percent(node.used), "number", "used"],
              ["Restarts", (node) => node.restarts, "number", "restarts"],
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
      <Entries path={path} level={onlyWarnings ? "WARN" : undefined} paused={paused} />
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
  const findings = latest.snapshot?.health.findings.filter(({ nodes }) => nodes.includes(name)) ?? [];
  // This finding repeats the node's own reason, and adds a crash that came before the start.
  const notReady = findings.find(({ code }) => node.code && code === "NODE_NOT_READY");
  const actions = (
    <>
      {isDown ? (
        <Action {...startNode(name)} />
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
          node.code && `${node.code === node.state ? "" : `${node.code}: `}${notReady?.message ?? node.reason}`,
          node.next_step && `Next step: ${node.next_step}`,
        ]}
      />
      <Notes
        of={findings
          .filter((finding) => finding !== notReady)
          .map(({ code, message, next_step }) => `${code}: ${message}${next_step && `\nNext step: ${next_step}`}`)}
      />
    </Section>
  );
}

const TABS = ["History", "Log", "Effective configuration"];

function Tab({ tab, node }: { tab: string; node: Node }): VNode {
  const isOperator = useIsOperator();
  const path = member("nodes", node.name);
  if (tab === "History") return <Entries path={`${path}/events`} state={node.state} />;
  if (!isOperator) return <NeedsOperator to={`read a node's ${tab.toLowerCase()}`} />;
  if (tab === "Log") return <Log path={`${path}/logs`} />;
  if (node.state === "SERVING" || node.silence) return <Settings path={`${path}/settings`} />;
  return <Notes of={[`${node.name} is ${node.state}. Only a serving broker reports its effective configuration.`]} />;
}

export function NodePage({ name }: { name: string }): VNode {
  const asked = currentRoute().query.tab;
  return (
    <Loaded from={useResource<Nodes>("/v1/nodes", 2)}>
      {({ nodes }) => {
        const node = nodes.find((one) => one.name === name);
        if (!node) return <Section title={`There is no node ${name}`} />;
        const tabs = node.role === "kafka" ? TABS : TABS.slice(0, -1);
        const tab = tabs.find((title) => title === asked) ?? tabs[0];
        return (
          <>
            <Summary node={node} />
            <section>
              <nav aria-label="Node">
                {tabs.map((title) => (
                  <a key={title} href={link("nodes", { name, tab: title })} aria-current={title === tab}>
                    {title}
                  </a>
                ))}
              </nav>
              <Tab tab={tab} node={node} />
            </section>
          </>
        );
      }}
    </Loaded>
  );
}

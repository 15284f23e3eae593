import type { Operation, OperationKind, OperationState, Operations } from "api";
import type { VNode } from "preact";
import { Action } from "../parts/action";
import { member, useResource } from "../parts/api";
import {
  bytes,
  type Content,
  count,
  duration,
  Facts,
  Loaded,
  Notes,
  rate,
  Section,
  type Tone,
  time,
  toned,
  withCode,
} from "../parts/layout";
import { link } from "../parts/route";
import { Table } from "../parts/table";
import { rollBack } from "../plans/configuration";
import { rebalance } from "../plans/rebalance";
import { roll, steer } from "../plans/restart";
import { stagedChanges } from "../plans/staged";

const TITLES: Record<OperationKind, string> = {
  roll: "Rolling restart",
  restart: "Restart",
  "agent-upgrade": "Agent upgrade",
  apply: "Configuration change",
  settings: "Configuration change",
  rebalance: "Partition reassignment",
  migrate: "KRaft migration",
  "add-votes": "Quorum change",
  "remove-votes": "Quorum change",
  disks: "Log directory reassignment",
  drain: "Broker drain",
  scale: "Scaling",
  "kraft-migration": "KRaft migration",
  "finalize-upgrade": "Upgrade finalization",
  "replace-node": "Node replacement",
  "rotate-certificates": "Certificate rotation",
  "rotate-ca": "CA rotation",
  "rotate-password": "Password rotation",
  "recover-quorum": "Quorum recovery",
  "replace-replica": "Replica replacement",
  "reset-dynamic": "Reset of dynamic settings",
  "empty-log-dir": "Log directory evacuation",
  maintenance: "Host maintenance",
};
const TONES: Partial<Record<OperationState, Tone>> = {
  DONE: "good",
  HALTED: "bad",
  PAUSED: "warn",
  CANCELLED: "quiet",
};

const stateOf = ({ state, code }: { state: OperationState; code?: string }): VNode =>
  toned(TONES[state] ?? "busy", operationState({ state, code }));
const operationLink = (name?: string): VNode | null =>
  name ? <a href={link("operations", { name })}>{name}</a> : null;

/** The coordinator measures a reassignment only while it runs, so afterwards it knows no sizes. */
function moveFacts({ kind, state, moves }: Operation): Record<string, Content> {
  if (kind === "drain" || !moves?.partitions) return {};
  const isCounted = state === "DONE" || moves.partitions_done > 0 || moves.bytes > 0;
  return {
    Partitions: isCounted
      ? `${count(moves.partitions_done)} of ${count(moves.partitions)} moved`
      : `${count(moves.partitions)} planned`,
    "In later rounds": moves.later ? count(moves.later) : null,
    Copied: moves.bytes > 0 && `${bytes(moves.bytes_done)} of ${bytes(moves.bytes)}`,
  };
}

export function Progress({ operation }: { operation: Operation }): VNode {
  const { moves, ended } = operation;
  const isDrained = operation.code === "DRAINED" && !ended;
  const actions = (
    <>
      {operation.may
        .filter((event) => !isDrained || event === "resume")
        .map((event) => (
          <Action key={event} {...steer(operation, event)} />
        ))}
      {ended && (operation.kind === "apply" || operation.kind === "settings") && <Action {...rollBack(operation.id)} />}
    </>
  );
  return (
    <Section
      title={
        <>
          {TITLES[operation.kind]} {operationLink(operation.id)}
        </>
      }
      actions={actions}
    >
      <Facts
        of={{
          State: stateOf(operation),
          "Requested by": operation.by,
          "Part of": operationLink(operation.parent),
          Stage: operation.stage,
          Nodes:
            operation.kind === "drain"
              ? operation.options.nodes.join(", ")
              : operation.nodes_total > 0 && `${operation.nodes_done} of ${operation.nodes_total} done`,
          ...moveFacts(operation),
          Rate: moves?.rate ? rate(moves.rate) : null,
          "Time left": operation.eta_seconds ? `about ${duration(operation.eta_seconds)}` : null,
          "Partitions catching up": operation.partitions_catching_up || null,
          "Leaders to return": operation.leaders_to_return || null,
          "Longest canary stall": operation.longest_wait_ms > 0 && duration(operation.longest_wait_ms / 1000),
        }}
      />
      <Notes tone="quiet" of={[operation.reason && `Reason: ${operation.reason}`]} />
      <Notes tone="warn" of={[operation.message]} />
      <Notes
        of={operation.waits.map(
          ({ code, message }) => `${operation.state === "HALTED" ? "Was waiting" : "Waiting"} (${code}): ${message}`,
        )}
      />
    </Section>
  );
}

export function OperationPage({ name }: { name: string }): VNode {
  return (
    <Loaded from={useResource<Operation>(member("operations", name), 1)}>
      {(operation) => {
        const copied = (node: string): string | undefined => {
          const broker = operation.moves?.brokers?.find((one) => one.name === node);
          return broker?.bytes ? `${bytes(broker.bytes_done)} of ${bytes(broker.bytes)} copied` : undefined;
        };
        return (
          <>
            <Progress operation={operation} />
            {operation.stages && (
              <Section title="Stages">
                <Table
                  rows={operation.stages}
                  columns={[
                    ["Stage", (stage) => stage.name],
                    ["State", (stage) => stage.state],
                    ["Operation", (stage) => operationLink(stage.operation)],
                  ]}
                />
              </Section>
            )}
            {operation.nodes.length > 0 && operation.kind !== "drain" && (
              <Section title="Nodes">
                <Table
                  rows={operation.nodes}
                  columns={[
                    ["Node", (node) => <a href={link("nodes", { name: node.name })}>{node.name}</a>],
                    ["Phase", (node) => node.phase.replace("_", " ")],
                    ["Note", (node) => node.note || copied(node.name)],
                  ]}
                />
              </Section>
            )}
            <Section title="History">
              <Table
                rows={operation.history.toReversed()}
                columns={[
                  ["Time", ({ at }) => time(at), "short"],
                  ["Event", ({ text }) => withCode(text)],
                ]}
              />
            </Section>
          </>
        );
      }}
    </Loaded>
  );
}

export function OperationList(): VNode {
  return (
    <Section
      title="Operations"
      actions={[roll(), rebalance(), ...stagedChanges()].map((change) => <Action key={change.label} {...change} />)}
    >
      <Loaded from={useResource<Operations>("/v1/operations", 2)}>
        {({ operations }) => (
          <Table
            rows={operations}
            empty="No operation has run yet."
            columns={[
              ["Operation", ({ id }) => operationLink(id), "short"],
              ["Kind", ({ kind }) => TITLES[kind]],
              ["State", stateOf, "short"],
              ["Started", ({ created }) => time(created), "short"],
              ["Requested by", ({ by }) => by, "short"],
              ["Reason", ({ reason }) => reason],
            ]}
          />
        )}
      </Loaded>
    </Section>
  );
}

import type { ClusterEvents } from "api";
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { messageOf, type Query, type Resource, url, useResource } from "../parts/api";
import { type Content, Loaded, Notes, Section, time, toned, withCode } from "../parts/layout";
import { type Column, Table } from "../parts/table";

type Entry = {
  ts: string;
  level: string;
  message: string;
  node?: string;
  state?: string;
  code?: string;
  by?: string;
  stack?: string;
};

const KEPT_ENTRIES = 1000;

const levelOf = ({ level }: Entry): Content =>
  /WARN|ERROR|FATAL/.test(level) ? toned(level === "WARN" ? "warn" : "bad", level) : level;
// The coordinator's own events name the caller in their text.
const callerOf = ({ by, message }: Entry): string | undefined =>
  by || (/\(by (\S+)\)$/.exec(message) ?? /^\S+: (?:requested|\w+:) by ([^\s:]+)/.exec(message))?.[1];

const STAMP: Column<Entry>[] = [
  ["Time", ({ ts }) => time(ts), "short"],
  ["Level", levelOf, "short"],
];
const EVENT: Column<Entry>[] = [
  ["Event", ({ state, code, message }) => withCode([state, code, message].filter(Boolean).join(": "))],
  ["Requested by", callerOf, "short"],
];

export function Events(): VNode {
  return (
    <Section title="Events">
      <Loaded from={useResource<ClusterEvents>(url("/v1/cluster/events", { tail: KEPT_ENTRIES }))}>
        {({ events, missing }) => (
          <>
            <Notes tone="warn" of={missing.map(({ node, reason }) => `The events of ${node} are missing: ${reason}`)} />
            <Table<Entry>
              rows={events.toReversed()}
              step={50}
              columns={[...STAMP, ["Node", ({ node }) => node, "short"], ...EVENT]}
            />
          </>
        )}
      </Loaded>
    </Section>
  );
}

/** Reads a response with one JSON object in each line, and reports the newest entries first. */
async function readEntries(path: string, signal: AbortSignal, show: (entries: Entry[]) => void): Promise<void> {
  const response = await fetch(path, { headers: { "X-Ballast": pageSecret() }, signal });
  if (!response.ok || !response.body) throw new Error((await response.json()).error.message);
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let entries: Entry[] = [];
  let rest = "";
  for (let done = false; !done; ) {
    const piece = await reader.read();
    const lines = (rest + (piece.value ?? "")).split("\n");
    rest = lines.pop() ?? "";
    entries = [
      ...lines
        .filter(Boolean)
        .map((line) => JSON.parse(line))
        .map((entry) => ({ ...entry.fields, ...entry }))
        .reverse(),
      ...entries,
    ].slice(0, KEPT_ENTRIES);
    show(entries);
    done = piece.done;
  }
}

/** Shows a node's events or log. It reads them again when the response has ended, unless it is paused. */
export function Entries(props: { path: string; query?: Query; paused?: boolean }): VNode {
  const [entries, setEntries] = useState<Resource<Entry[]>>({});
  const path = url(props.path, { tail: 200, ...props.query });
  useEffect(() => {
    const stop = new AbortController();
    const read = async (): Promise<void> => {
      await readEntries(path, stop.signal, (data) => setEntries({ data })).catch((error) => {
        if (!stop.signal.aborted) setEntries(({ data }) => ({ data, error: messageOf(error) }));
      });
      if (!stop.signal.aborted) setTimeout(read, 5000);
    };
    if (!props.paused) read();
    return () => stop.abort();
  }, [path, props.paused]);
  const text: Column<Entry>[] = props.path.endsWith("/events")
    ? EVENT
    : [
        [
          "Message",
          ({ message, stack }) => <div class="payload">{stack ? `${message}\n${stack}` : message}</div>,
          "mono",
        ],
      ];
  return (
    <Loaded from={entries}>
      {(rows: Entry[]) => <Table rows={rows} empty="There are no entries." columns={[...STAMP, ...text]} />}
    </Loaded>
  );
}

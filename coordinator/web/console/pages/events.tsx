import type { ClusterEvents } from "api";
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { url, useResource } from "../parts/api";
import { type Entry, FIRST_ENTRIES, KEPT_ENTRIES, useEntries } from "../parts/entries";
import { type Content, count, Loaded, Notes, Section, time, toned, withCode } from "../parts/layout";
import { LongText, literal, marked } from "../parts/marked";
import { currentRoute, setQuery } from "../parts/route";
import { type Column, Search, Table } from "../parts/table";

const TYPING_MS = 300;
// An agent takes an expression of at most 1,024 bytes.
const LONGEST_SEARCH = 300;

const levelOf = ({ level }: Entry): Content =>
  /WARN|ERROR|FATAL/.test(level) ? toned(level === "WARN" ? "warn" : "bad", level) : level;

/** Every event of a node carries its state, but only a transition is about that state. */
function eventOf({ kind, state, code, message }: Entry): Content {
  if (kind === "command" && message === "claim") return "A new run of the coordinator has claimed this node.";
  const subject = { transition: state, command: "Command", refusal: "Refused" }[kind ?? ""];
  const details = [code, message].filter((detail) => detail?.toUpperCase() !== subject);
  return withCode([subject, ...details].filter(Boolean).join(": "));
}

const STAMP: Column<Entry>[] = [
  ["Time", ({ ts }) => time(ts), "short"],
  ["Level", levelOf, "short"],
];
const EVENT: Column<Entry>[] = [
  ["Event", eventOf],
  ["Requested by", ({ by }) => by, "short"],
];

export function Events(): VNode {
  return (
    <Section title="Events">
      <Loaded from={useResource<ClusterEvents>(url("/v1/cluster/events", { tail: KEPT_ENTRIES }))}>
        {({ events, missing }) => (
          <>
            <Notes tone="warn" of={missing.map(({ node, reason }) => `The events of ${node} are missing: ${reason}`)} />
            <Notes
              tone="quiet"
              of={[
                events.length >= KEPT_ENTRIES &&
                  `This list and its search cover the newest ${count(KEPT_ENTRIES)} events. A node's history and \`ballast events --grep\` also search older ones.`,
              ]}
            />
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

type EntriesProps = { path: string; level?: string; paused?: boolean; state?: string };

function EntryTable({ path, level, paused = false, search }: EntriesProps & { search?: string }): VNode {
  const isLog = path.endsWith("/logs");
  const pattern = search ? new RegExp(literal(search), "i") : undefined;
  const entries = useEntries(path, { level, grep: search && `(?i)${literal(search)}` }, isLog, paused);
  const messageOf = ({ message, stack }: Entry): VNode => {
    const text = stack ? `${message}\n${stack}` : message;
    return <LongText identity={text}>{marked(text, pattern)}</LongText>;
  };
  return (
    <Loaded from={entries}>
      {(rows: Entry[]) => (
        <>
          <Table
            rows={rows}
            searchable={false}
            empty={`There are no ${level ? "warnings or errors" : "entries"}${search ? " with this text" : ""}.`}
            columns={[...STAMP, ...(isLog ? [["Message", messageOf, "mono"] satisfies Column<Entry>] : EVENT)]}
          />
          <Notes
            tone="quiet"
            of={[rows.length >= FIRST_ENTRIES && `These are the newest ${search ? "matches" : "entries"}.`]}
          />
        </>
      )}
    </Loaded>
  );
}

/** Shows a node's events or log, and reads them again when `state` changes. The node's agent does the search. */
export function Entries(props: EntriesProps): VNode {
  const typed = currentRoute().query.search;
  const [search, setSearch] = useState(typed);
  useEffect(() => {
    const timer = setTimeout(() => setSearch(typed), TYPING_MS);
    return () => clearTimeout(timer);
  }, [typed]);
  return (
    <>
      <Search
        label="Search all entries for a text"
        longest={LONGEST_SEARCH}
        initial={typed}
        set={(text) => setQuery({ search: text || undefined })}
      />
      <EntryTable key={JSON.stringify([props.level, props.state, search])} {...props} search={search} />
    </>
  );
}

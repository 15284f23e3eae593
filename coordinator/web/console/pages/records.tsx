import type { Scan, ScanRange, ScanRequest, TopicRecord } from "api";
import type { VNode } from "preact";
import { useContext, useState } from "preact/hooks";
import { Login } from "../parts/api";
import { Fields, numberOf, valuesOf } from "../parts/form";
import { bytes, count, Loaded, Notes, Section, time, toned } from "../parts/layout";
import { literal, marked } from "../parts/marked";
import { FORMATS, Payload } from "../parts/payload";
import { MissingRight } from "../parts/rights";
import { currentRoute, link, setQuery } from "../parts/route";
import { FOLLOWED_RECORDS, mergeRanges, offsetsIn, useFollow, useScan } from "../parts/scan";
import { Table } from "../parts/table";

const OUTCOMES = {
  committed: () => <span class="tag">committed</span>,
  aborted: () => toned("bad", "aborted"),
  pending: () => toned("warn", "pending when read"),
};

function RecordTable({ records, empty, search }: { records: TopicRecord[]; empty: string; search?: string }): VNode {
  const { keys, format } = currentRoute().query;
  const pattern = search ? new RegExp(literal(search)) : undefined;
  return (
    <Table
      rows={records}
      step={FOLLOWED_RECORDS}
      empty={empty}
      columns={[
        ["Time", (record) => time(record.timestamp), "short"],
        ["Partition", (record) => record.partition, "short"],
        [
          "Offset",
          ({ offset, outcome }) => (
            <span>
              {offset} {outcome && OUTCOMES[outcome]()}
            </span>
          ),
          "short",
        ],
        ["Key", (record) => <Payload field={record.key} format={keys} search={search} />, "mono"],
        ["Value", (record) => <Payload field={record.value} format={format} search={search} />, "mono"],
        [
          "Headers",
          ({ headers }) =>
            headers.map((header, index) => (
              <div key={index}>
                <strong>{marked(header.name, pattern)}</strong> <Payload field={header.value} search={search} />
              </div>
            )),
          "mono",
        ],
      ]}
    />
  );
}

function searchProgress(page: Scan): string {
  const left = offsetsIn(page.ranges);
  const all = offsetsIn(
    page.ranges.map((one) => ({ ...one, from: one.log_start_offset ?? 0, to: one.log_end_offset })),
  );
  const end = page.failed.length ? "It is incomplete." : "It reached the end.";
  const rest = left ? `${count(left)} of ${count(all)} offsets remain to be searched.` : end;
  return `The search read ${bytes(page.bytes)}. ${rest}`;
}

function Pages({ name, request }: { name: string; request: ScanRequest }): VNode {
  const [trail, setTrail] = useState<ScanRange[][]>([]);
  const ranges = trail.at(-1) ?? [];
  const isForward = (request.offset ?? request.timestamp) !== undefined;
  const [back, onward] = request.text
    ? ["Back", "Continue the search"]
    : isForward
      ? ["Older", "Newer"]
      : ["Newer", "Older"];
  const result = useScan(name, { ...request, ranges });
  const remaining = result.data?.ranges ?? [];
  const hasMore = offsetsIn(remaining) > 0 || Boolean(request.text && result.data?.failed.length);
  // The button stays while the next page loads, so that it keeps the focus.
  const isTurning = trail.length > 0 && !result.data && !result.error;
  return (
    <>
      <p class="asking pager">
        {trail.length > 0 && (
          <button type="button" onClick={() => setTrail(trail.slice(0, -1))}>
            {back}
          </button>
        )}
        {(hasMore || isTurning) && (
          <button type="button" onClick={() => hasMore && setTrail([...trail, mergeRanges(ranges, remaining)])}>
            {onward}
          </button>
        )}
        {result.data && (
          <span class="quiet">
            {request.text ? searchProgress(result.data) : `The ${isForward ? "oldest" : "newest"} record is first.`}
          </span>
        )}
      </p>
      <Loaded from={result}>
        {({ records, at_limit, limit_bytes, limit_seconds }) => (
          <>
            <Notes
              tone="warn"
              of={[
                at_limit &&
                  `Reading stopped at its limit of ${bytes(limit_bytes)} or ${limit_seconds} seconds, so this page may lack records of some partitions.`,
              ]}
            />
            <RecordTable
              records={records}
              search={request.text}
              empty={request.text ? "Nothing matches in the records that were read." : "There are no records here."}
            />
          </>
        )}
      </Loaded>
    </>
  );
}

function Following({ name, partition }: { name: string; partition?: number }): VNode {
  const [isPaused, setPaused] = useState(false);
  return (
    <Loaded from={useFollow(name, partition, isPaused)}>
      {({ records, skipped }) => (
        <>
          <p class="asking pager">
            <button type="button" onClick={() => setPaused(!isPaused)}>
              {isPaused ? "Resume" : "Pause"}
            </button>
            <span class="quiet">
              New records appear at the top. {skipped > 0 && `${count(skipped)} offsets were skipped to keep up.`}
            </span>
          </p>
          <RecordTable records={records} empty="There are no records yet." />
        </>
      )}
    </Loaded>
  );
}

function RecordList({ name }: { name: string }): VNode {
  const { partition, offset, from, text, follow, keys, format } = currentRoute().query;
  const [reads, setReads] = useState(0);
  const request = {
    partition: numberOf(partition),
    offset: numberOf(offset),
    timestamp: from ? Date.parse(from) : undefined,
    text,
  };
  const identity = JSON.stringify([request, reads]);
  const read = (form: HTMLFormElement, follows: boolean): void => {
    const values = { ...valuesOf(form), keys, format };
    const before = location.hash;
    setQuery(
      follows
        ? { ...values, text: undefined, offset: undefined, from: undefined, follow: true }
        : { ...values, follow: undefined },
    );
    if (location.hash === before) setReads(reads + 1);
  };
  return (
    <>
      <form
        key={follow}
        onSubmit={(event) => {
          event.preventDefault();
          read(event.currentTarget, event.submitter?.id === "follow");
        }}
      >
        <Fields
          of={[
            { name: "text", label: "Search keys, values and headers", initial: text, hint: "exact text" },
            { name: "partition", label: "Partition", type: "number", initial: partition, hint: "all partitions" },
            { name: "offset", label: "From offset", type: "number", initial: offset, hint: "the newest records" },
            { name: "from", label: "Or from local time", type: "datetime-local", initial: from },
          ]}
        />
        <p class="asking">
          <button type="submit">Read</button>
          <button type="submit" id="follow">
            Follow new records
          </button>
          {[
            ["keys", "Keys", keys],
            ["format", "Values", format],
          ].map(([key = "", label, chosen = "auto"]) => (
            <label key={key}>
              {label} as{" "}
              <select name={key} value={chosen} onInput={(event) => setQuery({ [key]: event.currentTarget.value })}>
                {FORMATS.map((one) => (
                  <option key={one}>{one}</option>
                ))}
              </select>
            </label>
          ))}
        </p>
      </form>
      {Object.values(request).some(Number.isNaN) ? (
        <Notes tone="bad" of={["The partition, offset or time is not valid."]} />
      ) : follow ? (
        <Following key={identity} name={name} partition={request.partition} />
      ) : (
        <Pages key={identity} name={name} request={request} />
      )}
    </>
  );
}

export function TopicRecords({ name }: { name: string }): VNode {
  const { read_records } = useContext(Login);
  return (
    <Section
      title={
        <>
          Records of <a href={link("topics", { name })}>{name}</a>
        </>
      }
    >
      {read_records ? (
        <RecordList name={name} />
      ) : (
        <MissingRight
          says="This login may not read records, because that needs a right of its own."
          options="--read-records"
        />
      )}
    </Section>
  );
}

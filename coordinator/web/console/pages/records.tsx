import type { RecordBytes, Records } from "api";
import type { VNode } from "preact";
import { useContext } from "preact/hooks";
import { Login, member, url, useResource } from "../parts/api";
import { Fields, valuesOf } from "../parts/form";
import { bytes, type Content, count, Loaded, Section, time } from "../parts/layout";
import { currentRoute, link, setQuery } from "../parts/route";
import { Table } from "../parts/table";

const PAGE_RECORDS = 20;

/** Indents JSON token by token, because JSON.stringify would round large numbers. Other text is returned as it is. */
function indented(text: string): string {
  try {
    JSON.parse(text);
  } catch {
    return text;
  }
  let depth = 0;
  const line = (): string => `\n${"  ".repeat(Math.min(depth, 20))}`;
  return text.replace(/"(?:[^"\\]|\\.)*"|[{}[\],:]|\s+/g, (token) => {
    depth += Number("{[".includes(token)) - Number("}]".includes(token));
    if ("{[,".includes(token)) return token + line();
    if ("}]".includes(token)) return line() + token;
    return token === ":" ? ": " : token.trim();
  });
}

function shown(field: RecordBytes, format: string): Content {
  if (!field) return <em class="quiet">null</em>;
  const raw = Uint8Array.from(atob(field.base64), (character) => character.charCodeAt(0));
  const text =
    format === "hex"
      ? Array.from(raw, (byte) => byte.toString(16).padStart(2, "0")).join(" ")
      : new TextDecoder().decode(raw);
  return (
    <div class="payload">
      {field.size > raw.length && (
        <p class="warn">
          These are the first {bytes(raw.length)} of {bytes(field.size)}.
        </p>
      )}
      {format === "JSON" ? indented(text) : text}
    </div>
  );
}

function RecordList({ name }: { name: string }): VNode {
  const { partition, offset, from, format = "text" } = currentRoute().query;
  const query = { partition, offset, timestamp: from ? Date.parse(from) : undefined, limit: PAGE_RECORDS };
  const at = (start: number): string => link("records", { name, partition, format, offset: start });
  const read = (form: HTMLFormElement): void => {
    const before = location.hash;
    setQuery(valuesOf(form));
    if (location.hash === before) dispatchEvent(new Event("clusterchange"));
  };
  return (
    <>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          read(event.currentTarget);
        }}
      >
        <Fields
          of={[
            { name: "partition", label: "Partition", type: "number", initial: partition ?? 0 },
            { name: "offset", label: "From offset", type: "number", initial: offset, hint: "the latest records" },
            { name: "from", label: "Or from local time", type: "datetime-local", initial: from },
            { name: "format", label: "Show as", choices: ["text", "JSON", "hex"], initial: format },
          ]}
        />
        <button type="submit">Read</button>
      </form>
      <Loaded from={useResource<Records>(url(`${member("topics", name)}/records`, query), 0)}>
        {({ records, log_start_offset, log_end_offset, next_offset }) => {
          const first = Math.min(records[0]?.offset ?? next_offset, Number(offset ?? Infinity));
          return (
            <>
              <p class="asking pager">
                <span class="quiet">
                  The log starts at {count(log_start_offset)} and ends at {count(log_end_offset)}.
                </span>
                {first > log_start_offset && <a href={at(Math.max(0, first - PAGE_RECORDS))}>Older</a>}
                {next_offset < log_end_offset && <a href={at(next_offset)}>Newer</a>}
              </p>
              <Table
                rows={records}
                step={PAGE_RECORDS}
                empty="There are no records here."
                columns={[
                  [
                    "Offset",
                    (record) => (
                      <span>
                        {record.offset} {record.transactional && <span class="tag">transaction, may be aborted</span>}
                      </span>
                    ),
                    "short",
                  ],
                  ["Time", (record) => time(record.timestamp), "short"],
                  ["Key", (record) => shown(record.key, format), "mono"],
                  ["Value", (record) => shown(record.value, format), "mono"],
                  [
                    "Headers",
                    ({ headers }) =>
                      headers.map((header, index) => (
                        <div key={index}>
                          <strong>{header.name}</strong> {shown(header.value, format)}
                        </div>
                      )),
                    "mono",
                  ],
                ]}
              />
            </>
          );
        }}
      </Loaded>
    </>
  );
}

export function TopicRecords({ name }: { name: string }): VNode {
  return (
    <Section
      title={
        <>
          Records of <a href={link("topics", { name })}>{name}</a>
        </>
      }
    >
      {useContext(Login).read_records ? (
        <RecordList name={name} />
      ) : (
        <>
          <p>
            Reading records needs a right of its own, which this login does not have. An operator can create such a
            login:
          </p>
          <code class="command">
            ballast token create NAME --role viewer --read-records | ballast dashboard --token-stdin
          </code>
        </>
      )}
    </Section>
  );
}

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { type Query, url, useResource } from "./api";
import { type Content, count, Loaded, withCode } from "./layout";
import { currentRoute, setQuery } from "./route";

/** A column has a title, its cell, a style, and the API's key if the list can be sorted by it. */
export type Column<Row> = [
  title: string,
  cell: (row: Row) => Content,
  style?: "number" | "short" | "text" | "mono",
  sort?: string,
];

const PAGE_ROWS = 50;

function Rows<Row>({ rows, columns, sort }: { rows: Row[]; columns: Column<Row>[]; sort?: string }): VNode {
  return (
    <table class="list">
      <thead>
        <tr>
          {columns.map(([title, , style, key]) => (
            <th
              key={title}
              scope="col"
              class={style}
              aria-sort={key && key === sort ? (key === "name" ? "ascending" : "descending") : undefined}
            >
              {key ? (
                <button type="button" onClick={() => setQuery({ sort: key, offset: undefined })}>
                  {title}
                </button>
              ) : (
                title
              )}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row, index) => (
          <tr key={index}>
            {columns.map(([title, cell, style]) => (
              <td key={title} data-label={title} class={style}>
                {cell(row)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Pager({
  offset,
  total,
  step,
  go,
}: {
  offset: number;
  total: number;
  step: number;
  go: (offset: number) => void;
}): VNode | null {
  const end = Math.min(offset + step, total);
  if (offset === 0 && end === total) return null;
  return (
    <p class="asking pager">
      <button type="button" aria-disabled={offset === 0} onClick={() => go(Math.max(0, offset - step))}>
        Previous
      </button>
      <button type="button" aria-disabled={end === total} onClick={() => end < total && go(end)}>
        Next
      </button>
      <span class="quiet">
        {count(Math.min(offset + 1, end))} to {count(end)} of {count(total)}
      </span>
    </p>
  );
}

function Search({ initial, set }: { initial?: string; set: (text: string) => void }): VNode {
  return (
    <input
      type="search"
      aria-label="Search"
      placeholder="Search"
      defaultValue={initial}
      onInput={(event) => set(event.currentTarget.value)}
    />
  );
}

/** The browser searches and pages these rows. */
export function Table<Row extends object>(props: {
  rows: Row[];
  columns: Column<Row>[];
  empty?: string;
  step?: number;
}): VNode {
  const { rows, step = 20 } = props;
  const [{ search, offset }, setView] = useState({ search: "", offset: 0 });
  const found = search ? rows.filter((row) => Object.values(row).join(" ").toLowerCase().includes(search)) : rows;
  return (
    <>
      {(rows.length > step || search) && <Search set={(text) => setView({ search: text.toLowerCase(), offset: 0 })} />}
      {found.length ? (
        <Rows rows={found.slice(offset, offset + step)} columns={props.columns} />
      ) : (
        <p class="quiet">{search ? "Nothing matches." : withCode(props.empty ?? "")}</p>
      )}
      <Pager offset={offset} total={found.length} step={step} go={(next) => setView({ search, offset: next })} />
    </>
  );
}

const deletions = new Map<string, number>();

/** Hides the entry in the list at `path` until the coordinator has measured that list again. */
export function markDeleted(path: string, name: string): void {
  deletions.set(`${path} ${name}`, Date.now());
}

/** The coordinator searches, sorts and pages these rows, and the URL holds the choices. */
export function RemoteTable<Row extends { name: string }>(props: {
  path: string;
  filter?: Query;
  sort: string;
  columns: Column<Row>[];
  empty: string;
}): VNode {
  const { search, sort = props.sort, offset } = currentRoute().query;
  const page = useResource<{ items: Row[]; total: number; age_seconds?: number | null }>(
    url(props.path, { ...props.filter, search, sort, offset, limit: PAGE_ROWS }),
    3,
  );
  const measured = Date.now() - 1000 * ((page.data?.age_seconds ?? 0) + 5);
  const exists = ({ name }: Row): boolean => (deletions.get(`${props.path} ${name}`) ?? 0) < measured;
  return (
    <>
      <Search initial={search} set={(text) => setQuery({ search: text || undefined, offset: undefined })} />
      <Loaded from={page}>
        {({ items, total }) => (
          <>
            {total ? (
              <Rows rows={items.filter(exists)} columns={props.columns} sort={sort} />
            ) : (
              <p class="quiet">{search ? "Nothing matches." : props.empty}</p>
            )}
            <Pager
              offset={Number(offset ?? 0)}
              total={total}
              step={PAGE_ROWS}
              go={(next) => setQuery({ offset: next })}
            />
          </>
        )}
      </Loaded>
    </>
  );
}

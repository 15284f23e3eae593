import { isValidElement, toChildArray, type VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { type Query, url, useResource } from "./api";
import { type Content, count, Loaded, withCode } from "./layout";
import { currentRoute, setQuery } from "./route";

/** A column has a title, its cell, a style, and the key of the row or of the API by which it sorts. */
export type Column<Row> = [
  title: string,
  cell: (row: Row) => Content,
  style?: "number" | "short" | "text" | "mono",
  sort?: string,
];

const PAGE_ROWS = 50;

const lastPage = (total: number, step: number): number => Math.max(0, Math.ceil(total / step) - 1) * step;

function Rows<Row>(props: {
  rows: Row[];
  columns: Column<Row>[];
  sort?: string;
  setSort: (key: string) => void;
}): VNode {
  const { rows, columns, sort, setSort } = props;
  return (
    <table class="list">
      <thead>
        <tr>
          {columns.map(([title, , style, key]) => (
            <th
              key={title}
              scope="col"
              class={style}
              aria-sort={key && key === sort ? (style === "number" ? "descending" : "ascending") : undefined}
            >
              {key ? (
                <button type="button" onClick={() => setSort(key)}>
                  {title}
                </button>
              ) : (
                title || <span class="spoken">Action</span>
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

export function Search(props: {
  label?: string;
  longest?: number;
  initial?: string;
  set: (text: string) => void;
}): VNode {
  const { label = "Search", longest, initial, set } = props;
  return (
    <input
      type="search"
      aria-label={label}
      placeholder={label}
      maxLength={longest}
      defaultValue={initial}
      onInput={(event) => set(event.currentTarget.value)}
    />
  );
}

const textOf = (content: Content): string =>
  toChildArray(content)
    .map((child) => (isValidElement(child) ? textOf(child.props.children) : child))
    .join("");

/** A search finds what the cells show, and also the row's own values, such as a number without its commas. */
const searchedText = <Row extends object>(row: Row, columns: Column<Row>[]): string =>
  [...columns.map(([, cell]) => textOf(cell(row))), ...Object.values(row).filter((value) => typeof value !== "object")]
    .join(" ")
    .toLowerCase();

const byName = new Intl.Collator("en", { numeric: true }).compare;

/** A column of numbers has its largest value first, and its unknown values last. */
function sorted<Row>(rows: Row[], columns: Column<Row>[], sort?: string): Row[] {
  if (!sort) return rows;
  const isNumber = columns.some(([, , style, key]) => key === sort && style === "number");
  const of = (row: Row): unknown => row[sort as keyof Row] ?? Number.MIN_SAFE_INTEGER;
  return rows.toSorted((a, b) => (isNumber ? Number(of(b)) - Number(of(a)) : byName(String(of(a)), String(of(b)))));
}

/** The browser searches, sorts and pages these rows. */
export function Table<Row extends object>(props: {
  rows: Row[];
  columns: Column<Row>[];
  empty?: string;
  step?: number;
  sort?: string;
  searchable?: boolean;
}): VNode {
  const { rows, columns, step = 20, searchable = true } = props;
  const [view, setView] = useState({ search: "", sort: props.sort, offset: 0 });
  const { search, sort } = view;
  const found = search ? rows.filter((row) => searchedText(row, columns).includes(search)) : rows;
  const offset = Math.min(view.offset, lastPage(found.length, step));
  return (
    <>
      {searchable && (rows.length > step || search) && (
        <Search set={(text) => setView({ search: text.trim().toLowerCase(), sort, offset: 0 })} />
      )}
      {found.length ? (
        <Rows
          rows={sorted(found, columns, sort).slice(offset, offset + step)}
          columns={columns}
          sort={sort}
          setSort={(key) => setView({ search, sort: key, offset: 0 })}
        />
      ) : (
        <p class="quiet">{search ? "Nothing matches." : withCode(props.empty ?? "")}</p>
      )}
      <Pager offset={offset} total={found.length} step={step} go={(next) => setView({ search, sort, offset: next })} />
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
    url(props.path, { ...props.filter, search: search?.trim() || undefined, sort, offset, limit: PAGE_ROWS }),
    3,
  );
  const measured = Date.now() - 1000 * ((page.data?.age_seconds ?? 0) + 5);
  const exists = ({ name }: Row): boolean => (deletions.get(`${props.path} ${name}`) ?? 0) < measured;
  const { items = [], total: listed = 0 } = page.data ?? {};
  const rows = items.filter(exists);
  const total = listed - (items.length - rows.length);
  const last = lastPage(total, PAGE_ROWS);
  const isPastTheEnd = page.data !== undefined && Number(offset ?? 0) >= Math.max(total, 1);
  useEffect(() => {
    if (isPastTheEnd) setQuery({ offset: last || undefined });
  }, [isPastTheEnd, last]);
  return (
    <>
      <Search initial={search} set={(text) => setQuery({ search: text || undefined, offset: undefined })} />
      <Loaded from={page}>
        {() => (
          <>
            {total ? (
              <Rows
                rows={rows}
                columns={props.columns}
                sort={sort}
                setSort={(key) => setQuery({ sort: key, offset: undefined })}
              />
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

// The part of the URL after "#" names the page and holds its filters, such as #/topics?sort=bytes.
import { type Query, url } from "./api";

export const link = (page: string, query: Query = {}): string => url(`#/${page}`, query);

export function currentRoute(): { page: string; query: Record<string, string | undefined> } {
  const [page, query] = location.hash.slice(2).split("?");
  return { page, query: Object.fromEntries(new URLSearchParams(query)) };
}

/** Changes filters without adding an entry to the browser's history. */
export function setQuery(changes: Query): void {
  const { page, query } = currentRoute();
  location.replace(link(page, { ...query, ...changes }));
}

import type { Caller } from "api";
import { createContext } from "preact";
import { useContext, useEffect, useState } from "preact/hooks";

export type Query = Record<string, string | number | boolean | undefined>;
export type Resource<T> = { data?: T; error?: string };

export const Login = createContext<Caller>({ name: "", role: "viewer" });
export const useIsOperator = (): boolean => useContext(Login).role !== "viewer";

export function url(path: string, query: Query = {}): string {
  const pairs = Object.entries(query).flatMap(([key, value]) =>
    value === undefined ? [] : [`${key}=${encodeURIComponent(value)}`],
  );
  return pairs.length ? `${path}?${pairs.join("&")}` : path;
}

export const member = (collection: string, name: string): string => `/v1/${collection}/${encodeURIComponent(name)}`;

export function post<T>(path: string, body: object, headers: Record<string, string> = {}): Promise<T> {
  return ask<T>(path, {
    method: "POST",
    headers: { "Content-Type": "application/json", ...headers },
    body: JSON.stringify(body),
  });
}

export const remove = <T>(path: string, query: Query): Promise<T> => ask<T>(url(path, query), { method: "DELETE" });

export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** Renders the component again after each such event of the window, and returns their number. */
export function useEvent(name: "hashchange" | "snapshot" | "clusterchange" | "notice"): number {
  const [count, setCount] = useState(0);
  useEffect(() => {
    const listener = (): void => setCount((before) => before + 1);
    addEventListener(name, listener);
    return () => removeEventListener(name, listener);
  }, [name]);
  return count;
}

/** Loads the path now, after each change, and periodically while the tab is visible. A period of 0 means never. */
export function useResource<T>(path: string, periodSeconds = 5): Resource<T> {
  const [resource, setResource] = useState<Resource<T> & { path?: string }>({});
  const changes = useEvent("clusterchange");
  // biome-ignore lint/correctness/useExhaustiveDependencies: A change must trigger a reload.
  useEffect(() => {
    let isCurrent = true;
    let timer = 0;
    const schedule = (): void => {
      timer = setTimeout(() => (document.hidden ? schedule() : load()), periodSeconds * 1000);
    };
    const load = async (): Promise<void> => {
      const loaded = await ask<T>(path).then(
        (data) => ({ data }),
        (error) => ({ error: messageOf(error) }),
      );
      if (!isCurrent) return;
      // After a failure, only earlier data of the same path stays on the screen.
      setResource((before) => ({ path, data: before.path === path ? before.data : undefined, ...loaded }));
      if (periodSeconds) schedule();
    };
    load();
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [path, periodSeconds, changes]);
  return resource;
}

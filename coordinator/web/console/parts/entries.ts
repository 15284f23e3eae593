// Reads the log or the events of a node, and keeps them current.
import { useEffect, useRef, useState } from "preact/hooks";
import { messageOf, type Query, type Resource, url } from "./api";

export type Entry = {
  ts: string;
  level: string;
  message: string;
  node?: string;
  kind?: string;
  state?: string;
  code?: string;
  by?: string;
  stack?: string;
};

export const FIRST_ENTRIES = 200;
export const KEPT_ENTRIES = 1000;

/** Reads a response with one JSON object in each line, and reports the newest entries first. */
async function readEntries(path: string, signal: AbortSignal, report?: (entries: Entry[]) => void): Promise<Entry[]> {
  const response = await fetch(path, { headers: { "X-Ballast": pageSecret() }, signal });
  if (!response.ok || !response.body) throw new Error((await response.json()).error.message);
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let entries: Entry[] = [];
  let rest = "";
  for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
    const lines = (rest + piece.value).split("\n");
    rest = lines.pop() ?? "";
    const read = lines.filter(Boolean).map((line) => JSON.parse(line));
    entries = [...read.map((entry) => ({ ...entry.fields, ...entry })).reverse(), ...entries].slice(0, KEPT_ENTRIES);
    report?.(entries);
  }
  return entries;
}

/**
 * The first request does not follow, because only its end proves that nothing matches. Later requests resume at the
 * newest entry. The filter must not change.
 */
export function useEntries(path: string, filter: Query, follow: boolean, isPaused: boolean): Resource<Entry[]> {
  const [resource, setResource] = useState<Resource<Entry[]>>({});
  const known = useRef<Entry[] | undefined>(undefined);
  // biome-ignore lint/correctness/useExhaustiveDependencies: Another filter gets a new component.
  useEffect(() => {
    const stop = new AbortController();
    let timer = 0;
    const show = (data: Entry[]): void => {
      known.current = data.slice(0, KEPT_ENTRIES);
      setResource({ data: known.current });
    };
    const update = async (): Promise<void> => {
      if (!known.current) show(await readEntries(url(path, { ...filter, tail: FIRST_ENTRIES }), stop.signal));
      if (isPaused) return;
      const before = known.current ?? [];
      const since = before.at(0)?.ts;
      const older = before.filter(({ ts }) => since !== undefined && ts < since);
      await readEntries(url(path, { ...filter, since, follow, tail: KEPT_ENTRIES }), stop.signal, (newer) =>
        show(newer.length ? [...newer, ...older] : before),
      );
      show(known.current ?? []);
    };
    const repeat = async (): Promise<void> => {
      await update().catch((error) => {
        if (!stop.signal.aborted) setResource({ data: known.current, error: messageOf(error) });
      });
      if (!stop.signal.aborted) timer = setTimeout(repeat, 3000);
    };
    repeat();
    return () => {
      stop.abort();
      clearTimeout(timer);
    };
  }, [isPaused]);
  return resource;
}

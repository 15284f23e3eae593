// Loads the records of a topic page by page, or polls for new ones.
import type { Scan, ScanRange, ScanRequest } from "api";
import { useEffect, useState } from "preact/hooks";
import { member, messageOf, post, type Resource } from "./api";

export const FOLLOWED_RECORDS = 100;

const scan = (topic: string, request: ScanRequest): Promise<Scan> => post(`${member("topics", topic)}/scan`, request);

export const offsetsIn = (ranges: ScanRange[]): number =>
  ranges.reduce((sum, { from, to = from }) => sum + to - from, 0);

/** A response omits unavailable partitions, which must keep their position. */
export const mergeRanges = (before: ScanRange[], after: ScanRange[]): ScanRange[] => [
  ...new Map([...before, ...after].map(({ partition, from, to }) => [partition, { partition, from, to }])).values(),
];

/** Never returns the result of another request. */
export function useScan(topic: string, request: ScanRequest): Resource<Scan> {
  const key = JSON.stringify(request);
  const [result, setResult] = useState<Resource<Scan> & { key?: string }>({});
  useEffect(() => {
    let isCurrent = true;
    scan(topic, JSON.parse(key)).then(
      (data) => isCurrent && setResult({ key, data }),
      (error) => isCurrent && setResult({ key, error: messageOf(error) }),
    );
    return () => {
      isCurrent = false;
    };
  }, [topic, key]);
  return result.key === key ? result : {};
}

type Followed = Scan & { skipped: number };

/** A poll that finds more new records than fit on the page skips the older ones. */
export function useFollow(topic: string, partition: number | undefined, isPaused: boolean): Resource<Followed> {
  const [state, setState] = useState<Resource<Followed> & { ranges?: ScanRange[]; follow?: string }>({});
  useEffect(() => {
    const { data, error, ranges = [], follow = "" } = state;
    const poll = async (): Promise<typeof state> => {
      const page = await scan(topic, { partition, ranges, follow, limit: data ? FOLLOWED_RECORDS : undefined });
      if (data && data.topic_id !== page.topic_id) return { follow: page.follow };
      // A partition that failed is read again from the same offset.
      const read = page.ranges.filter(
        (range) => !page.failed.includes(range.partition) || range.to !== range.log_end_offset,
      );
      const records = [...page.records, ...(data?.records ?? [])].slice(0, FOLLOWED_RECORDS);
      const ends = read.map((range) => ({ partition: range.partition, from: range.log_end_offset ?? 0 }));
      return {
        data: { ...page, records, skipped: data ? data.skipped + offsetsIn(read) : 0 },
        ranges: mergeRanges(ranges, ends),
        follow: page.follow,
      };
    };
    let isCurrent = true;
    const step = async (): Promise<void> => {
      const next =
        document.hidden && data
          ? { ...state }
          : await poll().catch((failure) => ({ ...state, error: messageOf(failure) }));
      if (isCurrent) setState(next);
    };
    const timer = isPaused ? undefined : setTimeout(step, data || error ? 2000 : 0);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [topic, partition, isPaused, state]);
  return state;
}

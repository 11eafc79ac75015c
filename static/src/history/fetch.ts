import type { EntryLog } from './log';
import type { HistorySource, WireEntry } from './types';

export const PAGE_SIZE = 5000;

const rejectNoSource = (): Promise<never> => Promise.reject(new Error('this page has no source of history'));
export const NO_SOURCE: HistorySource = { keyframe: rejectNoSource, entries: rejectNoSource };

interface PageRequest {
  from: number;
  to: number;
  page: Promise<WireEntry[]>;
}

const inFlight = new WeakMap<EntryLog, Set<PageRequest>>();

/** Fetch a page, or share the request in flight that has its first entry. */
function fetchPage(source: HistorySource, log: EntryLog, from: number, to: number): Promise<WireEntry[]> {
  const requests = inFlight.get(log) ?? new Set();
  inFlight.set(log, requests);
  for (const other of requests) {
    if (other.from <= from && from <= other.to) return other.page;
    if (from < other.from) to = Math.min(to, other.from - 1);
  }
  const request: PageRequest = { from, to, page: source.entries(from, to).finally(() => requests.delete(request)) };
  requests.add(request);
  return request.page;
}

/** Fetch the entries of a range that the log does not hold yet, page by page, while `isLatest` holds. */
export async function fetchRange(source: HistorySource, log: EntryLog, from: number, to: number, headSeq: number, isLatest: () => boolean): Promise<void> {
  for (let next = Math.max(0, from); next <= to && isLatest(); ) {
    const end = log.endOfRange(next);
    if (end >= next) {
      next = end + 1;
      continue;
    }
    const page = await fetchPage(source, log, next, Math.min(next + PAGE_SIZE - 1, Math.max(to, next + 999), headSeq));
    if (page.length === 0) return;
    log.add(page);
    next = page.at(-1)![0] + 1;
  }
}

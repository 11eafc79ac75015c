/** Repeats idempotent requests: while the server is temporarily unavailable, or until its work is done. */
import { isTransient } from './transient';
import { RequestError } from './request_error';

const INITIAL_DELAY_MS = 250;
const MAX_DELAY_MS = 4000;

export const sleep = (ms = 0): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

export async function retryWithBackoff<T>(request: () => Promise<T>): Promise<T>;
/**
 * Retry until there is a response, or return undefined once `isWanted` is false. `onRetry` is called on each transient failure. Throws
 * RequestError for a permanent error.
 */
export async function retryWithBackoff<T>(
  request: () => Promise<T>,
  isWanted: () => boolean,
  onRetry?: (problem: RequestError) => void,
): Promise<T | undefined>;
export async function retryWithBackoff<T>(
  request: () => Promise<T>,
  isWanted = () => true,
  onRetry?: (problem: RequestError) => void,
): Promise<T | undefined> {
  for (let waitMs = INITIAL_DELAY_MS; ; waitMs = Math.min(MAX_DELAY_MS, 2 * waitMs)) {
    try {
      const response = await request();
      return isWanted() ? response : undefined;
    } catch (error) {
      if (!isWanted()) return undefined;
      if (!(error instanceof RequestError) || !isTransient(error)) throw error;
      onRetry?.(error);
    }
    await sleep(waitMs);
    if (!isWanted()) return undefined;
  }
}

interface PollOptions<T> {
  /** A response that the caller already has. */
  first?: T;
  isWanted?: () => boolean;
  onRetry?: (problem: RequestError) => void;
}

/** Repeat a request until `isDone` accepts its response, with retries. Return that response, or undefined once `isWanted` is false. */
export async function poll<T>(
  request: () => Promise<T>,
  isDone: (response: T) => boolean,
  intervalMs: number,
  { first, isWanted = () => true, onRetry }: PollOptions<T> = {},
): Promise<T | undefined> {
  for (; isWanted(); first = undefined) {
    const response = first ?? (await retryWithBackoff(request, isWanted, onRetry));
    if (!isWanted()) break;
    if (isDone(response!)) return response;
    await sleep(intervalMs);
  }
  return undefined;
}

/** Do `work` now and after every pause of `intervalMs`. Return a function that stops this. */
export function repeat(work: () => Promise<void>, intervalMs: number): () => void {
  let stopped = false;
  void poll(work, () => false, intervalMs, { isWanted: () => !stopped });
  return () => void (stopped = true);
}

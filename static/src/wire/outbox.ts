/** Delivers a socket's idempotent requests across lost connections. */
import { showWaiting } from '../activity/waiting';
import { sleep } from './retry';
import { isTransient } from './transient';

/** A lost connection ends a request sooner, so this only limits the wait for a server that never answers. */
export const RESPONSE_TIMEOUT_MS = 32_000;
const ATTEMPTS_MAX = 8;
const RETRY_DELAY_MS = 500;
/** After this long, applying a request would surprise the user more than reporting it. */
export const WAIT_MAX_MS = 120_000;

interface Response {
  ok: boolean;
  refused?: { code: string };
}

export const NO_ANSWER = { ok: false, refused: { code: 'no-answer', fields: {} } } as const;

const isFinal = (response: Response | undefined): boolean =>
  response !== undefined && !(response.refused && isTransient(response.refused));

/**
 * Sends a request at once, and again after a lost connection or a transient rejection.
 *
 * Repetitions go one at a time, in their original order, and new requests wait behind them.
 */
export class Outbox {
  #isOpen = false;
  #isAbandoned = false;
  #wake: (() => void) | undefined;
  /** The last request that waits for its turn. */
  #last: Promise<unknown> | undefined;

  /** Record whether the server can take requests. */
  setOpen(isOpen: boolean): void {
    this.#isOpen = isOpen;
    if (isOpen) this.#wake?.();
  }

  /** Stop waiting, because the socket is closed and will not reconnect. */
  abandon(): void {
    this.#isAbandoned = true;
    this.#wake?.();
  }

  /** Return the request's last response. It is sent late, or again, only while it `isWanted`. */
  async send<T extends Response>(
    request: () => Promise<T>,
    isWanted = () => true,
  ): Promise<T | typeof NO_ANSWER> {
    return (await showWaiting(this.#deliver(() => request().catch(() => undefined), isWanted))) ?? NO_ANSWER;
  }

  async #deliver<T extends Response>(
    attempt: () => Promise<T | undefined>,
    isWanted: () => boolean,
  ): Promise<T | undefined> {
    const endMs = Date.now() + WAIT_MAX_MS;
    const isSent = this.#isOpen && this.#last === undefined;
    let response = isSent ? await attempt() : undefined;
    if (isFinal(response)) return response;
    const repeat = async (): Promise<void> => {
      for (let attempts = Number(isSent); attempts < ATTEMPTS_MAX && !isFinal(response); attempts++) {
        if (response !== undefined) await sleep(RETRY_DELAY_MS * attempts);
        if (!(await this.#opened(endMs)) || !isWanted()) return;
        response = await attempt();
      }
    };
    const turn = (this.#last = Promise.resolve(this.#last).then(repeat));
    await turn;
    if (this.#last === turn) this.#last = undefined;
    return response;
  }

  /** Wait until the server can take requests. Return whether that is before `endMs`. */
  async #opened(endMs: number): Promise<boolean> {
    if (!this.#isOpen && !this.#isAbandoned) {
      let timer: ReturnType<typeof setTimeout> | undefined;
      await new Promise<void>((resolve) => (timer = setTimeout((this.#wake = resolve), endMs - Date.now())));
      clearTimeout(timer);
    }
    return this.#isOpen && Date.now() < endMs;
  }
}

import type { AppState } from '../page/app.svelte';
import type { PresenterState, PresenterView } from '../wire/audience';
import { SessionSocket, type SessionResponse } from '../wire/audience';
import { isTransient } from '../wire/transient';
import { sessionStore } from '../wire/storage';
import { reachableAddress } from './join_link';

/** The storage key that lets a reloaded page rejoin its session. */
const SESSION_KEY = 'synod-desk';
/** The retry interval while a restarted server rebuilds the run. */
const RETRY_MS = 1000;

/** The presenter's side of this page's audience session, with its participants. */
class Host {
  session = $state.raw<PresenterState | null>(null);
  /** The server address for phones. The presenter can override it. */
  address = $state('');
  /** Show who voted for what once the answer is revealed. */
  showNames = $state(false);
  #socket: SessionSocket | undefined;
  #run = '';
  #lastSentKey = '';
  #retryTimer: ReturnType<typeof setTimeout> | undefined;
  /** Counts join attempts, so that responses to earlier ones are ignored. */
  #joinAttempts = 0;
  /** Counts pushed updates, so that an older response does not overwrite them. */
  #updateCount = 0;

  /** Open a session for the current run, or move the existing session to it. */
  async openSession(app: AppState): Promise<void> {
    const run = app.meta?.run ?? '';
    if (run === '' || !app.operator || app.stored || (run === this.#run && this.session !== null)) return;
    this.#run = run;
    if (this.#socket !== undefined) return this.#join(app);
    this.#socket = new SessionSocket({
      connected: () => void this.#join(app),
      lost: () => clearTimeout(this.#retryTimer),
      presenter: (session) => {
        this.session = session;
        this.#updateCount++;
      },
      ended: () => this.#reset(),
    });
  }

  /** Rejoin the session after a reload or a change of run. */
  rejoin(app: AppState): void {
    if (this.session !== null || sessionStore.get(SESSION_KEY) !== null) void this.openSession(app);
  }

  async #join(app: AppState): Promise<void> {
    clearTimeout(this.#retryTimer);
    const attempt = ++this.#joinAttempts;
    const code = this.session?.code ?? sessionStore.get(SESSION_KEY) ?? '';
    const response = await this.#socket!.ask<{ code: string; address: string; desk: PresenterState }>('host', { run: this.#run, code });
    if (attempt !== this.#joinAttempts) return;
    if (!response.ok && isTransient(response.refused)) {
      this.#retryTimer = setTimeout(() => void this.#join(app), RETRY_MS);
      return;
    }
    if (!response.ok) {
      this.#run = '';
      return app.toasts.refused(response.refused);
    }
    this.#lastSentKey = '';
    this.session = response.desk;
    this.address ||= reachableAddress(location, response.address);
    sessionStore.set(SESSION_KEY, response.code);
  }

  /** Send a request, and return whether it got a response. */
  async #request(app: AppState, event: string, params: object = {}): Promise<boolean> {
    const updateCount = this.#updateCount;
    const response: SessionResponse<{ desk?: PresenterState }> = await this.#socket!.ask(event, params);
    if (!response.ok) app.toasts.refused(response.refused);
    else if (response.desk !== undefined && this.session !== null && updateCount === this.#updateCount) this.session = response.desk;
    return response.ok || !isTransient(response.refused);
  }

  /** Send the presenter's view to the phones, unless `key` is unchanged. */
  publish(key: string, buildView: () => PresenterView): void {
    if (this.session === null || key === this.#lastSentKey) return;
    this.#lastSentKey = key;
    this.#socket?.send('moment', buildView());
  }

  /** Ask a question, or withdraw it with "". */
  ask = (app: AppState, question: string): Promise<boolean> => this.#request(app, 'ask', { question });
  configure = (app: AppState, params: { paused?: boolean; parts?: boolean }): Promise<boolean> => this.#request(app, 'rule', params);
  mute = (app: AppState, person: number, muted: boolean): Promise<boolean> => this.#request(app, 'mute', { person, muted });
  kick = (app: AppState, person: number): Promise<boolean> => this.#request(app, 'kick', { person });

  /** End the session. If the server does not respond, it is still open, so keep the console. */
  async end(app: AppState): Promise<void> {
    if (await this.#request(app, 'end')) this.#reset();
  }

  #reset(): void {
    clearTimeout(this.#retryTimer);
    this.#joinAttempts++;
    sessionStore.remove(SESSION_KEY);
    this.#socket?.close();
    this.#socket = undefined;
    this.session = null;
    this.#run = '';
  }
}

export const host = new Host();

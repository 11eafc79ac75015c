import type { AppState } from '../../page/app.svelte';
import { continueInBranch } from '../../page/branch';
import { ownCluster } from '../../page/own_cluster.svelte';
import { previousRun } from '../../talks/previous_run';
import type { PresenterState, PresenterView } from '../../wire/audience';
import { SessionSocket, type SessionResponse } from '../../wire/audience';
import { isTransient } from '../../wire/transient';
import { sessionStore } from '../../wire/storage';
import { reachableAddress } from './join_link';
import type { LessonPoll } from './presenter_view';
import { markSeenInPrivate, wasSeenInPrivate } from './private_runs';

/** The storage key that lets a reloaded page rejoin its session. */
const SESSION_KEY = 'synod-desk';
/** The storage key that lets a reloaded page go on leading its class, and how long a reload may take. */
const LEAD_KEY = 'synod-lead';
const RELOAD_MS = 60_000;
const TAB = Math.random().toString(36).slice(2);
/** The retry interval while a restarted server rebuilds the run. */
const RETRY_MS = 1000;

/** The presenter's side of this page's audience session, with its participants. */
class Host {
  session = $state.raw<PresenterState | null>(null);
  /** The server address for phones. The presenter can override it. */
  address = $state('');
  /** Show who voted for what once the answer is revealed. */
  showNames = $state(false);
  /** The key of the lesson question to ask, until the server has opened its poll. */
  requested = $state('');
  /** A question for a new detour. The server accepts it only once it knows that the page shows that run's present. */
  waiting = $state.raw<{ run: string; ask: () => Promise<void> }>();
  online = $derived(this.session?.people.filter(({ here }) => here).length ?? 0);
  #socket: SessionSocket | undefined;
  /** Where the session is to be opened or moved, until the server has answered. */
  #target = $state.raw<{ run: string; move: boolean; shows: boolean } | undefined>();
  /** Whether the audience follows this tab. A class does only after the lecturer has asked for that here. */
  leads = $state(false);
  /** The questions that suit this page's run, while the session is at another. */
  questionsHere = $state.raw<readonly string[]>([]);
  /** The class did not follow to the last run. The next may be a copy of it, and so is not shown either. */
  #isOffScreen = false;
  #lastSentKey = '';
  #retryTimer: ReturnType<typeof setTimeout> | undefined;
  /** Counts join attempts, so that responses to earlier ones are ignored. */
  #joinAttempts = 0;
  /** Counts pushed updates, so that an older response does not overwrite them. */
  #updateCount = 0;

  /** Whether this tab has a session, or had one before it was reloaded. */
  get wasOpen(): boolean {
    return this.session !== null || sessionStore.get(SESSION_KEY) !== null;
  }

  get poll(): LessonPoll | null {
    const asked = this.session?.asked;
    return asked?.lesson ? { key: asked.lesson.key, state: asked.state } : null;
  }

  /** Return whether the session stays at another run than this page's, or with another tab. */
  isElsewhere(app: AppState): boolean {
    return this.session !== null && this.#target === undefined && !(this.leads && [app.meta?.run, app.requestedRun].includes(this.session.run));
  }

  /** Take note of the run on this page, also of one that a session cannot join yet. */
  notice(run: string | undefined): void {
    if (!this.leads || this.#isOffScreen) markSeenInPrivate(run);
  }

  /**
   * Open a session for the current run, or move the existing session to it. Without `move`, another presenter keeps it.
   * With `shows`, a class begins to follow this tab. Otherwise it only continues to.
   */
  async openSession(app: AppState, move = true, shows = true): Promise<void> {
    const run = app.meta?.run ?? '';
    if (run === '' || !app.operator || !app.offers.controls) return;
    if (run === this.session?.run && this.#target === undefined && (this.leads || !move)) {
      this.#isOffScreen = false;
      return;
    }
    this.#target = { run, move, shows };
    if (shows) this.#lead();
    if (this.#socket !== undefined) return this.#join(app);
    this.#socket = new SessionSocket({
      connected: () => void this.#join(app),
      lost: () => clearTimeout(this.#retryTimer),
      presenter: (session) => {
        if (session.run !== this.session?.run) this.#lastSentKey = '';
        this.session = session;
        if (this.poll?.key === this.requested && this.poll.state === 'open') this.requested = '';
        this.#updateCount++;
      },
      overtaken: () => (this.leads = false),
      ended: () => this.#reset(),
    });
  }

  /** Leave the class where it is. */
  async stopLeading(app: AppState): Promise<void> {
    this.leads = false;
    await this.openSession(app, true, false);
  }

  /** Prepare for a reload. A copy of this tab, another address or a later visit does not lead. */
  saveLead(app: AppState): void {
    if (this.leads) sessionStore.set(LEAD_KEY, `${app.meta?.run} ${Date.now()}`);
  }

  restoreLead(app: AppState): void {
    const [run, savedAt] = (sessionStore.get(LEAD_KEY) ?? '').split(' ');
    sessionStore.remove(LEAD_KEY);
    if (run === app.meta?.run && Date.now() - Number(savedAt) < RELOAD_MS) this.#lead();
  }

  /** Explore and the end of a talk lead to runs from before this moment. */
  #lead(): void {
    if (!this.leads) markSeenInPrivate(ownCluster.run, previousRun);
    this.leads = true;
  }

  async #join(app: AppState): Promise<void> {
    clearTimeout(this.#retryTimer);
    const attempt = ++this.#joinAttempts;
    const code = this.session?.code ?? sessionStore.get(SESSION_KEY) ?? '';
    const { run = this.session?.run, move = false, shows = false } = this.#target ?? {};
    const how = shows ? 'show' : !this.leads ? 'open' : this.#isOffScreen || wasSeenInPrivate(run) ? 'return' : 'present';
    const response = await this.#socket!.ask<{ code: string; address: string; desk: PresenterState; leads: boolean; questions: string[] }>('host', { run, move, how, code, tab: TAB });
    if (attempt !== this.#joinAttempts) return;
    if (!response.ok && isTransient(response.refused)) {
      this.#retryTimer = setTimeout(() => void this.#join(app), RETRY_MS);
      return;
    }
    if (response.ok) this.leads = response.leads;
    if (response.ok && this.#target !== undefined) this.#isOffScreen = response.desk.run !== run;
    this.#target = undefined;
    if (!response.ok) return app.toasts.refused(response.refused);
    this.#lastSentKey = '';
    this.session = response.desk;
    this.questionsHere = response.questions;
    this.address ||= reachableAddress(location, response.address);
    sessionStore.set(SESSION_KEY, response.code);
  }

  async #request(app: AppState, event: string, params: object = {}): Promise<void> {
    const updateCount = this.#updateCount;
    const response: SessionResponse<{ desk?: PresenterState }> = await this.#socket!.ask(event, params);
    if (!response.ok) app.toasts.refused(response.refused);
    else if (response.desk !== undefined && this.session !== null && updateCount === this.#updateCount) this.session = response.desk;
  }

  /** Send the presenter's view to the phones, unless the view with this `key` has been sent and was not lost. */
  async publish(key: string, buildView: () => PresenterView): Promise<void> {
    if (this.session === null || key === this.#lastSentKey) return;
    this.#lastSentKey = key;
    const [view, waiting] = [buildView(), this.waiting];
    const delivered = await this.#socket?.send('moment', view);
    if (!delivered && this.#lastSentKey === key) this.#lastSentKey = '';
    if (!delivered || waiting === undefined || waiting !== this.waiting) return;
    const isThere = waiting.run === view.screen?.run;
    if (isThere && view.picture !== null) return;
    this.waiting = undefined;
    if (isThere) await waiting.ask();
  }

  /** Leave a slide for a paused detour from its moment, and ask a question there. */
  async askOnSlide(app: AppState, question: string): Promise<void> {
    if (!(await continueInBranch(app))) return;
    await this.openSession(app);
    this.waiting = { run: app.meta!.run, ask: () => this.ask(app, question) };
  }

  /** Ask a question about this page's run, which shows it to a class, or hide the question with "". */
  ask = async (app: AppState, question: string): Promise<void> => {
    if (question !== '') await this.openSession(app);
    return this.#request(app, 'ask', { question, replaces: this.session?.asked?.id ?? '' });
  };
  closeVoting = (app: AppState): Promise<void> => this.#request(app, 'close', { poll: this.session?.asked?.id ?? '' });
  discardVotes = (app: AppState): Promise<void> => this.#request(app, 'discard', { poll: this.session?.asked?.id ?? '' });
  configure = (app: AppState, params: { paused?: boolean; parts?: boolean }): Promise<void> => this.#request(app, 'rule', params);
  mute = (app: AppState, person: number, muted: boolean): Promise<void> => this.#request(app, 'mute', { person, muted });
  kick = (app: AppState, person: number): Promise<void> => this.#request(app, 'kick', { person });

  /** End the session. If the server does not respond, it is still open, so keep the console. */
  async end(app: AppState): Promise<void> {
    const socket = this.#socket;
    const response = await socket!.ask('end');
    // The server's `over` event may already have closed this connection.
    if (socket !== this.#socket) return;
    if (!response.ok) app.toasts.refused(response.refused);
    if (response.ok || !isTransient(response.refused)) this.#reset();
  }

  #reset(): void {
    clearTimeout(this.#retryTimer);
    this.#joinAttempts++;
    sessionStore.remove(SESSION_KEY);
    this.#socket?.close();
    this.#socket = undefined;
    this.session = null;
    this.leads = false;
    this.waiting = undefined;
    this.#target = undefined;
  }
}

export const host = new Host();

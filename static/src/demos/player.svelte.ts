import type { ControlDemo, DemoStatus, RunDemo } from '../contract/rest.gen';
import type { Part } from '../i18n';
import { inLanguage } from '../model/questions';
import { sideBySideLink } from '../page/address';
import type { AppState } from '../page/app.svelte';
import { continueInBranch } from '../page/branch';
import { retryWithBackoff } from '../wire/retry';
import { getJson, postJson, runPath } from '../wire/rest';
import type { CaptionMessage } from '../wire/socket';
import type { Demo } from './demo';

/** The available demos, and the one that the server is playing on the open run. Its caption replaces the status line. */
class DemoPlayer {
  demos = $state.raw<readonly Demo[]>([]);
  status = $state.raw<DemoStatus | null>(null);
  /** The current caption, from a demo or from another client's `say` event. */
  currentCaption = $state.raw<CaptionMessage | null>(null);
  /** A start request is in flight. */
  starting = $state(false);
  /** The IDs of the demos that this tab's presenter has queued. */
  queue = $state.raw<readonly string[]>([]);
  /** The demo that continues the one that this tab started on `run`. */
  #continuation = $state.raw<{ run: string; demo: string } | null>(null);
  /** The runs of the two parts of a demo. */
  #parts = $state.raw<readonly [string, string] | null>(null);
  /** The presenter has turned autoplay off. This carries over to the demos that follow in the queue. */
  #manual = false;
  #requested = false;

  get running(): boolean {
    return this.status?.state === 'playing';
  }

  /** The demo has ended, and its last caption is still shown. */
  get done(): boolean {
    return this.status?.state === 'done';
  }

  get failed(): boolean {
    return this.status?.state === 'failed';
  }

  get caption(): readonly Part[] | null {
    return this.currentCaption === null ? null : [{ text: this.currentCaption.text, strong: false }];
  }

  find(id: string | undefined): Demo | undefined {
    return this.demos.find((demo) => demo.id === id);
  }

  /** Return the demo to play next: the current one's continuation, or the first in the queue. */
  upNext(app: AppState): Demo | undefined {
    return this.find(this.#continuationOn(app.meta?.run) ?? this.queue[0]);
  }

  #continuationOn(run: string | undefined): string | undefined {
    return this.#continuation?.run === run ? this.#continuation?.demo : undefined;
  }

  /** Return the link that compares the open run with the run of the demo's first part, if there is one. */
  comparisonLink(app: AppState): string | undefined {
    return this.#parts !== null && this.#parts[1] === app.meta?.run ? sideBySideLink(...this.#parts, '?view=overview') : undefined;
  }

  toggleQueued(id: string): void {
    this.queue = this.queue.includes(id) ? this.queue.filter((queued) => queued !== id) : [...this.queue, id];
  }

  /** Show the next caption. After the last one, start the next demo or dismiss the caption. */
  async advance(app: AppState): Promise<void> {
    const next = this.upNext(app);
    if (this.running) this.control(app, 'next');
    else if (next === undefined) this.control(app, 'stop');
    else await this.play(app, next.id, this.#manual);
  }

  /** Record the open run's demo status. With autoplay, a continuation starts once the last caption has gone. */
  setStatus(app: AppState, status: DemoStatus | null): void {
    const ended = this.done && this.status!.auto && status === null;
    this.status = status;
    if (status !== null) this.#manual = !status.auto;
    // The status is also cleared when the user opens another run.
    const continuation = this.#continuationOn(app.requestedRun);
    if (ended && continuation !== undefined) void this.play(app, continuation);
  }

  /** Fetch the list of demos, once. */
  async load(): Promise<void> {
    if (this.#requested) return;
    this.#requested = true;
    try {
      this.demos = (await retryWithBackoff(() => getJson<{ demos: Demo[] }>('/demos'))).demos;
    } catch {
      this.#requested = false;
    }
  }

  /** Ask the server to play a demo, and follow it if that takes a new run. */
  async play(app: AppState, demo: string, manual = false): Promise<void> {
    if (this.starting) return;
    this.starting = true;
    try {
      if (app.preview && !(await app.preview.hold())) return;
      // All readers of a lesson share its run, so branch off first.
      if (!app.onLessonRecording || (await continueInBranch(app))) await this.#start(app, demo, manual);
    } catch (error) {
      app.toasts.failed(error, () => this.play(app, demo, manual));
    } finally {
      this.starting = false;
    }
  }

  async #start(app: AppState, demo: string, manual: boolean): Promise<void> {
    const { meta } = app;
    if (meta === null) return;
    if (!app.live) app.timeline.goLive();
    let title = '';
    const outcome = await app.navigate(async () => {
      const { run, demo: status } = await postJson<RunDemo>(`${runPath(meta.run)}/demo`, { demo });
      const { then } = this.find(demo) ?? {};
      this.#parts = this.#continuationOn(meta.run) === demo && run !== meta.run ? [meta.run, run] : null;
      this.#continuation = then ? { run, demo: then } : null;
      this.queue = this.queue.filter((queued) => queued !== demo);
      if (manual) await postJson(`${runPath(run)}/demo/control`, { action: 'manual' });
      title = inLanguage(status?.title ?? '');
      return run === meta.run ? undefined : { run };
    });
    if (outcome === 'ready') app.inviteViewers(meta.run, title);
  }

  /** Send a presenter's action. The new status arrives over the socket. */
  control(app: AppState, action: ControlDemo['action']): void {
    if (action === 'stop') this.#continuation = null;
    if (app.meta !== null) postJson(`${runPath(app.meta.run)}/demo/control`, { action }).catch((error: unknown) => app.toasts.failed(error));
  }

  toggleAuto(app: AppState): void {
    this.control(app, this.status?.auto ? 'manual' : 'auto');
  }
}

export const demoPlayer = new DemoPlayer();

/** Return whether this viewer may control demos. */
export const canPresent = (app: AppState): boolean => app.driver && !app.embedded;

/** One run on screen: its timeline, its metadata and the viewer's role in it. Opening another run replaces all of it. */
import { Timeline } from '../history/timeline';
import type { Condition, Frame, RunMeta } from '../history/types';
import { ui } from '../i18n';
import { can } from '../wire/backend';
import { findRecording } from '../wire/catalog';
import { earlierMarks, offlineHistory, type OfflineRun } from '../wire/offline';
import { fetchLandmarks, fetchLeaderChanges, fetchRun, historyOf, openRun, RequestError } from '../wire/rest';
import { retryWithBackoff } from '../wire/retry';
import { pageRole, pageStudent } from '../wire/session';
import type { Access, CaptionMessage, Moved, Reset } from '../wire/socket';
import { isWorthRetrying } from '../wire/transient';
import type { AppState } from './app.svelte';
import type { Moment } from './navigation';
import { Preview } from './preview';

/** A run to join, a recording, the site's preview of a run, or a timeline that the caller feeds. */
export type RunSource =
  { meta: RunMeta } | { recording: OfflineRun } | { preview: OfflineRun } | { timeline: Timeline };

/** Fetch a run's metadata. With `resume`, a stored run is also made live if this viewer may do so. */
export async function loadMeta(
  app: AppState,
  run: string,
  resume: boolean,
  isWanted: () => boolean,
): Promise<RunMeta | undefined> {
  const retry = <T>(request: () => Promise<T>) =>
    retryWithBackoff(request, isWanted, (error) => app.session.noteRetry(error));
  const meta = await retry(() => fetchRun(run));
  if (!resume || meta?.state !== 'stored' || meta.resumes_on_demand || app.embedded) return meta;
  if (pageRole() === 'watch' || !['', meta.owner].includes(pageStudent())) return meta;
  await retry(() => openRun(run, false)).catch((error: unknown) => {
    // A run that cannot resume is shown as a recording. Say why if that may be temporary.
    if (error instanceof RequestError && isWorthRetrying(error))
      app.toasts.failed(error, () => app.navigate({ run, reload: true }));
  });
  return meta;
}

export class RunSession {
  timeline = $state.raw(new Timeline());
  meta = $state.raw<RunMeta | null>(null);
  /** The viewer may control the run. */
  driver = $state(false);
  access = $state.raw<Access | null>(null);
  condition = $state.raw<Condition>({ rebuilding: null, waiting: '' });
  /** The caption from a presenter in another browser. */
  caption = $state.raw<CaptionMessage | null>(null);
  /** The run that the presenter moved to. */
  moved = $state.raw<Moved | null>(null);
  /** The key events from before the dashboard connected have loaded. */
  historyLoaded = $state(false);
  /** The error that stopped the run, or that keeps the first run from loading. */
  error = $state<string | null>(null);
  /** What the live site shows until the simulator's run takes over. */
  preview = $state.raw<Preview | null>(null);
  closed = false;

  readonly #app: AppState;
  /** The last entry that the server sends on joining. Infinity until that is known. */
  #joinedSeq = -1;
  /** Until the server has acknowledged the join, this viewer's role is unknown. */
  #acknowledged = true;
  /** Where a recording opens by default. */
  #start: Moment | undefined;
  /** While a run takes over from a preview, until its first keyframe: whether the timeline already has that run's log. */
  #takeover: { identical: boolean } | undefined;
  #historyRequests = 0;
  #waiting: (() => boolean)[] = [];

  /** The previous role applies until the server states the new one, so that the page's controls stay in place. */
  constructor(app: AppState, previous?: RunSession) {
    this.#app = app;
    if (previous) [this.driver, this.access] = [previous.driver, previous.access];
  }

  open(source: RunSource | undefined): void {
    const { link } = this.#app;
    if (source && 'meta' in source) {
      [this.#acknowledged, this.#joinedSeq] = [false, Infinity];
      return this.#join(source.meta);
    }
    link.socket?.leave();
    if (source === undefined) return;
    if ('timeline' in source) this.timeline = source.timeline;
    else if ('recording' in source) this.#openRecording(source.recording);
    else {
      this.preview = new Preview(this.#app, this, source.preview);
      [this.timeline, this.driver, link.state] = [this.preview.timeline, true, 'connected'];
      this.historyLoaded = source.preview.keyframe.seq < 0;
    }
    this.meta = this.timeline.meta;
  }

  /** A simulator can continue a lesson's recording in a branch. */
  #openRecording(recording: OfflineRun): void {
    const { meta, keyframe, entries, earlier } = recording;
    const head = {
      first_seq: keyframe.seq + 1,
      head_seq: entries.at(-1)?.[0] ?? keyframe.seq,
      head_us: meta.now_us,
    };
    this.timeline = new Timeline(offlineHistory(recording), Infinity);
    this.timeline.reset(keyframe, meta, 0);
    this.timeline.receive(
      { run: meta.run, ...head, speed: 1, playing: false, true_speed: 0, viewers: 0, entries },
      0,
    );
    if (earlier) this.timeline.mergeHistory(...earlierMarks(earlier));
    this.#start = { us: earlier?.starts[0]?.[1] ?? keyframe.at_us };
    this.driver = can('simulation') && findRecording(meta.run) !== undefined;
    this.#app.link.state = this.driver ? 'connected' : 'none';
    this.historyLoaded = true;
  }

  #join(meta: RunMeta): void {
    this.timeline.source = historyOf(meta.run);
    this.meta = this.timeline.meta = meta;
    this.#app.link.join(meta.run);
  }

  /** Let a run of the simulator take over from the preview, on the same timeline. Return whether it now takes commands. */
  async continueIn(run: string, identical: boolean): Promise<boolean> {
    const meta = await loadMeta(this.#app, run, true, () => !this.closed);
    if (meta === undefined || this.closed) return false;
    this.#takeover = { identical };
    this.#join(meta);
    await this.until(() => this.#takeover === undefined || this.error !== null);
    await this.rebuilt();
    this.preview = null;
    return !this.closed;
  }

  /** Return whether this is `run`, which is undefined for the default run. */
  shows(run: string | undefined): boolean {
    return (run !== undefined && run === this.meta?.run) || (this.preview?.previews(run) ?? false);
  }

  get joined(): boolean {
    return this.#acknowledged && this.timeline.headSeq >= this.#joinedSeq;
  }

  /** Wait until a condition holds, which is checked whenever the page updates. Return false if another run is shown first. */
  until(condition: () => boolean): Promise<boolean> {
    return new Promise((resolve) => {
      const isDone = () => (this.closed || condition()) && (resolve(!this.closed), true);
      if (!isDone()) this.#waiting.push(isDone);
    });
  }

  /** Wait until the run is shown and the server has finished rebuilding it, or it has failed. */
  rebuilt(): Promise<boolean> {
    return this.until(() => (this.#app.loaded && this.#app.stallReason === '') || this.error !== null);
  }

  check(): void {
    if (this.#waiting.length > 0) this.#waiting = this.#waiting.filter((isDone) => !isDone());
  }

  close(): void {
    this.closed = true;
    this.check();
  }

  async seek(at = this.#start): Promise<void> {
    const { timeline } = this;
    this.#start = undefined;
    if (at === undefined) return;
    timeline.replay(false);
    if (at === 'live') return timeline.goLive();
    if ('us' in at) return timeline.seekWithin(at);
    await timeline.seekSeq(at.seq);
    const hasArrived = timeline.cursorSeq === at.seq && !timeline.loading;
    if (at.wholeInstant && hasArrived && timeline.nowUs < timeline.headUs)
      await timeline.seekUs(timeline.nowUs);
  }

  /** Say that the next run's request is being repeated. A run on screen stays meanwhile. */
  noteRetry({ message }: Error): void {
    const sentence = ui('run-awaited', { problem: message.replace(/[.。]$/, '') });
    if (this.meta === null) this.error = sentence;
    else this.#app.toasts.refused({ code: 'no-answer', fields: {}, sentence });
  }

  /** Return the position in the log from which the server continues. */
  position(): { after_seq: number | null; digest: string | null } {
    const { headSeq, digest } = this.timeline;
    return this.#takeover
      ? { after_seq: null, digest: null }
      : { after_seq: headSeq < 0 ? null : headSeq, digest };
  }

  onJoined(meta: RunMeta, driver: boolean, access?: Access): void {
    this.meta = this.timeline.meta = meta;
    [this.driver, this.access, this.#acknowledged] = [driver, access ?? null, true];
    this.check();
  }

  onFrame(frame: Frame): void {
    // Frames from an earlier visit to this run can arrive before this visit's keyframe.
    if (this.#joinedSeq < Infinity) this.timeline.receive(frame, performance.now());
    this.check();
  }

  onReset(reset: Reset): void {
    const { timeline } = this;
    const { live, cursorSeq: seq, nowUs: us, replaying, replaySpeed } = timeline;
    const isKnown = this.#takeover?.identical && reset.seq <= timeline.headSeq;
    this.#takeover = undefined;
    if (isKnown) return this.check();
    const at = live ? 'live' : timeline.entry(seq)?.[1] === us ? { seq } : { us };
    // A keyframe after skipped frames has no metadata. That of the join would bring back an old speed.
    timeline.reset(reset, reset.meta ?? null, performance.now());
    // A run that was joined during its rebuild is sent again, as a recording, if it replays differently.
    if (reset.meta?.state === 'stored') this.meta = reset.meta;
    this.#joinedSeq = reset.head_seq ?? reset.seq;
    if (timeline.live)
      this.#app.navigator.dispatch({
        type: 'reset',
        cursor: { at, replaySpeed: replaying ? replaySpeed : undefined },
      });
    this.#app.refresh();
    if (this.#historyRequests++ === 0) void this.#loadHistory(reset.run);
  }

  /** Fetch the key events that were never streamed, and again if another keyframe has arrived meanwhile. */
  async #loadHistory(run: string): Promise<void> {
    const { timeline } = this;
    const isWanted = () => !this.closed && this.#historyRequests === 1;
    do {
      this.#historyRequests = 1;
      try {
        // Publish the key events first, because finding leadership changes scans the whole log and can be slow.
        const landmarks = await retryWithBackoff(() => fetchLandmarks(run), isWanted);
        if (landmarks === undefined) continue;
        timeline.mergeHistory(landmarks, timeline.leaderChanges);
        this.historyLoaded = true;
        const leaderChanges = await retryWithBackoff(() => fetchLeaderChanges(run), isWanted);
        if (leaderChanges !== undefined) timeline.mergeHistory(timeline.landmarks, leaderChanges);
      } catch (error) {
        this.#app.toasts.failed(error);
      }
    } while (--this.#historyRequests > 0 && !this.closed);
  }
}

import { Checkpoints, type Checkpoint } from './checkpoints';
import { PlayoutClock } from './clock';
import { declareEventTypes } from './event_types';
import { fetchRange, NO_SOURCE, PAGE_SIZE } from './fetch';
import { EntryLog, type EntryRange } from './log';
import {
  endsMessage,
  appendNewer,
  collectMarks,
  leaderChangesFromKeyframe,
  leaderChangesInGap,
  LOOKAHEAD,
  pendingLeadership,
} from './marks';
import { ClusterState } from './state';
export { UNKNOWN_LEADER } from './marks';
import type {
  Frame,
  HistorySource, Instant,
  Keyframe,
  Landmark,
  LeaderChange,
  RunMeta,
  WireEntry,
  PlaybackRequest,
} from './types';

export type StepUnit = 'entry' | 'message' | 'landmark';

/** The most entries that one `advance` folds (more after a long interval), so that a lagging dashboard catches up gradually. */
const FOLD_MAX = 1500;
const FOLD_MAX_PER_MS = 30;
const DROPS_MAX = 200;
const RETRY_MS = 1000;

/**
 * A cursor on one run's log. Live view and replay share it: the cursor is live when it follows the end of the log.
 *
 * `reset` and `receive` take the server's frames, and `advance` is called once per animation frame. `state` is the cluster state at
 * `cursorSeq`, the last entry at or before `nowUs`.
 *
 * The head is the newest entry received. To fold entries is to apply them to a state, in order. A keyframe is a state snapshot from the
 * server, a checkpoint is one kept in the browser, and a landmark is a key event that the viewer can step to.
 */
export class Timeline {
  meta: RunMeta | null = null;
  headSeq = -1;
  headUs = 0;
  /** Virtual time at the cursor. Advances smoothly while live. */
  nowUs = 0;
  cursorSeq = -1;
  live = true;
  playing = false;
  speed = 1;
  trueSpeed = 1;
  /** A speed that temporarily limits `speed` for all viewers, or 0. */
  slowMotion = 0;
  /** A speed that temporarily limits this viewer's replay, or 0. */
  replayLimit = 0;
  viewers = 0;
  state = new ClusterState();
  /** Part of the log is being fetched. The cursor moves when it arrives. */
  loading = false;
  /** The recording is playing, for this viewer only. */
  replaying = false;
  replaySpeed = 1;
  #landmarks: Landmark[] = [];
  /** The key events from `#startUs` on, and the list and length that they were taken from. */
  #shown: [Landmark[], from: Landmark[], length: number] | undefined;
  #startUs = 0;
  /** When the cluster gained or lost a leader that can commit. */
  leaderChanges: LeaderChange[] = [];
  /** Seq ranges that were never streamed. They are fetched when the cursor moves there. */
  gaps: [from: number, to: number][] = [];
  /** Incremented whenever a field above changes. */
  revision = 0;
  /** Incremented whenever the entries in memory are discarded. */
  generation = 0;
  digest: string | null = null;

  readonly #log: EntryLog;
  readonly #clock = new PlayoutClock();
  #liveState = new ClusterState();
  #liveSeq = -1;
  #checkpoints: Checkpoints;
  /** The time of the live state. It trails the clock while entries remain to be folded. */
  #liveUs = 0;
  /** The playback change that this viewer requested and the server has not yet acknowledged. */
  #pendingPlayback: PlaybackRequest | undefined;
  #serverPlayback: Required<PlaybackRequest> = { playing: false, speed: 1 };
  /** The run's time at the last acknowledged change while it played. Frames up to then can arrive later, with the old speed. */
  #acknowledgedUs = -1;
  #expectedSlowMotion = 0;
  #listeners = new Set<() => void>();
  #seekToken = 0;
  #lastMs = 0;
  #resting = false;
  /** When replay retries a failed fetch. */
  #retryAtMs = 0;
  /** The entry up to which the last keyframe must be folded to reach the present. */
  #presentSeq = -1;

  constructor(
    public source: HistorySource = NO_SOURCE,
    maxEntries = 200_000,
  ) {
    this.#log = new EntryLog(maxEntries);
    this.#checkpoints = new Checkpoints(this.#log);
  }

  /** Whether the state can be shown: it is neither empty nor an old keyframe whose entries are still to come. */
  get ready(): boolean {
    return this.headSeq >= 0 && (!this.live || this.#liveSeq >= this.#presentSeq);
  }

  /** The exact moment at the cursor. Most times have no entry, and the entries of one pause share their time. */
  get instant(): Instant & { lastSeq: number } {
    return { us: this.nowUs, lastSeq: this.cursorSeq };
  }

  /** The state at the live end, wherever the cursor is. */
  get latestState(): ClusterState {
    return this.#liveState;
  }

  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /**
   * Load a keyframe from the server, either on joining or after frames were skipped (then `gap` is set). Without a gap, the known history
   * no longer applies and is discarded.
   */
  reset(
    keyframe: Keyframe & { gap?: readonly [number, number] | null; head_seq?: number },
    meta: RunMeta | null,
    realMs: number,
  ): void {
    if (!keyframe.gap || keyframe.seq < this.headSeq) this.#clear();
    if (meta !== null) this.#applyMeta(meta);
    if (keyframe.gap) this.gaps.push([Math.max(keyframe.gap[0], this.headSeq + 1), keyframe.seq]);
    if (keyframe.gap && this.headSeq >= 0)
      this.leaderChanges.push(...leaderChangesInGap(this.headSeq, this.headUs, keyframe));
    declareEventTypes(keyframe.view.run?.run);
    this.digest = keyframe.digest;
    this.headSeq = keyframe.seq;
    this.headUs = keyframe.at_us;
    this.#liveState = ClusterState.of(keyframe.view);
    this.#liveSeq = keyframe.seq;
    this.#presentSeq = keyframe.head_seq ?? keyframe.seq;
    if (this.leaderChanges.length === 0) this.leaderChanges.push(...leaderChangesFromKeyframe(keyframe));
    this.#checkpoints.add(keyframe.seq, keyframe.at_us, this.#liveState);
    this.#clock.jump(keyframe.at_us, realMs);
    this.#liveUs = keyframe.at_us;
    if (this.live) this.#moveToLive(keyframe.at_us);
    this.#notify();
  }

  receive(frame: Frame, realMs: number): void {
    this.#applyPlayback({
      playing: frame.playing,
      speed: frame.head_us > this.#acknowledgedUs ? frame.speed : this.#serverPlayback.speed,
    });
    this.trueSpeed = frame.true_speed;
    this.slowMotion = frame.slow_motion ?? 0;
    this.viewers = frame.viewers;
    if (frame.digest) this.digest = frame.digest;
    const newEntries = frame.entries.filter((entry) => entry[0] > this.headSeq);
    if (newEntries.length > 0) {
      this.#log.add(newEntries);
      this.headSeq = newEntries.at(-1)![0];
      collectMarks(newEntries, this.#landmarks, this.leaderChanges);
      // In slow motion the clock can be a second behind, but a command must show at once.
      const command =
        this.slowMotion > 0 ? newEntries.findLast((entry) => entry[3][0] === 'command-taken') : undefined;
      if (command !== undefined) this.#clock.jump(command[1], realMs);
    }
    this.headUs = Math.max(this.headUs, frame.head_us);
    this.#syncClock(realMs);
    this.#notify();
  }

  /**
   * Apply a playback change optimistically: a pause stops the clock at once, even while entries are still arriving. Call the returned
   * function with the server's response. After that, the server's frames take precedence.
   */
  requestPlayback(params: PlaybackRequest): (reported?: PlaybackRequest & { now_us?: number }) => void {
    this.#pendingPlayback = params;
    this.playing = params.playing ?? this.playing;
    this.speed = params.speed ?? this.speed;
    this.#notify();
    return (reported = {}) => {
      this.#acknowledgedUs = reported.playing ? (reported.now_us ?? -1) : -1;
      this.#applyPlayback(
        {
          playing: reported.playing ?? this.#serverPlayback.playing,
          speed: reported.speed ?? this.#serverPlayback.speed,
        },
        this.#pendingPlayback === params,
      );
      this.#syncClock(this.#lastMs);
      if (params.playing === false && !this.playing) this.#clock.coast(this.#liveUs, this.#lastMs);
      this.#notify();
    };
  }

  /** Slow this viewer's clock at once, because it has asked the server to. 0 leaves the speed to the server's frames. */
  expectSlowMotion(speed: number): void {
    this.#expectedSlowMotion = speed;
    this.#syncClock(this.#lastMs);
  }

  /**
   * Merge the server's landmarks and leader changes for the whole run with those streamed since. Items beyond the head are skipped, because the
   * stream will deliver them.
   */
  mergeHistory(landmarks: readonly Landmark[], leaderChanges: readonly LeaderChange[]): void {
    const upToHead = <T extends { seq: number }>(all: readonly T[]) =>
      all.filter((item) => item.seq <= this.headSeq);
    this.landmarks = appendNewer(upToHead(landmarks), this.#landmarks);
    this.leaderChanges = appendNewer(
      upToHead(leaderChanges),
      this.leaderChanges.filter((change) => change.seq >= 0),
    );
    this.#notify();
  }

  get landmarks(): Landmark[] {
    const all = this.#landmarks;
    if (this.#startUs === 0) return all;
    if (this.#shown?.[1] !== all || this.#shown[2] !== all.length)
      this.#shown = [all.filter(({ atUs }) => atUs >= this.#startUs), all, all.length];
    return this.#shown[0];
  }

  set landmarks(all: Landmark[]) {
    this.#landmarks = all;
  }

  /** Hide the key events before a time, as in a recording that begins there. 0 shows them again. */
  beginAt(us: number): void {
    [this.#startUs, this.#shown] = [us, undefined];
    this.#notify();
  }

  /** Advance the clock. Return whether anything changed. */
  advance(realMs: number): boolean {
    const before = this.revision;
    const sinceMs = Math.max(0, realMs - this.#lastMs);
    const elapsedMs = this.#resting ? 0 : Math.min(250, sinceMs);
    this.#resting = false;
    this.#lastMs = realMs;
    // Freeze while a pause request is pending.
    const targetUs =
      this.#pendingPlayback?.playing === false ? this.#liveUs : Math.round(this.#clock.at(realMs));
    const us = (this.#liveUs = this.#foldLive(targetUs, Math.max(FOLD_MAX, sinceMs * FOLD_MAX_PER_MS)));
    if (this.live && (us !== this.nowUs || this.cursorSeq !== this.#liveSeq)) this.#moveToLive(us);
    if (this.live) this.#log.trimBehind(this.#liveSeq, us);
    if (this.replaying && !this.loading && realMs >= this.#retryAtMs) this.#replay(elapsedMs);
    return this.revision !== before;
  }

  /** Note that the animation frames have stopped, so that a replay does not skip the time until the next one. */
  rest(): void {
    this.#resting = true;
  }

  entry(seq: number): WireEntry | undefined {
    return this.#log.at(seq);
  }

  /** Return the entries in memory with `fromUs < atUs <= toUs`. */
  between(fromUs: number, toUs: number): readonly WireEntry[] {
    return this.#log.between(fromUs, toUs);
  }

  /** Return the ranges that are in memory, oldest first. The last one reaches the end of the log. */
  ranges(): EntryRange[] {
    return this.#log.ranges();
  }

  /** Return an entry from memory, or fetch it. */
  async fetchEntry(seq: number): Promise<WireEntry | undefined> {
    return this.#log.at(seq) ?? (await this.source.entries(seq, seq))[0];
  }

  /** Fetch entries without keeping them in memory. For a large range, the result may be only a prefix. */
  readEntries(from: number, to: number): Promise<WireEntry[]> {
    return this.source.entries(from, to);
  }

  /** Load a range of entries, for panels that look back from the cursor. */
  async loadRange(from: number, to: number): Promise<void> {
    await this.#fetchRange(Math.max(0, from), Math.min(to, this.headSeq), () => true);
    this.#notify();
  }

  goLive(): void {
    this.#seekToken++;
    this.loading = this.replaying = false;
    this.live = true;
    this.#moveToLive(this.#liveUs);
  }

  async seekUs(us: number): Promise<void> {
    const target = Math.max(0, Math.round(us));
    if (target >= this.headUs) return this.goLive();
    const seq = this.#log.lastAtOrBefore(target);
    if (seq !== undefined && (seq === this.headSeq || this.#log.at(seq + 1) !== undefined))
      return this.#goTo(seq, target);
    await this.#withLoading(async (isLatest) => {
      const keyframe = await this.loadTimeRange(target, target, isLatest);
      const found = this.#log.lastAtOrBefore(target) ?? keyframe.seq;
      if (isLatest()) this.#moveCursor(Math.max(found, keyframe.seq), Math.max(target, keyframe.at_us));
    });
  }

  /** Seek to a time. Commands in one pause share it, so stop after the entry `lastSeq` if more follow at that time. */
  async seekWithin({ us, lastSeq }: Instant): Promise<void> {
    await this.seekUs(us);
    // The live state may still be catching up with the end of the log.
    const [seq, nowUs] = this.live ? [this.headSeq, this.headUs] : [this.cursorSeq, this.nowUs];
    if (lastSeq === undefined || lastSeq >= seq || nowUs !== us) return;
    const token = this.#seekToken;
    const next = await this.fetchEntry(lastSeq + 1);
    if (next?.[1] === us && token === this.#seekToken) await this.#goTo(lastSeq, us);
  }

  /** Load the state at `fromUs` and the entries up to `toUs`, without moving the cursor. */
  async loadTimeRange(fromUs: number, toUs: number, isWanted = () => true): Promise<Keyframe> {
    const keyframe = await this.source.keyframe({ atUs: fromUs });
    this.#checkpoints.add(keyframe.seq, keyframe.at_us, ClusterState.of(keyframe.view));
    let end = keyframe.seq;
    while (isWanted() && end < this.headSeq && (this.#log.at(end)?.[1] ?? 0) <= toUs) {
      const page = await this.source.entries(end + 1, Math.min(end + PAGE_SIZE, this.headSeq));
      if (page.length === 0) break;
      this.#log.add(page);
      end = page.at(-1)![0];
    }
    return keyframe;
  }

  /** Return the last checkpoint at or before a time. A panel can fold forward from a snapshot of it. */
  checkpointBefore(us: number): Checkpoint | undefined {
    return this.#checkpoints.atOrBeforeTime(us);
  }

  /** Return the state at an entry without moving the cursor, and load the entries just after it. */
  async stateAt(seq: number): Promise<ClusterState | undefined> {
    const end = Math.min(this.headSeq, seq + LOOKAHEAD);
    let base = this.#checkpoints.atOrBeforeSeq(seq);
    if (base === undefined || !this.#log.hasRange(base.seq + 1, end)) {
      const keyframe = await this.source.keyframe({ seq });
      base = { seq: keyframe.seq, atUs: keyframe.at_us, state: ClusterState.of(keyframe.view) };
      this.#checkpoints.add(base.seq, base.atUs, base.state);
      await this.#fetchRange(base.seq + 1, end, () => true);
    }
    if (base.seq > seq || !this.#log.hasRange(base.seq + 1, end)) return undefined;
    const state = base.state.snapshot();
    for (let at = base.seq + 1; at <= seq; at++) state.apply(this.#log.at(at)![4]);
    return state;
  }

  async seekSeq(seq: number): Promise<void> {
    if (this.headSeq < 0) return;
    return this.#goTo(Math.max(0, Math.min(seq, this.headSeq)), undefined);
  }

  stepEntry(by: 1 | -1): Promise<void> {
    return this.seekSeq(this.cursorSeq + by);
  }

  /** Move to the next or previous entry that ends a message's transit. */
  async stepMessage(by: 1 | -1): Promise<void> {
    for (let seq = this.cursorSeq + by; seq >= 0 && seq <= this.headSeq; seq += by) {
      const entry = this.#log.at(seq);
      if (entry === undefined || endsMessage(entry)) return this.seekSeq(seq);
    }
  }

  async stepLandmark(by: 1 | -1): Promise<void> {
    const marks = this.landmarks;
    const next =
      by > 0
        ? marks.find((mark) => mark.seq > this.cursorSeq)
        : marks.findLast((mark) => mark.seq < this.cursorSeq && mark.atUs <= this.nowUs);
    if (next !== undefined) return this.seekSeq(next.seq);
    if (by > 0) this.goLive();
  }

  /** Start or stop replay from the cursor, for this viewer only. The cursor goes live at the end of the log. */
  replay(on: boolean, speed = this.replaySpeed): void {
    this.replaying = on && !this.live;
    this.replaySpeed = speed;
    this.#notify();
  }

  /** Return the messages dropped in the last `windowUs`, newest first. */
  recentDrops(nowUs: number, windowUs: number): WireEntry[] {
    return this.#log.drops(this.cursorSeq, nowUs - windowUs, DROPS_MAX);
  }

  #clear(): void {
    this.#log.clear();
    this.generation++;
    this.#checkpoints = new Checkpoints(this.#log);
    this.landmarks = [];
    this.leaderChanges = [];
    this.gaps = [];
    this.headSeq = -1;
    this.headUs = 0;
    this.live = true;
    this.loading = this.replaying = false;
    this.#seekToken++;
  }

  #applyMeta(meta: RunMeta): void {
    this.meta = meta;
    this.#acknowledgedUs = -1;
    this.#applyPlayback(meta);
    this.trueSpeed = meta.true_speed;
  }

  #applyPlayback(reported: Required<PlaybackRequest>, acknowledged = false): void {
    this.#serverPlayback = { playing: reported.playing, speed: reported.speed };
    if (acknowledged) this.#pendingPlayback = undefined;
    this.playing = this.#pendingPlayback?.playing ?? reported.playing;
    this.speed = this.#pendingPlayback?.speed ?? reported.speed;
  }

  #syncClock(realMs: number): void {
    const rate =
      this.trueSpeed > 0 ? Math.min(this.#serverPlayback.speed, this.trueSpeed) : this.#serverPlayback.speed;
    const limit = this.#expectedSlowMotion || this.slowMotion;
    this.#clock.update(
      this.headUs,
      Math.min(rate, limit || rate),
      this.#serverPlayback.playing,
      realMs,
      limit > 0,
    );
  }

  /** Fold the live state up to `us` and return the time reached. This runs wherever the cursor is, so going live is instant. */
  #foldLive(us: number, limit: number): number {
    const end = Math.min(this.headSeq, this.#liveSeq + limit);
    for (let seq = this.#liveSeq + 1; seq <= end; seq++) {
      const entry = this.#log.at(seq);
      if (entry === undefined || entry[1] > us) return us;
      this.#liveState.apply(entry[4]);
      this.#liveSeq = seq;
      this.#checkpoints.addIfDue(seq, entry[1], this.#liveState);
    }
    const next = this.#log.at(end + 1);
    return next === undefined || next[1] > us ? us : Math.max(this.#liveUs, this.#log.at(end)?.[1] ?? 0);
  }

  #moveToLive(us: number): void {
    this.state = this.#liveState;
    this.cursorSeq = this.#liveSeq;
    this.nowUs = us;
    this.#notify();
  }

  async #goTo(seq: number, us: number | undefined): Promise<void> {
    if (this.#moveCursor(seq, us)) return;
    await this.#withLoading(async (isLatest) => {
      const keyframe = await this.source.keyframe({ seq });
      this.#checkpoints.add(keyframe.seq, keyframe.at_us, ClusterState.of(keyframe.view));
      await this.#fetchRange(keyframe.seq, Math.min(this.headSeq, seq + LOOKAHEAD), isLatest);
      if (!isLatest()) return;
      // A later keyframe means that retention has removed this entry.
      if (keyframe.seq > seq) this.#moveCursor(keyframe.seq, keyframe.at_us);
      else this.#moveCursor(seq, us ?? (keyframe.seq === seq ? keyframe.at_us : undefined));
    });
  }

  #fetchRange(from: number, to: number, isLatest: () => boolean): Promise<void> {
    return fetchRange(this.source, this.#log, from, to, this.headSeq, isLatest);
  }

  /** Move the cursor to an entry. Return false if the entries needed are not in memory. */
  #moveCursor(seq: number, us: number | undefined): boolean {
    const base = this.#nearestCheckpoint(seq);
    if (base === undefined || !this.#log.hasRange(base.seq + 1, seq)) return false;
    const atUs = this.#log.at(seq)?.[1] ?? (base.seq === seq ? base.atUs : this.nowUs);
    const state = base.state === this.state && !this.live ? this.state : base.state.snapshot();
    for (let at = base.seq + 1; at <= seq; at++) state.apply(this.#log.at(at)![4]);
    state.apply(pendingLeadership((at) => this.#log.at(at), seq));
    this.#seekToken++;
    this.loading = false;
    this.live = false;
    this.state = state;
    this.cursorSeq = seq;
    this.nowUs = us ?? atUs;
    this.#notify();
    return true;
  }

  /** Return the starting point for folding to `seq`: a checkpoint, or the cursor if it is nearer. */
  #nearestCheckpoint(seq: number): Checkpoint | undefined {
    const checkpoint = this.#checkpoints.atOrBeforeSeq(seq);
    const cursor = { seq: this.cursorSeq, atUs: this.nowUs, state: this.state };
    return this.cursorSeq >= 0 && this.cursorSeq <= seq && cursor.seq >= (checkpoint?.seq ?? -1)
      ? cursor
      : checkpoint;
  }

  async #withLoading(work: (isLatest: () => boolean) => Promise<void>): Promise<void> {
    const token = ++this.#seekToken;
    this.loading = true;
    this.#notify();
    try {
      await work(() => token === this.#seekToken);
    } finally {
      if (token === this.#seekToken) {
        this.loading = false;
        this.#notify();
      }
    }
  }

  #replay(elapsedMs: number): void {
    const us = this.nowUs + elapsedMs * 1000 * Math.min(this.replaySpeed, this.replayLimit || Infinity);
    if (us >= this.#liveUs) return this.goLive();
    let seq = this.cursorSeq;
    for (
      let next = this.#log.at(seq + 1);
      next !== undefined && next[1] <= us;
      next = this.#log.at(++seq + 1)
    ) {
      this.state.apply(next[4]);
    }
    const stalled = this.#log.at(seq + 1) === undefined && seq < this.headSeq;
    this.cursorSeq = seq;
    if (stalled)
      void this.#withLoading((isLatest) => this.#fetchRange(seq + 1, seq + 1000, isLatest)).catch(
        () => (this.#retryAtMs = this.#lastMs + RETRY_MS),
      );
    else this.nowUs = Math.round(us);
    this.#notify();
  }

  #notify(): void {
    this.revision++;
    for (const listener of this.#listeners) listener();
  }
}

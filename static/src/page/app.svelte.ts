import { Timeline, type StepUnit } from '../history/timeline';
import type { Condition, Fields, RunMeta } from '../history/types';
import { untilHeard } from '../wire/again';
import { defaultRun, historyOf, fetchRun, openRun } from '../wire/rest';
import type { Answer, Command, Connection, Moved, Pace, Refused, Reset, Spoken } from '../wire/socket';
import { Live } from '../wire/socket';
import { Past } from './past';
import { Toasts, type Said } from './toasts.svelte';
import { together } from '../wire/together';
import { inLanguage } from '../model/asked';
import { protocolOf } from '../model/picture';
import { speakLike, ui, word } from '../words';
import { addressed } from './address';
export { appContext, provideApp, useApp } from './context';

export interface Selection {
  /** A kind of the picture: "node", "message", "Pod", "slot", "partition" ... */
  kind: string;
  id: string;
}

export type Theme = 'dark' | 'light';
export type PageView = 'dash' | 'present';

const SLOW_MS = 250;
/** So long what has come is decoded before a picture, and after it until so long after the picture began. */
const INTAKE_MS = 3;
const SPARE_TILL_MS = 11;

/**
 * The one page: a timeline, what is selected, and how the page looks.
 *
 * Reading the run: `tick` counts once per animation frame in which anything moved. Panels that follow every frame read
 * `app.tick` and then the plain `app.timeline`; panels that read one kind of entity use `app.kind('Pod')`, which wakes
 * them only when that kind has changed; slow figures read `app.beat` (4 a second).
 */
export class AppState {
  timeline = $state.raw(new Timeline());
  tick = $state(0);
  beat = $state(0);
  /** Counts up where this viewer has moved the page's time: then nothing waits for its turn. */
  jumps = $state(0);
  nowUs = $state(0);
  live = $state(true);
  playing = $state(false);
  /** A picture of the run is here. Before, nothing can be said of it: "none" and "not yet known" are two things. */
  known = $state(false);
  /** So are the landmarks from before this page was open. */
  pastKnown = $state(false);
  speed = $state(1);
  meta = $state.raw<RunMeta | null>(null);
  connection = $state<Connection>('connecting');
  attempt = $state(0);
  /** When the next try to connect is due, by `performance.now()`. */
  nextTryMs = $state(0);
  driver = $state(false);
  failure = $state<string | null>(null);
  condition = $state.raw<Condition>({ rebuilding: null, waiting: '' });
  /** What a speaker on another page says of this run. */
  spoken = $state.raw<Spoken | null>(null);
  /** Where that speaker has gone on. */
  moved = $state.raw<Moved | null>(null);
  /** How often the server said that a checker came to a verdict. */
  verdictsHeard = $state(0);

  selection = $state.raw<Selection | null>(null);
  /** Machines selected together, for isolate; the selection is among them. */
  group = $state.raw<ReadonlySet<string>>(new Set());
  /** The id under the pointer, lit in every panel. */
  hover = $state<string | null>(null);
  theme = $state<Theme>('dark');
  view = $state<PageView>('dash');
  /** The view in the map's region, and the one beside the inspector (see views.svelte.ts). */
  panel = $state('map');
  side = $state('events');
  /** Machines that a lesson speaks of: marked, not selected. */
  pointed = $state.raw<ReadonlySet<string>>(new Set());
  /** Where what is shown stays as it is, an act goes to a run of this viewer's own: begins it, and says whether it is there. */
  aside = $state.raw<(() => Promise<boolean>) | null>(null);
  inspectorOpen = $state(true);
  stepUnit = $state<StepUnit>('message');
  readonly toasts = new Toasts();
  /** The run that was asked for last: it is shown, or on its way. */
  asked: { run?: string } = {};

  #line: Live | null = null;
  /** The moment that the address asked for; gone to as soon as the run is here. */
  #wanted: { seq?: number; us?: number } | undefined;
  /** It is on its way: until it is here nothing is shown, as the live picture would be another moment's. */
  #arriving = false;
  #versions = $state<Record<string, number>>({});
  #beatMs = 0;
  readonly #past = new Past((timeline) => void (this.pastKnown ||= timeline === this.timeline), (error) => this.toasts.failed(error));

  /** In a frame of another page: for this page a run that goes on is a recording, too. */
  embedded = $state(false);
  /** A recording: everything can be looked at and nothing done. */
  stored = $derived(this.embedded || this.meta?.state === 'stored');

  /** Why the run stands still though nobody has paused it; "" if it does not. */
  standstill = $derived.by(() => {
    const { rebuilding, waiting } = this.condition;
    if (waiting !== '') return ui('run-waits', { problem: waiting });
    if (rebuilding === null) return '';
    const share = rebuilding.reached_us > 0 ? rebuilding.at_us / rebuilding.reached_us : 0;
    return ui('run-rebuilt', { percent: Math.floor(100 * Math.min(1, share)) });
  });

  /** Commands may be given: connected, at the live end, as a driver. */
  canAct = $derived(
    this.connection === 'connected' && this.driver && this.failure === null && !this.embedded && (this.aside !== null || (this.live && !this.stored && this.standstill === '')),
  );

  /** Why not, in a sentence; "" where they may. */
  whyNot = $derived.by(() => {
    if (this.canAct || this.meta === null || this.connection === 'connecting') return '';
    if (this.stored) return ui('acts-off-in-recording');
    if (!this.live) return ui('acts-off-in-past');
    if (this.standstill !== '') return this.standstill;
    return ui(this.failure !== null ? 'acts-off-failed' : 'watching-only');
  });

  /** The entities of one kind at the cursor. Read in a `$derived`, it wakes when that kind has changed. */
  kind<T = Fields>(name: string): ReadonlyMap<string, T> {
    void this.#versions[name];
    void this.timeline;
    return this.timeline.picture.kind(name) as ReadonlyMap<string, T>;
  }

  entity<T = Fields>(kind: string, id: string): T | undefined {
    return this.kind<T>(kind).get(id);
  }

  select(kind: string | null, id = ''): void {
    this.selection = kind === null ? null : { kind, id };
    this.group = new Set(kind === 'node' ? [id] : []);
    if (kind !== null) this.inspectorOpen = true;
  }

  /** Add a machine to the group, or take it out (shift-click). */
  selectAlso(id: string): void {
    const group = new Set(this.group);
    if (group.has(id)) group.delete(id);
    else group.add(id);
    this.group = group;
    const last = [...group].at(-1);
    this.selection = last === undefined ? null : { kind: 'node', id: last };
  }

  selectAll(ids: readonly string[]): void {
    this.group = new Set(ids);
    this.selection = ids[0] === undefined ? null : { kind: 'node', id: ids[0] };
  }

  /**
   * Show a run, or the server's own: its meta first, then the live line, which joins and joins again by itself. While the
   * server is away it is asked for again; another one that is asked for meanwhile comes instead.
   */
  async open(run?: string, at?: { seq?: number; us?: number }): Promise<void> {
    const asked = (this.asked = { run });
    const wanted = () => this.asked === asked;
    const awaited = ({ message }: Error) => {
      const sentence = ui('run-awaited', { problem: message.replace(/[.。]$/, '') });
      // A run that is on show stays meanwhile.
      if (this.known) this.toasts.refused({ code: 'no-answer', fields: {}, sentence });
      else this.failure = sentence;
    };
    try {
      asked.run ??= await untilHeard(defaultRun, wanted, awaited);
      const name = asked.run;
      if (name === undefined || (run === undefined && name === this.meta?.run)) return;
      this.failure = null;
      const meta = await untilHeard(() => fetchRun(name), wanted, awaited);
      if (meta?.state === 'stored' && !this.embedded) await untilHeard(() => openRun(name, false), wanted, awaited).catch(() => undefined);
      if (meta === undefined || !wanted()) return;
      this.failure = null;
      this.#use(new Timeline(historyOf(meta.run)), meta);
      this.#wanted = at;
      this.#arriving = at !== undefined;
      this.#connect(meta.run);
    } catch (error) {
      if (wanted()) this.#showNone(error instanceof Error ? error.message : String(error));
    }
  }

  /** For tests and the page alike: show this timeline. */
  use(timeline: Timeline): void {
    this.#use(timeline, timeline.meta);
    this.pulse(0);
  }

  tryNow(): void {
    this.#line?.tryNow();
  }

  /** Give a command to the run. A refusal is always shown. */
  send(command: Command, said: Said = {}): Promise<Answer> {
    return this.toasts.given(this.#send(command, said));
  }

  async #send(command: Command, said: Said): Promise<Answer> {
    const leaves = this.aside !== null;
    if (this.aside !== null && !(await this.aside())) return this.#refuse({ code: 'not-connected', fields: {} });
    if (this.stored) return this.#refuse({ code: 'recorded', fields: {}, sentence: this.whyNot });
    if (!this.live) return this.#refuse({ code: 'cursor-in-past', fields: {} });
    if (this.#line === null || this.connection !== 'connected') return this.#refuse({ code: 'not-connected', fields: {} });
    const { timeline } = this;
    try {
      const answer = await this.#line.command(command);
      if (!answer.ok) return said.quietRefusal ? answer : this.#refuse(answer.refused);
      // In another run than that on show there is nothing to be seen of it, and nothing to be taken back.
      if (timeline !== this.timeline) return answer;
      if (!said.quiet) this.toasts.taken(this, command, answer, said);
      if (leaves) void this.pace({ playing: true });
      return answer;
    } catch {
      return this.#refuse({ code: 'no-answer', fields: {} });
    }
  }

  /** Several commands that are one deed: at one instant, all or none, with one toast and one Undo. */
  async sendAll(commands: readonly Command[], said: Said = {}): Promise<Answer> {
    return this.send(together(commands), said);
  }

  /** A caption for all others who look at this run. */
  say(spoken: Spoken): void {
    this.#line?.say(spoken);
  }

  /** Tell those who still look at `run` that what they saw goes on here. */
  callFrom(run: string, title: string): void {
    if (this.meta !== null) this.#line?.move(run, this.meta.run, title);
  }

  async pace(pace: Pace): Promise<void> {
    const settle = this.timeline.intend(pace);
    this.jumps++;
    this.pulse(performance.now());
    try {
      const answer = await this.#line?.pace(pace);
      settle(answer?.run);
      if (answer?.ok === false && answer.refused !== undefined) this.toasts.refused(answer.refused);
    } catch {
      settle();
      this.toasts.refused({ code: 'no-answer', fields: {} });
    }
  }

  /** Run a movement of the cursor and show its result at once; while time is `dragged`, what stands in words follows as it can. */
  async seek(move: () => Promise<void> | void, dragged = () => false): Promise<void> {
    try {
      await move();
    } catch (error) {
      this.toasts.failed(error);
    }
    if (!dragged()) this.jumps++;
    this.pulse(performance.now());
  }

  /** Once per animation frame: let time go on and wake those whose part of the picture has changed. */
  pulse(realMs: number): void {
    const timeline = this.timeline;
    this.#digest(performance.now() + INTAKE_MS);
    if (!timeline.live || (this.connection !== 'lost' && this.connection !== 'refused')) timeline.advance(realMs);
    if (realMs - this.#beatMs >= SLOW_MS || realMs < this.#beatMs) {
      this.#beatMs = realMs;
      this.beat++;
    }
    if (timeline.revision === this.#seen) return;
    this.#seen = timeline.revision;
    speakLike(protocolOf(timeline.picture));
    this.tick++;
    ({ nowUs: this.nowUs, live: this.live, playing: this.playing, speed: this.speed } = timeline);
    this.known = timeline.headSeq >= 0 && !this.#arriving;
    // Also the kinds that this moment has none of: what another moment showed of them must go.
    for (const kind of new Set([...timeline.picture.kinds, ...this.#kindsSeen])) {
      const version = timeline.picture.version(kind);
      if (this.#versions[kind] === version) continue;
      this.#versions[kind] = version;
      this.#kindsSeen.add(kind);
    }
  }
  #seen = -1;
  #kindsSeen = new Set<string>();

  /** Once after each picture: what is left of its time goes to what still waits. */
  spare(realMs: number): void {
    this.#digest(realMs + SPARE_TILL_MS);
  }

  /** Decode what has come, a little in each picture. */
  #digest(endMs: number): void {
    const intake = this.#line?.intake;
    if (intake === undefined || intake.size === 0 || performance.now() >= endMs) return;
    intake.digest(() => performance.now() > endMs);
  }

  close(): void {
    this.#line?.close();
  }

  #use(timeline: Timeline, meta: RunMeta | null): void {
    this.timeline = timeline;
    this.meta = timeline.meta = meta;
    this.selection = null;
    this.group = new Set();
    this.spoken = this.moved = null;
    this.toasts.forget();
    this.pastKnown = false;
    this.condition = { rebuilding: null, waiting: '' };
    this.#versions = {};
    this.#kindsSeen.clear();
    this.#seen = -1;
    this.#arriving = false;
    this.known = timeline.headSeq >= 0;
  }

  #refuse(refused: Refused): Answer {
    this.toasts.refused(refused);
    return { ok: false, refused };
  }

  #connect(run: string): void {
    this.#line ??= new Live({
      connection: (state, attempt, waitMs) => {
        this.connection = state;
        this.attempt = attempt;
        this.nextTryMs = performance.now() + waitMs;
      },
      joined: (meta, driver) => {
        this.meta = this.timeline.meta = meta;
        this.driver = driver;
      },
      refused: (refused) => (refused.code === 'run-unknown' ? void this.#lose(refused) : this.toasts.refused(refused)),
      reset: (reset) => this.#onReset(reset),
      frame: (frame) => this.timeline.receive(frame, performance.now()),
      stopped: (_run, error) => {
        this.failure = typeof error === 'string' ? error : JSON.stringify(error);
      },
      condition: (condition) => void (this.condition = condition),
      caption: ({ by_language: told, ...said }) => {
        const spoken = told === undefined ? said : { title: inLanguage(told.title), text: inLanguage(told.text) };
        this.spoken = spoken.text === '' ? null : spoken;
      },
      moved: (moved) => void (this.moved = moved),
      verdict: () => void this.verdictsHeard++,
      position: () => {
        const { headSeq, digest } = this.timeline;
        return { after_seq: headSeq < 0 ? null : headSeq, digest };
      },
    });
    this.#line.open(run);
  }

  #showNone(why: string): void {
    this.asked = {};
    this.#line?.leave();
    this.#use(new Timeline(), null);
    this.failure = why;
  }

  /** The server has another database than before: its own run where the address names none, else a word and a way on. */
  async #lose(refused: Refused): Promise<void> {
    const sentence = refused.sentence ?? word('refused', refused.code, refused.fields);
    this.#showNone(sentence);
    if (addressed(location).run !== undefined) return;
    await this.open();
    this.toasts.say(ui('another-run', { sentence }));
  }

  #onReset(reset: Reset): void {
    const { timeline } = this;
    timeline.reset(reset, reset.meta ?? this.meta, performance.now());
    void this.#past.learn(timeline, reset.run);
    const wanted = this.#wanted;
    this.#wanted = undefined;
    if (wanted !== undefined) void this.#arrive(timeline, wanted);
  }

  async #arrive(timeline: Timeline, { seq, us = 0 }: { seq?: number; us?: number }): Promise<void> {
    await this.seek(async () => {
      try {
        await (seq !== undefined ? timeline.seekSeq(seq) : timeline.seekUs(us));
      } finally {
        if (timeline === this.timeline) this.#arriving = false;
        // Where the moment cannot be had, the live picture is shown, and why.
        this.#seen = -1;
      }
    });
  }
}

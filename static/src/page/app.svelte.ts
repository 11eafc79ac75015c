import type { LessonLook, TalkStep } from '../contract/rest.gen';
import type { StepUnit, Timeline } from '../history/timeline';
import type { Fields } from '../history/types';
import { formatMessage, ui, useProtocolTerms } from '../i18n';
import { isNeutral, termsOf } from '../model/neutral';
import type { Entities } from '../model/state';
import { hasEnded, isTest, reportsRaft } from '../model/test_run';
import { can } from '../wire/backend';
import { batch, unbatch } from '../wire/batch';
import type { Command, CommandResponse, Pace, ProjectorChange, Refusal } from '../wire/socket';
import { continueInBranch } from './branch';
import { Guide } from './guide.svelte';
import { offersOf } from './offers';
import { LiveLink } from './live_link.svelte';
import { placeOf } from './legacy';
import { isNavigating, type Destination, type Moment, type Outcome } from './navigation';
import { Navigator, type Locate } from './navigator.svelte';
import { isRepeatable, PendingCommands } from './pending_commands';
import type { Preview } from './preview';
import type { RunSession } from './run_session.svelte';
import { keepsSelection } from './selection';
import { stallText } from './stall';
import { RunNotes } from './notes.svelte';
import { RunReport } from './run_report.svelte';
import { Toasts, type SendOptions } from './toasts.svelte';
import { newId } from '../wire/session';
import { localStore } from '../wire/storage';

const ACTED_KEY = 'synod-acted';
export { appContext, provideApp, useApp } from './context';

export interface Selection {
  /** An entity kind: "node", "message", "Pod", "slot", "partition", ... */
  kind: string;
  id: string;
}

/** A command that a run has accepted from this viewer. */
export interface Accepted {
  run: string;
  /** The command, or those of a batch. */
  commands: readonly Command[];
  seq: number;
}

export type Theme = 'dark' | 'light';
export type PageView = 'dash' | 'present' | 'demos' | 'runs' | 'measure' | 'learn' | 'practice';
/** Whether Details is closed or open. The names are the values of `?view=`. */
export type Layout = 'overview' | 'panels';

const BEAT_MS = 250;
/** Commands that every challenge allows. */
const FREE_READS = ['get-key', 'read-range'];
/** Decoding budgets: DECODE_BUDGET_MS before each render, and after it until IDLE_DEADLINE_MS from the start of the animation frame. */
const DECODE_BUDGET_MS = 3;
const IDLE_DEADLINE_MS = 11;

/**
 * The dashboard's state: the timeline, the selection and the display settings.
 *
 * `tick` increments in each animation frame in which something changed. Panels that update every frame read `app.tick` and then the
 * non-reactive `app.timeline`. Panels that show one entity kind use `app.kind('Pod')`, which updates only when that kind changes. Slow
 * metrics read `app.beat` (4 times a second).
 */
export class AppState {
  readonly navigator: Navigator = new Navigator(this);
  readonly link: LiveLink = new LiveLink(this);
  session: RunSession = $derived(this.navigator.session);
  timeline = $derived(this.session.timeline);
  meta = $derived(this.session.meta);
  report: RunReport = $derived.by(() => {
    const { timeline } = this;
    return new RunReport(timeline, () => timeline === this.timeline && this.connection !== 'none');
  });
  #notedRun = $derived(RunNotes.readableRun(this));
  notes: RunNotes = $derived(new RunNotes(this.#notedRun));
  driver = $derived(this.session.driver);
  access = $derived(this.session.access);
  historyLoaded = $derived(this.session.historyLoaded);
  preview = $derived(this.session.preview);
  connection = $derived(this.link.state);
  failure = $derived(this.navigator.state.problem ?? this.session.error);
  requestedRun = $derived(this.navigator.requestedRun);
  navigating = $derived(isNavigating(this.navigator.state));
  lesson = $derived(this.navigator.state.lesson);
  readonly guide = new Guide(() => this.lesson);
  /** All readers of a lesson share its recording, so a command starts a branch. */
  onLessonRecording = $derived(this.lesson !== undefined && this.lesson.mode !== 'branch');
  /** The viewer has left a talk's recording for a run of their own. */
  onDetour = $derived(!!this.lesson?.model.talk && !this.onLessonRecording);

  tick = $state(0);
  beat = $state(0);
  /** Incremented when the viewer seeks, which makes throttled panels refresh at once. */
  jumps = $state(0);
  nowUs = $state(0);
  live = $state(true);
  playing = $state(false);
  /** The run is joined and the requested moment has loaded. Until then, every panel is replaced by "Loading". */
  loaded = $state(false);
  speed = $state(1);
  isStudent = $derived(this.access?.role === 'student');
  /** The viewer may create runs, also from one that they can only watch. */
  canCreate = $derived(this.driver || this.isStudent);
  /** The command types that the open challenge allows. Any other would void the attempt, so it is not sent. */
  allowedCommands = $state.raw<readonly string[] | undefined>();
  /** The viewer has the drive role, which server-wide jobs and audience sessions need. */
  operator = $derived(this.driver && !this.isStudent);
  /** The viewer may invite an audience on other devices. */
  canInvite = $derived(this.operator && can('network'));
  projector = $state.raw<ProjectorChange | null>(null);
  /** The number of verdict notifications received. */
  verdictCount = $state(0);

  selection = $state.raw<Selection | null>(null);
  /** A multi-selection of machines, for isolating them together. It includes `selection`. */
  group = $state.raw<ReadonlySet<string>>(new Set());
  /** The ID under the pointer, highlighted in every panel. */
  hover = $state<string | null>(null);
  /** The machines of the event or problem under the pointer. */
  pointed = $state.raw<readonly string[]>([]);
  theme = $state<Theme>('dark');
  view = $state<PageView>('dash');
  layout = $state<Layout>('overview');
  /** What replaces the stage: a view of Details, a panel that a lesson or an embed names, or "" (see views.svelte.ts). */
  panel = $state('');
  /** What the current lesson step shows and highlights, or null outside a lesson. */
  look = $state.raw<LessonLook | null>(null);
  /** The machines that act in the selected step of what the viewer follows, or null unless they are stepping through it. */
  spotlight = $state.raw<readonly string[] | null>(null);
  /** A demo's step that is shown without the player, such as in the editor. */
  draftStep = $state.raw<TalkStep>();
  /** The title of the talk in the editor. */
  draftTitle = $state<string>();
  /** The demo's step whose highlight and emphasis the stage shows. A detour keeps only the emphasis. */
  talkStep = $derived.by(() => {
    const step = this.lesson?.model.talk?.steps[this.lesson.step];
    return (
      this.draftStep ??
      (step && !this.onLessonRecording
        ? { ...step, highlight: [], comparison: null, chart: null, diagram: null }
        : step)
    );
  });
  /** Machines that a step or a lesson highlights without selecting them. */
  highlighted: ReadonlySet<string> = $derived(
    new Set(this.spotlight ?? this.talkStep?.highlight ?? this.look?.machine),
  );
  /** This viewer's latest command. */
  accepted = $state.raw<Accepted | null>(null);
  /** The lesson's current step is an exercise that the reader solves with the cards of a Service and its workloads. */
  exerciseUsesCards = $derived.by(() => {
    const { lesson } = this;
    const check = lesson?.model.steps[lesson.step]?.check;
    return !!check && ['step', 'branch'].includes(lesson.mode) && this.kind('traffic').size > 0;
  });
  /** A lesson keeps its run still until the reader's first command, so that they have time to act. */
  #awaitsReader = $derived(this.lesson !== undefined && this.accepted?.run !== this.meta?.run);
  heldByLesson = $derived(this.#awaitsReader && !this.exerciseUsesCards);
  /** The audience is voting on what happens next, so a command does not start the run. */
  isVoting = false;
  /** Counts the presentations that the user has asked for. Opening a talk also shows presenter mode, but is none. */
  presentations = $state(0);
  /** A class follows this tab, so only its own user may move it. */
  leadsClass = $state(false);
  stepUnit = $state<StepUnit>('message');
  readonly toasts = new Toasts();

  #pending = new PendingCommands();
  #versions = $state<Record<string, number>>({});
  #beatMs = 0;

  /** The page is in an iframe, where even a live run is treated as a recording. */
  embedded = $state(false);
  /** The run is a read-only recording. */
  stored = $derived(this.embedded || (this.meta?.state === 'stored' && !this.meta.resumes_on_demand));

  /** The run is a test or uses a plugin's protocol. Its stage is the map, and it has no consensus or Kubernetes views. */
  isNeutral = $state(false);
  /** The run is a test of node programs. */
  isTest = $state(false);
  /** Where `panel` is on today's page. */
  readonly place = $derived(placeOf(this.panel, this.isTest));
  #isExploring = $derived(this.view === 'dash' && this.look === null);
  readonly offers = $derived(
    offersOf({
      isEmbedded: this.embedded,
      isExploring: this.#isExploring,
      isTest: this.isTest,
      isNeutral: this.isNeutral,
    }),
  );
  /** The test's programs report the state of a Raft, so it has the stage of the built-in one. */
  reportsRaft = $state(false);
  /** The test has ended, so it can only be rewound. */
  testEnded = $state(false);

  /** Why the run is stalled although it is not paused, or "". */
  stallReason = $derived(stallText(this.session.condition));

  /** Whether commands can be sent: the viewer is a connected driver at the live end, or can continue in a branch. */
  canAct = $derived(
    this.connection === 'connected' &&
      this.canCreate &&
      this.failure === null &&
      !this.embedded &&
      !this.testEnded &&
      this.draftStep === undefined &&
      (this.onLessonRecording ||
        (!this.live && !this.isTest) ||
        (this.driver && this.live && !this.stored && this.stallReason === '')),
  );

  /** The run about which the class is voting. */
  polledRun = $state('');
  /** Why a student cannot change somebody else's run. During a poll, they cannot copy it either. */
  notYoursReason = $derived(
    this.meta?.run === this.polledRun ? ui('actions-disabled-during-poll') : ui('actions-disabled-not-yours'),
  );

  /** Why commands are disabled, or "". */
  disabledReason = $derived.by(() => {
    if (this.canAct || this.meta === null || this.connection === 'connecting') return '';
    if (this.isStudent && !this.driver && this.loaded && this.connection === 'connected')
      return this.notYoursReason;
    if (this.testEnded) return formatMessage('refused', 'test-ended');
    if (this.stored) return ui('actions-disabled-in-recording');
    if (!this.live && this.isTest) return ui('actions-disabled-in-past');
    if (this.stallReason !== '') return this.stallReason;
    return ui(
      this.failure !== null
        ? 'actions-disabled-failed'
        : this.connection === 'lost'
          ? 'actions-disabled-disconnected'
          : this.loaded
            ? 'watching-only'
            : 'run-loading',
    );
  });

  /** Return one kind's entities at the cursor. In a `$derived`, it updates when that kind changes. */
  kind<T = Fields>(name: string): ReadonlyMap<string, T> {
    void this.#versions[name];
    void this.timeline;
    return this.timeline.state.kind(name) as ReadonlyMap<string, T>;
  }

  entity<T = Fields>(kind: string, id: string): T | undefined {
    return this.kind<T>(kind).get(id);
  }

  /** The state at the cursor. In a `$derived`, it updates when a kind that was read changes. */
  readonly state: Entities = {
    kind: (name) => this.kind(name),
    get: (kind, id) => this.entity(kind, id),
    version: (kind) => (this.kind(kind), this.timeline.state.version(kind)),
  };

  select(kind: string | null, id = ''): void {
    this.selection = kind === null ? null : { kind, id };
    this.group = new Set(kind === 'node' ? [id] : []);
  }

  /** Toggle a machine in the multi-selection (shift-click). */
  toggleSelected(id: string): void {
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
   * Show a run, a moment or a lesson step, and write it to the URL. A later call supersedes this one. A function creates the
   * destination first, and its error is thrown.
   */
  navigate(target: Destination | Locate): Promise<Outcome> {
    return this.navigator.navigate(target);
  }

  /** Navigate within the run on screen. */
  moveTo(at: Moment): Promise<Outcome> {
    return this.navigate({ run: this.meta?.run, lesson: this.lesson ?? null, at });
  }

  /** The time at which the cursor is, or at which it is about to be. Undefined at the live end. */
  get targetUs(): number | undefined {
    const { phase, destination } = this.navigator.state.current ?? {};
    const at = phase === 'joining' || phase === 'seeking' ? destination?.at : undefined;
    if (typeof at === 'object' && 'us' in at) return at.us;
    return this.live ? undefined : this.nowUs;
  }

  /** Show an error in place of the run. */
  showFailure(problem: string): void {
    this.navigator.dispatch({ type: 'lost', problem });
  }

  /** This browser has sent a command, in this visit or an earlier one. */
  hasActed = $state(localStore.get(ACTED_KEY) !== null);

  /** Send a command to the run, and show a toast for the result. Sending it again while it is pending has no effect. */
  send(command: Command, options: SendOptions = {}): Promise<CommandResponse> {
    if (!this.hasActed) localStore.set(ACTED_KEY, '1');
    this.hasActed = true;
    if (this.selection && !keepsSelection(command, this.selection, this.panel !== '')) this.select(null);
    const { preview } = this;
    const run = this.meta?.run ?? '';
    const earlier = preview === null && isRepeatable(command) ? undefined : this.#pending.find(run, command);
    if (earlier !== undefined) return earlier;
    const response = preview === null ? this.#send(command, options) : this.#keep(preview, command, options);
    this.#pending.add(run, command, response, (seq) => this.#received(seq));
    return this.toasts.track(response);
  }

  /** Wait for the entry of this viewer's latest command. A lagging page gets it long after the response. */
  async #received(seq: number): Promise<void> {
    const { session, accepted } = this;
    if (accepted?.seq === seq && accepted.run === this.meta?.run)
      await session.until(() => session.timeline.headSeq >= seq);
  }

  /** Send a command once the simulator has started. */
  async #keep(preview: Preview, command: Command, options: SendOptions): Promise<CommandResponse> {
    if (await preview.hold(true)) return this.#send(command, options);
    return { ok: false, refused: { code: 'not-connected', fields: {}, sentence: ui('command-not-sent') } };
  }

  async #send(command: Command, options: SendOptions): Promise<CommandResponse> {
    if (
      unbatch(command).some(
        ({ type }) => this.allowedCommands?.includes(type) === false && !FREE_READS.includes(type),
      )
    )
      return this.#refuse({ code: 'not-in-challenge', fields: {}, sentence: ui('challenge-not-allowed') });
    // At the last entry of a paused run, nothing would be left behind.
    if (
      !this.live &&
      this.driver &&
      !this.stored &&
      !this.playing &&
      this.timeline.cursorSeq === this.timeline.headSeq
    )
      await this.seek(() => this.timeline.goLive());
    const branches = this.onLessonRecording || (!this.live && this.canAct);
    const resumes = (branches || this.#awaitsReader) && this.spotlight === null && !this.isVoting;
    if (branches && !(await continueInBranch(this))) {
      // While connected, the attempt to branch has already shown its own error.
      return this.connection === 'connected'
        ? { ok: false, refused: { code: 'no-branch', fields: {}, sentence: ui('command-not-sent') } }
        : this.#refuse({ code: 'not-connected', fields: {} });
    }
    if (this.stored || this.testEnded)
      return this.#refuse({ code: 'recorded', fields: {}, sentence: this.disabledReason });
    if (!this.live) return this.#refuse({ code: 'cursor-in-past', fields: {} });
    if (this.link.socket === undefined || this.connection !== 'connected')
      return this.#refuse({ code: 'not-connected', fields: {} });
    const { timeline } = this;
    const { id = newId() } = options;
    const response = await this.link.socket.command(command, id);
    if (!response.ok) {
      const retry = () => timeline === this.timeline && this.send(command, { ...options, id });
      const isQuiet = options.quietRefusal && response.refused.code !== 'no-answer';
      return isQuiet ? response : this.#refuse(response.refused, retry);
    }
    // The viewer has switched runs, so there is nothing to show or undo.
    if (timeline !== this.timeline) return response;
    if (!options.quiet) this.toasts.accepted(this, command, response, options);
    this.accepted = { run: this.meta!.run, commands: unbatch(command), seq: response.seq };
    if (resumes) void this.pace({ playing: true });
    return response;
  }

  /** Send several commands atomically, with one toast and one Undo. */
  async sendAll(commands: readonly Command[], options: SendOptions = {}): Promise<CommandResponse> {
    return this.send(batch(commands), options);
  }

  async pace(pace: Pace): Promise<void> {
    const { timeline, preview } = this;
    if (preview !== null && pace.step !== undefined) {
      preview.pace({ playing: false });
      if (await preview.hold()) await this.pace(pace);
      return;
    }
    const settle = timeline.requestPlayback(pace);
    this.jumps++;
    this.update(performance.now());
    const response =
      preview === null
        ? await this.link.socket?.pace(pace)
        : { ok: true, run: preview.pace(pace), refused: undefined };
    settle(response?.run);
    if (response?.ok === false && response.refused !== undefined)
      this.toasts.refused(response.refused, () => timeline === this.timeline && this.pace(pace));
  }

  /** Move the cursor and refresh all panels at once. While the time bar is `dragged`, text panels stay throttled. */
  async seek(move: () => Promise<void> | void, dragged = () => false): Promise<void> {
    this.navigator.dispatch({ type: 'moved' });
    try {
      await move();
    } catch (error) {
      this.toasts.failed(error);
    }
    if (!dragged()) this.jumps++;
    this.update(performance.now());
  }

  /** Make all panels show the current state at once, including those that update at their own pace. */
  refresh(): void {
    this.jumps++;
    this.#publish();
    this.session.check();
  }

  /** Advance the clock and notify the readers of changed kinds. Called once per animation frame. */
  update(realMs: number): void {
    const timeline = this.timeline;
    this.preview?.advance(realMs);
    this.#decodeFrames(performance.now() + DECODE_BUDGET_MS);
    if (!timeline.live || (this.connection !== 'lost' && this.connection !== 'refused'))
      timeline.advance(realMs);
    if (realMs - this.#beatMs >= BEAT_MS || realMs < this.#beatMs) {
      this.#beatMs = realMs;
      this.beat++;
    }
    this.#publish();
    this.session.check();
  }

  /** Copy the timeline's changes to the reactive fields. */
  #publish(): void {
    const { timeline } = this;
    if (timeline !== this.#seenTimeline) {
      [this.#seenTimeline, this.#seenRevision, this.#versions] = [timeline, -1, {}];
      this.isTest = this.isNeutral = this.reportsRaft = false;
      this.#kindsSeen.clear();
    }
    const loaded = timeline.ready && !this.navigator.state.hidden;
    if (timeline.revision === this.#seenRevision && loaded === this.loaded) return;
    this.#seenRevision = timeline.revision;
    this.reportsRaft ||= reportsRaft(timeline.state, timeline.landmarks);
    useProtocolTerms(termsOf(timeline.state), this.reportsRaft ? 'raft' : '');
    this.isTest ||= isTest(timeline.state);
    this.isNeutral ||= isNeutral(timeline.state);
    this.testEnded = this.isTest && hasEnded(timeline.state, timeline.landmarks);
    this.tick++;
    ({ nowUs: this.nowUs, live: this.live, playing: this.playing, speed: this.speed } = timeline);
    // Panels that update at their own pace must all switch to the new state in the same frame.
    if (loaded && !this.loaded) this.jumps++;
    this.loaded = loaded;
    // Include kinds that are absent at this position, so that their stale entities are cleared.
    for (const kind of new Set([...timeline.state.kinds, ...this.#kindsSeen])) {
      const version = timeline.state.version(kind);
      if (this.#versions[kind] === version) continue;
      this.#versions[kind] = version;
      this.#kindsSeen.add(kind);
    }
  }
  #seenTimeline: Timeline | undefined;
  #seenRevision = -1;
  #kindsSeen = new Set<string>();

  /** Use the time left after a render to decode queued frames. */
  decodeWhileIdle(realMs: number): void {
    this.#decodeFrames(realMs + IDLE_DEADLINE_MS);
  }

  /** Decode queued frames until `endMs`. */
  #decodeFrames(endMs: number): void {
    const queue = this.link.socket?.queue;
    if (queue === undefined || queue.size === 0 || performance.now() >= endMs) return;
    queue.decode(() => performance.now() > endMs);
  }

  close(): void {
    this.navigator.dispatch({ type: 'closed' });
    this.navigator.session.close();
    this.link.socket?.close();
  }

  #refuse(refused: Refusal, retry?: () => unknown): CommandResponse {
    this.toasts.refused(refused, retry);
    return { ok: false, refused };
  }
}

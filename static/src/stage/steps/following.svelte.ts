/** The write, task, election, node or workload that this viewer follows. */
import { SvelteSet } from 'svelte/reactivity';
import type { FollowedModel, FollowedStep } from '../../contract/rest.gen';
import { isBallot } from '../../i18n';
import type { Outcome } from '../../model/report/outcomes';
import { list, nodesOf } from '../../model/state';
import { showsRun } from '../../page/address';
import type { AppState } from '../../page/app.svelte';
import { isRecorded, type Steps } from '../../page/steps';
import { closeView, openView } from '../../page/views.svelte';
import { playRun } from '../../wire/rest';
import { sessionStore } from '../../wire/storage';
import { getReplayed } from './requests';

export type Subject =
  /** What began with this entry of the event log: an operation, an election or a submission of tasks. */
  | { kind: 'entry'; seq: number; atUs: number }
  | { kind: 'slot'; slot: number; node: string }
  | { kind: 'pod'; id: string }
  | { kind: 'workload'; id: string }
  | { kind: 'request'; id: number }
  | { kind: 'node'; node: string }
  | { kind: 'election'; node: string; round?: number };

type Query = Readonly<Record<string, string | number>>;

/** An unfinished story is requested again when the run comes this close to its end. */
const MARGIN_US = 1_000_000;
/** Stores the run that stepping has paused, for a reload. A link must not resume somebody else's run. */
const PAUSED_KEY = 'synod-paused-by-stepping';

function queryOf({ timeline }: AppState, subject: Subject): Query {
  const at = { at_us: timeline.nowUs };
  if (subject.kind === 'entry') return { entry: subject.seq, at_us: subject.atUs };
  if (subject.kind === 'request') return { request: subject.id };
  if (subject.kind === 'pod') return { pod: subject.id, ...at };
  if (subject.kind === 'workload') return { workload: subject.id, ...at };
  if (subject.kind === 'node') return { node: subject.node, ...at };
  if (subject.kind === 'election')
    return { node: subject.node, ...(subject.round ? { round: subject.round } : at) };
  const votes = [...timeline.state.kind('vote').values()].filter(({ slot }) => slot === subject.slot);
  const { ballot } = votes.find(({ node }) => node === subject.node) ?? votes[0] ?? {};
  return { slot: subject.slot, ...(isBallot(ballot) ? { round: ballot[0], node: ballot[1] } : {}) };
}

class Following implements Steps {
  /** Whether anything is followed. */
  active = $state(false);
  story = $state.raw<FollowedModel | null>(null);
  /** Why there is no story. */
  problem = $state.raw<Error | null>(null);
  /** The share of the run that the server has re-executed, while it is catching up. */
  replayed = $state(0);
  /** The steps have arrived, and the user moves by Next and Back. */
  stepping = $state(false);
  /** The last step at or before the cursor, or -1. */
  index = $state(-1);
  /** A token for each rule card on the stage. Without one, the strip shows the rule. */
  readonly cards = new SvelteSet<object>();
  step: FollowedStep | undefined = $derived(this.story?.steps[this.index]);

  /** Whether stepping has paused the run, which then plays again afterwards. */
  hasPaused = false;

  #query: Query = {};
  #run = '';
  #request: Promise<void> | undefined;
  /** The run's time at the last request. */
  #requestedUs = -1;
  /** The position up to which the log has been searched for commands. */
  #scannedSeq = -1;
  /** The first command that the story does not take into account. */
  #staleSeq = $state(Infinity);
  /** The step to which the run was asked to advance. The picture takes a moment to get there. */
  #targetSeq = -1;
  /** Where a recording was when the user began to step. */
  #homeUs = 0;
  #machines: ReadonlySet<string> = new Set();
  /** The crashed machines, separated by spaces. They often explain a step, so they are never dimmed. */
  #crashed = $state('');
  /** The subject and the step that a link names, until the run is shown. */
  #linked = $state('');
  #accepted: AppState['accepted'] = null;
  #related = $derived.by(() => {
    const { story, step } = this;
    if (!this.stepping || story === null || step === undefined) return null;
    const actors = story.steps.slice(0, this.index + 1).flatMap(({ nodes }) => nodes);
    return {
      node: new Set([...this.#machines, ...actors, ...this.#crashed.split(' ')]),
      message: new Set(story.messages.map(String)),
      slot: new Set(step.slots.map(String)),
      pod: new Set([step.pod, ...list(step.fields.pods)]),
    };
  });

  /** Whether a command or a branch may have changed the steps, which are being requested again. */
  get stale(): boolean {
    return this.#staleSeq < Infinity;
  }

  /** Return what had become of the followed write, read or Job at the cursor, if that is known. */
  outcome({ report, timeline }: AppState): Outcome | undefined {
    const seq = Number(this.#query.entry);
    const [commands, job] = [[seq, timeline.entry(seq)?.[2]], this.story?.subject.job];
    const found = report.outcomes.find(
      (one) => commands.includes(one.seq) || (job && one.subject.uid === job),
    );
    return found?.verdict === 'pending' ? undefined : found;
  }

  /** Return whether something on the stage is unrelated to the selected step. */
  dims(kind: 'node' | 'message' | 'slot' | 'pod', id: string | number): boolean {
    const related = this.#related?.[kind];
    // An election compares whole logs.
    if (kind === 'slot' && related?.size === 0 && this.story?.subject.kind === 'election') return false;
    // A story about several pods concerns the whole cluster.
    if (kind !== 'message' && (this.story?.subject.name ?? this.story?.subject.count) !== undefined)
      return false;
    // The scheduler compares all nodes.
    if (kind === 'node' && this.step?.code === 'unschedulable') return false;
    return related !== undefined && !related.has(String(id));
  }

  /** Follow something on the stage, from its first step. */
  start(app: AppState, subject: Subject): void {
    this.#start(app, queryOf(app, subject));
  }

  /** Only Next advances the run to a step that has not happened. */
  #start(app: AppState, query: Query): void {
    void this.#open(app, query).then(() => {
      if (this.#query !== query || app.navigating) return;
      return showsRun(app.view) ? this.goTo(app, 0, false) : this.close(app);
    });
  }

  /** The subject and the step for a link, or "" unless the user is stepping. */
  get link(): string {
    if (!this.stepping) return this.#linked;
    const fields = Object.entries({ ...this.#query, step: this.index + 1 });
    return String(new URLSearchParams(fields.map(([name, value]) => [name, String(value)])));
  }

  set link(link: string) {
    if (!this.active) this.#linked = link;
  }

  /** Step through what a link names. That neither pauses nor advances the run. */
  async #restore(app: AppState): Promise<void> {
    const { step: number, ...query } = Object.fromEntries(new URLSearchParams(this.#linked));
    await this.#open(app, query);
    this.#linked = '';
    if (this.#query !== query || this.story === null || app.navigating) return;
    [this.#homeUs, this.hasPaused] = [app.timeline.nowUs, sessionStore.get(PAUSED_KEY) === this.#run];
    // A lesson's address has no moment.
    const step = app.lesson && this.story.steps[Number(number) - 1];
    if (step && step.seq <= app.timeline.headSeq && (await app.moveTo({ seq: step.seq })) !== 'ready') return;
    this.stepping = this.#query === query;
    this.sync(app);
  }

  #open(app: AppState, query: Query): Promise<void> {
    this.#query = query;
    this.#run = app.meta?.run ?? '';
    this.#machines = new Set(nodesOf(app.timeline.state, 'storage'));
    this.active = true;
    this.story = null;
    this.index = this.#targetSeq = -1;
    this.replayed = 0;
    return this.#refresh(app);
  }

  close(app: AppState): void {
    this.active = this.stepping = false;
    this.story = app.spotlight = null;
    this.#query = {};
    this.#linked = '';
    this.#request = undefined;
    this.#setPaused(false);
  }

  #setPaused(hasPaused: boolean): void {
    this.hasPaused = hasPaused;
    if (hasPaused) sessionStore.set(PAUSED_KEY, this.#run);
    else sessionStore.remove(PAUSED_KEY);
  }

  /** Resume the run if stepping has paused it, because the viewer no longer sees it. */
  release(app: AppState): void {
    if (!this.hasPaused) return;
    this.#setPaused(false);
    playRun(this.#run).catch((error: unknown) => app.toasts.failed(error));
  }

  #refresh(app: AppState): Promise<void> {
    this.#scannedSeq = app.timeline.headSeq;
    this.#requestedUs = app.timeline.headUs;
    const isWanted = () => this.#request === request;
    const onProgress = ({ replayed }: FollowedModel) =>
      (this.replayed = replayed / Math.max(replayed, app.timeline.headSeq, 1));
    const request: Promise<void> = getReplayed(this.#run, 'follow', this.#query, isWanted, onProgress)
      .then((story) => {
        if (story === undefined) return;
        [this.story, this.problem, this.#staleSeq, this.#request] = [story, null, Infinity, undefined];
        this.sync(app);
      })
      .catch((error: unknown) => {
        if (this.#request !== request) return;
        [this.story, this.#request] = [null, undefined];
        this.problem = error instanceof Error ? error : new Error(String(error));
      });
    this.problem = null;
    return (this.#request = request);
  }

  /** Keep up with the cursor, the run and its commands. Called whenever the page has changed. */
  sync(app: AppState): void {
    // While a branch is being rebuilt, its cursor is still in the distant past.
    if (!app.loaded || app.meta === null || app.stallReason !== '') return;
    if (this.#linked && !this.active && !app.navigating) void this.#restore(app);
    if (this.active && app.meta.run !== this.#run) this.#changeRun(app, app.meta.run, app.meta.parent);
    const { story } = this;
    if (story === null) return;
    const { live, playing, cursorSeq, headSeq } = app.timeline;
    // The steps of a test never include its future, so no command can outdate them.
    const command = app.offers.programs ? undefined : this.#nextCommand(app, story.last_command);
    if (command !== undefined) this.#invalidate(app, command);
    else if (this.#needsMore(app, story)) void this.#refresh(app);
    if (this.#targetSeq >= 0 && (!live || cursorSeq >= this.#targetSeq)) {
      this.#targetSeq = -1;
      // On a slow machine, throttled panels would contradict the step's sentence for a while.
      app.jumps++;
    }
    const position = Math.max(cursorSeq, Math.min(this.#targetSeq, headSeq));
    this.index = story.steps.findLastIndex(({ seq }) => seq <= position && seq < this.#staleSeq);
    if (this.stepping && live && playing && this.#targetSeq < 0) return this.close(app);
    this.#highlight(app);
  }

  #highlight(app: AppState): void {
    const machines = this.stepping ? [...app.timeline.state.kind('node')] : [];
    this.#crashed = machines.flatMap(([node, { state }]) => (state === 'down' ? node : [])).join(' ');
    const nodes = this.stepping ? (this.step?.nodes ?? []) : null;
    if (nodes?.join() !== app.spotlight?.join()) app.spotlight = nodes;
  }

  /** Return whether the run has advanced so far that the server should look ahead again. */
  #needsMore({ timeline, offers }: AppState, { state, until_us, steps }: FollowedModel): boolean {
    if (state !== 'open' || this.#request !== undefined || timeline.headUs === this.#requestedUs)
      return false;
    if (offers.programs) return timeline.headUs > until_us + (timeline.playing ? MARGIN_US : 0);
    return timeline.playing ? timeline.headUs > until_us - MARGIN_US : this.index === steps.length - 1;
  }

  /** A branch shares the subject if it starts after the subject's first step. */
  #changeRun(app: AppState, run: string, parent: string | undefined): void {
    // A run with an origin may be a branch or a reset, which takes the place of the paused one.
    if (!app.meta?.origin) this.release(app);
    if (parent === this.#run && this.problem !== null) return this.#start(app, this.#query);
    if (parent !== this.#run || this.index < 0) return this.close(app);
    this.#run = run;
    this.#setPaused(this.hasPaused);
    this.#targetSeq = -1;
    this.#invalidate(app, app.timeline.headSeq + 1);
  }

  #invalidate(app: AppState, seq: number): void {
    this.#staleSeq = Math.min(this.#staleSeq, seq);
    void this.#refresh(app);
  }

  /** Return the position of a command that has arrived since the last call, if it is later than `known`. */
  #nextCommand({ timeline, accepted }: AppState, known: number): number | undefined {
    // This viewer's own command is confirmed before its entry arrives.
    if (accepted !== this.#accepted) {
      this.#accepted = accepted;
      if (accepted?.run === this.#run && accepted.seq > known) return accepted.seq;
    }
    while (this.#scannedSeq < timeline.headSeq) {
      const seq = ++this.#scannedSeq;
      // An entry that was not streamed may have been a command.
      if (seq > known && (timeline.entry(seq)?.[3][0] ?? 'command-taken') === 'command-taken') return seq;
    }
    return undefined;
  }

  /** Return whether there is such a step, and this viewer can get there. */
  canMove(app: AppState, by: 1 | -1): boolean {
    const next = this.story?.steps[this.index + by];
    return next !== undefined && (next.seq <= app.timeline.headSeq || mayAdvance(app));
  }

  /** Move by one step. A command may have changed what follows, so wait for the steps that take it into account. */
  async move(app: AppState, by: 1 | -1): Promise<void> {
    while (this.#request !== undefined && this.stale) await this.#request;
    const requested = this.story?.steps.findIndex(({ seq }) => seq === this.#targetSeq) ?? -1;
    await this.goTo(app, Math.max(this.index, requested) + by);
  }

  /** Show a step. If it has not happened yet, advance the run to it. */
  async goTo(app: AppState, index: number, advances = true): Promise<void> {
    const step = this.story?.steps[index];
    const { timeline } = app;
    if (step === undefined) return;
    if (!this.stepping) this.#homeUs = timeline.nowUs;
    // A story that is over only needs this viewer's cursor. Otherwise the run would play past the remaining steps.
    const isOver = this.story!.state !== 'open' && this.story!.steps.at(-1)!.seq <= timeline.headSeq;
    if (!isOver && timeline.playing && mayAdvance(app)) {
      this.#setPaused(true);
      void app.pace({ playing: false });
    }
    if (step.seq <= timeline.headSeq) {
      if ((await app.moveTo({ seq: step.seq })) !== 'ready' || !this.active) return;
    } else if (advances && mayAdvance(app)) {
      this.#targetSeq = step.seq;
      void app.moveTo('live');
      void app.pace({ playing: false, step: step.seq });
    }
    // A step is drawn on the stage and in Messages.
    if (!this.stepping && app.view === 'dash' && openView(app)?.id !== 'messages') closeView(app);
    this.stepping = true;
    this.sync(app);
  }

  /** Stop following. A live run returns to its end, and a recording returns to where it was. */
  async play(app: AppState, playing: boolean): Promise<void> {
    this.close(app);
    const outcome = await app.moveTo(isRecorded(app) ? { us: this.#homeUs } : 'live');
    if (outcome === 'ready' && playing && mayAdvance(app)) await app.pace({ playing });
  }
}

const mayAdvance = (app: AppState): boolean => app.driver && !isRecorded(app);

export const following = new Following();

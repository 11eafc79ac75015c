import type {
  ExerciseResult,
  LessonList,
  LessonLook,
  LessonModel,
  LessonQuestion,
  LessonStep,
} from '../../contract/rest.gen';
import { playlist } from '../playlist.svelte';
import { demoIdOf, fetchModel, fetchPlayable, modelOf, runOfDemo, startOf, wordsOf } from '../talk';
import { showsRun } from '../../page/address';
import type { AppState } from '../../page/app.svelte';
import { restoreView } from '../../page/views.svelte';
import { stepInstant, type Destination, type LessonPlace } from '../../page/navigation';
import { showPage } from '../../page/pages';
import { ownCluster } from '../../page/own_cluster.svelte';
import { pollRun } from '../../page/run_poller';
import type { Steps } from '../../page/steps';
import { can } from '../../wire/backend';
import { isDemo } from '../../wire/catalog';
import { errorText } from '../../wire/request_error';
import { poll, retryWithBackoff } from '../../wire/retry';
import { getJson, postJson, RequestError } from '../../wire/rest';
import { requestPersistence } from '../../wire/progress_store';
import { plainSearch, redirected, type LessonPosition } from './address';
import { counterexamples, isCounterexample } from '../../page/counterexamples';
import { liveSlide } from './live.svelte';
import { leadInSpeed, speedFor, type Pace } from './pace';
import { addCompleted, addProgress, loadCompleted, loadProgress } from './progress';
import { withoutMarkup } from './terms';

/** language -> text */
export type LocalizedText = Readonly<Record<string, string>>;

/** What the reader currently sees, which is also shared with the audience. */
export interface LessonView {
  lesson: string;
  title: LocalizedText;
  /** One-based. */
  step: number;
  steps: number;
  /** The caption, without markup. */
  say: LocalizedText;
  question: LessonQuestion | null;
  /** The zero-based answer given at this step. */
  answer: number | undefined;
  /** The recording is playing towards this step, so its text does not apply yet. */
  moving: boolean;
  /** The recorded solution of this step's exercise is shown. */
  solution: boolean;
}

/** Where the reader is: at the step, playing towards it, in its exercise's solution, at another moment of the recording, or on their own branch. */
export type Phase = LessonPlace['mode'] | 'elsewhere';

/** A lesson that is being opened. `title` is empty until the server has answered. */
interface Opening {
  position: LessonPosition;
  title: LocalizedText;
  reachedPpm: number;
  /** The latest error, or "". */
  problem: string;
  /** The run up to the error, if the simulation contradicted the lesson. */
  failedRun?: string;
}

const POLL_INTERVAL_MS = 150;
const CHECK_INTERVAL_MS = 800;
const NO_HIGHLIGHTS = { machine: [], groups: [], slot: '', pod: '' };

const prefersReducedMotion = (): boolean => matchMedia('(prefers-reduced-motion: reduce)').matches;

export const localize = (text: LocalizedText): string => text[document.documentElement.lang] ?? text.en ?? '';

/** Return the destination of a step on the lesson's recording. `us` defaults to the step's time. */
function destinationOf(
  model: LessonModel,
  index: number,
  mode: LessonPlace['mode'] = 'step',
  us?: number,
): Destination {
  const step = Math.max(0, Math.min(index, model.steps.length - 1));
  return {
    run: model.run,
    at: us === undefined ? stepInstant(model, step) : { us },
    lesson: { model, step, mode },
  };
}

/** Fetch a lesson, and wait if a restarted server is recording it again. */
const fetchRecorded = (id: string, isWanted: () => boolean): Promise<LessonModel | undefined> =>
  poll(
    () => getJson<LessonModel>(`/lessons/${encodeURIComponent(id)}`),
    ({ state }) => state !== 'running',
    POLL_INTERVAL_MS,
    { isWanted },
  );

/** The player of lessons and demos: a recorded run and the instants that the steps describe. */
class Course implements Steps {
  lessons = $state.raw<readonly LessonModel[]>([]);
  /** An error message for each custom lesson that could not be loaded. */
  problems = $state.raw<readonly string[]>([]);
  /** The navigator's lesson, which only `#onLesson` sets. */
  #place = $state.raw<LessonPlace>();
  /** The open lesson. */
  lesson = $derived(this.#place?.model ?? null);
  /** The captioned steps, if the open lesson is a demo. */
  talk = $derived(this.lesson?.talk ?? undefined);
  /** The demo that led to the open one. */
  previous = $state.raw<LessonModel>();
  /** The zero-based current step or, while `moving`, the upcoming one. */
  at = $derived(this.#place?.step ?? 0);
  moving = $derived(this.#place?.mode === 'playing');
  opening = $state.raw<Opening | null>(null);
  /** The lesson that could not be opened. */
  failed = $state.raw<Opening | null>(null);
  /** step -> the answer given there. */
  answers = $state.raw<Readonly<Record<number, number>>>({});
  /** Set for a student, whose answers the server holds instead of this browser. `step` is one-based. */
  submitAnswer = $state.raw<(lesson: string, step: number, answer: number) => void>();
  /** The class is voting on this step's question, so the lesson has neither its solution nor later steps. */
  held = $derived(this.lesson?.poll_step === this.at + 1);
  /** The steps whose exercises the reader has finished. */
  solved = $state.raw<readonly number[]>([]);
  /** The server's result for the reader's branch. */
  attempt = $state.raw<ExerciseResult | null>(null);
  /** An earlier attempt has been reopened, and its result has not arrived. */
  rechecking = $state(false);
  /** The auto-advance speed. */
  pace = $state<Pace>('off');
  completed = $state.raw<readonly string[]>(loadCompleted());

  constructor() {
    // Another tab has stored something.
    globalThis.addEventListener?.('storage', () => {
      this.completed = loadCompleted();
      if (this.lesson) this.solved = loadProgress(this.lesson).solved;
    });
  }

  get step(): LessonStep | undefined {
    return this.lesson?.steps[this.at];
  }

  get view(): LessonView | null {
    const { lesson, step, at, moving } = this;
    if (lesson === null || step === undefined) return null;
    const slide = this.talk?.steps[at];
    const say = Object.fromEntries(
      Object.entries(step.say).map(([language, text]) => [
        language,
        slide?.format ? wordsOf(slide, language) : slide ? text : withoutMarkup(text),
      ]),
    );
    return {
      lesson: lesson.id,
      title: lesson.title,
      step: at + 1,
      steps: lesson.poll_step ? lesson.length : lesson.steps.length,
      say,
      question: step.question,
      answer: this.answers[at],
      moving,
      solution: this.#place?.mode === 'solution',
    };
  }

  /** The previous step's question, which the replay has now answered. */
  get answered(): { question: LessonQuestion; answer: number | undefined } | null {
    const { question, check } = this.lesson?.steps[this.at - 1] ?? {};
    return question && !check ? { question, answer: this.answers[this.at - 1] } : null;
  }

  /** The first step whose exercise keeps the lesson from being finished. */
  get unfinished(): number | undefined {
    const { lesson } = this;
    if (lesson === null || this.completed.includes(lesson.id)) return undefined;
    const at = lesson.steps.findIndex(({ check }, index) => check && !this.solved.includes(index));
    return at < 0 ? undefined : at;
  }

  get nextLesson(): LessonModel | undefined {
    const at = this.lessons.findIndex(({ id }) => id === this.lesson?.id);
    return at < 0 ? undefined : this.lessons[at + 1];
  }

  async load(): Promise<void> {
    const { lessons, problems } = await getJson<LessonList>('/lessons');
    [this.lessons, this.problems] = [lessons, problems];
  }

  /** Return whether the cursor is at the current step. */
  isAtStep(app: AppState): boolean {
    return this.#isAt(app, this.step?.at_us);
  }

  #isAt(app: AppState, us: number | undefined): boolean {
    if (!app.onLessonRecording || us === undefined) return false;
    // The step of a demo or counterexample may be at the very end of its run.
    return app.targetUs === undefined ? app.timeline.headUs <= us : app.targetUs === us;
  }

  phase(app: AppState): Phase {
    const mode = this.#place?.mode ?? 'branch';
    if (mode === 'branch' || mode === 'playing' || !app.loaded || this.isAtStep(app)) return mode;
    return mode === 'solution' && (app.targetUs ?? Infinity) > this.step!.at_us ? mode : 'elsewhere';
  }

  /** Return whether the viewer has left the talk's step, for a detour or another moment. */
  isAway(app: AppState): boolean {
    return ['branch', 'elsewhere'].includes(this.phase(app));
  }

  /** Return whether the page shows the talk as a slide. It does so throughout the export of a video. */
  showsSlide(app: AppState): boolean {
    return this.talk !== undefined && (app.draftStep !== undefined || !this.isAway(app) || this.isLive(app));
  }

  /** Return whether a live slide is on screen: at its moment, or on a detour from it. */
  isLive(app: AppState): boolean {
    return !!this.talk?.steps[this.at]?.actions && ['step', 'branch'].includes(this.phase(app));
  }

  #nextAction(app: AppState): number | undefined {
    return this.isLive(app) ? liveSlide.next(app, this.talk!.steps[this.at]) : undefined;
  }

  /** Return whether the lesson's text is on screen. Details hides it. */
  isShown(app: AppState): boolean {
    if (this.talk) return showsRun(app.view);
    return this.lesson !== null && (app.view === 'present' || app.layout === 'overview');
  }

  /** Open a lesson that the reader chose, in the lesson view and as a new history entry. */
  async start(app: AppState, id: string, stepIndex = 0, retry = false): Promise<void> {
    await this.#open(app, { id, stepIndex }, 'push', retry);
  }

  /** Open the position that the URL names. */
  async restore(app: AppState, position: LessonPosition): Promise<void> {
    await this.#open(app, position, 'replace', false);
  }

  /** Load the open lesson and its recording again, at a position. A poll changes how much of them the class may see. */
  async refresh(app: AppState, position: LessonPosition): Promise<void> {
    try {
      await app.navigate(async (isWanted) => {
        const lesson = await fetchRecorded(position.id, isWanted);
        if (lesson === undefined) return undefined;
        const { stepIndex, branch } = position;
        const isHeld = !!lesson.poll_step && stepIndex + 1 >= lesson.poll_step;
        if (isHeld) this.pauseBranch(app);
        return branch && !isHeld
          ? { ...destinationOf(lesson, stepIndex, 'branch'), run: branch, at: undefined, history: 'replace' }
          : { ...destinationOf(lesson, stepIndex), reload: true, history: 'replace' };
      });
    } catch (error) {
      app.toasts.failed(error, () => this.refresh(app, position));
    }
  }

  /** Play the talk of the run that is shown, and return whether it has one. If it cannot be played, `failed` says why. */
  async showTalk(app: AppState, stepIndex = 0): Promise<boolean> {
    const { run } = app.meta!;
    app.navigator.onLesson = (place) => this.#onLesson(app, place);
    try {
      const outcome = await app.navigate(async () => {
        const talk = await fetchPlayable(run);
        return talk === null ? undefined : destinationOf(modelOf(talk, run), stepIndex);
      });
      return outcome === 'ready' && this.lesson?.run === run;
    } catch (error) {
      const position = { id: demoIdOf(run), stepIndex };
      this.failed = { position, title: {}, reachedPpm: 0, problem: errorText(error) };
      return false;
    }
  }

  toggleAutoplay(): void {
    this.pace = this.pace === 'off' ? 'normal' : 'off';
  }

  /** Try the failed lesson again. */
  async retry(app: AppState): Promise<void> {
    if (this.failed !== null)
      await this.#open(app, { ...this.failed.position, branch: undefined }, 'push', true);
  }

  /** Have the server record a lesson, and show the position. An error sets `failed`. */
  async #open(
    app: AppState,
    position: LessonPosition,
    history: 'push' | 'replace',
    retry: boolean,
  ): Promise<void> {
    // A demo that is started again may have been edited.
    const reloads = retry || (history === 'push' && isDemo(position.id));
    const known = this.lesson?.id === position.id && !reloads ? this.lesson : undefined;
    app.navigator.onLesson = (place) => this.#onLesson(app, place);
    this.failed = null;
    this.opening = {
      position,
      title: this.lessons.find(({ id }) => id === position.id)?.title ?? {},
      reachedPpm: 0,
      problem: '',
    };
    try {
      const outcome = await app.navigate(async (isWanted) => {
        const lesson = known ?? (await this.#record(position, retry, isWanted));
        if (lesson === undefined) return undefined;
        const { stepIndex, branch } = redirected(position, [lesson]);
        this.rechecking = branch !== undefined;
        if (branch)
          return { ...destinationOf(lesson, stepIndex, 'branch'), run: branch, at: undefined, history };
        if (history === 'push') app.layout = 'overview';
        return {
          ...destinationOf(lesson, stepIndex),
          history,
          search: history === 'push' ? plainSearch() : undefined,
        };
      });
      if (outcome === 'failed') throw new Error(app.failure ?? '');
      if (this.lessons.length === 0 && !isDemo(position.id))
        void retryWithBackoff(() => this.load()).catch(() => undefined);
    } catch (error) {
      this.failed = { ...this.opening!, problem: errorText(error) };
    }
    if (this.opening?.position === position) this.opening = null;
  }

  /** Wait until the server has recorded a lesson. Return undefined if it is no longer wanted. */
  async #record(
    position: LessonPosition,
    retry: boolean,
    isWanted: () => boolean,
  ): Promise<LessonModel | undefined> {
    const { id } = position;
    if (isCounterexample(id)) return counterexamples.load(id, position.run);
    const run = runOfDemo(id);
    if (run !== undefined) return retryWithBackoff(() => fetchModel(run), isWanted);
    const path = `/lessons/${encodeURIComponent(id)}`;
    const read = () => getJson<LessonModel>(path);
    const recordAgain = () =>
      postJson<LessonModel>(`${path}/open`, { retry }).catch((error: unknown) => {
        // Read-only viewers cannot have a failed lesson recorded again.
        if (error instanceof RequestError && error.code === 'watch-only') return read();
        throw error;
      });
    const isDone = ({ title, reached_ppm, failed_run, state }: LessonModel): boolean => {
      this.opening = {
        ...this.opening!,
        title,
        reachedPpm: reached_ppm,
        problem: '',
        failedRun: failed_run ?? '',
      };
      return state !== 'running';
    };
    const onRetry = ({ message }: Error) => (this.opening = { ...this.opening!, problem: message });
    const first = await (retry ? recordAgain() : read());
    const status = await poll(read, isDone, POLL_INTERVAL_MS, { first, isWanted, onRetry });
    if (status !== undefined && status.state !== 'done') throw new Error(status.sentence);
    return status;
  }

  /** Show the text and the highlights of the place that the navigator has reached. */
  #onLesson(app: AppState, place: LessonPlace | undefined): void {
    if (place && place.model !== this.lesson) {
      const { answers, solved } = loadProgress(place.model);
      if (!this.submitAnswer || place.model.id !== this.lesson?.id) this.answers = answers;
      this.solved = solved;
    }
    this.#place = place;
    if (place?.mode !== 'branch') liveSlide.reset();
    app.guide.returnToStep = () => void this.goToStep(app, this.at);
    if (place === undefined) {
      app.look = null;
      return app.timeline.replay(false);
    }
    const { model, step, mode } = place;
    if (model.talk) return void (app.look = null);
    this.rechecking &&= mode === 'branch';
    if (mode === 'branch' || mode === 'solution') return this.#showExperiment(app, model);
    this.#show(app, { ...model.steps[step]!.look, ...(mode === 'playing' && NO_HIGHLIGHTS) });
    const isLast = mode === 'step' && step === model.steps.length - 1 && !model.poll_step;
    if (isLast && !model.steps.some(({ check }) => check)) this.completed = addCompleted(model.id);
  }

  /** Jump to a step, returning from the reader's branch if necessary. */
  async goToStep(app: AppState, at: number): Promise<void> {
    if (this.lesson !== null) await this.#go(app, destinationOf(this.lesson, at));
  }

  /** An abandoned branch would keep using the server's CPU. */
  pauseBranch(app: AppState): void {
    if (!app.onLessonRecording && app.playing && app.canAct) void app.pace({ playing: false });
  }

  async #go(app: AppState, destination: Destination): Promise<void> {
    this.pauseBranch(app);
    await app.navigate({ ...destination, search: app.onLessonRecording ? undefined : plainSearch() });
  }

  /** Play the recording to the next step. A second call during playback jumps there. */
  next(app: AppState): void {
    const { lesson, step, at } = this;
    if (lesson === null || step === undefined) return;
    if (this.moving || (!app.onLessonRecording && !step.check)) return void this.goToStep(app, at);
    if (this.held) return void this.refresh(app, { id: lesson.id, stepIndex: at });
    const toUs = lesson.steps[at + 1]?.at_us;
    if (toUs === undefined) return this.#openNextLesson(app);
    // The lesson continues from the end of an exercise's solution.
    const fromUs = step.check?.until_us ?? step.at_us;
    const startUs = this.talk ? startOf(this.talk, at + 1) : fromUs;
    if (prefersReducedMotion() || toUs === startUs || !this.#isAt(app, fromUs))
      return void this.goToStep(app, at + 1);
    const replaySpeed = this.talk ? leadInSpeed(this.talk, at + 1) : speedFor(startUs, toUs, lesson.speed);
    void this.#go(app, { ...destinationOf(lesson, at + 1, 'playing', startUs), replaySpeed });
  }

  canMove(app: AppState, by: 1 | -1): boolean {
    if (by > 0 && this.#nextAction(app) !== undefined) return true;
    if (by < 0 && this.isLive(app) && app.onDetour) return true;
    const endsDemo =
      by > 0 && this.at + 1 === this.talk?.steps.length && (this.phase(app) === 'step' || this.isLive(app));
    if (endsDemo) return playlist.after(this.lesson?.id) !== undefined;
    // A read-only viewer is not told when voting closes, so their Next asks again.
    return by > 0 ? !(this.held && app.isStudent) : this.at > 0;
  }

  move(app: AppState, by: 1 | -1): void {
    const [phase, action] = [this.phase(app), this.#nextAction(app)];
    if (by < 0) this.back(app);
    else if (action !== undefined) void liveSlide.perform(app, this.talk!.steps[this.at]!, action);
    else if (phase === 'branch' && this.isLive(app)) this.#leaveLiveSlide(app);
    else if (phase === 'elsewhere' || (phase === 'branch' && !this.step?.check))
      void this.goToStep(app, this.at + Number(phase === 'branch' && this.endsByChoice));
    else this.advance(app);
  }

  #leaveLiveSlide(app: AppState): void {
    if (this.at + 1 < this.talk!.steps.length) void this.goToStep(app, this.at + 1);
    else this.#openNextDemo(app);
  }

  /** The step has an exercise without a check, so the reader says when to go on. */
  get endsByChoice(): boolean {
    return (
      !this.step?.check &&
      localize(this.step?.exercise ?? {}) !== '' &&
      this.step !== this.lesson?.steps.at(-1)
    );
  }

  /** Do what Next does: play or finish the solution where that is due, and otherwise go to the next step. */
  advance(app: AppState): void {
    if (this.solutionIsNext(app)) void this.showSolution(app);
    else if (this.phase(app) === 'solution' && !this.#isAt(app, this.step?.check?.until_us))
      void this.#endSolution(app);
    else this.next(app);
  }

  /** Return whether the reader is at an exercise that they watch instead of doing: as a presenter, or without a run of their own. */
  solutionIsNext(app: AppState): boolean {
    return !!this.step?.check && this.phase(app) === 'step' && (!app.canCreate || app.view === 'present');
  }

  /** Play the recorded solution of the current exercise. */
  async showSolution(app: AppState): Promise<void> {
    const { lesson, step } = this;
    if (lesson === null || !step?.check) return;
    if (prefersReducedMotion()) return this.#endSolution(app);
    const replaySpeed = speedFor(step.at_us, step.check.until_us, lesson.speed);
    await this.#go(app, { ...destinationOf(lesson, this.at, 'solution'), replaySpeed });
  }

  async #endSolution(app: AppState): Promise<void> {
    if (!app.canCreate) this.#markSolved();
    await this.#go(app, destinationOf(this.lesson!, this.at, 'solution', this.step!.check!.until_us));
  }

  /** Return how many goals of the current exercise are met, in the reader's attempt or in the solution so far. */
  goalsMet(app: AppState): number {
    const phase = this.phase(app);
    if (phase === 'branch') return this.attempt?.met_us.length ?? 0;
    return phase === 'solution'
      ? (this.step?.check?.goals.filter(({ met_us }) => met_us <= app.nowUs).length ?? 0)
      : 0;
  }

  /** Have the server check the reader's branch as it advances. Solving it pauses the run. Return a function that stops this. */
  followAttempt(app: AppState, run: string): () => void {
    const stop = pollRun<ExerciseResult>(app, run, 'exercise', CHECK_INTERVAL_MS, (result) => {
      if (result.state === 'checking') return 'incomplete';
      const isThisExercise = result.lesson === this.lesson?.id && result.step === this.at + 1;
      this.rechecking = false;
      this.attempt = isThisExercise ? result : { ...result, state: 'none', met_us: [] };
      if (this.attempt.state === 'solved' && app.driver) {
        this.#markSolved();
        void app.pace({ playing: false });
      }
      return this.attempt.state === 'open' ? 'current' : 'final';
    });
    return () => {
      stop();
      this.attempt = null;
    };
  }

  #markSolved(): void {
    if (this.lesson === null) return;
    this.solved = addProgress(this.lesson, { solved: [this.at] }).solved;
    requestPersistence();
    if (this.unfinished === undefined) this.completed = addCompleted(this.lesson.id);
  }

  back(app: AppState): void {
    void this.goToStep(app, this.moving || this.isAtStep(app) ? this.at - 1 : this.at);
  }

  /** Stop at the step once replay reaches it. Called once per animation frame. */
  onFrame(app: AppState): void {
    const { timeline } = app;
    const nowUs = app.targetUs ?? Infinity;
    const wasPlaying =
      timeline.replaying || app.navigator.state.current?.destination.replaySpeed !== undefined;
    const isPastSolution =
      wasPlaying && this.#place?.mode === 'solution' && nowUs > this.step!.check!.until_us;
    if (!isPastSolution && !(this.moving && nowUs >= this.step!.at_us)) return;
    // The end of playback is not an action of the reader, so it must not supersede one.
    if (!app.navigating) void (isPastSolution ? this.#endSolution(app) : this.goToStep(app, this.at));
    else if (timeline.replaying) timeline.replay(false);
  }

  /** Record the reader's prediction and play on to show the outcome, unless an exercise comes first. */
  answer(app: AppState, number: number): void {
    if (!this.mayAnswer(number)) return;
    this.answers = { ...this.answers, [this.at]: number };
    if (this.submitAnswer) this.submitAnswer(this.lesson!.id, this.at + 1, number);
    else addProgress(this.lesson!, { answers: { [this.at]: number } });
    if (!this.step!.check) this.next(app);
  }

  /** Return whether the reader may choose an option. A student cannot change their answer. */
  mayAnswer(number: number): boolean {
    const fixed = this.submitAnswer && this.answers[this.at];
    return !!this.step?.question && !this.moving && !this.held && (fixed ?? number) === number;
  }

  /** Stop showing the reader's earlier answer at this step. */
  hideAnswer(): void {
    this.answers = Object.fromEntries(Object.entries(this.answers).filter(([at]) => Number(at) !== this.at));
  }

  /** Close the lesson and open the default run (on the site, the visitor's latest) or else Learn, as a new history entry. */
  async exit(app: AppState): Promise<void> {
    this.failed = null;
    if (!can('explore')) return showPage(app, 'learn');
    const run = ownCluster.destination;
    const opened = app.navigate({ run, lesson: null, history: 'push', search: plainSearch() });
    restoreView(app);
    if ((await opened) !== 'failed' || run !== ownCluster.run) return;
    // The cluster has been deleted.
    ownCluster.choose('');
    await app.navigate({ lesson: null, history: 'replace' });
  }

  #openNextDemo(app: AppState): void {
    const next = playlist.after(this.lesson?.id);
    if (next === undefined || this.opening !== null) return;
    this.previous = this.lesson!;
    void this.start(app, next.id).then(() => playlist.setQueued(next.id, false));
  }

  #openNextLesson(app: AppState): void {
    if (this.talk) return this.#openNextDemo(app);
    if (this.nextLesson === undefined) return showPage(app, 'learn');
    if (this.opening === null) void this.start(app, this.nextLesson.id);
  }

  /** Drop the step's highlights, and label every message type that the lesson discusses. Only a checked exercise keeps its layers. */
  #showExperiment(app: AppState, lesson: LessonModel): void {
    const layers = this.step?.check ? this.step.look : { panel: '', view: '' };
    app.look = { ...layers, ...NO_HIGHLIGHTS, messages: lesson.steps.flatMap(({ look }) => look.messages) };
    app.panel = layers.view;
  }

  #show(app: AppState, look: LessonLook): void {
    app.look = look;
    if (this.isShown(app)) app.panel = look.view;
    // The inspector and the Why view show the selection.
    if (look.slot) app.select('slot', String(look.slot));
    else if (look.pod !== '') app.select('Pod', look.pod);
    else if (app.selection?.kind !== 'node') app.select(null);
  }
}

export const course = new Course();

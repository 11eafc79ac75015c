import type { LessonList, LessonModel, LessonQuestion, LessonStep } from '../contract/rest.gen';
import type { AppState } from '../page/app.svelte';
import { branchHere } from '../page/branch';
import { dialogs } from '../page/dialogs.svelte';
import { show } from '../page/views.svelte';
import { untilHeard } from '../wire/again';
import { getJson, postJson, RequestFailed } from '../wire/rest';
import { inBrowser } from '../wire/storage';
import { ui } from '../words';
import { rememberLesson } from './address';
import { speedFor, type Pace } from './pace';

/** language -> text */
export type Spoken = Readonly<Record<string, string>>;

/** What a reader sees now, for whoever shows it to others, too. */
export interface Shown {
  lesson: string;
  title: Spoken;
  /** From 1. */
  step: number;
  steps: number;
  say: Spoken;
  question: LessonQuestion | null;
  /** The answer that was given here, from 0. */
  answer: number | undefined;
  /** The record plays towards this step: its sentence is not true yet. */
  moving: boolean;
}

const ASKED_EVERY_MS = 150;
const DONE = 'synod-lessons';

export const said = (text: Spoken): string => text[document.documentElement.lang] ?? text.en ?? '';

/** The lesson that this page walks through: a recorded run, and the instants at which its sentences are true. */
class Course {
  lessons = $state.raw<readonly LessonModel[]>([]);
  /** A sentence for each of one's own that cannot be read. */
  problems = $state.raw<readonly string[]>([]);
  /** The one that is open, played. */
  now = $state.raw<LessonModel | null>(null);
  /** Its step, from 0; while `moving`, the one that comes. */
  at = $state(0);
  moving = $state(false);
  /** One that is being played on the server. */
  opening = $state.raw<LessonModel | null>(null);
  /** The lesson that the server failed to play, and the step that was requested. */
  failed = $state.raw<{ lesson: LessonModel; at: number } | null>(null);
  /** step -> the answer given there. */
  answers = $state.raw<Readonly<Record<number, number>>>({});
  /** Goes on by itself. */
  pace = $state<Pace>('off');
  done = $state.raw<readonly string[]>((inBrowser.get(DONE) ?? '').split(' ').filter(Boolean));
  /** The lesson that is to be shown as soon as it is played; a run that is asked for meanwhile comes instead. */
  #wanted = '';

  get step(): LessonStep | undefined {
    return this.now?.steps[this.at];
  }

  get shown(): Shown | null {
    const { now, step, at, moving } = this;
    if (now === null || step === undefined) return null;
    return { lesson: now.id, title: now.title, step: at + 1, steps: now.steps.length, say: step.say, question: step.question, answer: this.answers[at], moving };
  }

  /** The question before this step, which what happened has answered. */
  get answered(): { question: LessonQuestion; answer: number | undefined } | null {
    const question = this.now?.steps[this.at - 1]?.question;
    return question ? { question, answer: this.answers[this.at - 1] } : null;
  }

  /** What comes after the one that is open. */
  get following(): LessonModel | undefined {
    const at = this.lessons.findIndex(({ id }) => id === this.now?.id);
    return at < 0 ? undefined : this.lessons[at + 1];
  }

  async load(): Promise<void> {
    const { lessons, problems } = await getJson<LessonList>('/lessons');
    [this.lessons, this.problems] = [lessons, problems];
  }

  /** Whether the page shows the lesson's record, and not a run of the reader's own. */
  isOn(app: AppState): boolean {
    return this.now !== null && app.meta?.run === this.now.run;
  }

  /** The reader has moved the time away from the step. */
  isAt(app: AppState): boolean {
    return this.isOn(app) && !app.live && app.nowUs === this.step?.at_us;
  }

  /** Play a lesson and show one of its steps. Returns false, and sets `failed`, if the server failed to play it. Throws other errors. */
  async open(app: AppState, id: string, at = 0, retry = false): Promise<boolean> {
    this.#wanted = id;
    this.failed = null;
    const { asked } = app;
    const lesson = this.now?.id === id ? this.now : await this.#played(id, retry, () => this.#wanted === id && app.asked === asked);
    if (lesson === undefined) return true;
    if (lesson.state === 'failed') {
      this.failed = { lesson, at };
      return false;
    }
    if (lesson !== this.now) this.answers = {};
    await this.#stand(app, lesson, at);
    if (this.lessons.length === 0) void untilHeard(() => this.load()).catch(() => undefined);
    return true;
  }

  /** Play the failed lesson again. */
  async retry(app: AppState): Promise<void> {
    if (this.failed !== null) await this.open(app, this.failed.lesson.id, this.failed.at, true);
  }

  /** undefined: nobody wants it any more. */
  async #played(id: string, retry: boolean, wanted: () => boolean): Promise<LessonModel | undefined> {
    const path = `/lessons/${encodeURIComponent(id)}`;
    const ask = (body = {}) => postJson<LessonModel>(`${path}/open`, body).catch((error: unknown) => {
      // Who may only watch sees those that somebody else has opened.
      if (error instanceof RequestFailed && error.code === 'watch-only') return getJson<LessonModel>(path);
      throw error;
    });
    try {
      let told: LessonModel | undefined = await ask({ retry });
      while (told?.state === 'running' && wanted()) {
        this.opening = told;
        await new Promise((resolve) => setTimeout(resolve, ASKED_EVERY_MS));
        told = await untilHeard(() => ask(), wanted);
      }
      if (told === undefined || !wanted()) return undefined;
      if (told.state === 'new') throw new Error(ui('lesson-closed'));
      return told;
    } finally {
      if (this.opening?.id === id) this.opening = null;
    }
  }

  /** Stand at a step, at once; from a run of the reader's own, too. */
  async show(app: AppState, at: number): Promise<void> {
    if (this.now !== null) await this.#stand(app, this.now, at);
  }

  async #stand(app: AppState, lesson: LessonModel, at: number): Promise<void> {
    const to = Math.max(0, Math.min(at, lesson.steps.length - 1));
    const step = lesson.steps[to]!;
    this.moving = false;
    app.timeline.replay(false);
    const wasOn = app.meta?.run === lesson.run;
    if (!wasOn) {
      const address = new URL(location.href);
      address.pathname = `/r/${encodeURIComponent(lesson.run)}`;
      history.pushState(null, '', address);
      await app.open(lesson.run, { us: step.at_us });
      if (app.meta?.run !== lesson.run) return;
    }
    // Not before: until then the page shows something else than the lesson speaks of.
    [this.now, this.at] = [lesson, to];
    if (wasOn) await app.seek(() => app.timeline.seekUs(step.at_us));
    if (this.now !== lesson || this.at !== to) return;
    app.aside = () => this.#leave(app);
    this.#point(app, step);
    rememberLesson({ id: lesson.id, at: to });
  }

  /** The record plays on to the next step; asked again meanwhile, it is there at once. */
  next(app: AppState): void {
    const { now, step } = this;
    if (now === null || step === undefined) return;
    if (!this.isOn(app) || this.moving) return void this.show(app, this.at);
    const following = now.steps[this.at + 1];
    if (following === undefined) return this.#finish(app, now.id);
    const still = matchMedia('(prefers-reduced-motion: reduce)').matches;
    if (still || following.at_us === step.at_us || !this.isAt(app)) return void this.show(app, this.at + 1);
    this.at += 1;
    this.moving = true;
    app.pointed = new Set();
    app.timeline.replay(true, speedFor(step.at_us, following.at_us, now.speed));
  }

  back(app: AppState): void {
    void this.show(app, this.moving || this.isAt(app) ? this.at - 1 : this.at);
  }

  /** Once per picture: the record has come to the step. */
  look(app: AppState): void {
    if (this.moving && this.isOn(app) && (app.timeline.live || app.timeline.nowUs >= this.step!.at_us)) void this.show(app, this.at);
  }

  /** What the reader expects; the record shows whether it comes so. */
  answer(app: AppState, number: number): void {
    if (this.step?.question == null || this.moving) return;
    this.answers = { ...this.answers, [this.at]: number };
    this.next(app);
  }

  close(app: AppState): void {
    this.#wanted = '';
    if (this.now === null) return;
    this.now = null;
    this.moving = false;
    app.aside = null;
    app.pointed = new Set();
    app.timeline.replay(false);
    rememberLesson(null);
  }

  /** Said once it is taken; said again, the next lesson begins, or the list has the rest. */
  #finish(app: AppState, id: string): void {
    if (!this.done.includes(id)) {
      this.done = [...this.done, id];
      inBrowser.set(DONE, this.done.join(' '));
    } else if (this.following === undefined) dialogs.open('lessons');
    else void this.open(app, this.following.id).catch((error: unknown) => app.toasts.failed(error));
  }

  /** A run of the reader's own goes on from here; whether it is there. */
  async #leave(app: AppState): Promise<boolean> {
    const record = this.now?.run;
    this.moving = false;
    await branchHere(app);
    if (app.meta === null || app.meta.run === record) return false;
    app.aside = null;
    app.pointed = new Set();
    // It stands at this instant however long it takes to come: the act is never late.
    const own = app.meta.run;
    const comes = () => app.meta?.run === own && app.timeline.live && app.driver && !app.stored && app.failure === null && app.connection !== 'refused';
    while (!app.canAct && comes()) await new Promise((resolve) => setTimeout(resolve, ASKED_EVERY_MS));
    return app.canAct;
  }

  #point(app: AppState, { look }: LessonStep): void {
    app.pointed = new Set(look.machine);
    if (app.view === 'dash' && app.panel !== (look.view || 'map')) show(app, 'panel', look.view || 'map');
    if (look.slot) app.select('slot', String(look.slot));
    else if (look.pod !== '') app.select('Pod', look.pod);
  }
}

export const course = new Course();

import type { LessonModel, RunTalk, Talk } from '../contract/rest.gen';
import { ui } from '../i18n';
import type { AppState } from '../page/app.svelte';
import { dialogs } from '../page/dialogs.svelte';
import { closeView } from '../page/views.svelte';
import { rememberOwnRun } from '../page/own_runs';
import { setPresenterMode } from '../page/present';
import { requestPersistence } from '../wire/progress_store';
import { branchRun, fetchRun, getJson, postJson, runPath } from '../wire/rest';
import { poll, retryWithBackoff } from '../wire/retry';
import { sessionStore } from '../wire/storage';
import { draftTalk } from './draft';
import { DraftTalk } from './draft_talk.svelte';
import { liveSlide } from './player/live.svelte';
import { rememberRun } from './previous_run';
import { demoIdOf, fetchTalk, instantOf, runOfDemo } from './talk';

const RUN_KEY = 'synod-edited-demo';
const EXTENSION_S = 30;
const EXTENSION_SPEED = 100;
const POLL_INTERVAL_MS = 150;
/** The editor's timeline goes at most this far beyond the earliest and the latest slide. */
export const AHEAD_US = 120_000_000;

/** Return whether this viewer may make the open run a demo. All readers of a lesson or demo file share its run. */
export const canMakeDemo = (app: AppState): boolean =>
  app.loaded && app.driver && app.offers.controls && app.connection === 'connected' && !app.onLessonRecording;

/** Return the latest time for a step. At the very end, the cursor would follow the live run. */
export const lastMomentUs = (app: AppState): number => Math.max(0, Math.floor(app.timeline.headUs) - 1);

/** Opens and closes the editor, which a reload keeps open. */
class Editor {
  #draft = $state.raw<DraftTalk>();
  /** The detour on which the author prepares the actions of a live slide. */
  #rehearsal = $state<string>();
  /** A talk is being made, loaded or extended. */
  busy = $state(false);

  /** Return the talk that is being edited on the open run. */
  draftOn(app: AppState): DraftTalk | undefined {
    const isShown = this.#draft?.shownRun === app.meta?.run || this.isRehearsing(app);
    return app.loaded && app.lesson === undefined && isShown ? this.#draft : undefined;
  }

  isRehearsing(app: AppState): boolean {
    return this.#rehearsal !== undefined && this.#rehearsal === app.meta?.run;
  }

  /** Open a paused detour at the selected slide's moment. */
  rehearse(app: AppState, draft: DraftTalk): Promise<void> {
    return this.#attempt(app, async (shown, isWanted) => {
      await app.moveTo(instantOf(draft.step));
      const { run } = await branchRun(shown!, { lastSeq: app.timeline.cursorSeq }, true);
      if (!isWanted() || this.#draft !== draft) return;
      this.#rehearsal = run;
      this.remember(draft);
      liveSlide.reset();
      await app.navigate({ run, lesson: null, history: 'replace' });
    });
  }

  async endRehearsal(app: AppState, draft: DraftTalk): Promise<void> {
    if (app.playing) void app.pace({ playing: false });
    await this.#show(app, draft, draft.shownRun, 'replace');
  }

  /** Make a new talk from the open run. If that has notes, first ask whether to include them. */
  open(app: AppState, includesNotes?: boolean): Promise<void> {
    if (includesNotes === undefined && app.notes.all.length > 0)
      return Promise.resolve(dialogs.open('talk-notes'));
    return this.#attempt(app, async (run, isWanted) => {
      const talk = await draftTalk(app, run!, includesNotes);
      const stored = isWanted() && (await createTalk(run!, talk));
      if (stored && isWanted()) await this.#load(app, stored, 0, stored.continued_in);
    });
  }

  /** Edit a talk of the gallery. A built-in one is copied first, as is any other if `copies` is set. */
  edit(app: AppState, id: string, stepIndex = 0, copies = false): Promise<void> {
    return this.#attempt(app, async (shown, isWanted) => {
      const run = runOfDemo(id);
      const stored = await (run && !copies
        ? fetchTalk(run, true)
        : createTalk(run ?? (await recordingOf(id))));
      if (isWanted())
        await this.#load(app, stored, stepIndex, shown === stored.continued_in ? shown : undefined);
    });
  }

  /** Show later events: those of the talk's source if it has any, or else what happens without further commands. */
  extend(app: AppState, draft: DraftTalk): Promise<void> {
    return this.#attempt(app, async (shown, isWanted) => {
      const { headUs, headSeq } = app.timeline;
      let run = shown === draft.run ? (await fetchTalk(draft.run, true)).continued_in : undefined;
      if (!run || (await fetchRun(run)).now_us <= headUs + 1) {
        ({ run } = await branchRun(shown!, { lastSeq: headSeq }, true));
        const [path, until] = [`${runPath(run)}/pace`, `${Math.ceil(headUs / 1e6) + EXTENSION_S}s`];
        // A new branch refuses this until it has been rebuilt.
        await retryWithBackoff(() => postJson(path, { until, speed: EXTENSION_SPEED, wait: true }), isWanted);
        await postJson(path, { speed: 1 });
      }
      if (isWanted() && this.#draft === draft) await this.#show(app, draft, run);
    });
  }

  /** Do one thing at a time. `isWanted` becomes false if the user opens another run. */
  async #attempt(
    app: AppState,
    work: (run: string | undefined, isWanted: () => boolean) => Promise<void>,
  ): Promise<void> {
    if (this.busy) return;
    this.busy = true;
    try {
      if (app.preview !== null && !(await app.preview.hold())) return;
      const run = app.meta?.run;
      rememberRun(app);
      await work(run, () => app.meta?.run === run);
    } catch (error) {
      app.toasts.failed(error, () => this.#attempt(app, work));
    } finally {
      this.busy = false;
    }
  }

  async #load(app: AppState, stored: RunTalk, stepIndex: number, shownRun?: string): Promise<void> {
    const { talk, recording } = stored;
    if (!talk || !recording || stored.trimmed) throw new Error(ui(talk ? 'demo-trimmed' : 'talk-gone'));
    const unsaved = this.#draft?.run === recording && this.#draft.state !== 'saved' ? this.#draft : undefined;
    const draft = unsaved ?? new DraftTalk(recording, stored, talk);
    draft.select(stepIndex);
    setPresenterMode(app, false);
    if (app.layout !== 'overview') closeView(app);
    app.toasts.clearActions();
    await this.#show(app, draft, shownRun ?? recording);
  }

  async #show(app: AppState, draft: DraftTalk, run: string, history?: 'replace'): Promise<void> {
    [this.#draft, draft.shownRun] = [draft, run];
    this.remember(draft);
    await app.navigate({ run, at: instantOf(draft.step), lesson: null, ...(history && { history }) });
  }

  /** Note the talk and its selected slide for a reload. */
  remember({ shownRun, run, at }: DraftTalk): void {
    sessionStore.set(RUN_KEY, `${shownRun} ${run} ${at}`);
  }

  restore(app: AppState): void {
    const [shown, recording, at] = (sessionStore.get(RUN_KEY) ?? '').split(' ');
    if (this.#draft === undefined && recording && shown === app.meta?.run)
      void this.edit(app, demoIdOf(recording), Number(at) || 0);
  }

  close(): void {
    this.#draft?.discard();
    this.#draft = undefined;
    sessionStore.remove(RUN_KEY);
  }
}

/** Create a talk and its recording. By default, the run's existing talk is copied. */
async function createTalk(run: string, talk?: Talk): Promise<RunTalk> {
  const stored = await postJson<RunTalk>(`${runPath(run)}/talks`, { talk });
  rememberOwnRun(stored.recording!);
  requestPersistence();
  return stored;
}

/** Return the run of a built-in talk, once it has been recorded. */
async function recordingOf(id: string): Promise<string> {
  const read = () => getJson<LessonModel>(`/lessons/${encodeURIComponent(id)}`);
  const model = await poll(read, ({ state }) => state !== 'running', POLL_INTERVAL_MS);
  if (model?.state !== 'done') throw new Error(model?.sentence);
  return model.run;
}

export const editor = new Editor();

/** Return the timeline's menu item that makes a demo, if this viewer may. */
export const demoCommands = (app: AppState): { label: string; run: () => void }[] =>
  canMakeDemo(app) ? [{ label: ui('demo-make'), run: () => void editor.open(app) }] : [];

import type { AppState } from '../page/app.svelte';
import { setLayout } from '../page/layout';
import { setPresenterMode } from '../page/present';
import { sessionStore } from '../wire/storage';
import { draftTalk } from './draft';
import { DraftTalk } from './draft_talk.svelte';
import { fetchTalk } from './talk';

const RUN_KEY = 'synod-edited-demo';

/** Return whether this viewer may make the open run a demo. All readers of a lesson or demo file share its run. */
export const canMakeDemo = (app: AppState): boolean =>
  app.loaded && app.driver && !app.embedded && app.connection === 'connected' && !app.onLessonRecording;

/** Return the latest time for a step. At the very end, the cursor would follow the live run. */
export const lastMomentUs = (app: AppState): number => Math.max(0, Math.floor(app.timeline.headUs) - 1);

/** Opens and closes the editor, which a reload keeps open. */
class Editor {
  #draft = $state.raw<DraftTalk>();
  #opening = false;

  /** Return the talk that is being edited on the open run. */
  draftOn(app: AppState): DraftTalk | undefined {
    return app.loaded && app.lesson === undefined && this.#draft?.run === app.meta?.run
      ? this.#draft
      : undefined;
  }

  /** Pause the open run and edit its demo, which is drafted if it has none. */
  async open(app: AppState, stepIndex = 0): Promise<void> {
    if (this.#opening) return;
    this.#opening = true;
    try {
      if (app.preview === null || (await app.preview.hold())) await this.#load(app, app.meta!.run, stepIndex);
    } catch (error) {
      app.toasts.failed(error, () => this.open(app, stepIndex));
    } finally {
      this.#opening = false;
    }
  }

  async #load(app: AppState, run: string, stepIndex: number): Promise<void> {
    if (app.playing && !app.stored) await app.pace({ playing: false });
    const stored = await fetchTalk(run, true);
    const unsaved = this.#draft?.run === run && this.#draft.state !== 'saved' ? this.#draft : undefined;
    const draft = unsaved ?? new DraftTalk(run, stored, stored.talk ?? (await draftTalk(app, run)));
    if (app.meta?.run !== run) return;
    if (!(await draft.save()) && !unsaved) throw new Error(draft.problem);
    if (app.meta?.run !== run) return;
    draft.at = Math.min(stepIndex, draft.talk.steps.length - 1);
    setPresenterMode(app, false);
    if (app.layout !== 'overview') setLayout(app, 'overview');
    app.toasts.clearActions();
    this.#draft = draft;
    sessionStore.set(RUN_KEY, run);
    await app.navigate({ run, at: { us: draft.step.at_us }, lesson: null });
  }

  restore(app: AppState): void {
    if (this.#draft === undefined && sessionStore.get(RUN_KEY) === app.meta?.run) void this.open(app);
  }

  close(): void {
    this.#draft = undefined;
    sessionStore.remove(RUN_KEY);
  }
}

export const editor = new Editor();

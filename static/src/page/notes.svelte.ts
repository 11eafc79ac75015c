/** The user's notes on a run and its moments. */
import type { NoteList, RunNote } from '../contract/rest.gen';
import { isPrivateHidden } from '../model/privacy.svelte';
import { hasEnclosedRun } from '../wire/offline';
import { getJson, putJson, runPath } from '../wire/rest';
import type { AppState } from './app.svelte';
import { dialogs } from './dialogs.svelte';

export class RunNotes {
  #all = $state.raw<readonly RunNote[]>([]);
  isLoaded = $state(false);
  /** By moment: what was typed but not saved, and the text that it is to replace. */
  drafts = $state<Record<string, { text: string; replaces: string }>>({});
  readonly #run: string;
  #requests = 0;

  /** `run` is "" if the viewer may read no notes. */
  constructor(run: string) {
    this.#run = run;
  }

  /** Return the run on screen if the viewer may read its notes, or else "". */
  static readableRun(app: AppState): string {
    const isReadable = hasEnclosedRun() || (canWriteNotes(app) && !app.preview);
    return (isReadable && app.meta?.run) || '';
  }

  /** The note on the run, and then those on its moments in order of time. A picture gets none by default. */
  get all(): readonly RunNote[] {
    return isPrivateHidden() ? [] : this.#all;
  }

  textAt(atUs: number | null): string {
    return this.#all.find(({ at_us }) => at_us === atUs)?.text ?? '';
  }

  /** Load the notes now, and whenever the viewer returns from another tab. Return a function that stops this. */
  follow(): () => void {
    // After a failure, the known notes stay. Saving one checks that it is current.
    const load = (): void => void (this.#run && this.#take(getJson(this.#path)).catch(() => {}));
    load();
    window.addEventListener('focus', load);
    return () => window.removeEventListener('focus', load);
  }

  /** Store a note, or delete it if `text` is "". Rejects with `note-changed` unless `replaces` is its stored text. */
  save(atUs: number | null, text: string, replaces: string): Promise<void> {
    return this.#take(putJson(this.#path, { at_us: atUs, text, replaces }));
  }

  get #path(): string {
    return `${runPath(this.#run)}/notes`;
  }

  async #take(response: Promise<NoteList>): Promise<void> {
    const request = ++this.#requests;
    const { notes } = await response;
    if (request === this.#requests) [this.#all, this.isLoaded] = [notes, true];
  }
}

/** Until the history has loaded, the role may still be that on the previous run. In presenter mode, the room would see them. */
export const canWriteNotes = (app: AppState): boolean =>
  app.driver &&
  app.historyLoaded &&
  !app.embedded &&
  app.view !== 'present' &&
  !app.onLessonRecording &&
  app.meta?.origin_code !== 'talk';

/** Open the note on the moment at the cursor. */
export function noteMoment({ timeline }: AppState): void {
  dialogs.open('note', String(Math.floor(Math.min(timeline.nowUs, timeline.headUs))));
}

/** Go to a note's moment, and open it for those who may edit it. */
export async function openNote(app: AppState, { at_us }: RunNote): Promise<void> {
  if (canWriteNotes(app)) dialogs.open('note', at_us === null ? undefined : String(at_us));
  if (at_us !== null && at_us !== app.timeline.nowUs) await app.seek(() => app.timeline.seekUs(at_us));
}

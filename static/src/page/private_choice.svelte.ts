/** The one choice by which private content gets into what a dialog saves. `widgets/IncludePrivate.svelte` offers it. */
import type { PrivateContent } from '../contract/rest.gen';
import { errorText } from '../wire/request_error';
import { exportLink, getJson, runPath, savedLink } from '../wire/rest';

export class PrivateChoice {
  isIncluded = $state(false);
  /** By run. That of a run which the viewer does not control is empty. */
  contents = $state.raw<Readonly<Record<string, PrivateContent>>>({});
  problem = $state('');

  constructor(runs: readonly string[]) {
    for (const run of runs)
      getJson<PrivateContent>(`${runPath(run)}/private`).then(
        (content) => (this.contents = { ...this.contents, [run]: content }),
        (error: unknown) => (this.problem = errorText(error)),
      );
  }

  #includes(run: string): { notes: boolean; secrets: boolean } {
    const { notes, speaker_notes, secrets } = (this.isIncluded && this.contents[run]) || {};
    return { notes: Boolean(notes || speaker_notes), secrets: Boolean(secrets?.length) };
  }

  /** Return the download URL of a run file that opens at `cursorUs`. */
  fileLink(run: string, cursorUs?: number): string {
    const { notes, secrets } = this.#includes(run);
    return savedLink(run, cursorUs, secrets, notes);
  }

  /** Return the download URL of an export. */
  exportLink(run: string, file: string): string {
    return exportLink(run, file) + (this.#includes(run).notes ? '?include_notes=true' : '');
  }
}

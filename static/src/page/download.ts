import type { HTMLAnchorAttributes } from 'svelte/elements';
import { can } from '../wire/backend';
import { fetchFile } from '../wire/rest';
import { showsRun } from './address';
import type { AppState } from './app.svelte';

/** Download a blob as a file. */
export function saveAs(blob: Blob, download: string): void {
  const href = URL.createObjectURL(blob);
  Object.assign(document.createElement('a'), { href, download }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

const STEM_MAX = 60;

/** Return the open talk's title as the start of a file name, or "" without one. */
export function talkFileStem({ lesson, view, draftTitle }: AppState): string {
  const titles = lesson?.model.talk && showsRun(view) ? lesson.model.title : {};
  const words =
    (draftTitle ?? titles[document.documentElement.lang] ?? titles.en ?? '').match(/[\p{L}\p{M}\p{N}]+/gu) ??
    [];
  return [...words.join('-')].slice(0, STEM_MAX).join('');
}

/** Return the name of a picture or video without its extension. Without a talk, it has the run and the time. */
export const captureStem = (app: AppState, atUs: number): string =>
  talkFileStem(app) || `${app.meta?.run ?? 'synod'}-${(atUs / 1e6).toFixed(3)}s`;

/** Return the attributes of a link that downloads an API URL. The page itself saves the file of a talk, to name it, and any file without a server. */
export function downloadLink(app: AppState, href: string): HTMLAnchorAttributes {
  const stem = talkFileStem(app);
  if (can('network') && stem === '') return { href, download: '' };
  async function onclick(event: MouseEvent): Promise<void> {
    event.preventDefault();
    try {
      const file = await fetchFile(href);
      saveAs(file, stem ? file.name.replace(/^[^.]*/, stem) : file.name);
    } catch (error) {
      app.toasts.failed(error);
    }
  }
  return { href: can('network') ? href : location.href, onclick };
}

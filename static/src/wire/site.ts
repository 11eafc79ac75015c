/** Reads the static site that `synod site` writes (app/server/site). Its page lists the recordings, which load on demand. */
import type { LessonModel } from '../contract/rest.gen';
import { formatMessage } from '../i18n';
import { decodeOfflineRun, SITE_CATALOG_ID, type OfflineRun } from './offline';

/** A lesson without its steps. Its ID is also that of its run, and `file` is the recording's URL. */
export type SiteLesson = LessonModel & { file: string };

export interface SiteCatalog {
  lessons: SiteLesson[];
  /** Demos are recorded as lessons whose IDs start with `DEMO_PREFIX`. */
  demos: (SiteLesson & { subject: string; order: number })[];
}

export const DEMO_PREFIX = 'demo:';

export const isDemo = (id: string | undefined): boolean => id?.startsWith(DEMO_PREFIX) ?? false;

export const siteCatalog = (): SiteCatalog =>
  JSON.parse(document.getElementById(SITE_CATALOG_ID)!.textContent) as SiteCatalog;

let latest: OfflineRun | undefined;

/** Load a recording, unless it is the one that was loaded last. */
export async function loadSiteRun(run: string): Promise<OfflineRun> {
  if (latest?.meta.run === run) return latest;
  const { lessons, demos } = siteCatalog();
  const found = [...lessons, ...demos].find((one) => one.run === run);
  if (found === undefined)
    throw new Error(formatMessage('site', 'unknown', { id: run.replace(DEMO_PREFIX, '') }));
  try {
    return (latest = await decodeOfflineRun((await fetch(found.file)).body!));
  } catch (cause) {
    throw new Error(formatMessage('site', 'recording-not-loaded'), { cause });
  }
}

/** Return what a server would answer to a request for a lesson, or undefined for any other path. */
export async function siteResponse(path: string): Promise<unknown> {
  const id = /^\/lessons\/([^/]*)(\/open)?$/.exec(path)?.[1];
  return id === undefined ? undefined : (await loadSiteRun(decodeURIComponent(id))).meta.lesson;
}

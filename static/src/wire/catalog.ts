/** The catalogue that `synod site` (app/site) puts in its page. */
import type { LessonModel } from '../contract/rest.gen';
import type { EngineManifest } from '../engine/runtime';

/** `file` is the recording's URL. */
export interface SiteRecording {
  run: string;
  file: string;
}

/** A lesson without its steps. Its ID is also that of its run. */
export type SiteLesson = LessonModel & SiteRecording & { pictures?: Record<string, string> };

export interface SiteCatalog {
  lessons: SiteLesson[];
  /** Demos are recorded as lessons whose IDs start with `DEMO_PREFIX`. */
  demos: (SiteLesson & { subject: string; order: number; then?: string })[];
  /** The URL of the common questions and the lessons' terms. */
  learn_index: string;
  /** The default scenario and seed, without commands. */
  explore: SiteRecording | null;
  /** Null for a site of recordings only. */
  engine: EngineManifest | null;
  /** The URLs of the service worker, and of the licences of the software in the site. */
  service_worker: string;
  licenses: string;
  /** The URL of the manual's folder. Missing if the manual was not built. */
  manual?: string;
  /** The URLs of the gzipped modules that load on first use, by name. A site of recordings has only `markdown`. */
  modules?: Record<string, string>;
}

export const DEMO_PREFIX = 'demo:';

export const isDemo = (id: string | undefined): boolean => id?.startsWith(DEMO_PREFIX) ?? false;

let parsed: SiteCatalog | undefined;

/** Return the catalogue, or undefined on any page other than the static site's. */
export function siteCatalog(): SiteCatalog | undefined {
  const element = globalThis.document?.getElementById('site-catalog');
  return element ? (parsed ??= JSON.parse(element.textContent) as SiteCatalog) : (parsed = undefined);
}

export function findRecording(run: string | undefined): SiteRecording | undefined {
  const { lessons = [], demos = [], explore } = siteCatalog() ?? {};
  return [...lessons, ...demos, ...(explore ? [explore] : [])].find((one) => one.run === run);
}

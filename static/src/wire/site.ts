/** The backend of the static site's recordings, which load on demand. */
import { formatMessage } from '../i18n';
import type { Backend } from './backend';
import { DEMO_PREFIX, findRecording, siteCatalog } from './catalog';
import { decodeOfflineRun, noServer, recordedResponse, type OfflineRun } from './offline';
import { RequestError } from './request_error';
import { sleep } from './retry';

let latest: { run: string; loading: Promise<OfflineRun> } | undefined;

/** Load a recording, unless it is the one that was requested last. Throws RequestError. */
export function loadSiteRun(run: string): Promise<OfflineRun> {
  if (latest?.run !== run) latest = { run, loading: download(run) };
  return latest.loading;
}

async function download(run: string): Promise<OfflineRun> {
  const found = findRecording(run);
  const id = run.replace(DEMO_PREFIX, '');
  if (!found) throw new RequestError(404, 'lesson-unknown', formatMessage('site', 'unknown', { id }));
  try {
    return await decodeOfflineRun((await fetch(found.file)).body!);
  } catch {
    if (latest?.run === run) latest = undefined;
    throw new RequestError(0, 'recording-not-loaded', formatMessage('site', 'recording-not-loaded'));
  }
}

/** Wait until no recording is being downloaded. The page requests its first one while it mounts. */
export const recordingSettled = (): Promise<unknown> =>
  sleep().then(() => latest?.loading.catch(() => undefined));

/** Store the site for offline use. Doing so while the simulator downloads would download it twice. */
export async function storeForOffline(): Promise<void> {
  try {
    await navigator.serviceWorker.register(siteCatalog()!.service_worker);
  } catch {
    // Plain HTTP and some frames have no service workers, and the site works without one.
  }
}

/** Return what a server would answer, if the site has recorded that. */
export async function siteResponse(path: string): Promise<Response | undefined> {
  if (path === '/api/v1/lessons') return Response.json({ lessons: siteCatalog()!.lessons, problems: [] });
  if (path === '/api/v1/learn-index') return fetch(siteCatalog()!.learn_index);
  const id = /^\/api\/v1\/lessons\/([^/]*)(\/open)?$/.exec(path)?.[1];
  if (id === undefined) return recordedResponse(path);
  return Response.json((await loadSiteRun(decodeURIComponent(id))).meta.lesson);
}

export const recordingsBackend: Backend = {
  capabilities: { simulation: false, explore: false, course: true, network: false },
  fetch: async (path) => (await siteResponse(path)) ?? noServer(),
  connect: noServer,
  recording: (run) => (findRecording(run) ? loadSiteRun(run!) : undefined),
};

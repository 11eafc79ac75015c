import { decode } from '../engine/msgpack';
import { track } from '../activity';
import { fieldsOf } from '../history/entry';
import { leaderChangesFromKeyframe } from '../history/marks';
import type {
  Fields,
  HistorySource,
  Keyframe,
  Landmark,
  LeaderChange,
  RunMeta,
  WireEntry,
} from '../history/types';
import type {
  ExportModel,
  Exports,
  OpeningAnswer,
  ReplayReportModel,
  ListedRun,
  RunList,
  ScenarioModel,
  Scenarios,
  TextKind,
} from '../contract/rest.gen';
import { ui } from '../i18n';
import { backend, can } from './backend';
import { RequestError } from './request_error';
import { token } from './session';
import { ROOT, rooted } from './root';
import { sleep } from './retry';

const API = '/api/v1';
const BASE = rooted(API);

export { RequestError };

interface ErrorBody {
  error?: { code: string; sentence: string; fields?: Fields };
  refused?: { code: string; sentence: string; fields?: Fields };
}

/** Throw the error for a missing or truncated response. */
function throwNoResponse(error: unknown): never {
  throw error instanceof RequestError ? error : new RequestError(0, 'no-answer', ui('server-not-responding'));
}

const readBody = <T>(reading: Promise<unknown>): Promise<T> =>
  track('request', reading).catch(throwNoResponse) as Promise<T>;

const REBUILD_POLL_MS = 1000;

const QUOTA_CODES = ['student-runs-max', 'student-jobs-max'];

/** `onQuota` lets a student make room, and returns whether to repeat the rejected request. */
export const hooks: { onQuota?: (error: RequestError) => Promise<boolean> } = {};

/** Send a request. A read waits for as long as its run is being rebuilt. */
async function request(path: string, init: RequestInit = {}): Promise<Response> {
  for (;;) {
    try {
      return await track('request', requestOnce(path, init));
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      if (QUOTA_CODES.includes(error.code) && (await hooks.onQuota?.(error))) continue;
      if (error.code !== 'run-not-ready' || init.method !== undefined) throw error;
    }
    await sleep(REBUILD_POLL_MS);
  }
}

async function requestOnce(path: string, init: RequestInit): Promise<Response> {
  const headers = new Headers(init.headers);
  // Request messages in the page's language, which may differ from the browser's.
  headers.set('Accept-Language', document.documentElement.lang || 'en');
  // Not every proxy announces its prefix, which the server needs for the URLs in its responses.
  if (ROOT !== '') headers.set('X-Forwarded-Prefix', ROOT);
  const accessToken = token();
  if (accessToken !== null) headers.set('Authorization', `Bearer ${accessToken}`);
  const response = await backend()
    .fetch(API + path, { ...init, headers })
    .catch(throwNoResponse);
  if (response.ok) return response;
  const body = (await response.json().catch(() => ({}))) as ErrorBody;
  const error = body.error ?? body.refused;
  throw new RequestError(
    response.status,
    error?.code ?? 'http',
    error?.sentence ?? ui('server-status', { status: `${response.status} ${response.statusText}`.trim() }),
    error?.fields,
  );
}

export async function getJson<T>(path: string): Promise<T> {
  return readBody((await request(path, { headers: { Accept: 'application/json' } })).json());
}

/** Fetch a text file from this server by its absolute path. */
export async function fetchText(path: string): Promise<string> {
  return readBody((await request(path.replace(BASE, ''))).text());
}

/** Fetch a download by its absolute path, under the name that the response gives it. */
export async function fetchFile(path: string): Promise<File> {
  const response = await request(path.replace(BASE, ''));
  const name = /filename="?([^";]+)/.exec(response.headers.get('Content-Disposition') ?? '')?.[1];
  const blob = await readBody<Blob>(response.blob());
  return new File([blob], name ?? path.replace(/^[^?]*\/|\?.*/g, ''), { type: blob.type });
}

/** Have the server decompress and decode a file. */
export async function readText(bytes: ArrayBuffer): Promise<string> {
  const headers = { 'Content-Type': 'application/octet-stream' };
  return readBody((await request('/texts', { method: 'POST', headers, body: bytes })).text());
}

/** Ask the server what kind of file a text is. */
export async function kindOf(text: string): Promise<TextKind['kind']> {
  const headers = { 'Content-Type': 'text/plain; charset=utf-8' };
  const response = await request('/texts/kind', { method: 'POST', headers, body: text });
  return (await readBody<TextKind>(response.json())).kind;
}

/** Cancel background work, even while the page is closing. */
export const abandon = (path: string): void =>
  void requestOnce(path, { method: 'DELETE', keepalive: true }).catch(() => undefined);

export async function postJson<T>(path: string, body: unknown = {}): Promise<T> {
  const headers = { 'Content-Type': 'application/json' };
  return readBody((await request(path, { method: 'POST', headers, body: JSON.stringify(body) })).json());
}

export async function putJson<T>(path: string, body: unknown): Promise<T> {
  const headers = { 'Content-Type': 'application/json' };
  return readBody((await request(path, { method: 'PUT', headers, body: JSON.stringify(body) })).json());
}

export async function deleteJson<T>(path: string): Promise<T | undefined> {
  const response = await request(path, { method: 'DELETE', headers: { Accept: 'application/json' } });
  return response.status === 204 ? undefined : readBody(response.json());
}

export async function postForm<T>(path: string, form: FormData): Promise<T> {
  return readBody((await request(path, { method: 'POST', body: form })).json());
}

async function getMsgpack<T>(path: string): Promise<T> {
  const response = await request(path, { headers: { Accept: 'application/msgpack' } });
  return decode(new Uint8Array(await readBody<ArrayBuffer>(response.arrayBuffer()))) as T;
}

/** Fetch a run's Kubernetes OpenAPI schemas for an API version such as "apps/v1", or undefined if there are none. */
export async function fetchOpenApi<T>(run: string, apiVersion: string): Promise<T | undefined> {
  const path = apiVersion.includes('/') ? `apis/${apiVersion}` : `api/${apiVersion}`;
  const accessToken = token();
  const headers = accessToken === null ? undefined : { Authorization: `Bearer ${accessToken}` };
  const response = await backend()
    .fetch(`/k8s/${encodeURIComponent(run)}/openapi/v3/${path}`, { headers })
    .catch(() => undefined);
  return response?.ok ? ((await response.json()) as T) : undefined;
}

/** Return the URL of an API path, for a link. */
export const apiLink = (path: string): string => `${BASE}${path}`;

export const runPath = (run: string): string => `/runs/${encodeURIComponent(run)}`;

export const fetchRuns = async (): Promise<readonly ListedRun[]> => (await getJson<RunList>('/runs')).runs;

export const renameRun = (run: string, name: string): Promise<RunMeta> =>
  putJson(`${runPath(run)}/name`, { name });

/** The run that `/` shows. */
export const defaultRun = async (): Promise<string> => (await getJson<RunList>('/runs')).default;

export type ScenarioRow = Omit<ScenarioModel, 'machines'>;

export const fetchScenarios = async (): Promise<readonly ScenarioRow[]> =>
  (await getJson<Scenarios>('/scenarios')).scenarios;

export interface Verification {
  identical: boolean;
  entries: number;
  first_difference?: { seq: number } | null;
}

/** Re-execute the run on the server and compare every entry. */
export const verifyRun = (run: string): Promise<Verification> => postJson(`${runPath(run)}/verify`);

export const fetchExports = async (): Promise<readonly ExportModel[]> =>
  (await getJson<Exports>('/exports')).exports;

/** Return the download URL of a run file or one of its exports. A cookie carries the token. */
export const exportLink = (run: string, file?: string): string =>
  `${BASE}${runPath(run)}/${file === undefined ? 'file' : `exports/${encodeURIComponent(file)}`}`;

/** Return the download URL of a run file that opens at `cursorUs`. */
export function savedLink(
  run: string,
  cursorUs: number | undefined,
  includeSecrets = false,
  includeNotes = false,
): string {
  const query = new URLSearchParams();
  if (cursorUs !== undefined) query.set('cursor_us', String(Math.round(cursorUs)));
  if (includeSecrets) query.set('include_secrets', 'true');
  if (includeNotes) query.set('include_notes', 'true');
  return `${exportLink(run)}?${query}`.replace(/\?$/, '');
}

/** Return the text of a run file without its recording, for which a link has no room. */
export function fetchLinkFile(run: string, cursorUs?: number): Promise<string> {
  const link = savedLink(run, cursorUs);
  return fetchText(`${link}${link.includes('?') ? '&' : '?'}include_recording=false`);
}

export const fetchReplayReport = (run: string): Promise<ReplayReportModel> =>
  getJson(`${runPath(run)}/replay`);

export const fetchRun = (run: string): Promise<RunMeta> => getJson(runPath(run));

export const createRun = (params: {
  scenario?: string;
  scenario_yaml?: string;
  settings?: Record<string, string>;
  speed?: number | undefined;
  seed?: number;
}): Promise<{ run: string; left_out?: undefined }> => postJson('/runs', params);

/** Create a run from kubectl output. */
export const importCluster = (objects: string, seed = 42): Promise<OpeningAnswer> =>
  postJson('/openings/cluster', { objects, seed });

/** Start importing saved runs, from the text of a `.synod` file or from a database. */
export async function startImport(file: string | Blob): Promise<OpeningAnswer> {
  if (typeof file === 'string') return postJson('/openings', { file });
  const headers = { 'Content-Type': 'application/octet-stream' };
  return readBody((await request('/openings/database', { method: 'POST', headers, body: file })).json());
}

export const fetchImport = (opening: string): Promise<OpeningAnswer> => getJson(`/openings/${opening}`);

export const cancelImport = (opening: string): Promise<unknown> => deleteJson(`/openings/${opening}`);

/** Start a new run with the same cluster and seed. With `replace`, it takes over from the old one. */
export const restartRun = (run: string, replace = false): Promise<{ run: string; left_out?: undefined }> =>
  postJson(`${runPath(run)}/afresh${replace ? '?replace=true' : ''}`);

/** Open a stored run. `wait` waits for the check that a run from another simulation version replays identically. */
export const openRun = (run: string, wait = true): Promise<unknown> =>
  postJson(`${runPath(run)}/open${wait ? '' : '?wait=false'}`);

/** Create a new run that continues from a moment of this one. Without a time, that is the entry's. */
export const branchRun = (
  run: string,
  { us, lastSeq }: { us?: number; lastSeq: number },
  detour = false,
): Promise<{ run: string; replay_warnings?: number; identical?: boolean | null }> =>
  postJson(`${runPath(run)}/branch`, {
    at_seq: lastSeq,
    ...(us !== undefined && { at_us: Math.floor(us) }),
    ...(detour && { detour }),
  });

export const playRun = (run: string): Promise<unknown> => postJson(`${runPath(run)}/pace`, { playing: true });

interface Page {
  [name: string]: unknown;
  next?: string | number | null;
}

/** Fetch all rows of a paginated response. `after` names the parameter that takes the previous page's `next`. */
export async function getPages<Row>(
  path: string,
  name: string,
  after: string,
  first: number | null = null,
): Promise<Row[]> {
  const rows: Row[] = [];
  let next: string | number | null = first;
  do {
    const pageQuery: string =
      next === null ? '' : `${path.includes('?') ? '&' : '?'}${after}=${encodeURIComponent(next)}`;
    const page: Page = await getJson<Page>(path + pageQuery);
    for (const row of page[name] as Row[]) rows.push(row);
    next = page.next ?? null;
  } while (next !== null);
  return rows;
}

type LandmarkRow = readonly [seq: number, atUs: number, tag: string, fields: Fields | unknown[]];

export async function fetchLandmarks(run: string): Promise<Landmark[]> {
  const rows = await getPages<LandmarkRow>(`${runPath(run)}/landmarks`, 'landmarks', 'after_seq');
  return rows.map(([seq, atUs, tag, fields]) => ({
    seq,
    atUs,
    tag,
    fields: Array.isArray(fields) ? fieldsOf([tag, ...fields]) : fields,
  }));
}

interface NamedRow {
  seq: number;
  at_us: number;
  leader: string;
}

/** Fetch every leadership change. */
export async function fetchLeaderChanges(run: string): Promise<LeaderChange[]> {
  const rows = await getPages<NamedRow>(
    `${runPath(run)}/entries?type=leadership-tallied&limit=5000`,
    'entries',
    'from_seq',
  );
  // If retention has removed the oldest entries, the oldest keyframe says who led when the remaining ones begin.
  const removed = can('simulation')
    ? leaderChangesFromKeyframe(await historyOf(run).keyframe({ seq: 0 }))
    : [];
  return [...removed, ...rows.map((row) => ({ seq: row.seq, atUs: row.at_us, leader: row.leader }))];
}

/** Return a history source that fetches a run's recording. */
export function historyOf(run: string): HistorySource {
  return {
    keyframe: (at) => {
      const query = 'seq' in at ? `seq=${at.seq}` : `at_us=${at.atUs}`;
      return getMsgpack<Keyframe>(`${runPath(run)}/keyframe?${query}`);
    },
    entries: async (from, to) => {
      if (to < from) return [];
      const limit = Math.min(5000, to - from + 1);
      return getMsgpack<WireEntry[]>(`${runPath(run)}/entries?from_seq=${from}&to_seq=${to}&limit=${limit}`);
    },
  };
}

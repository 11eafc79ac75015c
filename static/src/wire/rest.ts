import { decode } from '@msgpack/msgpack';
import { fieldsOf } from '../history/entry';
import { reignsSeen } from '../history/marks';
import type { Fields, HistorySource, Keyframe, Landmark, Reign, RunMeta, Wire } from '../history/types';
import type { ExportModel, Exports, OpeningAnswer, ReplayReportModel, RunList, ScenarioModel, Scenarios } from '../contract/rest.gen';
import { ui } from '../words';
import { enclosedAnswer, isEnclosed } from './enclosed';
import { token } from './session';

const BASE = '/api/v1';

/** A request that the server answered with a sentence. */
export class RequestFailed extends Error {
  constructor(
    readonly status: number,
    readonly code: string,
    sentence: string,
    readonly fields: Fields = {},
  ) {
    super(sentence);
  }
}

interface Failure {
  error?: { code: string; sentence: string; fields?: Fields };
  refused?: { code: string; sentence: string; fields?: Fields };
}

/** No answer, or one that broke off on its way. */
function unheard(): never {
  throw new RequestFailed(0, 'no-answer', ui('server-silent'));
}

const whole = <T>(reading: Promise<unknown>): Promise<T> => reading.catch(unheard) as Promise<T>;

async function ask(path: string, init: RequestInit = {}): Promise<Response> {
  if (isEnclosed()) throw new RequestFailed(0, 'no-server', ui('no-server'));
  const headers = new Headers(init.headers);
  // Sentences come in the language of the page, whatever the browser prefers.
  headers.set('Accept-Language', document.documentElement.lang || 'en');
  const known = token();
  if (known !== null) headers.set('Authorization', `Bearer ${known}`);
  const response = await fetch(BASE + path, { ...init, headers }).catch(unheard);
  if (response.ok) return response;
  const body = (await response.json().catch(() => ({}))) as Failure;
  const said = body.error ?? body.refused;
  throw new RequestFailed(
    response.status,
    said?.code ?? 'http',
    said?.sentence ?? ui('server-answered', { status: `${response.status} ${response.statusText}`.trim() }),
    said?.fields,
  );
}

export async function getJson<T>(path: string): Promise<T> {
  const enclosed = enclosedAnswer(path);
  if (enclosed !== undefined) return enclosed as T;
  return whole((await ask(path, { headers: { Accept: 'application/json' } })).json());
}

/** A file of this server, by its whole path. */
export async function fetchText(path: string): Promise<string> {
  return whole((await ask(path.replace(BASE, ''))).text());
}

/** The text of a file that is not plainly UTF-8: of another encoding, or packed. */
export async function readText(bytes: ArrayBuffer): Promise<string> {
  const headers = { 'Content-Type': 'application/octet-stream' };
  return whole((await ask('/texts', { method: 'POST', headers, body: bytes })).text());
}

export async function postJson<T>(path: string, body: unknown = {}): Promise<T> {
  const headers = { 'Content-Type': 'application/json' };
  return whole((await ask(path, { method: 'POST', headers, body: JSON.stringify(body) })).json());
}

export async function deleteJson<T>(path: string): Promise<T | undefined> {
  const response = await ask(path, { method: 'DELETE', headers: { Accept: 'application/json' } });
  return response.status === 204 ? undefined : whole(response.json());
}

export async function postForm<T>(path: string, form: FormData): Promise<T> {
  return whole((await ask(path, { method: 'POST', body: form })).json());
}

async function getPacked<T>(path: string): Promise<T> {
  const response = await ask(path, { headers: { Accept: 'application/msgpack' } });
  return decode(new Uint8Array(await whole<ArrayBuffer>(response.arrayBuffer()))) as T;
}

/** How the Kubernetes API of a run describes the kinds of a version such as "apps/v1"; undefined: there is no such thing. */
export async function describedKinds<T>(run: string, apiVersion: string): Promise<T | undefined> {
  if (isEnclosed()) return undefined;
  const path = apiVersion.includes('/') ? `apis/${apiVersion}` : `api/${apiVersion}`;
  const known = token();
  const headers = known === null ? undefined : { Authorization: `Bearer ${known}` };
  const response = await fetch(`/k8s/${encodeURIComponent(run)}/openapi/v3/${path}`, { headers }).catch(() => undefined);
  return response?.ok ? ((await response.json()) as T) : undefined;
}

export const runPath = (run: string): string => `/runs/${encodeURIComponent(run)}`;

export const fetchRuns = async (): Promise<readonly RunMeta[]> => (await getJson<RunList>('/runs')).runs;

export async function renameRun(run: string, name: string): Promise<RunMeta> {
  const headers = { 'Content-Type': 'application/json' };
  return whole((await ask(`${runPath(run)}/name`, { method: 'PUT', headers, body: JSON.stringify({ name }) })).json());
}

/** The run that `/` shows. */
export const defaultRun = async (): Promise<string> => (await getJson<RunList>('/runs')).default;

export type ScenarioRow = Omit<ScenarioModel, 'machines'>;

export const fetchScenarios = async (): Promise<readonly ScenarioRow[]> => (await getJson<Scenarios>('/scenarios')).scenarios;

export interface Verification {
  identical: boolean;
  entries: number;
  first_difference?: { seq: number } | null;
}

/** Execute the run again on the server and compare every entry. */
export const verifyRun = (run: string): Promise<Verification> => postJson(`${runPath(run)}/verify`);

export const fetchExports = async (): Promise<readonly ExportModel[]> => (await getJson<Exports>('/exports')).exports;

/** Where a run can be loaded down: itself, or as one of these files. The token comes along as a cookie. */
export const exportLink = (run: string, file?: string): string => `${BASE}${runPath(run)}/${file === undefined ? 'file' : `exports/${encodeURIComponent(file)}`}`;

/** The run itself; who opens it sees this moment first. */
export function savedLink(run: string, cursorUs: number | undefined, includeSecrets = false): string {
  const query = new URLSearchParams();
  if (cursorUs !== undefined) query.set('cursor_us', String(Math.round(cursorUs)));
  if (includeSecrets) query.set('include_secrets', 'true');
  return `${exportLink(run)}?${query}`.replace(/\?$/, '');
}

export const fetchReplayReport = (run: string): Promise<ReplayReportModel> => getJson(`${runPath(run)}/replay`);

export const fetchRun = (run: string): Promise<RunMeta> => getJson(runPath(run));

export const createRun = (wish: { scenario?: string; scenario_yaml?: string; seed?: number; demo?: string }): Promise<{ run: string; left_out?: undefined }> =>
  postJson('/runs', wish);

/** A run of a cluster that kubectl printed. */
export const bringCluster = (objects: string, seed = 42): Promise<{ run: string; left_out?: readonly string[] }> => postJson('/clusters', { objects, seed });

/** Have runs executed that another Synod saved: the text of a `.synod` file, or a database. */
export async function beginOpening(file: string | Blob): Promise<OpeningAnswer> {
  if (typeof file === 'string') return postJson('/openings', { file });
  const headers = { 'Content-Type': 'application/octet-stream' };
  return whole((await ask('/openings/database', { method: 'POST', headers, body: file })).json());
}

export const fetchOpening = (opening: string): Promise<OpeningAnswer> => getJson(`/openings/${opening}`);

export const stopOpening = (opening: string): Promise<unknown> => deleteJson(`/openings/${opening}`);

/** The same cluster and seed, from the start. */
export const runAfresh = (run: string): Promise<{ run: string; left_out?: undefined }> => postJson(`${runPath(run)}/afresh`);

/** wait: for the check that a run of another simulation version replays identically. */
export const openRun = (run: string, wait = true): Promise<unknown> => postJson(`${runPath(run)}/open${wait ? '' : '?wait=false'}`);

/** A new run that goes on from an instant of this one. */
export const branchRun = (run: string, seq: number): Promise<{ run: string; replay_warnings?: number }> => postJson(`${runPath(run)}/branch`, { at_seq: seq });

export const playRun = (run: string): Promise<unknown> => postJson(`${runPath(run)}/pace`, { playing: true });

interface Page {
  [name: string]: unknown;
  next?: string | number | null;
}

/** All rows of an answer that comes in pages. after: the parameter that takes `next` of the page before. */
export async function getPages<Row>(path: string, name: string, after: string): Promise<Row[]> {
  const rows: Row[] = [];
  let next: string | number | null = null;
  do {
    const following: string = next === null ? '' : `${path.includes('?') ? '&' : '?'}${after}=${encodeURIComponent(next)}`;
    const page: Page = await getJson<Page>(path + following);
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

/** Every gain and loss of a leader that could commit. */
export async function fetchReigns(run: string): Promise<Reign[]> {
  const rows = await getPages<NamedRow>(`${runPath(run)}/entries?type=leadership-tallied&limit=5000`, 'entries', 'from_seq');
  // If retention has removed the oldest entries, the oldest keyframe says who led when the remaining ones begin.
  const removed = isEnclosed() ? [] : reignsSeen(await historyOf(run).keyframe({ seq: 0 }));
  return [...removed, ...rows.map((row) => ({ seq: row.seq, atUs: row.at_us, leader: row.leader }))];
}

/** The recorded history of a run, as the timeline asks for it. */
export function historyOf(run: string): HistorySource {
  return {
    keyframe: (at) => {
      const query = 'seq' in at ? `seq=${at.seq}` : `at_us=${at.atUs}`;
      return getPacked<Keyframe>(`${runPath(run)}/keyframe?${query}`);
    },
    entries: (from, to) => {
      const limit = Math.min(5000, to - from + 1);
      return getPacked<Wire[]>(`${runPath(run)}/entries?from_seq=${from}&to_seq=${to}&limit=${limit}`);
    },
  };
}

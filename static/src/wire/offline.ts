/**
 * Reads the recording that `synod runs export --html` embeds in the page (app/history/exports/replay.py). Such a page makes no requests.
 *
 * The format is Base64 of gzipped MessagePack: the run's metadata, a keyframe, then each entry after it. In a long run, these are only
 * the last part. Each earlier part is an element with a keyframe and entries, and is decoded on demand. The static site (site.ts)
 * stores each recording as one part, without Base64.
 */
import { track } from '../activity';
import { decodeMulti } from '../engine/msgpack';
import type { LessonModel } from '../contract/rest.gen';
import { fieldsOf } from '../history/entry';
import { PAGE_SIZE } from '../history/fetch';
import { collectMarks, leaderChangesFromKeyframe } from '../history/marks';
import type { Fields, HistorySource, Keyframe, Landmark, LeaderChange, RunMeta, View, WireEntry } from '../history/types';
import { ui } from '../i18n';
import type { Backend } from './backend';
import { RequestError } from './request_error';

/** Recorded server responses, keyed by request path. */
type Answers = Readonly<Record<string, unknown>>;

interface Part {
  keyframe: Keyframe;
  entries: readonly WireEntry[];
}

/** Describes the parts before the last. See `Index` in app/history/exports/parts.py. */
interface Index {
  starts: readonly (readonly [seq: number, atUs: number])[];
  marks: readonly WireEntry[];
  leadership: Fields | null;
}

/** A recording, with its last part. */
export interface OfflineRun extends Part {
  meta: RunMeta & { answers?: Answers; answers_by_language?: Record<string, Answers>; lesson?: LessonModel };
  earlier?: Index | undefined;
}

const ID = 'enclosed-run';

export const hasEnclosedRun = (): boolean => globalThis.document?.getElementById(ID) != null;

let answers: Answers = {};
let enclosed: OfflineRun | undefined;

/** Return the recorded response for a server path, if any. */
export function recordedResponse(path: string): Response | undefined {
  const key = path.replace('/api/v1', '');
  const answer = answers[key] ?? answers[decodeURIComponent(key)];
  return answer === undefined ? undefined : Response.json(answer);
}

export function noServer(): never {
  throw new RequestError(0, 'no-server', ui('no-server'));
}

export const enclosedBackend: Backend = {
  capabilities: { simulation: false, explore: true, course: false, network: false },
  fetch: async (path) => recordedResponse(path) ?? (await searchEntries(path)) ?? noServer(),
  connect: noServer,
  recording: loadOfflineRun,
};

/** Return the bytes that an element holds. */
function enclosedBytes(id: string): ReadableStream<BufferSource> {
  const packed = atob(document.getElementById(id)!.textContent!);
  const bytes = new Uint8Array(packed.length);
  for (let at = 0; at < packed.length; at++) bytes[at] = packed.charCodeAt(at);
  return new Response(bytes).body!;
}

async function decodeValues(packed: ReadableStream<BufferSource>): Promise<Iterable<unknown>> {
  const unpacked = packed.pipeThrough(new DecompressionStream('gzip'));
  return decodeMulti(await new Response(unpacked).arrayBuffer());
}

/** Decode the embedded run. Rejects if the file is corrupt or truncated. */
export async function loadOfflineRun(): Promise<OfflineRun> {
  return (enclosed = await decodeOfflineRun(enclosedBytes(ID)));
}

/** Decode a gzipped recording, and answer requests about it from now on. */
export async function decodeOfflineRun(packed: ReadableStream<BufferSource>): Promise<OfflineRun> {
  const [head, keyframe, ...entries] = await decodeValues(packed);
  const { earlier, ...meta } = head as OfflineRun['meta'] & Pick<OfflineRun, 'earlier'>;
  answers = { ...answers, ...meta.answers, ...meta.answers_by_language?.[document.documentElement.lang] };
  return { meta, earlier, keyframe: keyframe as Keyframe, entries: entries as WireEntry[] };
}

async function decodePart(number: number): Promise<Part> {
  const [keyframe, ...entries] = await decodeValues(enclosedBytes(`enclosed-part-${number}`));
  return { keyframe: keyframe as Keyframe, entries: entries as WireEntry[] };
}

/** Return the key events and the leadership changes before the last part. */
export function earlierMarks({ starts, marks, leadership }: Index): [Landmark[], LeaderChange[]] {
  const [seq, at_us] = starts[0]!;
  const view: View = leadership ? { tally: { leadership } } : {};
  const found: [Landmark[], LeaderChange[]] = [[], leaderChangesFromKeyframe({ seq, at_us, digest: '', view })];
  collectMarks(marks, ...found);
  return found;
}

/** Return a history source for a recording. Requests for earlier positions get its first keyframe. */
export function offlineHistory(run: OfflineRun): HistorySource {
  const starts = [...(run.earlier?.starts ?? []), [run.keyframe.seq, run.keyframe.at_us] as const];
  const parts = new Map<number, Part | Promise<Part>>([[starts.length - 1, run]]);
  const part = (number: number) => {
    if (!parts.has(number)) parts.set(number, track('request', decodePart(number)));
    return parts.get(number)!;
  };
  return {
    async keyframe(at) {
      const number = starts.findLastIndex(([seq, atUs]) => ('seq' in at ? seq <= at.seq : atUs <= at.atUs));
      return (await part(Math.max(0, number))).keyframe;
    },
    async entries(from, to) {
      let found: WireEntry[] = [];
      for (const [number, [seq]] of starts.entries()) {
        if (seq >= to || (starts[number + 1]?.[0] ?? Infinity) < from) continue;
        found = found.concat((await part(number)).entries.slice(Math.max(0, from - seq - 1), to - seq));
      }
      return found;
    },
  };
}

/** Answer a request for the commands or for a page of a text search, which panels make for entries that are not in memory. */
async function searchEntries(path: string): Promise<Response | undefined> {
  const [route, search] = path.split('?');
  if (enclosed === undefined || !route!.endsWith('/entries')) return undefined;
  const query = new URLSearchParams(search);
  const headSeq = enclosed.keyframe.seq + enclosed.entries.length;
  const from = Math.max(Number(query.get('from_seq')), (enclosed.earlier?.starts[0]?.[0] ?? enclosed.keyframe.seq) + 1);
  const text = query.get('text')?.toLowerCase();
  if (text !== undefined) {
    const page = await offlineHistory(enclosed).entries(from, from + PAGE_SIZE - 1);
    const found = page.filter((entry) => JSON.stringify(entry[3]).toLowerCase().includes(text));
    return pageOf(found, from + PAGE_SIZE <= headSeq ? from + PAGE_SIZE : null);
  }
  if (query.get('type') !== 'command-taken') return undefined;
  const to = Number(query.get('to_seq') ?? headSeq);
  const isWanted = ([seq, , , [tag]]: WireEntry) => tag === 'command-taken' && from <= seq && seq <= to;
  return pageOf([...(enclosed.earlier?.marks ?? []), ...enclosed.entries].filter(isWanted), null);
}

function pageOf(found: readonly WireEntry[], next: number | null): Response {
  const entries = found.map(([seq, at_us, cause, event]) => ({ ...fieldsOf(event), seq, at_us, cause, type: event[0] }));
  return Response.json({ entries, next });
}

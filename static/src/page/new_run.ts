/** Beginning another run, and showing it. */
import { ui } from '../words';
import { untilHeard } from '../wire/again';
import { bringCluster, createRun, fetchRun, postJson, runAfresh } from '../wire/rest';
import { besideLink } from './address';
import type { AppState } from './app.svelte';
import { dialogs } from './dialogs.svelte';
import { openings, type Opened } from './openings.svelte';
import { staysElsewhere } from './visit';

/** A new run of the same scenario and seed; the old one stays in the list, and who watches it comes along. */
export async function afresh(app: AppState): Promise<void> {
  if (app.meta === null) return;
  const { run } = app.meta;
  if (await openNew(app, { like: run })) app.callFrom(run, '');
}

export interface NewRunWish {
  scenario?: string;
  scenario_yaml?: string;
  /** What kubectl prints of somebody's cluster. */
  cluster?: string;
  /** A run that another Synod saved, or a database of such runs. */
  file?: string | Blob;
  /** A run that begins once more. */
  like?: string;
  seed?: number;
  /** The demo that needs it, by its id. */
  demo?: string;
}

/** What a file of text is for. */
export type Brought = 'run' | 'cluster' | 'scenario' | 'trace' | 'manifest';

export function kindOf(text: string): Brought {
  if (/^\s*\{/.test(text) && /^\{?\s{0,4}"synod": ?\d/m.test(text)) return 'run';
  if (/^[^{:\n]*[,;\t"]cpu[_ -]milli\b/im.test(text)) return 'trace';
  if (/^kind: "?List|^ *"kind": "List"/m.test(text) && /kind"?: "?Node\b/.test(text)) return 'cluster';
  return /^machines:/m.test(text) || /^ *"machines":/m.test(text) ? 'scenario' : 'manifest';
}

/** The wish that a file of text is; undefined for a manifest or a trace, which begins none. */
export function wishOf(text: string): NewRunWish | undefined {
  const kind = kindOf(text);
  return { run: { file: text }, cluster: { cluster: text }, scenario: { scenario_yaml: text }, trace: undefined, manifest: undefined }[kind];
}

/** The name of a scenario with another protocol for its log than its own. */
export function inProtocol(scenario: { name: string; protocols: readonly string[] } | undefined, name: string, protocol: string): string {
  return scenario === undefined || protocol === '' || protocol === scenario.protocols[0] ? name : `${name}:${protocol}`;
}

const STORM_S = 120;
const LOOK_MS = 300;

/** Two runs of one cluster, seed and storm, both to their end, one for each protocol: the address where they stand side by side. */
export async function sameStorm(scenario: string, seed: number): Promise<string> {
  const seconds = STORM_S;
  const { runs } = await postJson<{ runs: readonly string[] }>('/storms', { scenario, seed, seconds });
  for (const run of runs) {
    const look = () => untilHeard(() => fetchRun(run));
    for (let now = await look(); now.state !== 'failed' && now.now_us < seconds * 1_000_000; now = await look()) await new Promise((go) => setTimeout(go, LOOK_MS));
  }
  return besideLink(runs[0]!, runs[1]!);
}

const begun = new Map<string, Promise<boolean>>();

/** Begin a run and show it, unless somebody has turned to another one meanwhile; asked twice, as by a double click, it is one. Raises: Error, with a sentence. */
export function begin(app: AppState, wish: NewRunWish): Promise<boolean> {
  const asked = wish.file instanceof Blob ? `${wish.file.size} bytes` : JSON.stringify(wish);
  const soon = begun.get(asked) ?? beginNow(app, wish).finally(() => begun.delete(asked));
  begun.set(asked, soon);
  return soon;
}

async function beginNow(app: AppState, wish: NewRunWish): Promise<boolean> {
  const { asked } = app;
  const made = await make(wish);
  if (made === undefined || staysElsewhere(app, asked, made.run)) return false;
  history.pushState(null, '', `/r/${encodeURIComponent(made.run)}`);
  await app.open(made.run, made.at);
  if (made.sentence !== undefined) app.toasts.say(ui('file-opened', { sentence: made.sentence }));
  const [first, ...more] = made.left_out ?? [];
  if (first !== undefined) app.toasts.say(ui('cluster-left-out', { first, more: more.length || '' }));
  const missing = (made.not_opened ?? []).map(([run, why]) => ui('file-left-out', { run, why }));
  if (missing.length > 0) app.toasts.failed(new Error(missing.join(' ')));
  dialogs.replayed = made.warned ?? [];
  return true;
}

interface Made {
  run: string;
  left_out?: readonly string[];
  sentence?: string;
  at?: { us: number };
  not_opened?: Opened['not_opened'];
  warned?: Opened['warned'];
}

/** undefined: whoever wished it has thought better of it. */
function make({ file, cluster, like, ...wish }: NewRunWish): Promise<Made | undefined> {
  if (file !== undefined) return openings.open(file);
  if (like !== undefined) return runAfresh(like);
  return cluster === undefined ? createRun(wish) : bringCluster(cluster, wish.seed);
}

/** Whether the run is on show; what stands against it is said. */
export async function openNew(app: AppState, wish: NewRunWish): Promise<boolean> {
  try {
    return await begin(app, wish);
  } catch (error) {
    app.toasts.failed(error);
    return false;
  }
}

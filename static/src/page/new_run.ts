/** Creates and opens new runs. */
import type { TextKind } from '../contract/rest.gen';
import { ui } from '../i18n';
import { createRun, postJson, restartRun } from '../wire/rest';
import type { AppState } from './app.svelte';
import { dialogs } from './dialogs.svelte';
import { importer, type ImportResult } from './imports.svelte';
import { ownCluster } from './own_cluster.svelte';
import { rememberOwnRun } from './own_runs';
import { moveHome } from './preview';

/** Start a new run with the same scenario and seed, to which the old run's viewers move. The old run stays in the list. */
export async function restart(app: AppState): Promise<void> {
  if (app.meta === null) return;
  const { run } = app.meta;
  if (!(await openNewRun(app, { like: run, replace: app.driver }))) return;
  moveHome(app.requestedRun);
  ownCluster.move(run, app.requestedRun!);
  app.toasts.info(ui('overview-reset-done'));
}

export interface NewRunRequest {
  scenario?: string;
  scenario_yaml?: string;
  settings?: Record<string, string>;
  speed?: number | undefined;
  /** kubectl output that describes a cluster. */
  cluster?: string;
  /** A saved run file, or a database of runs. */
  file?: string | Blob;
  /** A run to restart. */
  like?: string;
  replace?: boolean;
  seed?: number;
  /** Commands to submit before the run is shown. */
  commands?: readonly object[];
}

/** Return the new-run parameters for a file, or undefined for a kind that does not create a run. Throws for an export. */
export function paramsOf(kind: TextKind['kind'], text: string): NewRunRequest | undefined {
  if (kind === 'export') throw new Error(ui('runs-file-export'));
  if (kind === 'run') return { file: text };
  if (kind === 'cluster') return { cluster: text };
  return kind === 'scenario' ? { scenario_yaml: text } : undefined;
}

const inFlight = new Map<string, Promise<boolean>>();

/**
 * Create a run and open it, unless the user has navigated away. Concurrent identical calls (a double click) create one run. Throws a
 * user-facing Error.
 */
export function startRun(app: AppState, params: NewRunRequest): Promise<boolean> {
  const key = params.file instanceof Blob ? `${params.file.size} bytes` : JSON.stringify(params);
  const promise = inFlight.get(key) ?? createAndOpen(app, params).finally(() => inFlight.delete(key));
  inFlight.set(key, promise);
  return promise;
}

async function createAndOpen(app: AppState, params: NewRunRequest): Promise<boolean> {
  let created: CreatedRun | undefined;
  await app.navigate(async () => {
    created = await create(params);
    if (created === undefined) return undefined;
    const { run, at } = created;
    rememberOwnRun(run);
    for (const [index, command] of (params.commands ?? []).entries())
      await postJson(`/runs/${run}/commands`, { id: `opening-${index}`, command });
    return { run, at, search: '', history: 'push' };
  });
  if (created === undefined || created.run !== app.requestedRun) return false;
  // A talk says which of its slides have changed, if any.
  if (created.sentence !== undefined && app.meta?.origin_code !== 'talk')
    app.toasts.info(ui('file-opened', { sentence: created.sentence }));
  const { assumed = [], left_out = [], replaced = [] } = created;
  if (assumed.length + left_out.length + replaced.length > 0)
    dialogs.imported = { assumed, left_out, replaced };
  const missing = (created.not_opened ?? []).map(([run, why]) => ui('file-left-out', { run, why }));
  if (missing.length > 0) app.toasts.failed(new Error(missing.join(' ')));
  created.warnings?.forEach((text) => app.toasts.warn(text));
  dialogs.replayed = created.warned ?? [];
  return true;
}

interface CreatedRun {
  run: string;
  assumed?: readonly string[];
  left_out?: readonly string[];
  replaced?: readonly string[];
  warnings?: readonly string[];
  sentence?: string;
  at?: { us: number };
  not_opened?: ImportResult['not_opened'];
  warned?: ImportResult['warned'];
}

/** Create the run, or return undefined if the user cancelled. */
function create({
  file,
  cluster,
  like,
  replace,
  commands: _,
  ...params
}: NewRunRequest): Promise<CreatedRun | undefined> {
  if (file !== undefined) return importer.open(file);
  if (like !== undefined) return restartRun(like, replace);
  return cluster === undefined ? createRun(params) : importer.openCluster(cluster, params.seed);
}

/** Create and open a run, showing any error. Return whether it opened. */
export async function openNewRun(app: AppState, params: NewRunRequest): Promise<boolean> {
  try {
    return await startRun(app, params);
  } catch (error) {
    app.toasts.failed(error, () => openNewRun(app, params));
    return false;
  }
}

/** Formats the recorded runs as table rows. */
import type { RunMeta } from '../../history/types';
import type { ListedRun } from '../../contract/rest.gen';
import { countText, scenarioName, spanText, ui } from '../../i18n';
import { stateText } from '../../model/run_name';

export interface RunRow {
  run: string;
  name: string;
  scenario: string;
  /** How the run was derived, such as a what-if run or one side of a comparison, or "". */
  origin: string;
  seed: string;
  duration: string;
  entries: string;
  state: string;
  createdAt: string;
}

/** Return the server's search results, and the runs whose default name contains the query. The server stores no such names. */
export function withTitleMatches<Run extends Pick<ListedRun, 'run' | 'default_name'>>(found: readonly Run[], runs: readonly Run[], query: string): Run[] {
  const [phrase, known] = [query.trim().toLowerCase(), new Set(found.map(({ run }) => run))];
  return [...found, ...runs.filter(({ run, default_name }) => !known.has(run) && default_name.toLowerCase().includes(phrase))];
}

/** Order the runs as a tree, each under its parent, with the newest sibling first. `depth` starts at 0. */
export function asTree<Run extends RunMeta>(runs: readonly Run[]): { meta: Run; depth: number }[] {
  const known = new Set(runs.map((one) => one.run));
  const children = new Map<string, Run[]>();
  for (const one of runs) {
    const parent = one.parent !== undefined && known.has(one.parent) ? one.parent : '';
    children.set(parent, [...(children.get(parent) ?? []), one]);
  }
  const found: { meta: Run; depth: number }[] = [];
  const add = (parent: string, depth: number): void => {
    for (const meta of children.get(parent) ?? []) {
      found.push({ meta, depth });
      add(meta.run, depth + 1);
    }
  };
  add('', 0);
  return found;
}

/** Move `first`, and the runs that they branch from, to the front. */
export function withAncestorsFirst<Run extends RunMeta>(runs: readonly Run[], first: readonly Run[]): Run[] {
  const byId = new Map(runs.map((one) => [one.run, one]));
  const moved = new Set(first);
  for (const one of moved) {
    const parent = byId.get(one.parent ?? '');
    if (parent !== undefined) moved.add(parent);
  }
  return [...runs.filter((one) => moved.has(one)), ...runs.filter((one) => !moved.has(one))];
}

export function runRow(meta: RunMeta): RunRow {
  return {
    run: meta.run,
    name: meta.name ?? '',
    // The origin already names a dedicated cluster's demo or lesson.
    scenario: meta.origin && /^(demo|lesson)-/.test(meta.scenario) ? '' : meta.scenario,
    origin: meta.origin ?? '',
    seed: String(meta.seed),
    duration: spanText(meta.now_us),
    entries: countText(Math.max(0, meta.head_seq + 1)),
    state: stateText(meta),
    createdAt: timestampText(meta.created_at),
  };
}

/** Format the server's UTC timestamp as `2026-11-22 23:45`, or return "" if there is none. */
export function timestampText(stamp: string | undefined): string {
  const match = /^(\d{4}-\d\d-\d\d)T(\d\d:\d\d)/.exec(stamp ?? '');
  return match === null ? '' : `${match[1]} ${match[2]}`;
}

/** Group the export files by purpose. */
export function byPurpose(exports: readonly { file: string; about: string }[]): [string, string[]][] {
  const found = new Map<string, string[]>();
  for (const { file, about } of exports) found.set(about, [...(found.get(about) ?? []), file]);
  return [...found];
}

export interface VerifyResult {
  identical: boolean;
  entries: number;
  sentence?: string;
  first_difference?: { seq: number } | null;
}

/** "identical, 4,812 entries", or where the first difference is. */
export function verifiedText(found: VerifyResult): string {
  if (found.identical) return ui('verified', { entries: countText(found.entries) });
  return found.sentence ?? ui('verify-differs', { seq: found.first_difference?.seq ?? '?' });
}

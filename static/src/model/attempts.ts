/** Reads the filter results and scores that the scheduler records for each attempt. Pure. */
import { ballotText, isBallot } from '../i18n';
import { byName, list, number, record, text, type Entities, type Fields } from './state';

export interface Score {
  /** The plugin's raw score, the score normalised to 0-100, and the weighted score that is added to the total. */
  raw: number;
  normalised: number;
  weighted: number;
}

export interface Verdict {
  node: string;
  /** The filters' rejection reasons by plugin, in Kubernetes' wording. Empty if the node passed. */
  refusals: [plugin: string, reasons: string[]][];
  scores: Readonly<Record<string, Score>>;
  total: number | undefined;
  won: boolean;
  /** The node has the same total as the winner. */
  tied: boolean;
}

export interface Victim {
  pod: string;
  node: string;
  priority: number;
  why: string;
}

export interface Attempt {
  attempt: number;
  atUs: number;
  ballot: string;
  profile: string;
  /** The selected node, or "" if none passed, in which case `message` says why. */
  node: string;
  message: string;
  /** The total number of nodes, and the number that passed the filters. */
  nodes: number;
  feasible: number;
  waitedUs: number;
  /** The earlier attempt with the same results, or 0 if they were evaluated again. */
  sameAs: number;
  plugins: string[];
  rows: Verdict[];
  /** For a large cluster, the number of unlisted nodes that were filtered out, by reason. */
  counts: [reason: string, nodes: number][];
  ties: string[];
  tied: number;
  nominated: string;
  victims: Victim[];
  /** The number of nodes evaluated, if it is known and less than all of them. */
  evaluated: number | undefined;
  /** Only the node nominated by an earlier attempt was evaluated. */
  nominatedOnly: boolean;
  /** The events that triggered this retry. */
  retryTriggers: string[];
}

function scoreOf(parts: unknown): Score {
  const [raw, normalised, weighted] = list(parts);
  return { raw: number(raw), normalised: number(normalised), weighted: number(weighted) };
}

function verdictOf(raw: unknown, winner: string, ties: readonly unknown[]): Verdict {
  const [node, refused, scores, total] = list(raw);
  const refusals = Object.entries(record(refused)).map(([plugin, reasons]): [string, string[]] => [
    plugin,
    list(reasons).map(String),
  ]);
  const name = text(node);
  return {
    node: name,
    refusals,
    scores: Object.fromEntries(
      Object.entries(record(scores)).map(([plugin, parts]) => [plugin, scoreOf(parts)]),
    ),
    total: typeof total === 'number' && refusals.length === 0 ? total : undefined,
    won: winner !== '' && name === winner,
    tied: ties.length > 1 && ties.includes(name),
  };
}

function victimOf(raw: unknown): Victim {
  const [pod, node, priority, why] = list(raw);
  return { pod: text(pod), node: text(node), priority: number(priority), why: text(why) };
}

/** Return a pod's recorded attempts (a ring buffer of ten), oldest first. */
export function attemptsOf(entity: Fields): Attempt[] {
  const recorded = Object.entries(entity)
    .filter(([place]) => /^\d$/.test(place))
    .map(([, attempt]) => record(attempt));
  recorded.sort((a, b) => number(a.attempt) - number(b.attempt));
  return recorded.map((fields) => attemptOf(fields, recorded));
}

function attemptOf(fields: Fields, recorded: readonly Fields[]): Attempt {
  // Unchanged results are stored only with the attempt that first produced them.
  const checked =
    recorded.find((other) => number(fields.same_as) > 0 && other.attempt === fields.same_as) ?? fields;
  const winner = text(fields.node);
  const rows = list(checked.rows).map((raw) => verdictOf(raw, winner, list(fields.ties)));
  const evaluated = Math.max(
    rows.length,
    number(fields.feasible) + rows.filter((row) => row.refusals.length > 0).length,
  );
  const some =
    rows.length > 0 && evaluated < number(fields.nodes) && Object.keys(record(checked.counts)).length === 0;
  return {
    attempt: number(fields.attempt),
    atUs: number(fields.at_us),
    ballot: isBallot(fields.ballot) ? ballotText(fields.ballot) : '',
    profile: text(fields.profile),
    node: winner,
    message: text(fields.message),
    nodes: number(fields.nodes),
    feasible: number(fields.feasible),
    waitedUs: number(fields.waited_us),
    sameAs: number(fields.same_as),
    plugins: [...new Set(rows.flatMap((row) => Object.keys(row.scores)))],
    rows: sortRows(rows, 'total', true),
    counts: Object.entries(record(checked.counts)).map(([reason, nodes]): [string, number] => [
      reason,
      number(nodes),
    ]),
    ties: list(fields.ties).map(text),
    tied: number(fields.tied),
    nominated: text(fields.nominated),
    victims: list(fields.victims).map(victimOf),
    evaluated: some ? evaluated : undefined,
    nominatedOnly:
      some &&
      evaluated === 1 &&
      recorded.some(
        (other) =>
          number(other.attempt) < number(fields.attempt) && text(other.nominated) === winner && winner !== '',
      ),
    retryTriggers: list(fields.woke).map(text),
  };
}

/** Sort by "node", "total" or a plugin's score. Rejected nodes always come last, and the winner comes first in a tie. */
export function sortRows(rows: readonly Verdict[], by: string, descending: boolean): Verdict[] {
  const sortValue = (row: Verdict): number =>
    by === 'total' ? (row.total ?? 0) : (row.scores[by]?.weighted ?? -1);
  const sign = descending ? -1 : 1;
  return [...rows].sort((a, b) => {
    const out = Number(a.refusals.length > 0) - Number(b.refusals.length > 0);
    if (by === 'node') return sign * byName(a.node, b.node);
    return (
      out || sign * (sortValue(a) - sortValue(b)) || Number(b.won) - Number(a.won) || byName(a.node, b.node)
    );
  });
}

/** Count an attempt's rejection reasons over all nodes, most frequent first. */
export function reasonsOf(attempt: Attempt): [reason: string, nodes: number][] {
  const counts = new Map(attempt.counts);
  for (const row of attempt.counts.length > 0 ? [] : attempt.rows) {
    for (const [, reasons] of row.refusals)
      for (const reason of reasons) counts.set(reason, (counts.get(reason) ?? 0) + 1);
  }
  return [...counts].sort((a, b) => b[1] - a[1] || byName(a[0], b[0]));
}

export const lastAttempt = (state: Entities, pod: string): Attempt | undefined =>
  attemptsOf(state.get('placement', pod) ?? {}).at(-1);

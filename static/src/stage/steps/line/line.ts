/** What a step line says, and the sentences that both cards share. Pure. */
import { listText, moreText, type FieldsOf } from '../../../i18n';
import { membersOf, viableCandidates } from '../../../model/health/leaders';
import { outcomeSentence, type Outcome } from '../../../model/report/outcomes';
import type { Entities } from '../../../model/state';
import type { Subject } from '../following.svelte';
import { capitalize, follow } from '../wording';
import type { Motion } from './pacing';

export interface Progress {
  /** The number of steps that are over. The next one is the current step. */
  done: number;
  /** A stuck subject may still continue. A skipped one needs none of the steps. */
  status: 'normal' | 'stuck' | 'failed' | 'skipped';
  sentence: string;
  /** What there is to watch in slow motion, if anything. */
  motion?: Motion;
}

export interface Line extends Progress {
  subject: Subject;
  title: string;
  /** Selects the names of the steps. */
  family: 'paxos' | 'raft' | 'kubernetes';
  /** The colour token of the current step. */
  colour: string;
  /** The position of the command that led to it, if any. */
  command: number | undefined;
  /** It is a part of the other card's subject. */
  isSecondary?: boolean;
}

export interface Span {
  startUs: number;
  /** When its outcome became known, or Infinity. */
  endUs: number;
}

/** How long a finished subject stays. */
export const LINGER_US = 60_000_000;
const NAMES_MAX = 5;

export const lineText = (code: string, fields?: FieldsOf): string => follow(`line-${code}`, fields);

export const namesText = (nodes: readonly string[]): string =>
  listText(nodes.length > NAMES_MAX ? [...nodes.slice(0, 3), moreText(nodes.length - 3)] : nodes);

const withStatus =
  (status: Progress['status']) =>
  (done: number, ...sentences: string[]): Progress => ({
    done,
    status,
    sentence: sentences.filter(Boolean).map(capitalize).join(' ').replaceAll('。 ', '。'),
  });

export const normal = withStatus('normal');
export const stuck = withStatus('stuck');
export const failed = withStatus('failed');
export const skipped = withStatus('skipped');

export function moving(done: number, motion: Motion, ...sentences: string[]): Progress {
  return { ...normal(done, ...sentences), motion };
}

/** Return whether an outcome says more than the steps that led to it. */
function isSurprising({ kind, told, verdict }: Outcome): boolean {
  if (kind !== 'task') return told === 'timed-out' || told === 'rejected';
  return /^task-(missing|rejected)$/.test(verdict) || (verdict === 'task-repeated' && told !== 'waiting');
}

/** Say what became of the line's command, if it has not simply succeeded. */
export function withOutcome(outcomes: readonly Outcome[], line: Line): Line {
  const outcome = outcomes.find(({ seq }) => seq === line.command);
  if (!outcome || !isSurprising(outcome)) return line;
  const isLost = outcome.verdict === 'never' && line.status === 'stuck';
  return { ...line, sentence: outcomeSentence(outcome), status: isLost ? 'failed' : line.status };
}

/** Say which replicas keep a candidate or a leader from its quorum, or return "" if it reaches one. */
export function missingQuorum(state: Entities, node: string, quorum: 'q1' | 'q2'): string {
  const replicas = membersOf(state);
  const reached = replicas.reachedBy(node);
  if (reached.length >= replicas[quorum]) return '';
  const missing = namesText(replicas.members.filter((member) => !reached.includes(member)));
  return lineText('no-quorum', { node, needed: replicas[quorum], of: replicas.members.length, missing });
}

/** Say that something waits for a leader, and why if none can be elected. */
export function withoutLeader(state: Entities, done: number, value: string): Progress {
  const replicas = membersOf(state);
  const [best] = replicas.voters.toSorted(
    (a, b) => replicas.reachedBy(b).length - replicas.reachedBy(a).length,
  );
  const isHopeless = best !== undefined && viableCandidates(state).length === 0;
  return stuck(done, lineText('no-leader', { value }), isHopeless ? missingQuorum(state, best, 'q1') : '');
}

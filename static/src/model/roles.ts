/** Roles and proposal progress in leaderless protocols. */
import { isBallot, formatLabel, has, ui, type Ballot } from '../i18n';
import { byName, hasLeaders, list, record, text, type Entities, type Fields } from './state';

export const ROLES = ['proposer', 'acceptor', 'learner'] as const;
export type Role = (typeof ROLES)[number];

/** The values that the dashboard offers to propose. */
export const PROPOSED_VALUES = ['blue', 'green', 'red'] as const;

/** Return the nodes to which the scenario assigns a role, including crashed ones. */
export function nodesInRole(state: Entities, role: Role): string[] {
  return text(record(state.get('run', 'run')?.constants)[`${role}s`]).split(', ').filter((node) => node !== '');
}

/** Return whether a node is a running proposer without a value. A proposer takes only one value until it restarts. */
export function canPropose(state: Entities, node: string): boolean {
  return attemptOf(node, state.get('memory', node))?.phase === '';
}

/** Return a machine's roles, such as "proposer" and "acceptor". A follower or leader has just one. */
export function rolesOf(memory: Fields | undefined): string[] {
  return text(memory?.role).split('+').filter((role) => role !== '');
}

/** A proposer's latest ballot and its response count. */
export interface Attempt {
  node: string;
  ballot: Ballot;
  /** One of "" (no attempt yet), "prepare", "accept", "decided", "waiting" and "done". */
  phase: string;
  count: string;
  wants: string;
}

function attemptOf(node: string, memory: Fields | undefined): Attempt | undefined {
  if (memory === undefined || !isBallot(memory.ballot) || !rolesOf(memory).includes('proposer')) return undefined;
  return { node, ballot: memory.ballot, phase: text(memory.phase), count: text(memory.count), wants: valueText(memory.wants) };
}

/** Return each running proposer's attempt, sorted by name. Empty for leader-based protocols. */
export function attemptsOf(state: Entities): Attempt[] {
  if (hasLeaders(state)) return [];
  const attempts = [...state.kind('memory')].flatMap(([node, memory]) => attemptOf(node, memory) ?? []);
  return attempts.sort((a, b) => byName(a.node, b.node));
}

/** "promises 2/5", "votes 3/5", "saved 1/2" */
export function progressText({ phase, count }: Attempt): string {
  return ui(`phase-${phase === '' ? 'idle' : phase}`, { count });
}

/** Return a value from its first label, without the verb. */
export function valueOf(labels: unknown): string {
  return formatLabel(list(list(labels)[0])).rest;
}

/** Translate a value that is the name of a colour. Other values are returned unchanged. */
export const valueName = (value: string): string => (has('ui', `colour-${value}`) ? ui(`colour-${value}`) : value);

export const valueText = (labels: unknown): string => valueName(valueOf(labels));

/** Return the decided value if any machine knows it, otherwise "". */
export function decisionOf(state: Entities): string {
  for (const memory of state.kind('memory').values()) {
    const value = valueText(memory.decided);
    if (value !== '') return value;
  }
  return '';
}

const VALUE_LENGTH_MAX = 12;
const truncate = (value: string): string => (value.length > VALUE_LENGTH_MAX ? `${value.slice(0, VALUE_LENGTH_MAX - 1)}…` : value);

/** Return a machine's label lines: the latest state of each of its roles. Empty for leader-based protocols. */
export function roleLines(state: Entities, node: string): string[] {
  const memory = state.get('memory', node);
  const roles = rolesOf(memory);
  const attempt = attemptOf(node, memory);
  const lines: string[] = [];
  if (attempt !== undefined) lines.push(attempt.ballot[0] === 0 ? ui('part-idle') : ui('part-ballot', { ballot: attempt.ballot }), progressText(attempt));
  if (roles.includes('acceptor')) {
    const vote = [...state.kind('vote').values()].find((item) => item.node === node);
    lines.push(ui('part-promised', { ballot: state.get('node', node)?.promised ?? [0, ''] }));
    lines.push(vote === undefined ? ui('part-no-vote') : ui('part-voted', { value: truncate(valueText(vote.value)) }));
  }
  if (roles.includes('learner')) {
    const learned = truncate(valueText(memory?.decided));
    lines.push(...(learned === '' ? [ui('part-learner'), ui('part-unlearned')] : [ui('part-learner'), ui('part-learned', { value: learned })]));
  }
  return lines;
}

/** Words the steps of a followed subject and the rules that the nodes applied. Pure. */
import { KEY_READS } from '../../contract/constants.gen';
import type { AppliedRuleModel, FollowedModel, FollowedStep, RuleLineModel } from '../../contract/rest.gen';
import {
  ballotText,
  formatMessage,
  formatValue,
  has,
  isBallot,
  listText,
  termName,
  type FieldsOf,
} from '../../i18n';
import { eventText } from '../../i18n/faults';
import { entryLabel, entryText } from '../../model/entry_label';
import { shorten } from '../../model/program_log';
import { valueText } from '../../model/roles';
import { hasLeaders, list, type Entities } from '../../model/state';
import { jobLabel, taskName } from '../../model/task_names';
import { serviceText } from '../../model/services';
import { phaseNames } from './phases';
import { capitalize, follow, worded } from './wording';

export interface Phase {
  name: string;
  note: string;
  done: boolean;
  current: boolean;
  failed: boolean;
  /** The earlier election in which this phase took place. */
  election?: { node: string; round: number };
}

export interface CodeLine {
  text: string;
  values: string;
  indented: boolean;
  /** A condition holds or fails, and a branch is taken. Anything that did not run is skipped. */
  state: 'plain' | 'holds' | 'fails' | 'taken' | 'skipped';
}

/** The most nodes or pods that a rule or a sentence lists. */
const NODES_MAX = 6;
/** The most characters of a key or a value that a sentence shows. */
const TEXT_MAX = 20;
const UNANSWERED = ['gave-up', 'unknown-redirect', 'unknown-expired'];
const FAILURES = ['failed', 'lost', 'unschedulable', 'stopped', 'evicted', 'deleted', 'stalled'];

const short = (value: unknown): string => shorten(String(value), TEXT_MAX);

const listed = (names: readonly unknown[]): string =>
  names.slice(0, NODES_MAX).join(', ') + (names.length > NODES_MAX ? ' …' : '');

const rule = (code: string, fields: FieldsOf = {}): string => formatMessage('rule', code, fields);

const isValue = (value: unknown): value is { commands: readonly unknown[] } =>
  typeof value === 'object' && value !== null && 'commands' in value;

/** Name a value as the log grid does. */
function valueName(state: Entities, commands: readonly unknown[], show = short): string {
  const [code, key, value] = list(commands[0]);
  if (code === 'leader-started') return formatMessage('follow', 'rival-entry');
  if (code === 'propose') return show(valueText(commands));
  if (KEY_READS.includes(code) && commands.length === 1) return follow('read-of', { key: show(key) });
  return code === 'put' && commands.length === 1
    ? `${show(key)}=${show(value)}`
    : entryLabel(state, commands);
}

/** Format a message's field or a rule's value. */
export function fieldText(state: Entities, value: unknown): string {
  if (isBallot(value)) return value[0] === 0 ? rule('none') : ballotText(value);
  if (isValue(value))
    return value.commands.length > 1 ? entryText(value.commands) : valueName(state, value.commands, String);
  if (value === null || value === '' || (Array.isArray(value) && value.length === 0)) return rule('none');
  if (Array.isArray(value)) return value.map((item) => fieldText(state, item)).join('; ');
  if (typeof value !== 'object') return String(value);
  const pairs = Object.entries(value).map(([name, item]) => `${name} ${fieldText(state, item)}`);
  return pairs.join(', ');
}

/** A step can be shown just before the stage has its pod. */
const letterOf = (state: Entities, pod: string): string =>
  state.get('task-number', pod) === undefined ? '…' : taskName(state, pod);

const isTask = (state: Entities, pod: string): boolean => Boolean(state.get('task-number', pod)?.job);

/** Name some pods. Those of Jobs are called tasks. */
function podsName(state: Entities, pods: readonly string[]): string {
  const names = ['task', 'pod'].flatMap((noun) => {
    const letters = pods
      .filter((pod) => isTask(state, pod) === (noun === 'task'))
      .map((pod) => letterOf(state, pod));
    return letters.length === 0
      ? []
      : follow(letters.length > 1 ? `${noun}s` : noun, { name: listed(letters) });
  });
  return listText(names);
}

function subjectName(state: Entities, { subject, algorithm }: FollowedModel, step?: FollowedStep): string {
  if (subject.kind === 'request') return serviceText('request', { request: subject.request });
  if (subject.name !== undefined) return String(subject.name);
  if (subject.count !== undefined) {
    const name = jobLabel(state, String(subject.job));
    return name === '' ? follow('new-job') : follow('job', { name });
  }
  if (subject.kind === 'task') {
    if (!step?.pod) return follow('new-task');
    return subject.job ? follow('task', { name: letterOf(state, step.pod) }) : podsName(state, [step.pod]);
  }
  return isValue(subject.value)
    ? valueName(state, subject.value.commands)
    : worded(algorithm, 'first-entry', {});
}

/** Name who applied a rule. A balancer is not one of the nodes. */
export const actorOf = ({ name, node }: AppliedRuleModel): string =>
  name.startsWith('balance-') ? serviceText('the-balancer') : node;

/** Name what is followed. */
export function titleOf(state: Entities, story: FollowedModel, step?: FollowedStep): string {
  const isElection = story.subject.kind === 'election' && story.subject.value === undefined;
  if (isElection) return follow('election-of', { node: story.subject.node });
  const subject = subjectName(state, story, step);
  // Every phase can still finish after the client has given up.
  const past = story.steps.slice(0, step ? story.steps.indexOf(step) + 1 : 0);
  return past.some(({ code }) => UNANSWERED.includes(code))
    ? follow('unanswered-subject', { subject })
    : subject;
}

/** Return the algorithm's phases as of a step. */
export function phasesOf({ algorithm, subject }: FollowedModel, step?: FollowedStep): Phase[] {
  // A fault or a timeout belongs to no phase, and leaves the subject waiting in its first unfinished one.
  const current =
    step?.phase ?? (step?.progress[0]?.done ? step.progress.findIndex(({ done }) => !done) : -1);
  const family = subject.name === undefined ? algorithm : String(subject.kind);
  const isRequest = subject.kind === 'request';
  const isRemoved = step?.progress.some(({ code }) => code === 'evicted' || code === 'deleted');
  return phaseNames(isRequest ? 'request' : family).map((name, index) => {
    const { done = false, code = '', fields = {} } = step?.progress[index] ?? {};
    const { ballot } = fields as FieldsOf;
    // A pod that is being deleted does not serve, even if its node has not heard of that.
    const lingers = isRemoved && code === 'running';
    return {
      name,
      note: code === '' ? '' : worded(algorithm, `note-${lingers ? 'lingering' : code}`, fields),
      done: done && code !== 'skipped' && code !== 'running',
      current: current === index,
      failed: FAILURES.includes(code),
      ...(isBallot(ballot) ? { election: { node: ballot[1].replace(/\W.*/, ''), round: ballot[0] } } : {}),
    };
  });
}

/** Describe a step in one sentence. */
export function sentenceOf(
  state: Entities,
  story: FollowedModel,
  { code, fields, ...step }: FollowedStep,
): string {
  const name = isValue(fields.request)
    ? valueName(state, fields.request.commands)
    : subjectName(state, story, { code, fields, ...step });
  const value = fields.attempt ? follow('attempt', { value: name, attempt: fields.attempt }) : name;
  const shown: Record<string, unknown> = { ...fields };
  for (const field of ['key', 'result']) if (field in fields) shown[field] = short(fields[field]);
  if ('pods' in fields) {
    const pods = list(fields.pods).map(String);
    shown.pods = podsName(state, pods);
    shown.is_task = pods.every((pod) => isTask(state, pod));
    shown.nodes = listed(list(fields.nodes));
  }
  const isRequest = story.subject.kind === 'request';
  if (isRequest && fields.pod) shown.pod = podsName(state, [String(fields.pod)]);
  if ('answer' in fields) shown.answer = formatValue(fields.answer);
  if (typeof fields.kind === 'string' && code !== 'object-stored') shown.kind = termName(fields.kind);
  if (code === 'event') {
    const tag = String(fields.tag);
    const all = isRequest ? shown : { ...shown, pod: value };
    return capitalize(has('follow', tag) ? follow(tag, all) : follow('event', { text: eventText(tag, all) }));
  }
  const other = isValue(fields.other)
    ? valueName(state, fields.other.commands)
    : fieldText(state, fields.other ?? '');
  // Single-decree Paxos has neither slots nor a leader.
  const log = hasLeaders(state);
  return capitalize(worded(story.algorithm, code, { count: 1, ...shown, log, value, other }));
}

function valuesOf(state: Entities, { values }: RuleLineModel): FieldsOf {
  const entries = Object.entries(values ?? {}).map(([name, value]) => [
    name,
    typeof value === 'number' || typeof value === 'boolean'
      ? value
      : isValue(value)
        ? valueName(state, value.commands)
        : name === 'pod' && state.get('task-number', String(value))
          ? taskName(state, String(value))
          : fieldText(state, value),
  ]);
  return Object.fromEntries(entries) as FieldsOf;
}

/** Say why a rule did or did not apply. A planted bug's reasons are only in its source. */
export function reasonOf(state: Entities, applied: AppliedRuleModel | null | undefined): string {
  if (!applied) return '';
  if (applied.modified) return rule('modified');
  const line = applied.lines.find(({ holds }) => holds === false) ?? applied.lines.at(-1)!;
  const code = applied.applies ? `${applied.name}-yes` : `${applied.name}-${line.line}-no`;
  return has('rule', code) ? rule(code, valuesOf(state, line)) : '';
}

/** Return a rule's pseudocode, with the values that the node compared and the branch that it took. */
export function codeOf(state: Entities, { name, lines, applies }: AppliedRuleModel): CodeLine[] {
  const line = (code: string, state: CodeLine['state'], values = '', indented = false): CodeLine[] =>
    has('rule', `${name}-${code}`) ? [{ text: rule(`${name}-${code}`), values, indented, state }] : [];
  if (name === 'schedule') {
    const { rejected, scores, node } = schedulingOf(lines[0]!.values ?? {});
    return [
      ...line('on', 'plain'),
      ...line('filter', rejected === '' ? 'skipped' : 'fails', rejected, true),
      ...(node === '' ? [] : line('score', scores === '' ? 'skipped' : 'plain', scores, true)),
      ...(node === '' ? line('else', 'taken') : line('then', 'taken', node)),
    ];
  }
  const conditions = lines.flatMap((one) => {
    if (one.values === null) return line(String(one.line), 'skipped');
    const values = rule(`${name}-${one.line}-values`, valuesOf(state, one));
    return line(String(one.line), one.holds === null ? 'plain' : one.holds ? 'holds' : 'fails', values);
  });
  return [
    ...line('on', 'plain'),
    ...conditions,
    ...line('then', applies ? 'taken' : 'skipped', '', true),
    ...line('else', applies ? 'skipped' : 'taken'),
  ];
}

type Row = readonly [
  node: string,
  rejections: Record<string, string[]> | null,
  scores: unknown,
  total: number,
];
type Amounts = Readonly<Record<string, number>>;

function amountText(resource: string, amount: number): string {
  if (resource === 'cpu') return `${Math.max(0, amount)}m`;
  return resource === 'memory' ? `${Math.max(0, Math.round(amount / 2 ** 20))}Mi` : formatValue(amount);
}

/** Summarise a scheduling cycle. Nodes that were rejected for the same reason are listed together. */
function schedulingOf(values: FieldsOf): { rejected: string; scores: string; node: string } {
  const [rows, requests] = [values.rows as readonly Row[], values.requests as Amounts];
  const groups = new Map<string, string[]>();
  for (const [node, rejections] of rows) {
    const reasons = Object.values(rejections ?? {}).flatMap((texts) =>
      texts.map((reason) => {
        const resource = /^Insufficient (.+)/.exec(reason)?.[1] ?? '';
        const [needed, free] = [
          requests[resource],
          (values.free as Record<string, Amounts>)[node]?.[resource],
        ];
        if (needed === undefined || free === undefined) return reason;
        return rule('insufficient', {
          reason,
          needed: amountText(resource, needed),
          free: amountText(resource, free),
        });
      }),
    );
    if (reasons.length > 0) groups.set(reasons.join(', '), [...(groups.get(reasons.join(', ')) ?? []), node]);
  }
  const rejected = [
    ...[...groups].map(([reason, nodes]) => `${nodes.join(', ')}: ${reason}`),
    ...Object.entries(values.counts as Amounts).map(([reason, count]) => `${count} × ${reason}`),
  ];
  const scored = rows.filter(([, rejections]) => rejections === null).toSorted((a, b) => b[3] - a[3]);
  const scores = scored.map(([node, , , total]) => `${node} ${total}`);
  return {
    rejected: rejected.join('; '),
    scores: listed(scores),
    node: String(values.node),
  };
}

/** The step lines: their subjects, ticks and sentences. */
import {
  namesIn,
  says,
  shownAt,
  type Checks,
  type Relations,
  type Screen,
  type Shown,
} from './check.testing';
import type { LogEvent, LogReading, Loose } from './log.testing';
import { REPLY_CLAIMS } from './replies.testing';
import * as facts from './step_facts.testing';

const LETTERS = 'ABCDEFGHJKLMNPQRSTUVWXYZ';

/** Return the event with which a line's subject began. A placement begins just before the first vote for it. */
function startOf(log: LogReading, { data: { subject, title } }: Shown): LogEvent {
  if (subject.kind !== 'slot') return log.all[subject.seq]!;
  const isOwn = ([code, pod, node]: string[]) =>
    code === 'bind' && title === `${lettersOf(log, pod!)} on ${node}`;
  const vote = log.events('vote-cast').find(({ slot, value }) => slot === subject.slot && value.some(isOwn))!;
  return { ...vote, tag: 'placement', seq: vote.seq - 1, node: subject.node, op: vote.value.find(isOwn) };
}

function lettersOf(log: LogReading, pod: string): string {
  const spell = (index: number): string =>
    index < 0 ? '' : spell(Math.floor(index / LETTERS.length) - 1) + LETTERS[index % LETTERS.length];
  return spell(log.get('task-number', pod.includes('/') ? pod : `default/${pod}`).number);
}

/** Return whether a list such as "s1, s2, s3 and 4 more" stands for exactly these machines. */
function lists(text: string, nodes: readonly string[]): boolean {
  const [named, more] = [namesIn(text), Number(/(\d+) more/.exec(text)?.[1] ?? 0)];
  return named.every((node) => nodes.includes(node)) && named.length + more === nodes.length;
}

const isRead = ({ op }: LogEvent): boolean => /^(get|range)/.test(op[0]);
const isTraffic = ({ session, job }: LogEvent): boolean => /\.bg@|^synod-bg-/.test(session ?? job ?? '');
const countOf = (start: LogEvent): number => start.count ?? start.pieces;
const outcomeOf = (log: LogReading, start: LogEvent): string | undefined =>
  facts.answerOf(log, start)?.outcome;

function namesTasks(log: LogReading, start: LogEvent, { name }: Loose): boolean {
  const numberOf = (letters: string) =>
    [...letters].reduce((sum, letter) => sum * LETTERS.length + LETTERS.indexOf(letter) + 1, 0) - 1;
  const [first, last = first] = name.split('–').map(numberOf);
  const numbers = facts.podsOf(log, start).map(({ id }) => log.get('task-number', id).number);
  return last - first + 1 === numbers.length && numbers.every((number) => first <= number && number <= last);
}

type Claims = Record<string, (log: LogReading, start: LogEvent, fields: Loose) => unknown>;

/** Return the decisions that may be the subject's: its own or, where the log is ambiguous, any later one. */
function decisionsOf(log: LogReading, start: LogEvent): LogEvent[] {
  const decisions = facts.since(log, start, 'value-chosen');
  const slot = facts.decisionOf(log, start)?.slot;
  return slot === undefined ? decisions : decisions.filter((event) => event.slot === slot);
}

const isCandidate = (start: LogEvent, node: string, ballot: unknown): boolean =>
  start.tag === 'campaign-started' && start.node === node && String(start.ballot) === String(ballot);
const isQuorum = (log: LogReading, { needed, of }: Loose): boolean =>
  needed === log.majority && of === log.members.length;
const isWinner = (log: LogReading, node: string): boolean =>
  log.isUp(node) && log.get('memory', node).role === 'leader';
const hasSent = (log: LogReading, start: LogEvent, { node, to }: Loose): boolean =>
  node === start.client &&
  facts
    .since(log, start, 'message-sent')
    .some(({ src, dst, label }) => src === node && dst === to && String(label.slice(1)) === String(start.op));
/** Return the subject's pod that a text such as "task M (attempt 2)" names. */
const podOf = (log: LogReading, start: LogEvent, { value }: Loose): Loose =>
  facts.podsOf(log, start).find(({ id }) => value.split(' ')[1] === lettersOf(log, id))!;
const hasEnded = (log: LogReading, start: LogEvent, { outcome }: Loose): boolean =>
  outcomeOf(log, start) === outcome;

/** The sentences that each protocol words in its own terms. */
const PROTOCOL_CLAIMS: Claims = {
  'first-entry': (_, start) => start.op === undefined,
  asked: (_, start, { node, ballot }) => isCandidate(start, node, ballot),
  granted: (log, start, { node, to, ballot }) =>
    isCandidate(start, to, ballot) && lists(node, facts.promisersOf(log, start)),
  proposed: (log, start, { node, slot }) =>
    isWinner(log, node) &&
    facts.votesFor(log, start).some((vote) => vote.slot === slot && namesIn(vote.ballot)[0] === node),
  stored(log, start, { node, slot }) {
    const holders = log.members.filter((member) => {
      const vote = log.get('vote', `${slot}/${member}`);
      return vote.value && facts.holds(vote, start);
    });
    return namesIn(node).every((member) => holders.includes(member)) && holders.length >= log.majority;
  },
  chosen: (log, start, { node, slot, voters }) =>
    decisionsOf(log, start).some(
      (event) => event.slot === slot && event.node === node && lists(voters, event.voters),
    ),
  learned: (log, start, { node }) =>
    decisionsOf(log, start).some(({ slot }) => lists(node, facts.learnersOf(log, slot))),
};

const hasWon: Claims[string] = (log, start, { node, voters }) =>
  facts
    .since(log, start, 'leader-elected')
    .some((event) => isCandidate(start, node, event.ballot) && lists(voters, event.promised_by));

const CONSENSUS_CLAIMS: Claims = {
  ...REPLY_CLAIMS,
  'line-election': (_, start, { node }) =>
    /^(campaign|prevote)-started/.test(start.tag) && start.node === node,
  'line-write': (_, start) => !isRead(start),
  'line-the-write': (_, start) => !isRead(start),
  'line-read': (_, start) => isRead(start),
  'line-the-read': (_, start) => isRead(start),
  'line-read-key': (_, start, { key }) => isRead(start) && start.op[1] === key,
  'line-placement': (_, start) => start.tag === 'placement' && !isTraffic({ ...start, job: start.op[1] }),
  'line-placement-is-write': (_, start) => start.tag === 'placement',
  prevote: (log, start, { node }) =>
    start.tag === 'prevote-started' && start.node === node && !facts.surrenderOf(log, start),
  'line-paxos-outbids': (log, start, { node, ballot, other }) =>
    isCandidate(start, node, ballot) &&
    log.get('memory', namesIn(other)[0]!).role === 'candidate' &&
    (ballot[0] > other[0] || (ballot[0] === other[0] && ballot[1] > other[1])),
  'line-needs': (log, start, fields) => isQuorum(log, fields) && start.node === fields.node,
  'line-paxos-won': hasWon,
  'line-raft-won': hasWon,
  sent: (log, start, fields) => hasSent(log, start, fields) && isWinner(log, fields.to),
  'line-misdirected': (log, start, fields) => hasSent(log, start, fields) && !isWinner(log, fields.to),
  'line-covered': (log, start) => facts.isOperation(start) && facts.hasWinner(log),
  'line-counts': (log, _, fields) => isQuorum(log, fields) && isWinner(log, fields.node),
  'line-telling': (log, start) => decisionsOf(log, start).some(({ node }) => node === log.leader),
  'line-behind': (log, start, { missing }) =>
    decisionsOf(log, start).some(({ slot }) =>
      lists(
        missing,
        log.members.filter((node) => !facts.learnersOf(log, slot).includes(node)),
      ),
    ),
  'line-refused'(log, start, fields) {
    const refusals = facts
      .since(log, start, 'message-sent')
      .filter(({ dst, label }) => dst === start.node && String(label) === 'vote,no');
    const hasRefused = (node: string) => refusals.some(({ src }) => src === node);
    return (
      isQuorum(log, fields) && !facts.isElected(log, start) && namesIn(fields.refusers).every(hasRefused)
    );
  },
  'line-not-elected': (log, start) => !facts.isElected(log, start) && facts.surrenderOf(log, start),
  'line-deposed': (log, start) => facts.isElected(log, start) && facts.surrenderOf(log, start),
  'line-local': facts.isLocalRead,
};

const TROUBLE_CLAIMS: Claims = {
  'line-no-leader': (log) => log.leader === '',
  'line-no-quorum': (log, _, fields) =>
    isQuorum(log, fields) &&
    log.votersOf(fields.node).length < log.majority &&
    lists(
      fields.missing,
      log.members.filter((node) => !log.votersOf(fields.node).includes(node)),
    ),
  'line-unreachable': (log, _, { node, to }) => !log.connected(node, to),
};

function isPicked(log: LogReading, start: LogEvent, fields: Loose): boolean {
  const { metadata, spec } = podOf(log, start, fields);
  return (
    !spec.nodeName && facts.votesFor(log, { ...start, op: ['bind', metadata.name, fields.node] }).length > 0
  );
}

const isSilent = (log: LogReading, node: string): boolean =>
  !log.isUp(node) || !log.canSend(node, log.leader);

const lastAttempt = (log: LogReading, { id }: Loose): Loose =>
  [...log.events('pod-bound'), ...log.events('pod-unschedulable')]
    .sort((a, b) => a.seq - b.seq)
    .findLast(({ pod }) => pod === id)!.attempt;

/** Each is given the attempt that placed a single task. ../../scheduling.svelte.test.ts has the other rules. */
const REASON_CLAIMS: Record<string, (attempt: Loose, fields: Loose) => boolean> = {
  only: ({ node, feasible }, fields) => feasible === 1 && node === fields.node,
  'only-room': ({ node, rows }, fields) =>
    node === fields.node &&
    rows.every(
      ([name, rejections]: Loose[]) => (name === fields.node) !== Boolean(rejections?.NodeResourcesFit),
    ),
  reserved: ({ node, rows }, fields) => node === fields.node && rows.length === 1,
  nodes: ({ tied }, { total }) => tied === Number(total),
  best({ node, ties, tied, rows }, { nodes, winner, rule }) {
    const best: string[] = tied > 1 ? ties : [node];
    const fits: Loose[] = rows.flatMap(([name, , scores]: Loose[]) =>
      scores!.NodeResourcesFit ? { name, fit: scores!.NodeResourcesFit[0] } : [],
    );
    const most = Math.max(...fits.map(({ fit }) => fit));
    return (
      winner === (tied > 1 ? node : '') &&
      (/nodes/.test(nodes) || lists(nodes, best)) &&
      (!/emptiest|fullest/.test(rule) ||
        fits.every(({ name, fit }) => best.includes(name) === (fit === most)))
    );
  },
};

const TASK_CLAIMS: Claims = {
  tasks: namesTasks,
  job: namesTasks,
  task: (log, start, { name }) => podOf(log, start, { value: `task ${name}` }),
  'line-task-count': (_, start, { count }) => countOf(start) === count,
  'new-job': (_, start) => countOf(start) > 1,
  'line-unnamed-task': (log, start) => countOf(start) === 1 && !facts.podsOf(log, start)[0]?.exists,
  'new-task': (_, start) => countOf(start) === 1,
  attempt: (log, start, { attempt }) => facts.attemptsOf(log, start).some(({ length }) => length === attempt),
  'task-sent': (_, start, { node }) => start.client === node,
  'line-recording': (log, start) => facts.podsOf(log, start).length === 0,
  queued: (log, start, fields) => !podOf(log, start, fields).spec.nodeName,
  'line-picked': isPicked,
  'line-requeued': (log, start, fields) =>
    isPicked(log, start, fields) &&
    facts.attemptsOf(log, start).some((attempts) => {
      const previous = attempts.at(-2)!;
      return (
        previous?.spec.nodeName === fields.from && facts.hasCondition(previous, 'DisruptionTarget', 'True')
      );
    }),
  'line-assigned': (log, start, fields) =>
    podOf(log, start, fields).spec.nodeName === fields.node &&
    [...log.kind('message').values()].some(({ dst, label }) => dst === fields.node && label[0] === 'pods'),
  'line-running': (log, start, fields) => podOf(log, start, fields).spec.nodeName === fields.node,
  'line-placing': (log, start, { waiting, total: count }) =>
    count === countOf(start) &&
    waiting === count - facts.podsOf(log, start).filter(({ spec }) => spec.nodeName).length,
  'line-all-placed': (log, start, { succeeded, total: count }) =>
    count === facts.podsOf(log, start).filter(({ spec }) => spec.nodeName).length &&
    succeeded === (log.get('Job', `default/${facts.jobOf(log, start)!.name}`).status.succeeded ?? 0),
  'line-no-room': (log, start, fields) =>
    /^0\/\d+ nodes are available:( \d+ Insufficient \w+[,.])+( |$)/.test(
      lastAttempt(log, podOf(log, start, fields)).message,
    ),
  'line-preempts': (log, start, fields) =>
    lastAttempt(log, podOf(log, start, fields)).nominated === fields.node,
  'line-silent': (log, _, { node }) => isSilent(log, node),
  'line-expired': (log, start) =>
    facts
      .podsOf(log, start)
      .some(({ spec }) => facts.hasCondition(log.get('Node', spec.nodeName), 'Ready', 'Unknown')),
  'line-cannot-report': (log, start, fields) =>
    isSilent(log, fields.node) &&
    log.events('container-finished').some(({ pod }) => pod === podOf(log, start, fields).id),
  'line-exited': (log, start) => facts.taskSteps(log, start)[1] === 3,
  'line-returning': (_, start, { client }) => start.client === client,
  'task-answered': (log, start, fields) => hasEnded(log, start, fields) && start.client === fields.node,
  'job-ended': hasEnded,
  unschedulable: (log, start, fields) =>
    !podOf(log, start, fields).spec.nodeName &&
    log.events('pod-unschedulable').some(({ pod }) => pod === podOf(log, start, fields).id),
  'line-node-down': (log, start, { node }) =>
    log.get('node', node).state === 'down' &&
    [...log.nodes('api'), ...facts.podsOf(log, start).map((pod) => pod.spec.nodeName)].includes(node),
  'line-evicted': (log, start, fields) =>
    facts.hasCondition(podOf(log, start, fields), 'DisruptionTarget', 'True'),
  'line-deleted': (log, start, fields) =>
    !podOf(log, start, fields).exists || podOf(log, start, fields).metadata.deletionTimestamp,
  'line-failed': (log, start, fields) => podOf(log, start, fields).status?.phase === 'Failed',
  'task-abandoned': (log, start, { node }) =>
    facts.crashOf(log, start)?.node === node && !outcomeOf(log, start),
};

const CLAIMS: Claims = { ...CONSENSUS_CLAIMS, ...TROUBLE_CLAIMS, ...TASK_CLAIMS };
for (const [code, claim] of Object.entries(PROTOCOL_CLAIMS))
  CLAIMS[`paxos-${code}`] = CLAIMS[`raft-${code}`] = claim;

export const STEP_CHECKS: Checks = {};
for (const [code, claim] of Object.entries(CLAIMS))
  STEP_CHECKS[`follow-${code}`] = (fields, log, shown) => Boolean(claim(log, startOf(log, shown), fields));

for (const [code, claim] of Object.entries(REASON_CLAIMS))
  STEP_CHECKS[`work-reason-${code}`] = (fields, log, shown) =>
    claim(lastAttempt(log, facts.podsOf(log, startOf(log, shown))[0]!), fields);

/** Return when a subject first had an outcome, or Infinity. */
function endUsOf(log: LogReading, start: LogEvent): number {
  const ends = countOf(start)
    ? [
        facts.answerOf(log, start),
        start.client || !facts.jobOf(log, start) ? facts.crashOf(log, start) : undefined,
      ]
    : [
        facts.decisionOf(log, start),
        facts.surrenderOf(log, start),
        facts.eventOf(log, start, 'operation-ended', 'read-served', 'read-as-is'),
      ];
  return Math.min(...ends.map((event) => event?.atUs ?? Infinity));
}

/** The cluster's first election is not shown, unless somebody has interfered with it. */
const isFirstElection = (log: LogReading, { seq }: LogEvent): boolean =>
  ![...log.events('leader-ready'), ...log.events('command-taken')].some((event) => event.seq < seq);

function startsIn(log: LogReading, of: string): LogEvent[] {
  const tags =
    of === 'task'
      ? ['task-requested', 'tasks-submitted', 'computation-submitted']
      : ['operation-invoked', 'campaign-started', 'prevote-started'];
  return facts.since(log, log.all[0]!, ...tags);
}

function isUsers(log: LogReading, start: LogEvent): boolean {
  if (countOf(start)) return !isTraffic(start);
  const command = JSON.stringify(log.all[start.cause ?? -1]?.command ?? '');
  return /"(\w+-key|compare-and-set|transact)"/.test(command);
}

/** Return a relation that holds for both cards. `line` is missing while a card shows its invitation. */
function inBothCards(holds: (log: LogReading, line: Shown | undefined, of: string) => boolean) {
  return (screen: Screen): boolean => {
    for (const of of ['consensus', 'task']) {
      const [line] = shownAt(screen, 'steps', of);
      if (!holds(screen.log, line, of)) throw new Error(`${of}: ${line?.text}`);
    }
    return true;
  };
}

export const STEP_RELATIONS: Relations = {
  'exactly the steps that are over are ticked, and the next is current': inBothCards((log, line, of) => {
    if (line === undefined) return true;
    const [least, most] = (of === 'task' ? facts.taskSteps : facts.consensusSteps)(log, startOf(log, line));
    const states: string[] = line.data.states;
    const ticks = states.filter((state) => state === 'done').length;
    const isLocal =
      says(line, /-local$/) || (says(line, /-no-result$/) && facts.isLocalRead(log, startOf(log, line)));
    const order = isLocal ? /^(ahead)+$/ : /^(done)*((current|stuck|failed)(ahead)*)?$/;
    return least <= ticks && ticks <= most && order.test(states.join(''));
  }),
  'a step line names what Step opens': inBothCards((log, line, of) => {
    if (line === undefined) return true;
    const [start, { title, subject }] = [startOf(log, line), line.data];
    if (start.tag === 'placement') return true;
    const isNamed = !title.includes('=') || title === start.op.slice(1).join('=');
    return isNamed && subject.atUs === start.atUs && startsIn(log, of).includes(start);
  }),
  'a step line shows the trouble of its subject': inBothCards((log, line, of) => {
    if (line === undefined || line.data.status !== 'normal' || line.data.done >= 4) return true;
    const start = startOf(log, line);
    if (start.tag === 'placement') return start.node === log.leader;
    if (endUsOf(log, start) < Infinity) return false;
    if (of === 'consensus') return !facts.isOperation(start) || facts.hasWinner(log);
    return countOf(start) > 1 || !facts.podsOf(log, start).some((pod) => facts.isTroubled(log, pod));
  }),
  'a step line has a sentence, and never follows the traffic': inBothCards(
    (log, line) => line === undefined || (line.data.sentence !== '' && !isTraffic(startOf(log, line))),
  ),
  "only an election or a newer placement takes the line from the user's latest subject": inBothCards(
    (log, line, of) => {
      const latest = startsIn(log, of).findLast((start) => isUsers(log, start));
      if (latest === undefined || !facts.isRecent(log, latest)) return true;
      const shown = line && startOf(log, line);
      if (shown === undefined || of === 'task' || facts.isOperation(shown)) return shown === latest;
      if (shown.tag === 'placement') return shown.seq > latest.seq;
      return shown.atUs >= latest.atUs || endUsOf(log, shown) > latest.atUs || facts.isTakingOver(log, shown);
    },
  ),
  'a step line follows a candidate that can win, if there is one': inBothCards((log, line, of) => {
    const canWin = (start: LogEvent): boolean =>
      log.votersOf(start.node).filter((node) => !log.rejects(node, start.ballot)).length >= log.majority;
    const open = log.events('campaign-started').filter((start) => endUsOf(log, start) === Infinity);
    const viable = open.filter(
      (start) => !isFirstElection(log, start) && log.canVote(start.node) && canWin(start),
    );
    const hasWinner = (start: LogEvent) =>
      log.constants.terms &&
      log
        .events('leader-elected')
        .some(({ ballot, node }) => ballot[0] === start.ballot[0] && node !== start.node);
    const hopefuls = viable.filter((start) => !hasWinner(start));
    return (
      of === 'task' || hopefuls.length === 0 || (line !== undefined && hopefuls.includes(startOf(log, line)))
    );
  }),
  'only a step that is under way is played in slow motion': inBothCards(
    (_, line) =>
      line?.data.motion === undefined ||
      (line.data.status === 'normal' && line.data.states.includes('current')),
  ),
};

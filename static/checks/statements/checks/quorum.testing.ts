/** Checks of what is said about leaders, elections, quorums and who is served. */
import { isSpan, namesIn, sameSet, says, shownAt } from './check.testing';
import type { Check, Checks, Relations } from './check.testing';
import type { LogEvent, LogReading, Loose } from './log.testing';

export const hasHadLeader = (log: LogReading): boolean => log.periods.some(({ leader }) => leader !== '');

export const isElecting = (log: LogReading): boolean => log.hasQuorum && log.leader === '';

/** Return the largest sets of voters that one replica reaches. */
export function largestSides(log: LogReading): string[][] {
  const hubs = log.members.filter((node) => log.canVote(node) || node === log.leader);
  const sides = [[], ...hubs.map((node) => log.votersOf(node))];
  return sides.filter((side) => sides.every((other) => other.length <= side.length));
}

export const cutOffFromLeader = (log: LogReading): string[] =>
  [...log.nodes('client'), ...log.nodes('api')].filter(
    (node) => log.leader !== '' && log.isUp(node) && !log.connected(node, log.leader),
  );

export const invocationOf = (log: LogReading, { session, number }: LogEvent): LogEvent =>
  log.events('operation-invoked').findLast((event) => event.session === session && event.number === number)!;

/** Return whether a client has been waiting since about this time, and no leader has answered any. */
export function isUnansweredSince(log: LogReading, fromUs: number): boolean {
  const ended = log.events('operation-ended').filter(({ atUs }) => atUs > fromUs);
  const needsLeader = (event: LogEvent) => invocationOf(log, event).op[0] !== 'get-as-is';
  const isWaiting = ended.length > 0 || log.nodes('client').some((node) => log.get('memory', node).busy > 0);
  return isWaiting && ended.filter(needsLeader).every(({ status }) => status === 'unknown');
}

/**
 * Return since when there has been no leader. One that returned and was deposed without committing anything may be
 * ignored, so there can be several answers.
 */
export function leaderlessStartsUs(log: LogReading, untilUs = Infinity): number[] {
  const starts: number[] = [];
  const periods = log.periods.filter(({ fromUs }) => fromUs < untilUs);
  for (let index = periods.length - 1; index >= 0 && !periods[index]!.isManual; index--) {
    const [{ fromUs, leader, hasQuorum }, before] = [periods[index]!, periods[index - 1]];
    const isFirstLoss = !hasQuorum && periods.slice(0, index).every((period) => period.leader === '');
    if (leader === '' && (before?.leader !== '' || before.isManual || isFirstLoss)) starts.push(fromUs);
    if (leader !== '' && !wasInVain(log, fromUs, starts.at(-1) ?? Infinity)) break;
  }
  return starts;
}

/** Return whether a leader's period was brief and committed nothing. */
export const wasInVain = (log: LogReading, fromUs: number, toUs: number): boolean =>
  toUs - fromUs <= log.constants.election_us_min &&
  !log.events('value-chosen').some(({ atUs }) => atUs >= fromUs && atUs < toUs);

export const isLeaderlessFor = (span: string, log: LogReading): boolean =>
  log.leader === '' &&
  (log.isManual ? span === '' : leaderlessStartsUs(log).some((fromUs) => isSpan(span, log.nowUs - fromUs)));

const canWin = (log: LogReading, node: string): boolean =>
  log.canVote(node) && log.votersOf(node).length >= log.majority;

/** Return the replicas with this role that a majority may still follow. */
function contenders(log: LogReading, role: string): string[] {
  return log.members.filter((node) => {
    const memory = log.get('memory', node);
    if (memory.role !== role || memory.leading || !canWin(log, node)) return false;
    const hasWonTerm = (peer: string): boolean =>
      log.get('memory', peer).role === 'leader' && log.get('memory', peer).ballot[0] === memory.ballot[0];
    if (log.constants.terms && role === 'candidate' && log.members.some(hasWonTerm)) return false;
    return log.votersOf(node).filter((voter) => !log.rejects(voter, memory.ballot)).length >= log.majority;
  });
}

const lastOf = (log: LogReading, tag: string, node: string): Loose =>
  log.events(tag).findLast((event) => event.node === node) ?? {};

const isCalledUp = (log: LogReading, node: string): boolean =>
  log
    .events('campaign-started')
    .some(
      (event) =>
        event.node === node &&
        event.because === 'leader-went' &&
        event.atUs >= log.sinceUs(({ leader }) => !leader)!,
    );

const isQuiet = (log: LogReading): boolean =>
  isElecting(log) && contenders(log, 'candidate').length + contenders(log, 'leader').length === 0;

const timersUs = (log: LogReading): number[] =>
  log.members
    .filter((node) => canWin(log, node))
    .map((node) => log.get('memory', node).timer_due_us)
    .filter((dueUs) => dueUs > log.nowUs);

const hasSizes = ({ q1, q2, needed, members }: Loose, log: LogReading): boolean =>
  members === log.members.length && [q1, q2, needed].every((size) => size === log.majority);

/** Return a check that exactly the members for which a test holds are named. */
const namesMembers =
  (holds: (log: LogReading, node: string) => boolean): Check =>
  ({ nodes }, log) =>
    sameSet(
      namesIn(nodes),
      log.members.filter((node) => holds(log, node)),
    );

const namesDiskFault =
  (fault: string): Check =>
  ({ nodes }, log) =>
    namesIn(nodes).every((node) => log.hasFault(node, fault));

const namesOutsiders =
  (touchesSide: boolean): Check =>
  ({ nodes }, log) =>
    largestSides(log).some((side) => {
      const outside = log.members.filter((node) => log.canVote(node) && !side.includes(node));
      const touches = (node: string) => side.some((voter) => log.connected(node, voter));
      return sameSet(
        namesIn(nodes),
        outside.filter((node) => touches(node) === touchesSide),
      );
    });

const isIn = (state: string) => (log: LogReading, node: string) =>
  log.get('node', node).state === state && !log.hasFault(node, 'failing-disk');

const isStalled: Check = ({ leader }, log, { data }) =>
  (leader === undefined || leader === log.leader) && isUnansweredSince(log, data.episode.from_us);

const namesCutOff: Check = ({ clients, leader }, log) =>
  leader === log.leader && sameSet(namesIn(clients), cutOffFromLeader(log));

const waitingOperations = (log: LogReading): number =>
  log.nodes('client').reduce((sum, node) => sum + (log.get('memory', node).busy ?? 0), 0);

export const isOverloaded = (log: LogReading): boolean => waitingOperations(log) > log.constants.batch_max;

/** Return whether a client has operations of its rate waiting, or its latest timed out not long ago. */
export const isOverdue = (log: LogReading, node: string): boolean =>
  log.events('backlog-counted').findLast(({ client }) => client === node)?.waiting > 0 ||
  log
    .events('operation-ended')
    .some(({ client, status, atUs }) => client === node && status === 'unknown' && atUs > log.nowUs - 3e6);

/** The health model and the report each have a message for these. */
export const QUORUM_FAMILIES: [RegExp, () => Check][] = [
  [/^(ui-health|episode-leader)-stalled$/, () => isStalled],
  [/^(ui-health|episode)-clients-cut-off$/, () => namesCutOff],
];

const lastApplied = (log: LogReading): number =>
  Math.max(...log.members.map((node) => log.get('memory', node).applied ?? 0));

export const QUORUM_CHECKS: Checks = {
  'episode-former-leader-stalled': ({ leader }, log, { data }) =>
    leader !== log.leader && isUnansweredSince(log, data.episode.from_us),
  'grid-has-votes': ({ slot, votes, members }, log) => {
    const ballots = log.members.flatMap((node) => log.get('vote', `${slot}/${node}`).ballot?.join() ?? []);
    const isCount = ballots.some((ballot) => ballots.filter((other) => other === ballot).length === votes);
    return log.kind('configuration').has('next') || (isCount && members === log.members.length);
  },
  'grid-committed-through': ({ slot }, log) =>
    slot >= lastApplied(log) &&
    (log.events('value-applied').some(({ slot_to }) => slot_to >= slot) ||
      log.events('value-chosen').some((event) => event.slot >= slot)) &&
    // A restart does not undo a commit that every member still stores.
    !(
      log.events('value-chosen').some((event) => event.slot === slot + 1) &&
      log.members.every((node) => log.kind('vote').has(`${slot + 1}/${node}`))
    ),
  'ui-overview-starting': (_, log) => !hasHadLeader(log) && isElecting(log),
  'ui-overview-leader': ({ node }, log) => node !== '' && node === log.leader,
  'ui-overview-healthy': hasSizes,
  'ui-overview-candidate': ({ node }, log) => {
    const isPolling =
      lastOf(log, 'prevote-started', node).seq > (lastOf(log, 'campaign-started', node).seq ?? 0);
    if (isPolling) return isElecting(log) && canWin(log, node);
    const hasTimedOut = lastOf(log, 'campaign-started', node).because !== 'leader-went';
    return isElecting(log) && hasTimedOut && contenders(log, 'candidate').includes(node);
  },
  'ui-overview-successor': ({ node }, log) =>
    contenders(log, 'candidate').includes(node) && isCalledUp(log, node),
  'ui-overview-elected': ({ node }, log) => isElecting(log) && contenders(log, 'leader').includes(node),
  'ui-overview-heartbeats-block': ({ node }, log) => {
    const isHeld = (peer: string) =>
      peer === node || (log.canSend(node, peer) && !log.rejects(peer, log.get('memory', node).ballot));
    return (
      isQuiet(log) &&
      log.claimants.includes(node) &&
      log.members.filter((peer) => canWin(log, peer)).every(isHeld)
    );
  },
  'episode-election-due': ({ seconds }, log) =>
    isQuiet(log) && !log.isManual && seconds === Math.ceil((Math.min(...timersUs(log)) - log.nowUs) / 1e6),
  'ui-overview-timers-running': (_, log) => isQuiet(log) && !log.isManual && timersUs(log).length === 0,
  'stage-timers-wait': (_, log) => isQuiet(log) && log.isManual,
  'stage-no-leader': (_, log) => isElecting(log) && log.isManual,

  'ui-overview-why-leader': (fields, log) => hasSizes(fields, log) && sameSet(log.claimants, [log.leader]),
  'ui-overview-why-leaders': (fields, log) => hasSizes(fields, log) && log.claimants.length > 1,
  'ui-overview-why-election': (fields, log) => hasSizes(fields, log) && isElecting(log),
  'ui-overview-why-down': (fields, log) => hasSizes(fields, log) && !log.hasQuorum,
  'ui-overview-why-unanswered': (_, log, _shown, screen) =>
    log.leader !== '' && says(shownAt(screen, 'status')[0]!, /health-unanswered/),

  'ui-health-down': ({ span }, log) => !log.hasQuorum && isLeaderlessFor(span, log),
  'ui-health-quorum': ({ voters, members, needed }, log) =>
    voters === largestSides(log)[0]!.length && members === log.members.length && needed === log.majority,
  'ui-health-cause': ({ cause }, log) =>
    largestSides(log).some((side) => sameSet([...side, ...namesIn(cause)], log.members)),
  'ui-health-no-leader': ({ span }, log) => isElecting(log) && isLeaderlessFor(span, log),
  'ui-health-leaders': ({ nodes, leader }, log) =>
    leader === log.leader && log.claimants.length > 1 && sameSet(namesIn(nodes), log.claimants),
  'ui-health-no-forwarding': (_, log) => log.users.every((node) => cutOffFromLeader(log).includes(node)),
  'ui-health-unanswered': ({ span }, log, { data }) =>
    isSpan(span, log.nowUs - data.episode.from_us) && isUnansweredSince(log, data.episode.from_us),
  'ui-health-shortfall': ({ clients }, log) => namesIn(clients).every((node) => isOverdue(log, node)),
  'ui-overview-why-shortfall': (_, _log, _shown, screen) =>
    says(shownAt(screen, 'status')[0]!, /health-shortfall/),
  'ui-health-overloaded': ({ leader, backlog }, log) =>
    leader === log.leader &&
    isOverloaded(log) &&
    backlog <= log.constants.sessions * log.nodes('client').length,

  'ui-problem-down': namesMembers(isIn('down')),
  'ui-problem-paused': namesMembers(isIn('paused')),
  'ui-problem-blank': namesMembers((log, node) => log.isUp(node) && log.get('memory', node).role === 'blank'),
  'ui-problem-full-disk': namesDiskFault('full-disk'),
  'ui-problem-failing-disk': namesDiskFault('failing-disk'),
  'ui-problem-torn-write': namesDiskFault('torn-write'),
  'ui-problem-cut-off': namesOutsiders(false),
  'ui-problem-partly-cut-off': namesOutsiders(true),

  'episode-two-leaders': ({ leaders, newest }, log) =>
    sameSet(leaders, log.claimants) &&
    newest === log.events('leader-elected').findLast(({ node }) => leaders.includes(node))!.node,
};

export const QUORUM_RELATIONS: Relations = {
  "the log's caption does not trail the replicas": (screen) =>
    shownAt(screen, 'log')
      .flatMap(({ statements }) => statements)
      .every(({ code, fields }) => code !== 'ui-grid-is-committed' || fields.slot >= lastApplied(screen.log)),
  'the status leads with an outage of the replicas': (screen) => {
    const [{ log }, status] = [screen, shownAt(screen, 'status')[0]!];
    if (!log.hasQuorum) return says(status, /health-down/) && status.data.alarming;
    if (log.leader === '') return says(status, /(no|stale)-leader|overview-starting/);
    return log.periods.at(-1)!.isServing || (says(status, /clients-cut-off/) && status.data.alarming);
  },
  'two leaders and clients that are cut off are listed': (screen) => {
    const isListed = (code: RegExp) => shownAt(screen, 'problem').some((problem) => says(problem, code));
    return (
      isListed(/health-leaders|two-leaders/) === screen.log.claimants.length > 1 &&
      isListed(/clients-cut-off/) === cutOffFromLeader(screen.log).length > 0
    );
  },
};

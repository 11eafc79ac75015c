/** The term of a message in flight, and the words on it. Pure. */
import type { MessageEntity } from '../../contract/entities.gen';
import { formatLabel, formatMessage } from '../../i18n';
import { shortMessageLabel } from '../../i18n/message_labels';
import { entryLabel, isUserCommand } from '../../model/entry_label';
import type { History } from '../../model/evictions';
import { stepOf } from '../../model/message_styles';
import { replyOf, usersReported } from '../../model/replies';
import { isManual, list, number } from '../../model/state';
import { usesTerms } from '../../model/test_run';
import { roleOf } from './traffic';

const FROM_LEADER = ['prepare', 'request-vote', 'accept', 'append', 'commit', 'heartbeat'];
const TO_LEADER = ['promise', 'vote', 'accepted', 'appended', 'heartbeat-reply'];
/** A message is drawn in many frames, and a long run has many key events to search. */
const rounds = new WeakMap<MessageEntity, number>();

const roundIn = (ballot: unknown): number => number(list(ballot)[0]);

/** Return the term, or the round of the ballot, that a message belongs to. Its leader may have a newer one by now. */
export function roundOf({ state, landmarks }: History, message: MessageEntity): number {
  const { kind, src, dst, sent_us: sentUs } = message;
  if (!rounds.has(message)) {
    const leader = TO_LEADER.includes(kind) ? dst : src;
    const campaign =
      leader === dst || FROM_LEADER.includes(kind)
        ? landmarks.findLast(
            ({ tag, atUs, fields }) => tag === 'campaign-started' && atUs <= sentUs && fields.node === leader,
          )
        : undefined;
    rounds.set(message, roundIn(campaign?.fields.ballot ?? state.get('node', src)?.promised));
  }
  return rounds.get(message)!;
}

/** Name the one entry that a message carries or acknowledges, if its sender's log still shows which that is. */
export function entryOf(history: History, message: MessageEntity): string {
  const [{ state }, { kind, src, label, fields }] = [history, message];
  const [code, slot, last = slot] = label;
  const vote = state.get('vote', `${slot}/${src}`);
  if (!stepOf(kind)?.startsWith('accept') || code !== kind || last !== slot || fields || !vote) return '';
  const current = usesTerms(state) ? state.get('node', src)?.promised : vote.ballot;
  const isNamed =
    roundIn(current) === roundOf(history, message) && list(list(vote.value)[0])[0] !== 'leader-started';
  return isNamed ? entryLabel(state, list(vote.value)) : '';
}

/** Return the texts that say which value a promise reports or why a request is refused, longest first. */
export function contentTexts({ state }: History, id: string, { kind, label }: MessageEntity): string[] {
  if (kind === 'nack') {
    const code = usesTerms(state) ? 'refusal-term' : 'paxos-refusal';
    return [formatMessage('stage', code, { round: String(label[1]) })];
  }
  const reply = replyOf(state, id);
  if (reply?.refusal) {
    const [term, rival] = reply.promised!;
    return [formatMessage('stage', `refusal-${reply.refusal}`, { round: String(term), rival })];
  }
  const entries = usersReported(state, reply).map(({ value }) => entryLabel(state, value));
  if (entries.length === 0) return [];
  const entry = entries.length > 1 ? `${entries[0]}, …` : entries[0];
  return ['paxos-promise-has', 'has'].map((code) => formatMessage('stage', code, { entry }));
}

/** Return the texts that a message may have, longest first. A response names its entry only with `namesEntry`. */
export function messageTexts(history: History, message: MessageEntity, namesEntry = false): string[] {
  const { kind, label, src } = message;
  const operation = label[0] === 'request' && label.length > 1 ? label.slice(1) : label;
  const { verb } = formatLabel(operation);
  if (kind === 'kube') return [shortMessageLabel(label)];
  if (stepOf(kind) === 'accepted' && label[0] === kind && !namesEntry) return [verb];
  if (kind === 'commit' || kind === 'heartbeat') return [verb];
  if (operation[0] === 'bind' && isUserCommand(history.state, operation))
    return [entryLabel(history.state, [operation]), verb];
  // The stage names a task by its letter, so an object's name is left out.
  if (['api', 'compute'].includes(roleOf(history.state, src)))
    return operation[1] === 'Job' ? [`${verb} Job`, verb] : [verb];
  const entry = entryOf(history, message);
  // A slot's number matters only to someone who delivers messages by hand.
  if (entry === '' && stepOf(kind) === 'accept' && !isManual(history.state)) return [verb];
  const full = entry ? `${verb} ${entry}` : shortMessageLabel(label);
  // Other first words can mislead: without its "no", a refusal would read as a vote.
  return FROM_LEADER.includes(kind) || kind === 'promise' || kind === 'client-request'
    ? [full, verb]
    : [full];
}

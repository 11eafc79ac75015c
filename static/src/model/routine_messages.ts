/** Tells the messages of the user's actions, of elections and of failures from the background. Pure. */
import { LOCAL_READ } from '../contract/constants.gen';
import type { MessageEntity } from '../contract/entities.gen';
import { isTrafficOn } from './background';
import { isNoOp, isUserCommand, isUserEntry } from './entry_label';
import type { History } from './evictions';
import { standingOf } from './health/leaders';
import { messageStyle, stepOf, type MessageStyle } from './message_styles';
import type { Commit } from './replicated_log';
import { canReach, hasLeaders, isUp, list, number, text, type Entities } from './state';
import { isTest } from './test_run';

const roleOf = (state: Entities, node: string): string => text(state.get('node', node)?.role);
/** A message is drawn in many frames, and must not change its look on the way. */
const verdicts = new WeakMap<MessageEntity, boolean>();

/** Return whether a replica has an entry of the user or a no-op in some slots, or undefined if it has not stored the last one yet. */
function holdsNotable(state: Entities, node: string, first: number, last: number): boolean | undefined {
  for (let slot = last; slot >= first; slot--) {
    const vote = state.get('vote', `${slot}/${node}`);
    if (vote === undefined) return slot === last ? undefined : false;
    if (isUserEntry(state, list(vote.value)) || isNoOp(list(vote.value))) return true;
  }
  return false;
}

/** A task's request does not name it, but only the user's tasks have a key event. The compute card draws the result. */
function carriesUserTask({ landmarks }: History, { src, label, sent_us: sentUs }: MessageEntity): boolean {
  const request = landmarks.findLast(({ tag, atUs }) => atUs <= sentUs && tag === 'task-requested');
  return label[0] === 'task' && request?.atUs === sentUs && request.fields.client === src;
}

/** A response does not name its request, but it leaves when that is committed. */
function answersUser(state: Entities, { src, dst, sent_us: sentUs }: MessageEntity): boolean {
  const isClient = roleOf(state, dst) === 'client';
  if (isClient && !isTrafficOn(state)) return true;
  return ([...state.kind('commit').values()] as unknown as Commit[]).some(
    ({ node, at_us: atUs, value }) =>
      node === src &&
      atUs === sentUs &&
      value.some((label) => isUserCommand(state, label) && (list(label)[0] !== 'bind') === isClient),
  );
}

function isNotable(
  history: History,
  message: MessageEntity,
  { family, faint }: MessageStyle,
): boolean | undefined {
  const [{ state }, { kind, src, dst, label }] = [history, message];
  const [code, slot, last = slot] = label;
  if (kind === 'client-request') {
    // A request to another replica is part of the search for the leader.
    const isServed = standingOf(state, dst) !== '' || slot === LOCAL_READ;
    return isServed && isUserCommand(state, label.slice(1));
  }
  if (kind === 'client-reply') return slot !== 'redirect' && answersUser(state, message);
  const isHeard = isUp(state, dst) && canReach(state, src, dst);
  // The leader's commit index tells a replica of the entries that it does not yet know to be committed.
  if (kind === 'commit' || kind === 'heartbeat')
    return isHeard && !!holdsNotable(state, src, number(state.get('memory', dst)?.chosen) + 1, number(slot));
  if (family === 'kube') return !faint && carriesUserTask(history, message);
  if (!stepOf(kind)?.startsWith('accept') || code !== kind) return !faint;
  // A leader keeps resending committed entries to a replica that cannot answer.
  const first = isHeard ? number(slot) : Math.max(number(slot), number(state.get('memory', src)?.chosen) + 1);
  return holdsNotable(state, src, first, number(last));
}

/** Return a message's style on the stage: a grey dot if it is in the background. `moving` is false while time stands still. */
export function stageStyle(history: History, message: MessageEntity, moving: boolean): MessageStyle {
  const { state } = history;
  const style = messageStyle(
    message.kind,
    roleOf(state, message.src),
    roleOf(state, message.dst),
    message.label,
  );
  if (!hasLeaders(state) || isTest(state)) return style;
  const verdict = verdicts.get(message) ?? isNotable(history, message, style);
  if (verdict !== undefined) verdicts.set(message, verdict);
  // A slot is unknown until the leader's disk has stored it. Until then, only a still and quiet stage labels it.
  return (verdict ?? (!moving && !isTrafficOn(state)))
    ? { ...style, faint: false }
    : { ...style, faint: true, hollow: false, isBackground: true };
}

/** Reads what the replies of an election carry (app/world/replies.py). Older recordings do not have it. Pure. */
import type { Ballot } from '../i18n';
import { isUserEntry } from './entry_label';
import type { Entities } from './state';

export interface ReportedValue {
  slot: number;
  value: readonly unknown[];
}

export interface Reply {
  /** The candidate's. */
  ballot: Ballot;
  /** The first values that a Paxos promise reports. */
  reported?: readonly ReportedValue[];
  /** A Raft voter is in a later term, supports another replica in this one, or has a newer log. */
  refusal?: 'term' | 'rival' | 'log';
  /** That voter's term, and the replica that it supports. */
  promised?: Ballot;
}

export const replyOf = (state: Entities, messageId: string): Reply | undefined =>
  state.get('reply', messageId) as Reply | undefined;

/** Return the user's entries that a promise reports. */
export const usersReported = (state: Entities, reply: Reply | undefined): ReportedValue[] =>
  reply?.reported?.filter(({ value }) => isUserEntry(state, value)) ?? [];

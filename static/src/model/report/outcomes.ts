/** What became of the user's writes, reads and tasks, in the words of app/world/report/outcome_text.py. Pure. */
import type { Outcome as OutcomeEntity } from '../../contract/entities.gen';
import { formatMessage, messageParts, type Part } from '../../i18n';
import { memoizeByKinds } from '../state';

export type Outcome = Required<OutcomeEntity>;

/** Return the outcomes that were recorded in a state. Panels read `RunReport.outcomes` instead. */
export const outcomesOf = memoizeByKinds(['outcome'], (state): readonly Outcome[] =>
  [...state.kind('outcome').values()].map((fields) => ({ ...fields }) as unknown as Outcome),
);

/** Return what became of it, without a full stop; why; and what its client saw. */
export function outcomeParts(outcome: Outcome): Record<'verdict' | 'reason' | 'seen', Part[]> {
  const { kind, subject, details, client, times, response } = outcome;
  const what = formatMessage('outcome', kind === 'task' ? 'tasks' : 'operation', subject);
  const parts = (code: string) =>
    messageParts('outcome', code, { ...subject, ...details, what, client, times, response });
  return {
    verdict: parts(outcome.verdict),
    reason: parts(`reason-${outcome.reason}`),
    seen: parts('response'),
  };
}

/** Return what became of it, and why. */
export function outcomeSentence(outcome: Outcome): string {
  const { verdict, reason } = outcomeParts(outcome);
  const plain = (parts: Part[]): string => parts.map(({ text }) => text).join('');
  return formatMessage('outcome', 'sentence', { verdict: plain(verdict), reason: plain(reason) });
}

/** A failed compute node's progress towards eviction, in words. */
import { ui } from '../i18n';
import type { NodeFailure } from './evictions';

/** Round up, so that a countdown reaches zero at its deadline. */
function countdown({ deadline }: NodeFailure, nowUs: number): { timing: string; seconds: number } {
  const seconds = Math.ceil(((deadline?.atUs ?? 0) - nowUs) / 1_000_000);
  if (deadline === undefined || (!deadline.exact && seconds <= 0)) return { timing: 'unknown', seconds: 0 };
  return { timing: seconds <= 0 ? 'due' : deadline.exact ? 'exact' : 'earliest', seconds };
}

/** Return two short lines: what the control plane believes, and what happens next. */
export function failureLines(failure: NodeFailure, nowUs: number): [belief: string, next: string] {
  return [
    ui(failure.marked ? 'eviction-marked' : 'eviction-unmarked'),
    ui(`eviction-short-${failure.stage}`, countdown(failure, nowUs)),
  ];
}

export function failureSentence(failure: NodeFailure, nowUs: number): string {
  return ui(`eviction-${failure.stage}`, { node: failure.node, ...countdown(failure, nowUs) });
}

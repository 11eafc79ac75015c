import { READS } from '../../../contract/constants.gen';
import { duration } from '../../../geometry/time_text';
import { formatLabel, refusalText, ui } from '../../../i18n';
import { resultText } from '../../../model/responses';
import { outcomeOf, type Operation, type Outcome } from '../../../stage/figures/history';

/** `put k3 = 17` */
export function requestText(operation: Operation): string {
  const { verb, rest } = formatLabel(operation.op);
  return rest === '' ? verb : `${verb} ${rest}`;
}

/** Operations whose results are worth displaying. */
const RETURN_VALUES = new Set([...READS, 'append', 'del']);

/** Format an operation's result: the value read, "done", "found a", or that it is unknown. */
export function responseText(operation: Operation, outcome: Outcome = outcomeOf(operation)): string {
  if (outcome === 'open') return ui('op-open');
  if (outcome === 'unknown') return ui('op-unknown');
  const result = resultText(operation.result);
  if (operation.status === 'refused' && typeof operation.result === 'object')
    return refusalText(operation.result ?? {});
  if (outcome === 'failed') return ui('op-failed', { result });
  if (RETURN_VALUES.has(String(operation.op[0]))) return result === '' ? ui('op-nothing') : result;
  return ui('op-ok');
}

export function latencyText(operation: Operation): string {
  return operation.endedUs === null ? '' : duration(operation.endedUs - operation.invokedUs);
}

/** Compares the median time of a write before and after a fault. */
import { loadSeries, type Series } from '../../wire/series';
import { chartText, valueText } from './catalog';

const SECOND_US = 1_000_000;
const WINDOW_US = 30 * SECOND_US;
/** While the run plays, the comparison is repeated only this often. */
const GROWTH_US = 5 * SECOND_US;
/** A smaller change may be chance. */
const FACTOR_MIN = 1.5;

/** The start of the time before a fault, and the start and end of the time after it, in whole seconds. */
export type Windows = readonly [beforeUs: number, afterUs: number, endUs: number];

/** Return the times to compare, which reach no other mark. Return undefined if one of them is too short. */
export function windowsOf({ marks, from_us, to_us }: Series, faultUs: number): Windows | undefined {
  const times = marks.map(({ at_us }) => at_us);
  const startUs = Math.max(from_us, faultUs - WINDOW_US, ...times.filter((us) => us < faultUs));
  const endUs = Math.min(to_us, faultUs + WINDOW_US, ...times.filter((us) => us > faultUs));
  const [beforeUs, afterUs] = [
    Math.ceil(startUs / SECOND_US) * SECOND_US,
    Math.floor(faultUs / SECOND_US) * SECOND_US,
  ];
  const lengthUs = Math.floor((endUs - afterUs) / GROWTH_US) * GROWTH_US;
  return afterUs - beforeUs >= GROWTH_US && lengthUs > 0
    ? [beforeUs, afterUs, afterUs + lengthUs]
    : undefined;
}

/** Return a sentence if writes became clearly slower, or else "". */
export async function slowdownText(run: string, [beforeUs, afterUs, endUs]: Windows): Promise<string> {
  const median = async (fromUs: number, toUs: number): Promise<number | null | undefined> =>
    (await loadSeries(run, { metrics: ['write-p50'], fromUs, toUs })).metrics['write-p50']?.total;
  const [before, after] = await Promise.all([median(beforeUs, afterUs), median(afterUs, endUs)]);
  if (!before || !after || after < FACTOR_MIN * before) return '';
  const fields = { before: valueText(before, 'ms'), after: valueText(after, 'ms'), span_us: endUs - afterUs };
  return chartText('slowdown', fields);
}

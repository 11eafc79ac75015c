/** Converts between the shared clock and the time of a run that skips quiet periods. Pure. */

/** The start and end of each skipped period on the shared clock, in order. */
export type Gaps = readonly (readonly number[])[];

/** During a gap, the run shows its last moment before it. */
export function runUs(gaps: Gaps, us: number): number {
  return gaps.reduce(
    (own, [from, to]) => own - (us < from! ? 0 : us < to! ? us - from! + 1 : to! - from!),
    us,
  );
}

export const clockUs = (gaps: Gaps, us: number): number =>
  gaps.reduce((shared, [from, to]) => (shared < from! ? shared : shared + to! - from!), us);

/**
 * Stops a library that takes too many steps. The build makes it call `spend` in every loop and function (static/metering.ts).
 *
 * Unlike a time limit, this gives the same slide on every machine.
 */
let stepsLeft = Infinity;

export function spend(): void {
  if (--stepsLeft < 0) throw new RangeError();
}

/** Run `work`, which throws a RangeError after `steps`. An enclosing budget is not charged for them. */
export function withinSteps<T>(steps: number, work: () => T): T {
  const outer = stepsLeft;
  stepsLeft = steps;
  try {
    return work();
  } finally {
    stepsLeft = outer;
  }
}

/** The quality of the link between any two machines. See app/checking/health/links.py. */
import { actsOn, effectOf, memoizeByKinds, number, canReach, record, text, type Entities, type Fields } from '../state';

const PPM = 1_000_000;

export interface Links {
  /** The active faults that break the protocol's assumptions. */
  outside: readonly string[];
  /** Return whether a link is cut otherwise than by a partition into groups, and so perhaps in one direction. */
  isIrregular(one: string, other: string): boolean;
  /** Return whether messages can pass in both directions. */
  connected(one: string, other: string): boolean;
  /** Return the faults that lose or delay messages between two connected machines. */
  degradedBy(one: string, other: string): string[];
}

const nameOf = (fault: Fields): string => text(fault.fault);
const affects = (fault: Fields, one: string, other: string): boolean => actsOn(fault, one, other) || actsOn(fault, other, one);

const linkFaults = memoizeByKinds(['fault'], (state) => {
  const faults = [...state.kind('fault').values()];
  const outside = faults.filter((fault) => fault.inside === false).map(nameOf);
  const lossy = faults.filter((fault) => effectOf(fault) === 'drops-messages');
  return {
    outside,
    cutting: faults.filter((fault) => ['partitions', 'cuts-links'].includes(effectOf(fault))),
    blocking: lossy.filter((fault) => number(record(fault.detail).loss_ppm) >= PPM),
    degrading: [...lossy, ...faults.filter((fault) => effectOf(fault) === 'slows-links')],
  };
});

export function linksOf(state: Entities): Links {
  const { outside, cutting, blocking, degrading } = linkFaults(state);
  const lossPpm = number(state.get('network', 'network')?.loss_ppm);
  return {
    outside,
    isIrregular: (one, other) =>
      one !== other && (state.kind('cut').has(`${one}>${other}`) || state.kind('cut').has(`${other}>${one}`) || [...cutting, ...blocking].some((fault) => affects(fault, one, other))),
    connected: (one, other) =>
      one === other || (lossPpm < PPM && canReach(state, one, other) && canReach(state, other, one) && !blocking.some((fault) => affects(fault, one, other))),
    degradedBy: (one, other) =>
      one === other ? [] : [...degrading.filter((fault) => affects(fault, one, other)).map(nameOf), ...(lossPpm > 0 ? ['weather'] : [])],
  };
}

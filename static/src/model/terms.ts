/** The colour of a term or ballot, which is the same on nodes, log entries and the timeline. */
import { isBallot } from '../i18n';

const COLOURS = 5;

/** Return the name of the colour token for a ballot or its round, such as `term-2`. */
export function termColour(ballot: unknown): string {
  const round = isBallot(ballot) ? ballot[0] : typeof ballot === 'number' ? ballot : 0;
  return `term-${round % COLOURS}`;
}

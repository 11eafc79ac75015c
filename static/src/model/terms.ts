/** The name and colour of a term or ballot, which are the same on nodes, log entries and the timeline. */
import { ballotText, isBallot, termName, type Ballot } from '../i18n';

const COLOURS = 8;

/** Return "term 2" or "ballot 2.s4". */
export const ballotName = (ballot: Ballot): string => `${termName('ballot')} ${ballotText(ballot)}`;

/** Return the name of the colour token for a ballot or its round, such as `term-2`. */
export function termColour(ballot: unknown): string {
  const round = isBallot(ballot) ? ballot[0] : typeof ballot === 'number' ? ballot : 0;
  return `term-${round % COLOURS}`;
}

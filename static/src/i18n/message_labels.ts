/** Describes network messages by their labels. `formatLabel` is for operations, some of which have the same codes. */
import { formatLabel, termName } from '.';

/** The longest text that a drawing places beside a message. */
const SHORT_MAX = 20;

/** Describe a message: "accept 46", "append 46–48", or for a client's request its operation, "put y=2". */
export function messageLabel(label: readonly unknown[]): string {
  const [code, first, last] = label;
  if (code === 'append') {
    // Raft sends no entries when it only probes a follower's log.
    const range = Number(last) < Number(first) ? '' : last === first ? ` ${first}` : ` ${first}–${last}`;
    return termName(code) + range;
  }
  const operation = code === 'request' && label.length > 1 ? label.slice(1) : label;
  const { verb, rest } = formatLabel(operation);
  return `${verb} ${operation[0] === 'put' ? rest.replace(' = ', '=') : rest}`.trim();
}

/** Describe a message in few enough characters for a drawing. */
export function shortMessageLabel(label: readonly unknown[]): string {
  const characters = [...messageLabel(label)];
  return characters.length <= SHORT_MAX
    ? characters.join('')
    : `${characters.slice(0, SHORT_MAX - 1).join('')}…`;
}

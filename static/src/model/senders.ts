/** When the commands of a run were sent, and by whom. This is not in the log, so the server is asked. */
import type { SentCommand, SentCommands } from '../contract/rest.gen';
import { ui } from '../i18n';
import { isPrivateHidden } from './privacy.svelte';

export type Sent = SentCommands['commands'];

/** Return the command that an entry is, or that it followed at the same instant. */
export const commandOf = (sent: Sent, seq: number, atUs: number): SentCommand | undefined =>
  sent.findLast((one) => one.at_us === atUs && one.seq <= seq);

/** Return a date and a time of day in the viewer's time zone. */
export const clockText = (stamp: string, timeStyle: 'short' | 'medium' = 'medium'): string =>
  new Date(stamp).toLocaleString(document.documentElement.lang || undefined, {
    dateStyle: 'medium',
    timeStyle,
    hourCycle: 'h23',
  });

export function sentText({ sent_at, sender, student_name }: SentCommand): string {
  const name = (!isPrivateHidden() && student_name) || '';
  return ui('sent', { time: clockText(sent_at), sender: name ? 'named' : sender, name });
}

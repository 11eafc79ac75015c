/** The commands whose effect is not on screen yet, so that an impatient second click does not repeat one. */
import { showWaiting } from '../activity/waiting';
import { unbatch } from '../wire/batch';
import type { Command, CommandResponse } from '../wire/socket';

/** Commands that people send several times on purpose: work, client requests, and steps of manual delivery. */
const REPEATABLE =
  /^(submit-(tasks|computation)|(put|get|append|delete)-key|compare-and-set|read-range|transact|invoke-operation|(deliver|duplicate)-message)$/;

interface Pending {
  json: string;
  response: Promise<CommandResponse>;
  isAnswered: boolean;
}

export const isRepeatable = (command: Command): boolean =>
  unbatch(command).every(({ type }) => REPEATABLE.test(type));

export class PendingCommands {
  /** Only the latest of each type, because changing a setting and changing it back is no repetition. */
  #latest = new Map<string, Pending>();

  /** Return the response of an identical command to the same run, if one is pending. */
  find(run: string, command: Command): Promise<CommandResponse> | undefined {
    const pending = this.#latest.get(command.type);
    return pending?.json === JSON.stringify([run, command]) ? showWaiting(pending.response) : undefined;
  }

  /** Count a command as pending until it is rejected, or until the page has received its entry. */
  add(
    run: string,
    command: Command,
    response: Promise<CommandResponse>,
    received: (seq: number) => Promise<unknown>,
  ): void {
    // This command may undo an earlier one, which can then be sent again.
    for (const [type, { isAnswered }] of this.#latest) if (isAnswered) this.#latest.delete(type);
    const pending = { json: JSON.stringify([run, command]), response, isAnswered: false };
    this.#latest.set(command.type, pending);
    const shown = response.then((result) => ((pending.isAnswered = true), result.ok && received(result.seq)));
    const end = () => this.#latest.get(command.type) === pending && this.#latest.delete(command.type);
    showWaiting(shown).then(end, end);
  }
}

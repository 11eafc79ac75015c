/** The reads and writes that users gave as commands. They are not key events, so they are collected from the log. */
import { landmarkOf } from '../../history/entry';
import type { Timeline } from '../../history/timeline';
import type { Fields, Landmark } from '../../history/types';
import { isKeyCommand } from '../../model/key_commands';
import { number, record } from '../../model/state';
import { getPages, runPath } from '../../wire/rest';

const TAG = 'command-taken';
/** The server reads every entry to find the commands, so only this many of the latest are searched. */
const ENTRIES_MAX = 300_000;

export class UserRequests {
  /** In the order of the log. */
  found = $state.raw<readonly Landmark[]>([]);
  #scannedSeq = -1;
  #commandCount = 0;

  constructor(
    private readonly timeline: Pick<Timeline, 'entry' | 'cursorSeq' | 'state'>,
    private readonly run: string,
  ) {}

  /** Read the entries up to the cursor. Ask the server if some commands are in entries that are not loaded. */
  async update(): Promise<void> {
    const { cursorSeq, state } = this.timeline;
    if (cursorSeq <= this.#scannedSeq) return;
    const fromSeq = Math.max(this.#scannedSeq + 1, cursorSeq - ENTRIES_MAX);
    const expected = number(state.get('run', 'run')?.commands) - this.#commandCount;
    [this.#scannedSeq, this.#commandCount] = [cursorSeq, this.#commandCount + expected];
    let commands: Landmark[] = [];
    for (let seq = cursorSeq; seq >= fromSeq && commands.length < expected; seq--) {
      const entry = this.timeline.entry(seq);
      if (entry?.[3][0] === TAG) commands.push(landmarkOf(entry));
    }
    // Without a server, the loaded entries are all there is.
    if (commands.length < expected) commands = await this.#fetch(fromSeq, cursorSeq).catch(() => commands);
    const added = commands.filter(({ fields }) => isKeyCommand(record(fields.command).type));
    if (added.length > 0) this.found = [...this.found, ...added].sort((a, b) => a.seq - b.seq);
  }

  async #fetch(fromSeq: number, toSeq: number): Promise<Landmark[]> {
    const path = `${runPath(this.run)}/entries?type=${TAG}&to_seq=${toSeq}`;
    const rows = await getPages<Fields>(path, 'entries', 'from_seq', fromSeq);
    return rows.map((fields) => ({ seq: number(fields.seq), atUs: number(fields.at_us), tag: TAG, fields }));
  }
}

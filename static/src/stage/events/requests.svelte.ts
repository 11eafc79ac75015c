/** The commands that users gave. They are not key events, so they are collected from the log. */
import { landmarkOf } from '../../history/entry';
import type { Timeline } from '../../history/timeline';
import type { Fields, Landmark, WireEntry } from '../../history/types';
import { isKeyCommand } from '../../model/key_commands';
import { number, record } from '../../model/state';
import { getPages, runPath } from '../../wire/rest';

const TAG = 'command-taken';
/** The server reads every entry to search them, so only this many of the latest are searched. */
const ENTRIES_MAX = 300_000;

/** Tests and Kubernetes clients send these in great numbers. */
const AUTOMATED = /^(record-|invoke-operation|api-request)/;

/** Return whether a command is a read, a write or a change of load. */
export const isRequest = (type: unknown): boolean =>
  isKeyCommand(type) || type === 'set-rate' || type === 'set-requests';

/** Return whether a command or its event is the dashboard's change of a setting, which a Namespace stores. */
export const isSetting = ({ client, kind, verb }: Fields): boolean =>
  client === 'dashboard' && kind === 'Namespace' && verb === 'patch';

/** A command names a message only by its number. Add the message's link from the command's effect. */
function withLink(mark: Landmark, next: WireEntry | undefined): Landmark {
  const command = record(mark.fields.command);
  if (!('message' in command) || next?.[2] !== mark.seq) return mark;
  const { src = '', dst = '' } = landmarkOf(next).fields;
  return { ...mark, fields: { ...mark.fields, command: { ...command, src, dst } } };
}

export class UserRequests {
  /** In the order of the log. */
  commands = $state.raw<readonly Landmark[]>([]);
  /** The reads, writes and changes of load among them. */
  readonly found = $derived(this.commands.filter(({ fields }) => isRequest(record(fields.command).type)));
  #scannedSeq = -1;
  #commandCount = 0;

  constructor(
    private readonly timeline: Pick<Timeline, 'entry' | 'cursorSeq' | 'state'>,
    readonly run: string,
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
      if (entry?.[3][0] === TAG) commands.push(withLink(landmarkOf(entry), this.timeline.entry(seq + 1)));
    }
    // Without a server, the loaded entries are all there is.
    if (commands.length < expected) commands = await this.#fetch(fromSeq, cursorSeq).catch(() => commands);
    const added = commands.filter(
      ({ fields }) =>
        isSetting(record(fields.command)) || !AUTOMATED.test(String(record(fields.command).type)),
    );
    if (added.length > 0) this.commands = [...this.commands, ...added].sort((a, b) => a.seq - b.seq);
  }

  async #fetch(fromSeq: number, toSeq: number): Promise<Landmark[]> {
    const path = `${runPath(this.run)}/entries?type=${TAG}&to_seq=${toSeq}`;
    const rows = await getPages<Fields>(path, 'entries', 'from_seq', fromSeq);
    return rows.map((fields) => ({
      seq: number(fields.seq),
      atUs: number(fields.at_us),
      tag: TAG,
      fields,
    }));
  }
}

const byTimeline = new WeakMap<Timeline, UserRequests>();

/** Return the requests of a timeline, which the Events panel and the stage's stream share. */
export function requestsOf(timeline: Timeline, run: string): UserRequests {
  if (byTimeline.get(timeline)?.run !== run) byTimeline.set(timeline, new UserRequests(timeline, run));
  return byTimeline.get(timeline)!;
}

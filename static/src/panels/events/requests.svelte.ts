/** The reads and writes that users gave as commands, and the outcomes of writes. They are not key events, so they are collected from the log. */
import { landmarkOf } from '../../history/entry';
import type { Timeline } from '../../history/timeline';
import type { Fields, Landmark } from '../../history/types';
import { isKeyCommand } from '../../model/key_commands';
import { keyWrites } from '../../model/entry_label';
import { list, number, record } from '../../model/state';
import { getPages, runPath } from '../../wire/rest';

const TAG = 'command-taken';
/** The server reads every entry to find the commands, so only this many of the latest are searched. */
const ENTRIES_MAX = 300_000;
/** Outcomes are far more frequent, so they are known only for this many entries before the cursor. */
const OUTCOME_ENTRIES = 10_000;
const OUTCOMES_MAX = 500;
const OUTCOME_TAGS = ['value-chosen', 'operation-ended'];

const isOutcome = ({ fields }: Landmark): boolean =>
  fields.status === 'unknown' || keyWrites(list(fields.value)).length > 0;

export class UserRequests {
  /** In the order of the log. */
  found = $state.raw<readonly Landmark[]>([]);
  /** The chosen writes and the unanswered operations shortly before the cursor, in the same order. */
  outcomes = $state.raw<readonly Landmark[]>([]);
  #known = { fromSeq: 0, toSeq: -1 };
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
      if (entry?.[3][0] === TAG) commands.push(landmarkOf(entry));
    }
    // Without a server, the loaded entries are all there is.
    if (commands.length < expected)
      commands = await this.#fetch([TAG], fromSeq, cursorSeq).catch(() => commands);
    const added = commands.filter(({ fields }) => isKeyCommand(record(fields.command).type));
    if (added.length > 0) this.found = [...this.found, ...added].sort((a, b) => a.seq - b.seq);
  }

  /** Read the outcomes up to the cursor. canRequest: ask the server for those in entries that are not loaded. */
  async updateOutcomes(canRequest: boolean): Promise<void> {
    const { cursorSeq } = this.timeline;
    const startSeq = Math.max(0, cursorSeq - OUTCOME_ENTRIES);
    if (cursorSeq < this.#known.fromSeq || startSeq > this.#known.toSeq + 1)
      [this.outcomes, this.#known] = [[], { fromSeq: startSeq, toSeq: startSeq - 1 }];
    const [known, fromSeq] = [this.#known, this.#known.toSeq + 1];
    if (cursorSeq < fromSeq) return;
    known.toSeq = cursorSeq;
    const add = (marks: Landmark[]): void => {
      const added = marks.filter(isOutcome);
      if (added.length === 0 || known !== this.#known) return;
      const all = [...this.outcomes, ...added].sort((a, b) => a.seq - b.seq);
      this.outcomes = all.slice(-OUTCOMES_MAX);
      if (all.length > OUTCOMES_MAX) known.fromSeq = this.outcomes[0]!.seq;
    };
    const loaded: Landmark[] = [];
    let seq = cursorSeq;
    for (let entry; seq >= fromSeq && (entry = this.timeline.entry(seq)); seq--)
      if (OUTCOME_TAGS.includes(entry[3][0])) loaded.push(landmarkOf(entry));
    add(loaded);
    // While the run outpaces the page, the loaded entries have enough to show.
    if (seq >= fromSeq && canRequest && this.outcomes.length === 0)
      add(await this.#fetch(OUTCOME_TAGS, fromSeq, seq).catch(() => []));
  }

  async #fetch(tags: readonly string[], fromSeq: number, toSeq: number): Promise<Landmark[]> {
    const path = `${runPath(this.run)}/entries?type=${tags.join()}&to_seq=${toSeq}`;
    const rows = await getPages<Fields>(path, 'entries', 'from_seq', fromSeq);
    return rows.map((fields) => ({
      seq: number(fields.seq),
      atUs: number(fields.at_us),
      tag: tags.find((tag) => tag === fields.type) ?? TAG,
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

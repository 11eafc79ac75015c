import type { RunTalk, Talk, TalkStep } from '../contract/rest.gen';
import { errorText } from '../wire/request_error';
import { putJson, RequestError, runPath } from '../wire/rest';
import { fetchTalk } from './talk';
import { LIMITS } from './draft';

/** A talk that is being edited. Changes are saved one request at a time, each on the revision that it was made to. */
export class DraftTalk {
  talk: Talk;
  /** The zero-based selected step. */
  at = $state(0);
  /** Further steps that are selected for removal. */
  marked = $state.raw<readonly number[]>([]);
  state = $state<'saved' | 'saving' | 'failed' | 'conflict'>('saved');
  problem = $state('');
  /** The talk's recording. */
  readonly run: string;
  /** The run on screen: the recording, or one that continues it, from which later steps take their events. */
  shownRun: string;
  /** The earliest time for a step. */
  readonly startUs: number;
  #revision: number;
  #stored: Talk | null;
  #saving: Promise<boolean> | undefined;

  constructor(run: string, stored: RunTalk, talk: Talk) {
    [this.run, this.#revision, this.#stored] = [run, stored.revision, stored.talk];
    this.talk = $state.raw(talk);
    this.shownRun = $state(run);
    this.startUs = stored.start_us ?? 0;
  }

  get step(): TalkStep {
    return this.talk.steps[this.at]!;
  }

  change(fields: Partial<Talk>): void {
    this.talk = { ...this.talk, ...fields };
    if (this.state !== 'conflict') void this.save();
  }

  changeStep(fields: Partial<TalkStep>): void {
    const step = { ...this.step, ...fields };
    this.#setSteps(this.talk.steps.with(this.at, step), step);
  }

  toggleHighlight(node: string): void {
    const { highlight } = this.step;
    const toggled = highlight.includes(node)
      ? highlight.filter((other) => other !== node)
      : [...highlight, node];
    this.changeStep({ highlight: toggled.slice(-LIMITS.highlights) });
  }

  add(step: TalkStep): void {
    this.#setSteps([...this.talk.steps, step], step);
  }

  /** Add a step to the selection or take it out. With `range`, select all from the current step to it. */
  mark(index: number, range: boolean): void {
    const [from, to] = [Math.min(index, this.at), Math.max(index, this.at)];
    if (range) this.marked = [...this.talk.steps.keys()].slice(from, to + 1);
    else if (this.marked.includes(index)) this.marked = this.marked.filter((other) => other !== index);
    else this.marked = [...this.marked, index];
  }

  get selected(): TalkStep[] {
    return this.talk.steps.filter((_, index) => index === this.at || this.marked.includes(index));
  }

  removeSelected(): void {
    const { selected } = this;
    const steps = this.talk.steps.filter((step) => !selected.includes(step));
    if (steps.length > 0)
      this.#setSteps(steps, steps[this.talk.steps.indexOf(selected[0]!)] ?? steps.at(-1)!);
  }

  /** Put removed steps back where they were in `before`, which matters for those with the same time. */
  restore(removed: readonly TalkStep[], before: readonly TalkStep[]): void {
    const steps = removed.reduce(
      (all, step) => all.toSpliced(before.indexOf(step), 0, step),
      this.talk.steps,
    );
    this.#setSteps(steps, removed[0]!);
  }

  #setSteps(unsorted: readonly TalkStep[], selected: TalkStep): void {
    const steps = unsorted.toSorted((a, b) => a.at_us - b.at_us);
    [this.at, this.marked] = [steps.indexOf(selected), []];
    this.change({ steps });
  }

  /** Store all changes so far. Return whether that succeeded. */
  save(): Promise<boolean> {
    const putChanges = async () => {
      while (this.talk !== this.#stored) await this.#put(this.talk);
    };
    if (this.#saving === undefined && this.talk === this.#stored) return Promise.resolve(true);
    return (this.#saving ??= this.#attempt(putChanges).finally(() => (this.#saving = undefined)));
  }

  /** Delete the stored talk. A later `save` restores it. */
  async delete(): Promise<boolean> {
    await this.#saving;
    return this.#attempt(() => this.#put(null));
  }

  /** End a conflict by keeping this version or the stored one. */
  async resolve(keep: 'mine' | 'theirs'): Promise<void> {
    const loaded = await this.#attempt(async () => {
      ({ revision: this.#revision, talk: this.#stored } = await fetchTalk(this.run, true));
      if (keep === 'theirs' && this.#stored !== null) [this.at, this.talk] = [0, this.#stored];
    });
    if (loaded && keep === 'mine') await this.save();
  }

  get isDeleted(): boolean {
    return this.#stored === null && this.state === 'saved';
  }

  async #put(talk: Talk | null): Promise<void> {
    const { revision } = await putJson<RunTalk>(`${runPath(this.run)}/talk`, {
      revision: this.#revision,
      talk,
      ...(this.shownRun !== this.run && { continued_in: this.shownRun }),
    });
    [this.#revision, this.#stored] = [revision, talk];
  }

  async #attempt(request: () => Promise<void>): Promise<boolean> {
    this.state = 'saving';
    try {
      await request();
      [this.state, this.problem] = ['saved', ''];
    } catch (error) {
      this.state = error instanceof RequestError && error.code === 'talk-changed' ? 'conflict' : 'failed';
      this.problem = errorText(error);
    }
    return this.state === 'saved';
  }
}

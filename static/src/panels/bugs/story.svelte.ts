import { toNamedEntry } from '../../history/entry';
import type { AppState } from '../../page/app.svelte';
import type { Steps } from '../../page/steps';
import { fetchLandmarks, getPages, runPath } from '../../wire/rest';
import { eventText } from '../../i18n/faults';
import { entryParts } from '../events/scene';
import type { VerdictRow } from '../properties/scene';
import type { Finding } from './api';
import { buildStory, type StoryStep } from './scene';

const PROOF_MAX = 12;

/** Narrates a counterexample: the cursor moves to each step's entry, and the caption describes it. */
class Story implements Steps {
  title = $state('');
  run = $state('');
  commandLine = $state('');
  steps = $state.raw<readonly StoryStep[]>([]);
  index = $state(0);

  get open(): boolean {
    return this.steps.length > 0;
  }

  get current(): StoryStep | undefined {
    return this.steps[this.index];
  }

  /** Start a finding's story. The run created from it must already be open. */
  async start(app: AppState, run: string, title: string, finding: Finding): Promise<void> {
    const [landmarks, verdicts] = await Promise.all([
      fetchLandmarks(run),
      getPages<VerdictRow>(`${runPath(run)}/verdicts`, 'verdicts', 'after'),
    ]);
    const invalid = verdicts.filter((row) => row.verdict === 'invalid').sort((a, b) => a.seq - b.seq);
    const verdict = invalid.find((row) => row.check === finding.verdict.check) ?? invalid[0];
    const proof = await Promise.all(
      (verdict?.proof ?? finding.verdict.entries ?? []).slice(-PROOF_MAX).map((seq) => this.#entry(app, seq)),
    );
    if (app.meta?.run !== run || app.navigating) return;
    this.steps = buildStory({
      finding,
      landmarks,
      verdict,
      proof: proof.flatMap((one) => one ?? []),
      formatLandmark: (mark) => eventText(mark.tag, mark.fields),
    });
    [this.run, this.title, this.commandLine] = [run, title, finding.command_line];
    await this.goToStep(app, 0);
  }

  async #entry(app: AppState, seq: number): Promise<{ seq: number; atUs: number; text: string } | undefined> {
    const entry = await app.timeline.fetchEntry(seq).catch(() => undefined);
    if (entry === undefined) return undefined;
    return {
      seq,
      atUs: entry[1],
      text: entryParts(toNamedEntry(entry))
        .map((part) => part.text)
        .join(''),
    };
  }

  canMove(_: AppState, by: 1 | -1): boolean {
    return this.steps[this.index + by] !== undefined;
  }

  move(app: AppState, by: 1 | -1): void {
    void this.goToStep(app, this.index + by);
  }

  async goToStep(app: AppState, to: number): Promise<void> {
    this.index = Math.max(0, Math.min(this.steps.length - 1, to));
    const { current } = this;
    if (current === undefined) return;
    const { seq, atUs } = current;
    // Midway through an instant the state can be inconsistent: a node may lead before the leadership tally shows it.
    await app.moveTo(seq === null ? { us: atUs } : { seq, wholeInstant: true });
  }

  close(): void {
    this.steps = [];
    this.run = '';
  }
}

export const story = new Story();

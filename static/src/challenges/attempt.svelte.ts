/** The current run's challenge and score. */
import type { ChallengeAttempt, ChallengeModel, RunMeta, ScoreModel } from '../contract/rest.gen';
import type { AppState } from '../page/app.svelte';
import { rememberOwnRun } from '../page/own_runs';
import { hasNavigatedAway } from '../page/visit';
import { getJson, postJson } from '../wire/rest';

const POLL_INTERVAL_MS = 2_000;
const POD_COMMANDS = /-pod$|^(un)?(cordon|taint)-node$|^drain-node$/;

class Attempt {
  challenge = $state.raw<ChallengeModel | null>(null);
  score = $state.raw<ScoreModel | null>(null);
  /** The part of the stage that the challenge is about: the pods, if the player may act on them. */
  topic = $derived(this.challenge === null ? undefined : this.challenge.may.some((command) => POD_COMMANDS.test(command)) ? ('pods' as const) : ('votes' as const));
  #run = '';
  #polledMs = 0;
  #polledSeq = -1;
  #polling = false;
  /** The server has said whether this run is an attempt. */
  #loaded = false;

  /** Return the player's remaining virtual time. */
  remainingUs(nowUs: number): number {
    const { challenge } = this;
    return challenge === null ? 0 : Math.max(0, challenge.begins_us + challenge.lasts_us - Math.max(nowUs, challenge.begins_us));
  }

  /** Refresh the score if the run has changed or advanced. A win pauses the run. Called once per animation frame. */
  async refresh(app: AppState): Promise<void> {
    const run = app.meta?.run ?? '';
    const isNew = run !== this.#run;
    if (isNew) [this.challenge, this.score, this.#run, this.#loaded] = [null, null, run, false];
    // The score cannot change while the run is paused, or once it is final.
    const hasAdvanced = !this.#loaded || (this.score?.state === 'playing' && app.timeline.headSeq !== this.#polledSeq);
    const isDue = isNew || (hasAdvanced && performance.now() - this.#polledMs > POLL_INTERVAL_MS);
    if (run === '' || (this.#polling && !isNew) || !isDue) return;
    this.#polling = true;
    this.#polledMs = performance.now();
    this.#polledSeq = app.timeline.headSeq;
    const response = await getJson<ChallengeAttempt>(`/runs/${encodeURIComponent(run)}/challenge`).catch(() => null);
    this.#polling = false;
    if (response === null || run !== this.#run) return;
    const justWon = this.score?.state === 'playing' && response.score?.state === 'won';
    [this.challenge, this.score, this.#loaded] = [response.challenge, response.score, true];
    if (justWon && app.driver) void app.pace({ playing: false });
  }

  /** Start a challenge in a new run, at the player's turn, or show the error. */
  async start(app: AppState, id: string): Promise<void> {
    const { requested } = app;
    try {
      const { run } = await postJson<RunMeta>(`/challenges/${encodeURIComponent(id)}/open`);
      rememberOwnRun(run);
      if (hasNavigatedAway(app, requested, run)) return;
      history.pushState(null, '', `/r/${encodeURIComponent(run)}`);
      await app.open(run);
    } catch (error) {
      app.toasts.failed(error, () => this.start(app, id));
    }
  }
}

export const attempt = new Attempt();

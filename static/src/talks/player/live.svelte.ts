/** The prepared actions of the live slide on screen. The first one opens a detour, like any other command. */
import type { TalkStep } from '../../contract/rest.gen';
import type { AppState } from '../../page/app.svelte';
import type { Command } from '../../wire/socket';
import { sessionStore } from '../../wire/storage';

/** A reload stays on the detour, so the results outlive the page. */
const RESULTS_KEY = 'synod-live-slide';

type Result = 'done' | 'rejected';

export const actionsOf = (step: TalkStep | undefined): readonly Command[] =>
  (step?.actions ?? []) as readonly Command[];

class LiveSlide {
  /** By the index of the action. */
  results = $state.raw<Readonly<Record<number, Result>>>(JSON.parse(sessionStore.get(RESULTS_KEY) ?? '{}'));
  isSending = $state(false);
  /** The buttons are on screen. Next never performs an action that the viewer cannot see. */
  isOffered = $state(false);
  #visit = 0;

  /** Return the index of the action that the clicker performs, if there is one and it can run. */
  next(app: AppState, step: TalkStep | undefined): number | undefined {
    const index = actionsOf(step).findIndex((_, one) => !this.results[one]);
    return index >= 0 && ((this.isOffered && app.canAct) || this.isSending) ? index : undefined;
  }

  /** Send an action with the viewer's own rights. Call this only for a click or a key. */
  async perform(app: AppState, step: TalkStep, index: number): Promise<void> {
    if (this.isSending) return;
    const visit = this.#visit;
    this.isSending = true;
    try {
      const { ok } = await app.send(actionsOf(step)[index]!, { quiet: true });
      // The clicker goes on after a rejection, and the button can try again.
      if (visit === this.#visit) this.record(index, ok ? 'done' : 'rejected');
    } finally {
      this.isSending = false;
    }
  }

  record(index: number, result: Result): void {
    this.results = { ...this.results, [index]: result };
    sessionStore.set(RESULTS_KEY, JSON.stringify(this.results));
  }

  reset(): void {
    this.#visit++;
    this.results = {};
    sessionStore.remove(RESULTS_KEY);
  }
}

export const liveSlide = new LiveSlide();

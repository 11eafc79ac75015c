/** The write, task or election that this viewer follows. */
import type { AppState } from '../page/app.svelte';

export type Subject =
  | { kind: 'slot'; slot: number; node?: string }
  | { kind: 'pod'; id: string }
  | { kind: 'election'; node: string };

class Following {
  subject = $state.raw<Subject | null>(null);
  /** Whether a step is selected. */
  stepping = $state(false);
  #related = $state.raw<ReadonlySet<string> | null>(null);

  start(_app: AppState, subject: Subject): void {
    this.subject = subject;
  }

  /** Return whether something on the stage is unrelated to the selected step. */
  dims(kind: 'node' | 'message' | 'slot' | 'pod', id: string | number): boolean {
    return this.#related !== null && !this.#related.has(`${kind} ${id}`);
  }
}

export const following = new Following();

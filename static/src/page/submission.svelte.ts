import { onDestroy } from 'svelte';
import type { AppState } from './app.svelte';
import type { Command } from '../wire/socket';
import { errorText } from '../wire/request_error';
import { RequestError } from '../wire/rest';
import { isWorthRetrying } from '../wire/transient';
import { refusalText } from '../i18n';

/**
 * A form's submission state. It allows one request at a time, however often Enter is pressed. Errors appear in the form, or as a toast if
 * the form has been closed.
 */
export class FormSubmission {
  busy = $state(false);
  problem = $state('');
  /** Repeats the submission, if it failed because the server was full or busy. */
  retry = $state.raw<(() => Promise<void>) | undefined>();
  readonly #app: AppState;
  readonly #done: () => void;
  #destroyed = false;

  constructor(app: AppState, done: () => void) {
    this.#app = app;
    this.#done = done;
    onDestroy(() => void (this.#destroyed = true));
  }

  /** Send a command, and finish the form if it is accepted. */
  send(command: Command): Promise<void> {
    return this.run(async () => {
      const response = await this.#app.send(command, { quietRefusal: true });
      if (!response.ok) throw new Error(refusalText(response.refused));
    });
  }

  async run(work: () => Promise<unknown>): Promise<void> {
    if (this.busy) return;
    this.busy = true;
    this.problem = '';
    this.retry = undefined;
    try {
      await work();
      this.#done();
    } catch (error) {
      if (error instanceof RequestError && isWorthRetrying(error)) this.retry = () => this.run(work);
      if (this.#destroyed) this.#app.toasts.failed(error, this.retry);
      else this.problem = errorText(error);
    } finally {
      this.busy = false;
    }
  }
}

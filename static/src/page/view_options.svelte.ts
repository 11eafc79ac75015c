/** Connects the settings that components keep, such as a filter, to the description of the view. */
import { untrack } from 'svelte';
import { SvelteSet } from 'svelte/reactivity';
import type { ViewOptions } from './view';

class SharedOptions {
  /** What a link asks for, until the component that it concerns has been mounted or the viewer opens another run. */
  requested = $state.raw<ViewOptions>({});
  readonly #readers = new SvelteSet<() => ViewOptions>();

  get current(): ViewOptions {
    return Object.assign({}, ...[...this.#readers].map((read) => read()), this.requested);
  }

  /**
   * Share a component's settings while it is mounted. Call this during its initialisation.
   * `read` returns all of them, with "" for a default. `apply` is called if a link names any.
   */
  bind(read: () => ViewOptions, apply: (options: ViewOptions) => void): void {
    $effect.pre(() => {
      untrack(() => this.#readers.add(read));
      return () => this.#readers.delete(read);
    });
    $effect.pre(() => {
      const { requested } = this;
      untrack(() => {
        const own = read();
        const others = Object.entries(requested).filter(([name]) => !(name in own));
        if (others.length === Object.keys(requested).length) return;
        this.requested = Object.fromEntries(others);
        apply(requested);
      });
    });
  }
}

export const viewOptions = new SharedOptions();

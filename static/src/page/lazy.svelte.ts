import type { Component } from 'svelte';
import { track } from '../activity';

// The caller that mounts a component knows its props.
type AnyComponent = Component<any>;

const registry: Lazy[] = [];

/** A component outside the initial bundle. It loads on demand or when the page is idle. */
export class Lazy {
  component = $state.raw<AnyComponent>();
  #loading: Promise<void> | undefined;

  constructor(private load: () => Promise<{ default: AnyComponent }>) {
    registry.push(this);
  }

  /** Load the component. After a failure, the next call retries. */
  ensureLoaded(): Promise<void> {
    this.#loading ??= track('component', this.load()).then(
      (module) => void (this.component = module.default),
      (error: unknown) => {
        this.#loading = undefined;
        throw error;
      },
    );
    return this.#loading;
  }
}

const STYLE_RETRY_MS = 2000;

/** Request a failed style sheet again. Vite links each only once, even if its script is imported again. */
export function retryFailedStyles(): void {
  const retry = ({ target }: Event): void => {
    if (target instanceof HTMLLinkElement && target.rel === 'stylesheet')
      setTimeout(() => target.replaceWith(target.cloneNode()), STYLE_RETRY_MS);
  };
  document.addEventListener('error', retry, true);
}

const idle = (): Promise<unknown> => new Promise((resolve) => (globalThis.requestIdleCallback ?? setTimeout)(resolve));

/** Preload all lazy components in turn, so that they still open if the server becomes unavailable. */
export async function preloadAll(waitForIdle: () => Promise<unknown> = idle): Promise<void> {
  for (const lazy of registry) {
    await waitForIdle();
    await lazy.ensureLoaded().catch(() => undefined);
  }
}

import { act, cleanup, configure, setup } from '@testing-library/svelte';
import { beforeEach, vi } from 'vitest';

// `findBy…` and `vi.waitFor` give up after one second by default, which compiling a lazy component can exceed.
const PATIENCE_MS = 120_000;
configure({ asyncUtilTimeout: PATIENCE_MS });
const waitFor = vi.waitFor;
vi.waitFor = (callback, options = PATIENCE_MS) => waitFor(callback, options);

// Stubs for the browser APIs that the dashboard needs and happy-dom lacks or implements incompletely.
class NoopResizeObserver implements ResizeObserver {
  observe(): void {}
  unobserve(): void {}
  disconnect(): void {}
}

globalThis.ResizeObserver ??= NoopResizeObserver;

globalThis.matchMedia ??= (query: string): MediaQueryList =>
  ({
    matches: false,
    media: query,
    onchange: null,
    addEventListener: () => {},
    removeEventListener: () => {},
    addListener: () => {},
    removeListener: () => {},
    dispatchEvent: () => false,
  }) satisfies MediaQueryList;

// A message that lacks an argument fails the test that formatted it.
const logError = console.error;
console.error = (...values: unknown[]): void => {
  if (String(values[0]).startsWith('Missing message argument')) throw new Error(String(values[0]));
  logError(...values);
};

// Test files share a document, a clock and the shortcuts of mounted components, so reset them for each test.
// The library's own cleanup does not reach every file that shares a worker.
beforeEach(async () => {
  vi.useRealTimers();
  document.body.replaceChildren();
  localStorage.clear();
  await setup();
  return async () => {
    await act();
    cleanup();
  };
});

/** The gallery's pictures: a moment of each built-in demo, saved by `python -m tests.demo_pictures`. */
import type { Theme } from '../page/app.svelte';

const PICTURES = import.meta.glob<string>('./pictures/*.webp', {
  eager: true,
  import: 'default',
});

/** Return the URL of a demo's picture. A user's own demo has none. */
export const pictureOf = (demo: string, theme: Theme): string | undefined =>
  PICTURES[`./pictures/${demo}-${theme}.webp`];

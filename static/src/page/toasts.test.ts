import { expect, it } from 'vitest';
import { Toasts } from './toasts.svelte';

it('keeps the notice of a lost action while later toasts replace each other', () => {
  const toasts = new Toasts();
  toasts.add({ text: 'lost', tone: 'refused', action: true });
  for (const text of 'abc') toasts.error(text);
  expect(toasts.list.map(({ text }) => text)).toEqual(['lost', 'b', 'c']);
});

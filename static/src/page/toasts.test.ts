import { expect, it, onTestFinished } from 'vitest';
import { loadLanguage } from '../i18n';
import { resultText, Toasts } from './toasts.svelte';

it('shortens a long value in the notice of a write', () => {
  const text = resultText({ type: 'put-key', client: 'w1', key: 'x', value: 'a'.repeat(200) });
  expect(text).toBe(`Asked w1 to write x=${'a'.repeat(17)} … aaaaaaa.`);
});

it.each([
  ['en', /^Zone a /],
  ['zh', /^可用区 a /],
] as const)('names an isolated zone in %s', async (language, expected) => {
  onTestFinished(() => loadLanguage('en'));
  await loadLanguage(language);
  expect(resultText({ type: 'partition', groups: [], label: 'zone a' })).toMatch(expected);
});

it('keeps the notice of a lost action while later toasts replace each other', () => {
  const toasts = new Toasts();
  toasts.add({ text: 'lost', tone: 'refused', action: true });
  for (const text of 'abc') toasts.error(text);
  expect(toasts.list.map(({ text }) => text)).toEqual(['lost', 'b', 'c']);
});

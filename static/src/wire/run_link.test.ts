import { expect, it } from 'vitest';
import { decodeRunLink, encodeRunLink } from './run_link';

const file = JSON.stringify({ synod: 1, run: 'abc', name: 'classroom', commands: [{ at_us: 1, command: { type: 'kill-node', node: 's1' } }] }, null, 1);

it('round-trips a run through a link', async () => {
  const link = await encodeRunLink('http://here/', file);
  expect(link).toMatch(/^http:\/\/here\/#synod=[\w-]+$/);
  expect(JSON.parse((await decodeRunLink(new URL(link!).hash))!)).toEqual(JSON.parse(file));
});

it('ignores a URL without a run, and reports a corrupt one', async () => {
  expect(await decodeRunLink('#other')).toBeUndefined();
  await expect(decodeRunLink('#synod=%%%')).rejects.toThrow('This link is incomplete and cannot be read.');
});

it.each([
  [9_000, true],
  [30_000, false],
])('fits %i bytes that do not compress in a link: %s', async (size, fits) => {
  const noise = btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(size))));
  expect((await encodeRunLink('http://here/', JSON.stringify({ noise }))) !== undefined).toBe(fits);
});

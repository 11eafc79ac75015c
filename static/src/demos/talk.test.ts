import { expect, it, vi } from 'vitest';
import { ui } from '../i18n';
import { fetchPlayable } from './talk';

it.each([
  ['demo-trimmed', { talk: {}, trimmed: true }],
  ['demo-outdated', { talk: { outdated: true } }],
] as const)('says why a talk cannot be played: %s', async (message, response) => {
  vi.stubGlobal('fetch', async () => Response.json(response));
  await expect(fetchPlayable('r1')).rejects.toThrow(ui(message, { run: 'r1' }));
});

import { expect, it, vi } from 'vitest';
import { ui } from '../i18n';
import { fetchModel } from './talk';

it.each([
  ['demo-trimmed', { talk: {}, trimmed: true }],
  ['talk-gone', { talk: null }],
] as const)('says why a talk cannot be played: %s', async (message, response) => {
  vi.stubGlobal('fetch', async () => Response.json(response));
  await expect(fetchModel('r1')).rejects.toThrow(ui(message));
});

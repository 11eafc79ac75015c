import { render, screen } from '@testing-library/svelte';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import type { OpeningAnswer } from '../contract/rest.gen';
import { AppState, appContext } from '../page/app.svelte';
import { importer } from '../page/imports.svelte';
import { cancelImport } from '../wire/rest';
import ImportProgress from './ImportProgress.svelte';

vi.mock('../wire/rest', async (original) => ({
  ...(await original<object>()),
  cancelImport: vi.fn(async () => ({})),
}));

const OPENING: OpeningAnswer = {
  opening: 'o1',
  runs: 1,
  state: 'running',
  opened: 0,
  reached_ppm: 0,
  run: '',
  identical: null,
  sentence: '',
  cursor_us: null,
  left_out: {},
  students: 0,
  recorded: false,
  not_reapplied: [],
  omitted_secrets: [],
  truncated_objects: [],
  removed_fields: [],
  warnings: [],
  reports: {},
};

function shown(now: Partial<OpeningAnswer>): void {
  importer.current = { ...OPENING, ...now };
  render(ImportProgress, { context: appContext(new AppState()) });
}

afterEach(() => {
  importer.current = null;
});

it.each([
  ['a saved run', { reached_ppm: 429_999 }, 'Opening the saved run ...', '42 %'],
  ['a database', { runs: 3, opened: 1, reached_ppm: 500_000 }, 'Opening run 2 of 3 ...', '50 %'],
  [
    'a database of which one is left out',
    { runs: 3, opened: 1, left_out: { r1: 'It is damaged.' } },
    'Opening run 3 of 3 ...',
    '0 %',
  ],
])('%s: shows the progress', (_, now, sentence, share) => {
  shown(now);
  expect(screen.getByRole('status').textContent).toContain(sentence);
  expect(screen.getByText(share)).toBeTruthy();
});

it('can be cancelled', async () => {
  shown({});
  await userEvent.click(screen.getByRole('button', { name: 'Cancel' }));
  expect(cancelImport).toHaveBeenCalledWith('o1');
});

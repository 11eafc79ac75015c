import { fireEvent, render, screen } from '@testing-library/svelte';
import { beforeEach, expect, it, vi } from 'vitest';
import ChangeDialog from './ChangeDialog.svelte';

vi.mock('./ClusterChange.svelte', () => ({ default: () => {} }));
vi.mock('../page/repeat', async (original) => ({
  ...(await original<object>()),
  fetchRepeatOptions: async () => ({
    until_us: 9,
    suggestions: [],
    actions: [
      { number: 1, at_us: 1, text: 'send', meaning: 'send', command: { type: 'set-requests', rate: 15 } },
      { number: 2, at_us: 2, text: 'kill s5', meaning: 'kill the leader', command: null },
    ],
  }),
}));

const onchoose = vi.fn();
const click = async (text: string) => fireEvent.click((await screen.findAllByText(text))[0]!);

beforeEach(() => {
  onchoose.mockReset();
  render(ChangeDialog, { question: { run: 'a' }, onchoose, onclose() {} });
});

it('submits only the edited field', async () => {
  await click('Edit');
  await fireEvent.input(screen.getByLabelText('Retries'), { target: { value: '2' } });
  await click('Repeat with this change');
  await vi.waitFor(() => expect(onchoose).toHaveBeenCalledWith({ edit: { 1: { retries: 2 } }, pin: [] }));
});

it('shows why a change was rejected', async () => {
  onchoose.mockRejectedValue(new Error('Too long.'));
  await click('Leave out');
  await screen.findByText('Too long.');
  expect(onchoose).toHaveBeenCalledWith({ remove: [1], pin: [] });
});

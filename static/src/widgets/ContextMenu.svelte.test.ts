import { render, screen } from '@testing-library/svelte';
import userEvent from '@testing-library/user-event';
import { describe, expect, it, vi } from 'vitest';
import { AppState, appContext } from '../page/app.svelte';
import ContextMenu from './ContextMenu.svelte';

function shown() {
  const [remove, cordon, onclose] = [vi.fn(), vi.fn(), vi.fn()];
  const items = [
    { label: 'Cordon', key: 'C', run: cordon },
    { label: 'Remove', run: remove, confirm: () => 'Two pods are lost.' },
  ];
  render(ContextMenu, {
    props: { title: 'c1', items, x: 5, y: 5, onclose },
    context: appContext(new AppState()),
  });
  return { remove, cordon, onclose, item: (name: string | RegExp) => screen.getByRole('menuitem', { name }) };
}

describe('an irreversible action', () => {
  it('needs confirmation: the first click describes the effect, and the second runs it', async () => {
    const { remove, onclose, item } = shown();
    await userEvent.click(item('Remove'));
    expect(remove).not.toHaveBeenCalled();
    expect(screen.getByText('Two pods are lost.')).toBeTruthy();
    await userEvent.click(item('Remove'));
    expect([remove.mock.calls.length, onclose.mock.calls.length]).toEqual([1, 1]);
  });

  it('is not run by a second Enter, because Cancel has the focus', async () => {
    const { remove, onclose, item } = shown();
    item('Remove').focus();
    await userEvent.keyboard('{Enter}{Enter}');
    expect([remove.mock.calls.length, onclose.mock.calls.length]).toEqual([0, 1]);
  });

  it("does not affect the other items' shortcuts", async () => {
    const { cordon, item } = shown();
    await userEvent.click(item('Remove'));
    await userEvent.keyboard('c');
    expect(cordon).not.toHaveBeenCalled();
  });

  it('differs from a reversible action, which runs at once', async () => {
    const { cordon, item } = shown();
    await userEvent.click(item(/^Cordon/));
    expect(cordon).toHaveBeenCalledOnce();
  });
});

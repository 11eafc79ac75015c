import { fireEvent, render, screen } from '@testing-library/svelte';
import { beforeEach, expect, it, vi } from 'vitest';
import { animate } from '../activity';
import { ui } from '../i18n';
import { AppState } from '../page/app.svelte';
import { postJson } from '../wire/rest';
import SideBySide from './SideBySide.svelte';

vi.mock('../activity', async (original) => ({ ...(await original<object>()), animate: vi.fn() }));
vi.mock('../panels/header/Navigation.svelte', () => ({ default: () => {} }));
vi.mock('../dialogs/ShareComparison.svelte', () => ({ default: () => {} }));
vi.mock('../wire/root', async (original) => ({
  ...(await original<object>()),
  routePath: () => '/beside/first/second',
  pageUrl: () => 'about:blank',
}));
vi.mock('../wire/rest', async (original) => ({
  ...(await original<object>()),
  getJson: async (path: string) => {
    if (path.includes('/comparison/')) throw new Error('Too long to repeat.');
    return { same: true, at_us: 0, until_us: 0, sentence: 'No difference.', changed: [], names: ['a', 'b'] };
  },
  postJson: vi.fn(),
}));

/** Play two live runs, which are 0.9 s long, at five times real time. */
beforeEach(async () => {
  vi.mocked(postJson).mockClear();
  const windows = new Map<HTMLIFrameElement, object>();
  vi.spyOn(HTMLIFrameElement.prototype, 'contentWindow', 'get').mockImplementation(function (
    this: HTMLIFrameElement,
  ) {
    if (!windows.has(this)) windows.set(this, { postMessage() {} });
    return windows.get(this) as Window;
  });
  render(SideBySide, { app: new AppState() });
  await screen.findByText('No difference.');
  const data = { us: 0, headUs: 900_000, live: true, spans: [] };
  for (const { contentWindow: source } of document.querySelectorAll('iframe'))
    await fireEvent(window, new MessageEvent('message', { origin: location.origin, source, data }));
  await fireEvent.change(screen.getByRole('combobox'), { target: { value: '5' } });
  await fireEvent.click(screen.getByRole('button', { name: ui('play') }));
});

it('advances the shared clock at the chosen speed', async () => {
  const [animation] = vi.mocked(animate).mock.lastCall!;
  for (const ms of [0, 100]) animation.draw(ms, false);
  await fireEvent.click(screen.getByRole('button', { name: ui('pause') }));
  expect(screen.getByRole('slider').getAttribute('aria-valuetext')).toBe('0.500 s');
});

it('plays both runs at the chosen speed', () => {
  for (const run of ['first', 'second'])
    expect(postJson).toHaveBeenCalledWith(expect.stringContaining(`${run}/pace`), {
      playing: true,
      speed: 5,
    });
});

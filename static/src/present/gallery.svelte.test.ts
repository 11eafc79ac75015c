import { expect, it, vi } from 'vitest';
import { ui } from '../i18n';
import { attributes, click, openPage, shown } from '../page/component.testing';
import { dialogs } from '../page/dialogs.svelte';
import { speaker } from '../talks/player/speaker.svelte';
import Gallery from './Gallery.svelte';
import { playlist } from '../talks/playlist.svelte';
import { demoIdOf } from '../talks/talk';

const demos = ['home', 'other'].map((run) => ({
  id: demoIdOf(run),
  title: run,
  about: 'About',
  subject: 'own',
}));

async function showGallery(listed: typeof demos, viewer = {}) {
  const { app, show } = await openPage();
  vi.spyOn(playlist, 'load').mockResolvedValue();
  vi.spyOn(playlist, 'demos', 'get').mockReturnValue(listed);
  vi.spyOn(playlist, 'queue', 'get').mockReturnValue(listed.slice(1));
  Object.assign(app, viewer);
  await show(Gallery);
}

const [START, LIVE, QUEUE] = ['start', 'live', 'queue'].map((name) => ui(`picker-${name}`));

it.each([
  [0, {}, `[${LIVE}] [Open a file] [Make a talk from this run] ${ui('picker-hint')}`],
  [0, { driver: false }, `[${LIVE}] ${ui('picker-hint')}`],
  [
    2,
    {},
    `[${LIVE}] [Open a file] [Make a talk from this run] [${START}] 1. other [home] About [Play] [${QUEUE}] [Edit] [other] About [Play] [${QUEUE}] [Edit]`,
  ],
  [
    2,
    { loaded: false },
    `[${LIVE}] [Open a file] [${START}: disabled] 1. other [home: disabled] About [other: disabled] About`,
  ],
])('lists %i demos for a viewer with %j', async (count, viewer, text) => {
  await showGallery(demos.slice(0, count), viewer);
  expect(shown('.page-head > :not(h2), main ul')).toBe(text);
});

it('opens a file', async () => {
  await showGallery([]);
  await click(ui('runs-open'));
  expect(dialogs.opened?.name).toBe('open-file');
  dialogs.close();
});

it('plays a demo or the queue, and toggles what is queued', async () => {
  const present = vi.spyOn(speaker, 'present').mockResolvedValue();
  const setQueued = vi.spyOn(playlist, 'setQueued').mockReturnValue();
  await showGallery(demos);
  expect(attributes('.queue', 'aria-pressed')).toEqual(['false', 'true']);
  for (const button of ['home', START!, ...demos.map(({ title }) => ui('picker-queue-demo', { title }))])
    await click(button);
  expect(present.mock.calls.map(([, id]) => id)).toEqual(demos.map(({ id }) => id));
  expect(setQueued.mock.calls).toEqual([
    [demos[0]!.id, true],
    [demos[1]!.id, false],
  ]);
});

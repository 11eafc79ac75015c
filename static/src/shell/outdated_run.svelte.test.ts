import { expect, it, onTestFinished } from 'vitest';
import { emptyKeyframe } from '../history/testing';
import { ui } from '../i18n';
import { branchHere } from '../page/branch';
import { openPage, shown } from '../page/component.testing';
import { dialogs } from '../page/dialogs.svelte';
import type { Access } from '../wire/socket';
import Recording from './Recording.svelte';

it.each([
  [true, 'recording-outdated'],
  [false, 'recording'],
])('says whether an upgrade has made a run read-only: %s', async (outdated, message) => {
  const { app, show } = await openPage();
  app.session.meta = { ...app.meta!, outdated };
  await show(Recording);
  expect(shown('.recording span')).toBe(ui(message));
});

it('becomes a recording when its rebuild fails while it is open', async () => {
  const { app, server } = await openPage();
  const meta = { ...app.meta!, state: 'stored', outdated: true };
  server.emit('reset', { ...emptyKeyframe(), run: 'home', meta });
  expect([app.stored, app.canAct, app.meta!.outdated]).toEqual([true, false, true]);
});

it.each([
  ['student', true, 1, []],
  ['student', true, 2, ['copy']],
  ['student', false, 1, ['copy']],
  ['drive', true, 1, ['copy']],
])(
  'warns a student only of what the banner has not said: %s, outdated: %s, %i warnings',
  async (role, outdated, replay_warnings, warned) => {
    onTestFinished(() => void (dialogs.replayed = []));
    const { app, server } = await openPage({
      'POST /runs/home/branch': { run: 'copy', identical: false, replay_warnings },
    });
    app.session.meta = { ...app.meta!, outdated };
    app.session.access = { role } as Access;
    const opened = branchHere(app);
    await server.frame();
    expect([await opened, dialogs.replayed]).toEqual([true, warned]);
  },
);

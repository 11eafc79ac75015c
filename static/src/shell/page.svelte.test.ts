/** The whole page on a fake server: its links, titles and keys. */
import { fireEvent, screen } from '@testing-library/svelte';
import type { Component } from 'svelte';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { TalkStep } from '../contract/rest.gen';
import { ui } from '../i18n';
import { attributes, click, clickOn, openPage, refusal, shown } from '../page/component.testing';
import { dialogs } from '../page/dialogs.svelte';
import { importer } from '../page/imports.svelte';
import { ownCluster } from '../page/own_cluster.svelte';
import { following } from '../stage/steps/following.svelte';
import { newStep } from '../talks/draft';
import { course } from '../talks/player/course.svelte';
import { pageUrl, setUrl } from '../wire/root';
import type { Access } from '../wire/socket';
import Embed from './Embed.svelte';
import Page from './Page.svelte';

const WAITING = new Promise(() => {});
const UNANSWERED = ['challenges', 'switches', 'questions', 'measurements', 'scenarios', 'runs/home/design'];
const LISTS = {
  'GET /demos': { demos: [], problems: [] },
  'GET /talks': { talks: [] },
  'GET /runs': { runs: [], default: 'home' },
  'GET /run-filters': { menus: [] },
  ...Object.fromEntries(UNANSWERED.map((path) => [`GET /${path}`, WAITING])),
  'POST /designs': WAITING,
};

/** Load the page at an address. */
async function visit(address: string, routes = {}, root: Component<never> = Page) {
  const page = await openPage({ ...LISTS, ...routes }, '');
  // The page is never idle, so it preloads no component.
  vi.stubGlobal('requestIdleCallback', () => {});
  ownCluster.choose('');
  onTestFinished(() => (dialogs.close(), ownCluster.choose('')));
  async function settled(): Promise<void> {
    await page.server.frame();
    await vi.dynamicImportSettled();
    await page.server.frame();
  }
  async function press(key: string): Promise<void> {
    await fireEvent.keyDown(document.body, { key });
    await settled();
  }
  const [path, search] = address.split(/(?=\?)/);
  setUrl(pageUrl(path!, search));
  await page.show(root, { app: page.app });
  await settled();
  return { ...page, settled, press };
}

describe('the header', () => {
  it.each([ui('nav-back'), 'Explore', 'Synod'])('leads back to the first cluster by "%s"', async (name) => {
    const { app, open, settled } = await visit('/r/first');
    expect(shown('header')).not.toContain(ui('nav-back'));
    await open('other');
    await settled();
    expect(screen.getByText(name, { selector: 'a' }).getAttribute('href')).toBe('/r/first');
    await click(name);
    await settled();
    expect([app.meta?.run, location.pathname]).toEqual(['first', '/r/first']);
    expect(shown('header')).not.toContain(ui('nav-back'));
  });

  it('offers a copy of the shared cluster, which is then the viewer’s own', async () => {
    const { app, settled } = await visit('/');
    async function ownerIf(whose: Access['whose']): Promise<string> {
      app.session.access = { role: 'drive', whose, projected: '' } as Access;
      await settled();
      return shown('p [data-ownership]');
    }
    expect(await ownerIf('default')).toBe(ui('owner-shared'));
    screen.getByTitle(ui('design-title')).click();
    (await screen.findByText(ui('owner-action-copy'))).click();
    await settled();
    expect(await ownerIf('anyone')).toBe(ui('owner-you'));
  });

  it.each(['Learn', 'Present', 'Measure', 'Runs'])('opens %s with its title and help', async (name) => {
    const { settled } = await visit('/');
    await click(name);
    await settled();
    expect(document.title).toBe(`${name} - Synod`);
    await clickOn('[data-view-menu]');
    screen.getByText(ui('nav-help')).click();
    await settled();
    expect(shown('dialog')).toContain(ui('key-theme'));
    await fireEvent.popState(window);
    expect(shown('dialog'), 'after Back').toBe('');
  });
});

it('sets the speed by its menu and by keys', async () => {
  const { app, press } = await visit('/');
  const pace = vi.spyOn(app.link.socket!, 'pace').mockReturnValue(WAITING as never);
  await clickOn('.playback .speed');
  await click('0.5×');
  const labels = [shown('.playback .speed')];
  for (const key of ']][') labels.push((await press(key), shown('.playback .speed')));
  expect(labels).toEqual(['[0.5×]', '[1×]', '[2×]', '[1×]']);
  expect(pace.mock.calls.map(([{ speed }]) => speed)).toEqual([0.5, 1, 2, 1]);
});

it('presents the current cluster from the gallery', async () => {
  const { settled } = await visit('/r/first?view=demos');
  await click(ui('picker-live'));
  await settled();
  expect(attributes('.present [data-stage]', 'data-stage')).toHaveLength(1);
  expect(location.pathname + location.search).toMatch(/^\/r\/first\?view=present/);
});

describe('a talk', () => {
  const [SLIDES, EMBED] = ['/?view=present&demo=run.recording-talk', '/embed/recording-talk?step=1'];
  const CAPTION = '.demo .caption';
  const LIVE = { actions: [{ type: 'kill-node', node: 's2' }] };

  /** Return the routes of a talk with the captions 1, 2 and 3. */
  function talk(first: Partial<TalkStep> = {}, fields = {}) {
    const steps = [1, 2, 3].map((at): TalkStep => ({ ...newStep(at * 1e6, String(at)), play_us: 0 }));
    Object.assign(steps[0]!, first);
    const stored = { revision: 1, talk: { title: 'Talk', source: '', speed: 1, steps, ...fields } };
    return { 'GET /runs/recording-talk/talk': stored };
  }

  it('keeps the keys of slides, and no others', async () => {
    const { press } = await visit(SLIDES, talk());
    for (const [key, caption, blank] of [
      ['ArrowRight', '2', 0],
      ['b', '2', 1],
      ['PageDown', '2', 0],
      ['End', '3', 0],
      ['ArrowUp', '2', 0],
      ['.', '2', 1],
      ['Escape', '2', 0],
      ['Home', '1', 0],
      ...[...'12g,', 'f', 'Escape'].map((key) => [key, '1', 0] as const),
    ] as const) {
      await press(key);
      expect(shown(`.present ${CAPTION}`), key).toBe(caption);
      expect(document.querySelectorAll('[data-blank]'), key).toHaveLength(blank);
    }
    await press('?');
    expect(shown('dialog')).toContain(ui('key-lesson-blank'));
    expect(shown('dialog')).not.toContain(ui('key-branch'));
  });

  it('advances by itself until autoplay is switched off', async () => {
    const { settled } = await visit(SLIDES, talk());
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const captions = [];
    for (let clicks = 0; clicks < 2; clicks++) {
      await click('Autoplay');
      vi.advanceTimersByTime(10_000);
      await settled();
      captions.push(shown(CAPTION));
    }
    expect(captions).toEqual(['2', '2']);
  });

  it('leaves the navigation if it cannot be opened', async () => {
    const gone = { 'GET /runs/recording-talk/talk': refusal('run-unknown', 404) };
    const { settled } = await visit(SLIDES, gone);
    expect(shown('[role=alert]')).toContain(ui('talk-gone'));
    expect(shown()).not.toContain(ui('run-loading'));
    await click('Runs');
    await settled();
    expect([document.title, shown('[role=alert]')]).toEqual(['Runs - Synod', '']);
  });

  it.each([
    ['Explore', '/?view=overview&demo=run.recording-talk', Page, ''],
    ['an embed', EMBED, Embed, '1. Kill s2'],
  ])('runs no prepared action in %s, where it has no button', async (_, address, root, listed) => {
    const { app, press } = await visit(address, talk(LIVE), root);
    expect(shown('[data-live-actions] li')).toBe(listed);
    await press('PageDown');
    expect([shown(CAPTION), app.meta?.run]).toEqual(['2', 'recording-talk']);
  });

  it.each([
    [SLIDES, Page],
    [EMBED, Embed],
  ])('does not tell the audience of %s that it may be outdated', async (address, root) => {
    await visit(address, talk({ changed: ['pods'] }, { outdated: true }), root);
    expect(shown(CAPTION)).toBe('1');
    for (const warning of [ui('demo-outdated'), ui('talk-changed', { parts: '|' }).split('|')[0]!.trim()])
      expect(shown()).not.toContain(warning);
  });

  it.each([
    ['the next slide', () => fireEvent.keyDown(document.body, { key: 'PageDown' })],
    ['full screen', () => fireEvent(document, new Event('fullscreenchange'))],
  ])('says that its file was replayed, until %s', async (_, begin) => {
    const { open, settled } = await visit('/', talk({ changed: ['pods'] }));
    importer.wholeRun = 'recording-talk';
    await open('recording-talk');
    await settled();
    expect(shown('.present')).toContain(ui('talk-replayed'));
    await begin();
    await settled();
    expect(shown()).not.toContain(ui('talk-replayed'));
  });

  it('shows nothing that was followed before', async () => {
    const story = { state: 'finished', algorithm: 'raft', subject: {}, steps: [] };
    const routes = { ...talk(), 'GET /runs/recording-talk/follow?request=1': story };
    const { app, settled } = await visit('/r/recording-talk?view=present', routes);
    following.start(app, { kind: 'request', id: 1 });
    await settled();
    expect(shown('[data-follow]')).not.toBe('');
    await course.start(app, 'demo:run.recording-talk');
    await settled();
    expect([shown(CAPTION), shown('[data-follow]')]).toEqual(['1', '']);
  });
});

import { fireEvent, screen } from '@testing-library/svelte';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Talk } from '../contract/rest.gen';
import { newStep } from './draft';
import { editor } from './editor.svelte';
import { ui } from '../i18n';
import { click, openPage, refusal, settle, shown } from '../page/component.testing';
import { course } from './player/course.svelte';
import { speaker } from './player/speaker.svelte';
import CaptionBand from './CaptionBand.svelte';
import DemoBand from './player/DemoBand.svelte';
import LiveCaption from './LiveCaption.svelte';
import Narration from '../present/Narration.svelte';
import NotesSync from './player/NotesSync.svelte';
import NotesWindow from '../present/NotesWindow.svelte';
import { deck } from './deck.svelte';
import { modelOf } from './talk';

const talk = { title: 'Failover', source: '', speed: 1, steps: [newStep(1e6, 'One'), newStep(3e6, 'Two')] };
const view = {
  title: 'Failover',
  step: 1,
  steps: 2,
  caption: 'One',
  notes: '',
  next: 'Two',
  notice: '',
  slides: talk.steps,
  moments: {},
};

function stubChannel() {
  const channel = { postMessage: vi.fn(), close: vi.fn(), onmessage: vi.fn() };
  vi.stubGlobal('BroadcastChannel', function () {
    return channel;
  });
  return channel;
}

function stubDemo(at: number, phase: ReturnType<typeof course.phase>, shownTalk: Talk = talk) {
  vi.spyOn(course, 'lesson', 'get').mockReturnValue(modelOf(talk, 'home'));
  vi.spyOn(course, 'talk', 'get').mockReturnValue(shownTalk);
  vi.spyOn(course, 'at', 'get').mockReturnValue(at);
  vi.spyOn(course, 'phase').mockReturnValue(phase);
  vi.spyOn(course, 'canMove').mockReturnValue(true);
  return vi.spyOn(course, 'move').mockReturnValue();
}

describe('the caption', () => {
  it.each([
    ['', 'Raft Vote'],
    ['Figure 8', 'Raft Vote Source: Figure 8'],
  ])('credits the source "%s"', async (source, text) => {
    await (await openPage()).show(CaptionBand, { title: 'Raft', caption: 'Vote', source });
    expect(shown()).toBe(text);
  });

  it('shows what an API client says', async () => {
    const { server, show } = await openPage();
    server.emit('caption', { run: 'home', title: 'Raft', text: 'Vote' });
    await show(LiveCaption);
    expect(shown()).toBe('Raft Vote');
  });

  it.each([
    [
      'step',
      true,
      true,
      'Step 2 of 2 1. One 2. Two [Autoplay] [Speaker notes] [Edit] [Exit] [Back] [Next] Two',
    ],
    ['step', false, true, 'Step 2 of 2 1. One 2. Two [Autoplay] [Exit] [Back] [Next] Two'],
    ['step', true, false, 'Step 2 of 2 Two'],
    ['elsewhere', true, false, `Step 2 of 2 ${ui('lesson-other-moment')}`],
    [
      'branch',
      false,
      true,
      `Detour from step 2 [Autoplay] [Exit] [${ui('lesson-return', { step: 2 })}] ${ui('lesson-other-moment')}`,
    ],
  ] as const)(
    'of a recorded demo shows the phase %s (driver: %s, controls: %s)',
    async (phase, driver, controls, text) => {
      const { app, show } = await openPage();
      stubDemo(1, phase);
      app.driver = driver;
      await show(DemoBand, { controls });
      expect(shown()).toBe(`Failover ${text}`);
    },
  );

  it('steps, edits and exits a recorded demo, and reports a blocked notes window', async () => {
    const { show, toasts } = await openPage();
    const spies = [
      stubDemo(1, 'step'),
      vi.spyOn(editor, 'edit').mockResolvedValue(),
      vi.spyOn(speaker, 'exit').mockResolvedValue(),
    ];
    vi.stubGlobal('open', () => null);
    await show(DemoBand);
    for (const button of ['Back', 'Next', 'Edit', 'Exit', 'Speaker notes']) await click(button);
    expect(spies.map(({ mock }) => mock.calls.map((call) => call.slice(1)))).toEqual([
      [[-1], [1]],
      [['demo:run.home', 1, false]],
      [[]],
    ]);
    expect(toasts()).toEqual([ui('demo-notes-blocked')]);
  });

  it.each([
    ['done', 'Raft Vote'],
    ['refused', 'Raft Vote Notice'],
  ] as const)('is followed only by errors: %s', async (tone, text) => {
    const { app, show } = await openPage();
    app.session.caption = { title: 'Raft', text: 'Vote' };
    app.toasts.add({ text: 'Notice', tone });
    await show(Narration);
    expect(shown()).toBe(text);
  });
});

describe('speaker notes', () => {
  const stored = {
    talk: { ...talk, steps: talk.steps.map((step) => ({ ...step, notes: `On ${step.caption}` })) },
  };

  it.each([
    ['the first step', 0, 'step', stored, { notes: 'On One' }],
    [
      'the last step',
      1,
      'step',
      stored,
      {
        step: 2,
        caption: 'Two',
        notes: 'On Two',
        next: 'This is the end of the talk.',
        slides: talk.steps.slice(1),
      },
    ],
    ['a detour', 0, 'branch', stored, { notes: 'On One', notice: ui('demo-notes-away') }],
    [
      'a changed demo',
      0,
      'step',
      { talk: { steps: stored.talk.steps.slice(1) } },
      { notice: expect.stringContaining('changed') },
    ],
    ['a refusal', 0, 'step', refusal('forbidden', 403), { notice: 'Refused.' }],
  ] as const)('are sent for %s', async (_, at, phase, response, expected) => {
    const { show } = await openPage({ 'GET /runs/home/talk?notes=true': response });
    const [channel, move] = [stubChannel(), stubDemo(at, phase)];
    await show(NotesSync);
    expect(channel.postMessage).toHaveBeenLastCalledWith({ ...view, ...expected });
    channel.postMessage.mockClear();
    for (const data of ['view', 'back']) channel.onmessage({ data });
    expect(channel.postMessage).toHaveBeenCalledOnce();
    expect(move.mock.calls.map(([, by]) => by)).toEqual([-1]);
  });

  it('warn of a slide that a replay has changed', async () => {
    const { show } = await openPage({ 'GET /runs/home/talk?notes=true': stored });
    const channel = stubChannel();
    stubDemo(0, 'step', { ...talk, steps: talk.steps.map((step) => ({ ...step, changed: ['pods'] })) });
    await show(NotesSync);
    expect(channel.postMessage.mock.lastCall![0].notice).toBe(ui('talk-changed', { parts: 'pods' }));
  });

  async function showWindow(data: object | null) {
    const { title, documentElement: root } = document;
    const {
      lang,
      dataset: { theme },
    } = root;
    onTestFinished(() => {
      [document.title, root.lang] = [title, lang];
      if (theme === undefined) delete root.dataset.theme;
      else root.dataset.theme = theme;
    });
    root.lang = 'en';
    const channel = stubChannel();
    const { app, show } = await openPage();
    await show(NotesWindow, { app });
    channel.onmessage({ data });
    await settle();
    return channel;
  }

  it.each([
    [null, 'Speaker notes Play a talk in the main window to see its notes here.'],
    [view, 'Failover Step 1 of 2 One Coming next Two This step has no notes. [Back] [Next]'],
    [
      { ...view, notes: 'Ask', notice: 'Away' },
      'Failover Step 1 of 2 One Coming next Two Away Ask [Back] [Next]',
    ],
  ])('show %j', async (data, text) => {
    await showWindow(data);
    expect(shown('h1, main > :not(header)')).toBe(text);
  });

  it('pass on the buttons and the clicker', async () => {
    const channel = await showWindow(view);
    await click('Back');
    await click('Next');
    for (const key of ['PageDown', 'ArrowRight', ' ', 'x', 'PageUp', 'ArrowLeft', 'Home', 'End', '.', 'B'])
      await fireEvent.keyDown(window, { key });
    await fireEvent.keyDown(window, { key: ' ', shiftKey: true });
    await fireEvent.keyDown(screen.getByText('Next'), { key: ' ' });
    expect(channel.postMessage.mock.calls.join(' ')).toBe(
      'view back next next next next back back first last blank blank back',
    );
  });

  it('keep the timer across a reload until it is reset', async () => {
    vi.spyOn(Date, 'now').mockReturnValue(66_000);
    sessionStorage.setItem('synod-talk-start', '1000');
    await showWindow(view);
    expect(shown('[role=timer]')).toBe('1:05');
    await click('Reset timer');
    expect(shown('[role=timer]')).toBe('0:00');
  });
});

it('moves the surrounding slides only while they show the demo', () => {
  const [slides, listen] = [{ postMessage: vi.fn(), focus() {} }, vi.fn()];
  vi.stubGlobal('parent', slides);
  vi.stubGlobal('addEventListener', listen);
  deck.listen();
  for (const [source, data, by] of [
    [{}, 'slide:start', 1],
    [slides, 'slide:start', 1],
    [slides, 'other', -1],
    [slides, 'slide:stop', 1],
  ] as const) {
    listen.mock.calls[0]![1]({ source, data });
    deck.move(by);
  }
  expect(slides.postMessage.mock.calls.map(([text]) => JSON.parse(text).method)).toEqual(['next', 'prev']);
});

import { cleanup, fireEvent, screen } from '@testing-library/svelte';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { newStep } from '../talks/draft';
import { canMakeDemo, editor } from '../talks/editor.svelte';
import { formatMessage } from '../i18n';
import { click, deferred, fill, openPage, refusal, settle, shown } from '../page/component.testing';
import { dialogs } from '../page/dialogs.svelte';
import { keys } from '../page/keys.svelte';
import { speaker } from '../talks/player/speaker.svelte';
import DemoEditor from './DemoEditor.svelte';
import { readImage } from './image_file';

vi.mock('../talks/draft', async (original) => ({
  ...(await original<object>()),
  draftTalk: vi.fn(async () => talk),
}));

const [READ, SAVE, CREATE] = [
  'GET /runs/home/talk?notes=true',
  'PUT /runs/home/talk',
  'POST /runs/home/talks',
];
const talk = { title: 'Failover', source: '', speed: 1, steps: [newStep(1e6, 'One'), newStep(3e6, 'Two')] };
const RESPONSES: Record<string, object> = {
  [READ]: { revision: 0, talk: null },
  [SAVE]: { revision: 2 },
  [CREATE]: { revision: 1, talk, recording: 'made', continued_in: 'home' },
};

/** Scrolls each thumbnail into view or out of it. */
let scrolls: ((isIntersecting: boolean) => void)[];

beforeEach(() => {
  scrolls = [];
  vi.stubGlobal('IntersectionObserver', function (notify: (entries: object[]) => void) {
    return { observe: () => scrolls.push((isIntersecting) => notify([{ isIntersecting }])), disconnect() {} };
  });
});

afterEach(async () => {
  // Leaving the editor saves the draft. If that failed, it would be retried during a later test.
  cleanup();
  await settle();
  editor.close();
});

const slides = (names: string) => ({
  steps: [...names].map((name, index) => newStep((index + 1) * 5e5, name)),
});
const option = (index: number): HTMLElement => screen.getAllByRole('option')[index]!;

async function edit(fields = {}, step = 0) {
  const page = await openPage({
    ...RESPONSES,
    [READ]: { revision: 1, recording: 'home', talk: { ...talk, ...fields } },
  });
  void editor.edit(page.app, 'demo:run.home', step);
  await page.server.frame();
  const draft = editor.draftOn(page.app)!;
  return { ...page, draft, captions: () => draft.talk.steps.map(({ caption }) => caption) };
}

describe('opening the editor', () => {
  it.each([
    [{}, true],
    [{ loaded: false }, false],
    [{ driver: false }, false],
    [{ embedded: true }, false],
    [{ connection: 'lost' }, false],
    [{ onLessonRecording: true }, false],
  ])('is offered with %j: %s', async (state, expected) => {
    expect(canMakeDemo(Object.assign((await openPage()).app, state))).toBe(expected);
  });

  it.each([
    [0, 1e6],
    [9, 3e6],
  ])('opens at step %i or the last one, and saves nothing', async (step, us) => {
    const { app, writes } = await edit({}, step);
    expect([app.nowUs, writes]).toEqual([us, []]);
  });

  it('makes one talk on a double click, and edits it on its source, which plays on', async () => {
    const { app, server, writes } = await openPage({ ...RESPONSES, 'PUT /runs/made/talk': { revision: 2 } });
    void [editor.open(app), editor.open(app)];
    await server.frame();
    editor.draftOn(app)!.setMoment(4e6);
    await editor.draftOn(app)!.save();
    expect(writes).toMatchObject([
      [CREATE, { talk }],
      ['PUT /runs/made/talk', { continued_in: 'home' }],
    ]);
    expect(server.requests).not.toContainEqual(expect.stringMatching(/^pace /));
  });

  it('stays on the run that the user opened meanwhile', async () => {
    const late = deferred();
    const { app, server, open } = await openPage({ [CREATE]: late.promise });
    void editor.open(app);
    await settle();
    await open('other');
    late.resolve(RESPONSES[CREATE]);
    await server.frame();
    expect([app.meta?.run, editor.draftOn(app)]).toEqual(['other', undefined]);
  });

  it('extends the timeline once the new branch has been rebuilt', async () => {
    const { app, server, routes, draft, toasts } = await edit();
    const branch = `home~${app.timeline.headSeq}`;
    const responses = [refusal('run-not-ready')];
    routes[`POST /runs/${branch}/pace`] = () => responses.pop() ?? {};
    void editor.extend(app, draft);
    await vi.waitUntil(async () => (await server.frame(), !editor.busy), 10_000);
    expect([draft.shownRun, toasts()]).toEqual([branch, []]);
  });

  it('reports a refusal', async () => {
    const { app, toasts } = await openPage({ [CREATE]: refusal() });
    await editor.open(app);
    expect([toasts(), editor.draftOn(app)]).toEqual([['Refused.'], undefined]);
  });

  it('keeps unsaved changes, and shows them only on their run', async () => {
    const { app, server, routes, draft, open } = await edit();
    routes[SAVE] = refusal();
    draft.change({ title: 'Mine' });
    void editor.edit(app, 'demo:run.home');
    await server.frame();
    expect(editor.draftOn(app)?.talk.title).toBe('Mine');
    await open('other');
    expect(editor.draftOn(app)).toBeUndefined();
  });

  it.each([
    ['home', 1],
    ['other', 0],
  ])('after a reload, restores the editor of %s %i times', async (run, times) => {
    const open = vi.spyOn(editor, 'edit').mockResolvedValue();
    sessionStorage.setItem('synod-edited-demo', `${run} made`);
    editor.restore((await openPage()).app);
    expect(open).toHaveBeenCalledTimes(times);
  });
});

describe('the editor', () => {
  it('adds, duplicates, moves and deletes slides, and undoes each', async () => {
    const { app, server, show, captions } = await edit();
    await show(DemoEditor);
    const edits = [
      [['Duplicate'], 'One,One,Two'],
      [['Move', 'Move to the end'], 'One,Two,One'],
      [['Move', 'Move earlier', 'Delete'], 'One,Two'],
      [['Add a slide', 'This moment of the run (3.0 s)'], 'One,Two,'],
      [['Undo', 'Undo', 'Undo'], 'One,Two,One'],
      [['Redo'], 'One,One,Two'],
    ] as const;
    for (const [buttons, order] of edits) {
      for (const button of buttons) await click(button);
      expect(captions().join()).toBe(order);
    }
    keys.handle(new KeyboardEvent('keydown', { key: 'PageDown' }));
    await server.frame();
    expect([app.draftStep?.caption, app.nowUs]).toEqual(['Two', 3e6]);
  });

  it.each([
    [[{ key: 'ArrowDown', altKey: true }], 'acbd', 'Moved. Slide 3 of 4.'],
    [[{ key: 'Home', ctrlKey: true }], 'bacd', 'Moved. Slide 1 of 4.'],
    [[{ key: 'ArrowDown', shiftKey: true }, { key: 'Delete' }], 'ad', 'Deleted 2 slides. Slide 2 of 2.'],
    [[{ key: 'End' }, { key: 'd', metaKey: true }], 'abcdd', 'Duplicated. Slide 5 of 5.'],
    [[{ key: 'Delete' }, { key: 'z', ctrlKey: true }], 'abcd', 'Undone. Slide 2 of 4.'],
    [
      [{ key: 'Delete' }, { key: 'z', metaKey: true }, { key: 'y', ctrlKey: true }],
      'acd',
      'Redone. Slide 2 of 3.',
    ],
  ])('follows the keys %j in the list', async (pressed, order, announcement) => {
    const { draft, show, captions } = await edit(slides('abcd'), 1);
    await show(DemoEditor);
    option(1).focus();
    for (const key of pressed) await fireEvent.keyDown(document.activeElement!, key).then(settle);
    expect([captions().join(''), shown('main > [role=status]')]).toEqual([order, announcement]);
    expect(document.activeElement).toBe(option(draft.at));
  });

  it('deletes several slides at once', async () => {
    const { show, captions } = await edit(slides('abcde'));
    await show(DemoEditor);
    await fireEvent.click(option(1), { shiftKey: true });
    await fireEvent.click(option(3), { ctrlKey: true });
    await click('Delete 3 slides');
    expect(captions()).toEqual([...'ce']);
  });

  it('saves what was just typed before it presents', async () => {
    vi.spyOn(speaker, 'present').mockResolvedValue();
    const { show, writes } = await edit();
    await show(DemoEditor);
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    await click('Add a slide');
    await click('Text, code, a formula or a picture');
    expect(document.activeElement).toBe(screen.getByLabelText('Heading'));
    await fill('Heading', 'An\nagenda');
    await fill('Text', '- one\n- two');
    await click('Present');
    const added = { text_only: true, at_us: 1e6, heading: 'An agenda', caption: '- one\n- two' };
    expect(writes).toMatchObject([[SAVE, { talk: { steps: [{}, added, {}] } }]]);
  });

  it("shows the audience's slide while it is shared, at the step that a video has reached", async () => {
    const { app, draft, show } = await edit();
    await show(DemoEditor);
    await click('Share');
    app.draftStep = draft.talk.steps[1];
    await settle();
    expect([shown('.stage .words'), document.querySelector('.stage textarea')]).toEqual(['Two', null]);
    dialogs.close();
  });

  it('loads and draws a thumbnail only while it is visible, without moving the cursor', async () => {
    const { app, server, show } = await edit();
    await show(DemoEditor);
    const drawn = () => [0, 1].map((index) => option(index).querySelector('.parts') !== null);
    for (const isVisible of [false, true, false]) {
      scrolls[1]!(isVisible);
      await server.frame();
      expect([drawn(), app.nowUs]).toEqual([[false, isVisible], 1e6]);
    }
  });

  it.each([
    [4e6, 'The draft says at 4.0 s: “Later” [Use this caption]', 'Use this caption', [4e6, 'Later']],
    [1e6, '[Move back]', 'Move back', [3e6, 'Two']],
    [1e6, '[Move back]', 'Dismiss', [3.1e6, 'Two']],
  ])(
    'after the timeline moves a slide, with a drafted step at %i us, shows "%s"',
    async (us, offer, button, result) => {
      const { draft, routes, server, show } = await edit({}, 1);
      routes['GET /runs/home/draft'] = { talk: { steps: [newStep(us, 'Later')] } };
      await show(DemoEditor);
      await fireEvent.keyDown(screen.getByRole('slider'), { key: 'ArrowRight' });
      await server.frame();
      expect(shown('.offer')).toBe(`This caption was written for 3.0 s. ${offer} [Dismiss]`);
      await click(button);
      expect([draft.step.at_us, draft.step.caption]).toEqual(result);
      expect([shown('.offer'), draft.talk.steps[0]]).toEqual(['', talk.steps[0]]);
    },
  );

  it.each([
    ['talk-changed', 'Load the other version', 'Failover'],
    ['talk-changed', 'Replace it with mine', 'Mine'],
    ['disk-full', 'Retry', 'Mine'],
    ['disk-full', 'Discard my changes', undefined],
  ])('stays open after the error %s until "%s"', async (code, button, title) => {
    const { app, routes, show } = await edit();
    await show(DemoEditor);
    routes[SAVE] = refusal(code);
    await fill('Title', 'Mine');
    await click('Talks');
    await click('Present');
    expect(shown('header .state, .problem > p')).toBe('Not saved Refused.');
    routes[SAVE] = RESPONSES[SAVE];
    await click(button);
    expect(editor.draftOn(app)?.talk.title).toBe(title);
    if (title) expect(shown('header .state, .problem')).toBe('Saved');
  });

  it.each([
    ['Back to the cluster', [], false],
    ['Present', [], false],
    ['Delete talk', [{ talk: null }], false],
    ['The captions are correct', [{ talk: { outdated: false } }], true],
  ])('on "%s" saves %j', async (button, saved, staysOpen) => {
    const present = vi.spyOn(speaker, 'present').mockResolvedValue();
    const { app, show, writes } = await edit({ outdated: true });
    await show(DemoEditor);
    await click('More');
    await click(button);
    await editor.draftOn(app)?.save();
    expect(writes.map(([, body]) => body)).toMatchObject(saved);
    expect(editor.draftOn(app) !== undefined).toBe(staysOpen);
    expect(present).toHaveBeenCalledTimes(button === 'Present' ? 1 : 0);
  });

  it('flags a changed step until its caption is confirmed', async () => {
    const { show } = await edit({ steps: [talk.steps[0], { ...talk.steps[1], changed: ['pods'] }] }, 1);
    await show(DemoEditor);
    expect(shown('.problem > p')).toMatch(/^Slides to review: 2\..*: pods\.$/);
    await click('This caption is correct');
    expect(shown('.problem')).toBe('');
  });

  it.each([
    ['a.gif', 'image/gif', 1, 'image-type'],
    ['large.png', 'image/png', 20_000_001, 'image-large'],
  ])('rejects the picture %s without reading it', async (name, type, size, code) => {
    vi.stubGlobal('createImageBitmap', () => expect.unreachable());
    const error = formatMessage('slide', code, { name, most: 20 });
    await expect(readImage({ name, type, size } as File)).rejects.toThrow(error);
  });

  it('changes each field of the selected step only', async () => {
    const { draft, show } = await edit(
      { steps: [talk.steps[0], { ...talk.steps[1], highlight: ['s1', 's2'] }] },
      1,
    );
    await show(DemoEditor);
    await fill('Caption', 'Crash');
    await fill(/notes/, 'Ask');
    for (const button of ['Highlight: s1 and s2', 's1', 'Play the last 2 s', 'Play the last 5 s'])
      await click(button);
    await click(screen.getByText(/^Show: /).textContent!);
    await click('Consensus');
    await click('Chapter');
    await fill('Chapter name', 'Faults');
    const changed = {
      caption: 'Crash',
      notes: 'Ask',
      highlight: ['s2'],
      emphasis: 'consensus',
      play_us: 5e6,
      format: 'markdown',
    };
    expect(draft.talk.steps).toEqual([talk.steps[0], { at_us: 3e6, chapter: 'Faults', ...changed }]);
    await fireEvent.click(option(0));
    expect(shown('.tools > button:disabled')).toBe('[Jump to the moment: disabled]');
  });
});

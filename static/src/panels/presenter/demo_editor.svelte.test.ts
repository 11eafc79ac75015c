import { fireEvent, screen } from '@testing-library/svelte';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { newStep } from '../../demos/draft';
import { canMakeDemo, editor } from '../../demos/editor.svelte';
import {
  attributes,
  choose,
  click,
  deferred,
  fill,
  openPage,
  refusal,
  settle,
  shown,
} from '../../page/component.testing';
import { keys } from '../../page/keys.svelte';
import { speaker } from '../../lessons/speaker.svelte';
import DemoEditor from './DemoEditor.svelte';
import StepForm from './StepForm.svelte';
import StepPins from './StepPins.svelte';
import { stubSize } from '../../page/testing';

vi.mock('../../demos/draft', async (original) => ({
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

afterEach(() => editor.close());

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

  it('makes one talk on a double click, and edits it on its paused source', async () => {
    const { app, server, writes } = await openPage({ ...RESPONSES, 'PUT /runs/made/talk': { revision: 2 } });
    void [editor.open(app), editor.open(app)];
    await server.frame();
    editor.draftOn(app)!.changeStep({ at_us: 4e6 });
    await settle();
    expect(writes).toMatchObject([
      [CREATE, { talk }],
      ['PUT /runs/made/talk', { continued_in: 'home' }],
    ]);
    expect(server.requests).toContainEqual(expect.stringMatching(/^pace .* false$/));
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
  it('adds, moves, removes and restores steps', async () => {
    const { app, server, show, captions } = await edit();
    await show(DemoEditor);
    expect(shown('.editor > header')).toBe('Edit talk Saved [Delete talk] [Done] [Share] [Present]');
    expect(shown('.timeline > .buttons')).toBe(
      '[Add a step at 1.0 s] [Move step 1 here: disabled] [Remove step 1] [Extend the timeline]',
    );
    await click('Remove step 1');
    expect(shown('.timeline > .buttons')).toBe(
      '[Add a step at 3.0 s] [Move step 1 here: disabled] [Remove step 1: disabled] [Extend the timeline]',
    );
    await app.toasts.undo();
    expect(captions()).toEqual(['One', 'Two']);
    void app.moveTo({ us: 4e6 });
    await server.frame();
    await click('Move step 1 here');
    await click('Add a step at 4.0 s');
    expect(captions()).toEqual(['Two', 'One', '']);
    for (const key of ['PageDown', 'PageUp']) keys.handle(new KeyboardEvent('keydown', { key }));
    await server.frame();
    expect(app.draftStep?.caption).toBe('One');
  });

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
    await click('Done');
    await click('Present');
    expect(shown('header > .state, .fields .problem > p')).toBe('Not saved Refused.');
    routes[SAVE] = RESPONSES[SAVE];
    await click(button);
    expect(editor.draftOn(app)?.talk.title).toBe(title);
    if (title) expect(shown('header > .state, .fields .problem')).toBe('Saved');
  });

  it.each([
    ['Done', [], false],
    ['Present', [], false],
    ['Delete talk', [{ talk: null }], false],
    ['The captions are correct', [{ talk: { outdated: false } }], true],
  ])('on "%s" saves %j', async (button, saved, staysOpen) => {
    const present = vi.spyOn(speaker, 'present').mockResolvedValue();
    const { app, show, writes } = await edit({ outdated: true });
    await show(DemoEditor);
    await click(button);
    expect(writes.map(([, body]) => body)).toMatchObject(saved);
    expect(editor.draftOn(app) !== undefined).toBe(staysOpen);
    expect(present).toHaveBeenCalledTimes(button === 'Present' ? 1 : 0);
  });

  it('flags a changed step until its caption is confirmed', async () => {
    const { show } = await edit({ steps: [talk.steps[0], { ...talk.steps[1], changed: ['pods'] }] }, 1);
    await show(DemoEditor);
    expect(shown('.problem > p')).toMatch(/^Steps to review: 2\..*: pods\.$/);
    await click('This caption is correct');
    expect(shown('.problem, button.changed')).toBe('');
  });

  it('changes each field of the selected step only', async () => {
    const { draft, show } = await edit(
      { steps: [talk.steps[0], { ...talk.steps[1], highlight: ['s1', 's2'] }] },
      1,
    );
    await show(StepForm, { draft });
    await fill(/Caption/, 'Crash');
    await fill(/notes/, 'Ask');
    for (const option of ['s1 ✓', 'Consensus', 'Play the last 5 s']) await choose(option);
    expect(shown('.text > span')).toBe('Caption of step 2 5 / 300 Speaker notes 3 / 4000');
    expect(draft.talk.steps).toEqual([
      talk.steps[0],
      { at_us: 3e6, caption: 'Crash', notes: 'Ask', highlight: ['s2'], emphasis: 'consensus', play_us: 5e6 },
    ]);
    expect(shown('select[disabled]')).toBe('');
    draft.at = 0;
    await settle();
    expect(shown('select[disabled]')).toBe(
      'Jump to the step Play the last 2 s Play the last 5 s Play the last 15 s Play from the previous step',
    );
  });

  // The track shows 5 s in 1200 px.
  it.each([
    [0, 4, 1],
    [0, 240, 2],
    [0, -999, 0],
    [0, 9999, 5],
    [2, 240, 1],
  ])('drags a pin with button %i by %i px to %i s', async (button, by, atS) => {
    stubSize();
    const { draft, show } = await edit();
    await show(StepPins, { draft, onselect: vi.fn() });
    const pin = Object.assign(screen.getByLabelText('Step 1 of 2'), { setPointerCapture() {} });
    await fireEvent.pointerDown(pin, { button, clientX: 240 });
    await fireEvent.pointerMove(pin, { clientX: 240 + by });
    await fireEvent.lostPointerCapture(pin);
    await settle();
    expect(draft.step.at_us / 1e6).toBeCloseTo(atS);
    expect(attributes('[aria-current=step]', 'title')).toEqual(['One']);
  });
});

it('removes several steps at once, and restores their order', async () => {
  const { app, show, captions } = await edit({ steps: [...'abcde'].map((name) => newStep(1e6, name)) });
  await show(DemoEditor);
  await fireEvent.click(screen.getByLabelText('Step 2 of 5'), { shiftKey: true });
  await fireEvent.click(screen.getByLabelText('Step 4 of 5'), { ctrlKey: true });
  await click('Remove 3 steps');
  expect(captions()).toEqual([...'ce']);
  await app.toasts.undo();
  expect(captions()).toEqual([...'abcde']);
});

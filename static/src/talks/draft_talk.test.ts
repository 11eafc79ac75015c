import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { RunTalk, Talk, TalkStep } from '../contract/rest.gen';
import { newStep } from './draft';
import { BURST_PAUSE_MS, DraftTalk, RETRY_MS, SAVE_DELAY_MS } from './draft_talk.svelte';
import { stepNear } from './slide';

const TITLE: TalkStep = { ...newStep(1e6, 'a'), text_only: true, heading: 'First', play_us: 0 };
const TALK: Talk = {
  title: 'First',
  source: '',
  speed: 1,
  steps: [TITLE, ...[...'bcde'].map((caption, index) => newStep((index + 1) * 1e6, caption))],
};

let stored: RunTalk;
let puts: number;
const open = (): DraftTalk => new DraftTalk('r', stored, stored.talk!);
const captions = ({ talk }: DraftTalk): string => talk.steps.map(({ caption }) => caption).join('');

beforeEach(() => {
  [stored, puts] = [{ revision: 1, talk: TALK }, 0];
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  vi.stubGlobal('fetch', async (_: string, { body }: { body?: string }) => {
    const sent = body === undefined ? undefined : (JSON.parse(body) as RunTalk);
    if (sent && JSON.stringify(sent.talk) === JSON.stringify(stored.talk)) return Response.json(stored);
    if (sent && sent.revision !== stored.revision)
      return Response.json({ error: { code: 'talk-changed', sentence: 'Changed.' } }, { status: 409 });
    if (sent) [stored, puts] = [{ ...sent, revision: sent.revision + 1 }, puts + 1];
    return Response.json(stored);
  });
});

afterEach(() => void (vi.unstubAllGlobals(), vi.useRealTimers()));

describe('random edits', () => {
  function editAtRandom(draft: DraftTalk, below: (count: number) => number): void {
    const count = draft.slides.length;
    draft.select(below(count));
    while (below(3) === 0) draft.mark(below(count), below(2) === 0);
    const reorder = (gap: number) => () => {
      const steps = () => new Map(draft.slides.map(({ id, step }) => [id, structuredClone(step)]));
      const [before, selected] = [steps(), draft.selected];
      draft.move(gap);
      expect(steps(), 'reordering changes no slide').toEqual(before);
      expect(draft.selected).toEqual(selected);
    };
    const edits = [
      reorder(below(count + 1)),
      reorder(draft.gapBeside(below(2) ? 1 : -1)),
      () => draft.add({ ...newStep(below(9e6)), ...(below(2) === 0 && { text_only: true }) }),
      () => draft.duplicate(),
      () => draft.remove(),
      () => draft.setMoment(below(9e6), below(2) === 0),
      () => draft.adopt({ ...newStep(below(9e6), 'drafted'), subject: { slot: 1 } }),
      () => draft.type((['heading', 'caption', 'notes', 'chapter'] as const)[below(4)]!, `${below(1e6)}\n二`),
      () => draft.typeTitle(String(below(1e6))),
      () => draft.toggleHighlight(`s${below(3)}`),
      () => draft.changeStep({ play_us: below(5e6) }),
    ];
    edits[below(edits.length)]!();
    vi.advanceTimersByTime(BURST_PAUSE_MS);
  }

  it.each([1, 2, 3, 4, 5])('are undone and redone exactly, with seed %i', async (seed) => {
    const below = (count: number): number => (seed = (seed * 48_271) % 2_147_483_647) % count;
    const draft = open();
    let [versions, at] = [[JSON.stringify(TALK)], 0];
    for (let round = 0; round < 120; round++) {
      const [choice, before] = [below(5), draft.talk];
      if (choice === 0) at = (draft.undo(), Math.max(0, at - 1));
      else if (choice === 1) at = (draft.redo(), Math.min(versions.length - 1, at + 1));
      else editAtRandom(draft, below);
      if (choice > 1 && draft.talk !== before)
        versions = [...versions.slice(0, ++at), JSON.stringify(draft.talk)];
      expect(JSON.stringify(draft.talk)).toBe(versions[at]);
      expect(draft.talk.steps.indexOf(draft.step)).toBe(draft.at);
    }
    await draft.save();
    expect(JSON.stringify(stored.talk)).toBe(versions[at]);
    while (draft.canUndo) expect(JSON.stringify((draft.undo(), draft.talk))).toBe(versions[--at]);
    expect(at).toBe(0);
    while (draft.canRedo) expect(JSON.stringify((draft.redo(), draft.talk))).toBe(versions[++at]);
    expect(at).toBe(versions.length - 1);
    await draft.save();
  });
});

it.each([
  [[1], 0, 'bacde'],
  [[1], 2, 'abcde'],
  [[1], 5, 'acdeb'],
  [[0], -1, 'abcde'],
  [[3, 0], 3, 'bcade'],
])('moves the slides %j into gap %i', ([at, ...marked], gap, order) => {
  const draft = Object.assign(open(), { at, marked });
  draft.move(gap);
  expect([captions(draft), draft.canUndo]).toEqual([order, order !== 'abcde']);
});

it('saves a burst of typing in one request, and undoes it in one step', async () => {
  const draft = open();
  for (const text of ['O', 'On', 'One']) draft.type('caption', text);
  expect([draft.state, puts]).toEqual(['saving', 0]);
  vi.advanceTimersByTime(Math.max(SAVE_DELAY_MS, BURST_PAUSE_MS));
  await vi.waitUntil(() => draft.state === 'saved');
  expect([stored.talk?.steps[0]?.caption, puts]).toEqual(['One', 1]);
  draft.type('caption', 'One more');
  expect([1, 2].map(() => (draft.undo(), draft.step.caption))).toEqual(['One', 'a']);
});

it('lets what is typed during a request wait, unless it is saved at once', async () => {
  const draft = open();
  draft.type('caption', 'O');
  const first = draft.save();
  draft.type('caption', 'On');
  expect([await first, draft.state, puts]).toEqual([false, 'saving', 1]);
  void draft.save();
  draft.type('caption', 'One');
  expect([await draft.save(), stored.talk?.steps[0]?.caption]).toEqual([true, 'One']);
});

it('keeps a title slide and the title equal', () => {
  const draft = open();
  draft.type('heading', 'Second');
  expect(draft.talk.title).toBe('Second');
  draft.typeTitle('Third');
  expect(draft.step.heading).toBe('Third');
});

it("knows when the timeline has left a caption behind, unless it is the speaker's own", () => {
  const draft = Object.assign(open(), { at: 2 });
  const writtenAfter = (us: number) => (draft.setMoment(us), draft.slide.writtenUs);
  expect([9e6, 8e6, 2e6].map(writtenAfter)).toEqual([2e6, 2e6, undefined]);
  draft.type('caption', 'c');
  expect([writtenAfter(9e6), captions(draft)]).toEqual([undefined, 'abcde']);
});

it.each([
  [1e6, 'b'],
  [2.6e6, 'd'],
  [6e6, undefined],
])('finds the drafted step that is near %i us', (us, caption) => {
  expect(stepNear(TALK.steps, us)?.caption).toBe(caption);
});

it.each(['request', 'response'])('saves by itself, and without a conflict, after a lost %s', async (lost) => {
  const [draft, server] = [open(), fetch];
  vi.stubGlobal('fetch', async (...request: Parameters<typeof fetch>) => {
    if (lost === 'response') await server(...request);
    throw new TypeError('Failed to fetch');
  });
  for (const title of ['One', 'Two']) {
    draft.typeTitle(title);
    expect([await draft.save(), draft.state]).toEqual([false, 'failed']);
  }
  vi.stubGlobal('fetch', server);
  await vi.advanceTimersByTimeAsync(RETRY_MS);
  await vi.waitFor(() => expect([draft.state, stored.talk?.title]).toEqual(['saved', 'Two']));
});

it.each([
  ['mine', 'Two', 'First'],
  ['theirs', 'One', 'One'],
] as const)('lets the second tab keep %s after a conflict', async (keep, title, afterUndo) => {
  const [one, two] = [open(), open()];
  one.typeTitle('One');
  await one.save();
  two.typeTitle('Two');
  await two.save();
  two.undo();
  two.redo();
  expect([await two.save(), two.state, stored.talk?.title]).toEqual([false, 'conflict', 'One']);
  await two.resolve(keep);
  expect([two.state, two.talk.title, stored.talk?.title]).toEqual(['saved', title, title]);
  two.undo();
  await two.save();
  expect(stored.talk?.title).toBe(afterUndo);
});

it('sends a picture once, and again when undo brings it back', async () => {
  const draft = open();
  const sentAfter = async (edit: () => void): Promise<string[]> => {
    edit();
    await draft.save();
    return Object.values(stored.talk!.images ?? {});
  };
  expect(await sentAfter(() => draft.setImage('data:one'))).toEqual(['data:one']);
  expect(await sentAfter(() => draft.describeImage('A ring'))).toEqual([]);
  expect(await sentAfter(() => draft.setImage('data:two'))).toEqual(['data:two']);
  expect(await sentAfter(() => draft.undo())).toEqual(['data:one']);
  expect(draft.step.image?.description).toBe('A ring');
});

it.each([
  ['s1 leads', 'markdown'],
  ['2*3*4 messages', undefined],
])('makes the edited caption %j Markdown only if it would look the same', (caption, format) => {
  const draft = open();
  draft.changeStep({ caption });
  draft.type('caption', `${caption}!`);
  expect(draft.step.format).toBe(format);
});

it('saves the text without a picture for which the owner has no room', async () => {
  const [draft, save, report] = [open(), fetch, vi.fn()];
  vi.stubGlobal('fetch', async (path: string, init: { body: string }) =>
    init.body.includes('data:image')
      ? Response.json({ error: { code: 'talks-full', sentence: 'Full.' } }, { status: 409 })
      : save(path, init),
  );
  draft.onRejectedImages(report);
  draft.setImage('data:image/png;base64,AAAA');
  draft.type('caption', 'kept');
  await vi.advanceTimersByTimeAsync(3 * SAVE_DELAY_MS);
  expect([draft.state, stored.talk!.steps[0]!.caption, draft.step.image]).toEqual([
    'saved',
    'kept',
    undefined,
  ]);
  expect(report).toHaveBeenCalledExactlyOnceWith('Full.');
});

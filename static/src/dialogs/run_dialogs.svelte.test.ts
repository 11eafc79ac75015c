import { fireEvent, screen } from '@testing-library/svelte';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { newStep } from '../talks/draft';
import { editor } from '../talks/editor.svelte';
import { ui } from '../i18n';
import { attributes, choose, click, openPage, refusal, shown } from '../page/component.testing';
import CopyField from '../widgets/CopyField.svelte';
import DiffLines from '../widgets/DiffLines.svelte';
import ReplayReport from './ReplayReport.svelte';
import Share from './Share.svelte';
import Until from './Until.svelte';
import { decodeRunLink } from '../wire/run_link';

const formats = ['run.html', 'log.csv', 'history.edn'].map((file) => ({ file, about: 'File' }));
const valueOf = async (label: string) => (await screen.findByLabelText<HTMLInputElement>(label)).value;
const downloads = () =>
  attributes('a[download]', 'href').map((href) => href!.replace('/api/v1/runs/home/', ''));

describe('Share', () => {
  const talk = { title: '', steps: [{ ...newStep(130e6), notes: 'Ask' }, newStep(140e6)] };

  async function share(routes = {}, state = {}) {
    const page = await openPage({
      'GET /exports': { exports: formats },
      'GET /runs/home/file': { synod: 3, recording: {} },
      'GET /runs/home/file?include_recording=false': { synod: 1 },
      'GET /runs/home/embed': { url: 'http://synod.test/embed' },
      'GET /runs/home/private': { notes: 2, speaker_notes: 1, secrets: [] },
      'GET /runs/home/file?include_notes=true': { synod: 4, recording: {} },
      ...routes,
    });
    Object.assign(page.app, state);
    await page.show(Share, { onclose() {} });
    return { ...page, link: await valueOf(ui('share-whole')) };
  }

  it('links, embeds and exports the open run', async () => {
    const { app, link } = await share();
    expect(shown('h2, h3')).toBe('Share this run Link Private File Offline page Embed code Data');
    expect(await valueOf(ui('share-here'))).toBe(
      `${location.origin}/r/home?at_us=${app.timeline.nowUs}&at=${app.timeline.cursorSeq}`,
    );
    expect(await decodeRunLink(new URL(link).hash)).toBe('{"synod":1}');
    expect(await valueOf(ui('share-embed'))).toBe(
      '<iframe src="http://synod.test/embed?view=overview" width="720" height="600"></iframe>',
    );
    expect(downloads()).toEqual(['file', 'exports/run.html', 'exports/log.csv']);
    await click('Include 2 notes and the speaker notes');
    await choose('File (history.edn)');
    expect(downloads()).toEqual([
      'file?include_notes=true',
      'exports/run.html?include_notes=true',
      'exports/history.edn?include_notes=true',
    ]);
  });

  it('shares the whole of the edited demo', async () => {
    vi.spyOn(editor, 'draftOn').mockReturnValue({ talk } as never);
    await share({}, { draftStep: talk.steps[0], live: false });
    expect(shown('h2')).toBe('Share this talk');
    expect(await valueOf(ui('share-embed'))).toContain('?step=1" width="1100"');
    expect(downloads()).toEqual(['file', 'exports/run.html', 'exports/log.csv']);
  });

  it.each([
    [10, false],
    [50_000, true],
  ])('says whether a link leaves out a picture of %i bytes', async (bytes, isLeftOut) => {
    const images = { a: crypto.getRandomValues(new Uint8Array(bytes)).join('') };
    const { link } = await share({
      'GET /runs/home/file?include_recording=false': { talk: { ...talk, images } },
    });
    expect(shown().includes(ui('share-link-no-images'))).toBe(isLeftOut);
    expect(JSON.parse((await decodeRunLink(new URL(link).hash))!).talk.images).toEqual(
      isLeftOut ? undefined : images,
    );
  });

  it('saves the moment of a rewound run, and offers no choice without private content', async () => {
    const file = 'GET /runs/home/file?cursor_us=7';
    await share(
      {
        [file]: {},
        [`${file}&include_recording=false`]: {},
        'GET /runs/home/private': { notes: 0, speaker_notes: 0, secrets: [] },
      },
      { live: false, nowUs: 7 },
    );
    expect(downloads()).toContain('file?cursor_us=7');
    expect(shown('h3')).not.toContain('Private');
  });

  it.each([
    [
      { 'GET /exports': { exports: [] } },
      'Offline page This server was built without the offline page. Embed',
    ],
    [{ 'GET /exports': refusal() }, 'Offline page Refused. Embed'],
    [{ 'GET /runs/home/embed': refusal() }, 'Embed code Refused. Data'],
  ])('explains what is missing after %j', async (routes, text) => {
    await share(routes);
    expect(shown()).toContain(text);
  });
});

it.each([
  [true, false, 'Copied'],
  [false, true, 'Copied'],
  [false, false, 'Copy'],
])('confirms only a successful copy (clipboard: %s, fallback: %s)', async (allowed, fallback, label) => {
  const write = vi
    .spyOn(navigator.clipboard, 'writeText')
    .mockImplementation(() => (allowed ? Promise.resolve() : Promise.reject(new Error())));
  document.execCommand = () => fallback;
  onTestFinished(() => void Reflect.deleteProperty(document, 'execCommand'));
  await (await openPage()).show(CopyField, { description: 'Link', value: 'x' });
  await click('Copy');
  expect([shown(), write.mock.calls]).toEqual([`Link [${label}]`, [['x']]]);
  await fireEvent.blur(screen.getByText(label));
  expect(shown()).toBe('Link [Copy]');
});

it('lists the replay warnings of each run, and closes by its button, Escape or the backdrop', async () => {
  const { show } = await openPage({
    'GET /runs/a/replay': { sentence: 'Differs.', warnings: ['One', 'Two'] },
    'GET /runs/b/replay': refusal(),
  });
  const onclose = vi.fn();
  await show(ReplayReport, { runs: ['a', 'b'], onclose });
  expect(shown()).toBe('Replay warnings [Close] Run a Differs. One Two Run b Refused.');
  await fireEvent.click(screen.getByText('One'));
  expect(onclose).not.toHaveBeenCalled();
  await click('Close');
  for (const type of ['cancel', 'click'])
    await fireEvent(document.querySelector('dialog')!, new Event(type, { bubbles: true }));
  expect(onclose).toHaveBeenCalledTimes(3);
});

it.each([
  [{}, 1, ''],
  [refusal(), 0, 'Refused.'],
])('runs until a suggested event, with the response %j', async (response, closed, problem) => {
  const { show, writes } = await openPage({ 'POST /runs/home/pace': response });
  const onclose = vi.fn();
  await show(Until, { onclose });
  expect(document.querySelector('input')!.value).toBe('15s');
  await click('broken');
  await click('Run');
  expect([writes[0]![1], onclose.mock.calls.length, shown('[role=alert]')]).toEqual([
    { until: 'broken' },
    closed,
    problem,
  ]);
});

it('marks the removed and added lines of a diff', async () => {
  await (
    await openPage()
  ).show(DiffLines, {
    label: 'Diff',
    lines: ['', '-', '+'].map((mark, at) => ({ mark, text: `line${at}` })),
  });
  expect([shown(), shown('.gone'), shown('.come')]).toEqual(['line0 - line1 + line2', '- line1', '+ line2']);
});

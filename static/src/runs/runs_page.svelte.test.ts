import { fireEvent, screen } from '@testing-library/svelte';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { loadLanguage, spanText, ui } from '../i18n';
import {
  attributes,
  click,
  deferred,
  fill,
  openPage,
  refusal,
  settle,
  shown,
} from '../page/component.testing';
import { ownCluster } from '../page/own_cluster.svelte';
import { compareText } from '../page/repeat';
import LeaderStrip from './LeaderStrip.svelte';
import Runs from './Runs.svelte';
import Downloads from './Downloads.svelte';
import SummaryLines from './SummaryLines.svelte';

const runOf = (run: string, fields = {}) => ({
  run,
  name: '',
  default_name: `Run ${run}`,
  scenario: 'classroom',
  seed: 7,
  now_us: 5e6,
  head_seq: 9,
  state: 'live',
  playing: false,
  ...fields,
});
const runs = [runOf('a'), runOf('b', { name: 'Mine' }), runOf('c', { origin_code: 'lesson' })];
const summaryOf = (availability: object) => ({
  complete: true,
  episodes: [],
  incidents: [],
  outcomes: [],
  lines: [],
  leaders: ['s1'],
  figures: { availability, consistency: {}, performance: {}, fault_tolerance: {} },
});

async function list(routes = {}, driver = true) {
  const page = await openPage({
    'GET /runs': { runs },
    ...Object.fromEntries(runs.map(({ run }) => [`GET /runs/${run}/summary`, refusal()])),
    'GET /run-filters': {
      menus: [{ label: 'Action', options: [{ parameter: 'action=disk', label: 'Disk' }] }],
    },
    ...routes,
  });
  page.app.driver = driver;
  await page.show(Runs);
  return page;
}

describe('the list', () => {
  it("marks the viewer's own cluster", async () => {
    ownCluster.choose('b');
    onTestFinished(() => ownCluster.choose(''));
    await list();
    expect(['a', 'b'].filter((run) => shown(`[data-run=${run}]`).includes(ui('runs-own-cluster')))).toEqual([
      'b',
    ]);
  });

  it.each([
    [{ runs: [] }, 'No recorded runs yet.'],
    [refusal(), 'Refused.'],
  ])('explains why it is empty: %j', async (response, text) => {
    const late = deferred();
    await list({ 'GET /runs': late.promise });
    expect(shown('main > p')).toBe('Loading runs ...');
    late.resolve(response);
    await settle();
    expect(shown('main > p')).toBe(text);
  });

  it.each([
    [true, '[New run] [Rename] [Note on this run…] [Save as] [Verify this run] [Delete]'],
    [false, '[New run: disabled] [Save as] [Verify this run]'],
  ])('offers changes only to a driver: %s', async (driver, actions) => {
    await list({ 'GET /runs': { runs: [runOf('a', { protocol: 'raft', replicas: 3 })] } }, driver);
    expect(shown('tbody th')).toBe(`Run a Raft · 3 replicas · ${spanText(5e6)}`);
    await click('More about Run a');
    expect(shown('.primary, [role=menuitem]')).toBe(actions);
  });

  it('folds comparisons and talks, unless they are named or their source is gone', async () => {
    const side = { origin_code: 'repeat', source: 'a' };
    const derived = [
      runOf('changed', { ...side, parent: 'same', change: 'Raft' }),
      runOf('same', side),
      runOf('named', { ...side, parent: 'a', name: 'Kept' }),
      runOf('talk', { source: 'a', is_talk: true }),
      runOf('orphan', { source: 'gone', is_talk: true }),
    ];
    await list({ 'GET /runs': { runs: [...derived, runs[0]] } });
    await click('Select all');
    expect(shown('th a, th button')).toBe('Run orphan Run a [1 comparison] [1 talk] Kept');
    await click('1 comparison');
    expect(shown('th a')).toBe('Run orphan Run a What if: Raft Run same Kept');
    expect(attributes('[data-run=changed] a', 'href')).toEqual(['/beside/same/changed']);
    expect(shown('.page-head')).toContain('Delete 3 runs');
  });

  it('deletes the link to a comparison after a confirmation', async () => {
    const links = [
      { runs: ['a', 'b'], change: 'Raft', stored_at: '', bytes: 4_200 },
      { runs: ['c', 'd'], change: '', stored_at: '', bytes: 1_500_000 },
    ];
    const { routes, writes } = await list({ 'GET /links': { links }, 'DELETE /links/a/b': {} });
    await click('Comparison links');
    expect(shown('dialog li div')).toBe('What if: Raft · 5 kB c versus d · 1,500 kB');
    expect(attributes('dialog a', 'href')).toEqual(['/beside/a/b', '/beside/c/d']);
    routes['GET /links'] = { links: [] };
    await fireEvent.click(screen.getAllByRole('button', { name: 'Delete' })[0]!);
    expect(writes).toEqual([]);
    await click('Delete permanently');
    expect(writes).toHaveLength(1);
    expect(shown('dialog p')).toContain('You have no links.');
  });

  it('combines a filter with typed conditions, which can be removed', async () => {
    const conditions = [{ text: 'Outage', without: '' }];
    await list({
      'GET /runs?search=&action=disk': { runs: [runs[1]] },
      'GET /runs?search=outage&action=disk': { runs: [], conditions, notes: ['A note.'] },
    });
    for (const name of ['Action', 'Disk']) await click(name);
    await fill(ui('runs-search'), 'outage');
    await vi.waitFor(() => expect(shown('.note, th a')).toBe('A note.'));
    await click('Remove the filter: Outage');
    await vi.waitFor(() => expect(shown('.note, .conditions, th a')).toBe('Mine'));
    expect(location.search).toBe('?filter=action%3Ddisk');
  });

  it.each(['en', 'zh'] as const)('finds a row by each text that it shows, in %s', async (language) => {
    onTestFinished(() => loadLanguage('en'));
    await loadLanguage(language);
    const listed = [
      runOf('a', { protocol: 'raft', replicas: 5, created_at: '2020-01-01T00:00:00Z' }),
      runOf('b', { protocol: 'multipaxos', replicas: 15, now_us: 15e6, playing: true, replay_warnings: 2 }),
      runOf('c', { now_us: 1e6, is_talk: true, source: 'b' }),
    ];
    ownCluster.choose('b');
    onTestFinished(() => ownCluster.choose(''));
    const { routes } = await list({
      'GET /runs': { runs: listed },
      'GET /runs/a/summary': summaryOf({ is_down: true }),
      'GET /runs/b/summary': summaryOf({ downtime_us: 3_660_000 }),
    });
    const texts = {
      a: [
        ui('runs-outcome-not-recovered'),
        ui('runs-replicas', { count: 5 }),
        spanText(5e6),
        shown('[data-run=a] .started'),
      ],
      b: [
        ui('runs-outcome-down', { span: '3.7 s' }),
        ...[...document.querySelectorAll('[data-run=b] th small:not([role])')].flatMap(({ textContent }) => [
          textContent,
          ...textContent.split('·'),
        ]),
      ],
    };
    for (const [run, queries] of Object.entries(texts))
      for (const query of queries) {
        routes[`GET /runs?search=${encodeURIComponent(query)}`] = { runs: [] };
        await fireEvent.input(screen.getByRole('searchbox'), { target: { value: query } });
        await settle();
        expect([query, attributes('[data-run]', 'data-run')]).toEqual([query, [run]]);
      }
  });

  it.each([
    [{ score: { state: 'won', used: 2, at_us: 9e6 } }, ui('class-result-won', { count: 2, seconds: 9 })],
    [refusal(), 'Did not recover'],
  ])('shows the outcome of a challenge only after its score: %j', async (response, outcome) => {
    const late = deferred();
    await list({
      'GET /runs': { runs: [runOf('a', { origin_code: 'challenge' })] },
      'GET /runs?search=Run': { runs: [] },
      'GET /runs/a/summary': summaryOf({ is_down: true }),
      'GET /runs/a/challenge': late.promise,
    });
    await fill(ui('runs-search'), 'Run');
    expect(shown('.badge')).toBe('');
    late.resolve(response);
    await settle();
    expect(shown('.badge')).toBe(`[${outcome}]`);
  });

  it.each([
    [null, { us: 2e6 }],
    [4, { seq: 4 }],
  ])('opens a run at the note or event that a search quotes: %j', async (seq, at) => {
    const match = { seq, at_us: 2e6, text: 'Look here' };
    const { app } = await list({ 'GET /runs?search=look': { runs: [runOf('a', { match })] } });
    const navigate = vi.spyOn(app, 'navigate').mockResolvedValue('ready');
    await fill(ui('runs-search'), 'look');
    await fireEvent.click(await screen.findByRole('link', { name: /Look here/ }));
    expect(navigate).toHaveBeenCalledWith(expect.objectContaining({ run: 'a', at }));
  });

  it('shows a failed rename until the next attempt', async () => {
    const { routes } = await list({ 'GET /runs': { runs: [runs[0]] } });
    for (const [response, alerts] of [
      [refusal(), 'Refused.'],
      [{ name: 'New' }, ''],
    ] as const) {
      routes['PUT /runs/a/name'] = response;
      await click('More about Run a');
      await click('Rename');
      await fireEvent.blur(screen.getByRole('textbox'), { target: { value: 'New' } });
      await settle();
      expect(shown('[role=alert]')).toBe(alerts);
    }
  });

  it('gives the open run its new name', async () => {
    const { app, routes } = await list({ 'GET /runs': { runs: [runs[0]] } });
    app.session.meta = { ...app.meta!, run: 'a', name: '' };
    routes['PUT /runs/a/name'] = { name: 'New' };
    await click('More about Run a');
    await click('Rename');
    await fireEvent.blur(screen.getByRole('textbox'), { target: { value: 'New' } });
    await settle();
    expect(app.meta?.name).toBe('New');
  });

  it('shows lesson recordings on request, and opens a run', async () => {
    const { app } = await list();
    expect(shown('th a')).toBe('Run a Mine');
    await click('Show lesson and talk recordings (1)');
    await click('Run c');
    expect(app.requestedRun).toBe('c');
  });

  it.each([
    ['Enter', 'New Mine', [{ name: 'New' }]],
    ['Escape', 'Run a Mine', []],
  ])('ends a rename with %s', async (key, names, bodies) => {
    const { writes } = await list({ 'PUT /runs/a/name': { name: 'New' } });
    for (const name of ['More about Run a', 'Rename']) await click(name);
    await fireEvent.keyDown(screen.getByLabelText('name'), { key, target: { value: 'New' } });
    await settle();
    expect([shown('th a'), writes.map(([, body]) => body)]).toEqual([names, bodies]);
  });

  it.each([
    [{ identical: true, entries: 10 }, ':not(.problem)', 'Replay verified: identical, 10 entries'],
    [
      { identical: false, first_difference: { seq: 4 } },
      '.problem',
      'The replay differs from entry 4 onwards',
    ],
    [refusal(), '.problem', 'Refused.'],
  ])('reports the verification %j', async (response, style, text) => {
    await list({ 'POST /runs/b/verify': response });
    for (const name of ['More about Mine', 'Verify this run']) await click(name);
    expect(shown(`[data-run=b] [role=status]${style}`)).toBe(text);
  });

  it('says which notes are deleted with the runs', async () => {
    await list({ 'GET /runs': { runs: [runOf('a', { note_count: 2 }), runOf('b', { note_count: 1 })] } });
    for (const name of ['Select all', 'Delete 2 runs']) await click(name);
    expect(shown('dialog b')).toBe('This also deletes 3 notes. 2 notes 1 note');
  });

  it.each([
    ['Cancel', {}, 0, ''],
    ['Delete', {}, 2, ''],
    ['Delete', refusal('run-unknown', 404), 2, ''],
    [
      'Delete',
      refusal(),
      1,
      `Delete 2 runs [Close] ${ui('runs-delete-warning')} ${compareText('links-outlast')} [Delete] [Cancel] Refused. Run a a Mine b`,
    ],
  ])(
    'handles "%s" for the selected runs if the first responds with %j',
    async (button, response, count, text) => {
      const { writes } = await list({
        'DELETE /runs/a': response,
        'DELETE /runs/b': {},
        'DELETE /runs/c': {},
      });
      for (const name of ['Select all', 'Delete 2 runs', button]) await click(name);
      expect([writes.length, shown('dialog')]).toEqual([count, text]);
    },
  );
});

it('links each line of a summary to its moment', async () => {
  const onopen = vi.fn((event: Event) => event.preventDefault());
  const { rerender } = await (
    await openPage()
  ).show(SummaryLines, { run: 'a', onopen, summary: { lines: [], incidents: [], outcomes: [], omitted: 0 } });
  expect(shown()).toBe('Nothing has happened yet.');
  await rerender({
    summary: {
      lines: [{ seq: 4, at_us: 1_234_000, text: 's1 crashed' }],
      incidents: [],
      outcomes: [],
      omitted: 1,
      omitted_episodes: 1,
    },
  });
  expect(shown()).toMatch(/^1\.2\d* s s1 crashed Not listed: 2 more\.$/);
  expect(attributes('a', 'href')).toEqual(['/r/a?at=4']);
  await fireEvent.click(screen.getByText('s1 crashed'));
  expect(onopen).toHaveBeenCalledWith(expect.anything(), 'a', 4);
});

it.each([
  [false, []],
  [true, ['left: 60%; width: 30%;']],
])('loads leaders once visible (%s)', async (isIntersecting, outages) => {
  vi.stubGlobal('IntersectionObserver', function (notify: (entries: object[]) => void) {
    return { observe: () => notify([{ isIntersecting }]), disconnect() {} };
  });
  const periods = [
    [0, 's1'],
    [60, ''],
    [90, 's2'],
  ].map(([from_us, leader]) => ({ from_us, leader, ballot: null }));
  const { show } = await openPage({ 'GET /runs/a/leaders': { periods, to_us: 100, unknown: '' } });
  await show(LeaderStrip, { run: 'a', onvisible: async () => {} });
  expect(attributes('.outage', 'style')).toEqual(outages);
});

describe('Save as', () => {
  const NOTHING = { notes: 0, speaker_notes: 0, secrets: [] };
  const file = { omitted_secrets: ['default/db', 'shop/key'], recording: {} };
  const KEPT = 'The file keeps the recording, so every later release shows it as it is now.';

  async function saveAs(routes: object): Promise<void> {
    const exports = [{ file: 'replay.html', about: 'Page' }];
    const known = { 'GET /exports': { exports }, 'GET /runs/a/private': NOTHING, 'GET /runs/a/file': file };
    await (await openPage({ ...known, ...routes })).show(Downloads, { run: 'a' });
  }

  it.each([
    [{}, `Download a.synod ${ui('share-file-replayed')}`],
    [file, `Download a.synod ${KEPT} The values of these Secrets are omitted: db, shop/key`],
    [refusal(), 'Refused.'],
  ])('describes the file %j', async (response, text) => {
    await saveAs({ 'GET /runs/a/file': response });
    expect([shown('.save'), shown('label')]).toEqual([text, '']);
  });

  it.each([
    [{ notes: 1 }, 'Include 1 note', '?include_notes=true', '?include_notes=true'],
    [
      { secrets: ['default/db', 'shop/key'] },
      'Include Secret values (db, shop/key)',
      '?include_secrets=true',
      '',
    ],
    [
      { speaker_notes: 2, secrets: [...'abcd'] },
      'Include the speaker notes and the values of 4 Secrets',
      '?include_secrets=true&include_notes=true',
      '?include_notes=true',
    ],
  ])('includes %j only by one choice', async (content, label, ofFile, ofPage) => {
    await saveAs({
      'GET /runs/a/private': { ...NOTHING, ...content },
      [`GET /runs/a/file${ofFile}`]: { recording: {} },
    });
    const links = () => attributes('a', 'href').map((href) => href!.replace('/api/v1/runs/a/', ''));
    expect(links()).toEqual(['file', 'exports/replay.html']);
    await click(label);
    expect([links(), shown('p')]).toEqual([[`file${ofFile}`, `exports/replay.html${ofPage}`], KEPT]);
  });
});

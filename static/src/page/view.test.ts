import { expect, it } from 'vitest';
import { embedSearch, parseView, viewSearch, type ViewDescription } from './view';

it.each<ViewDescription>([
  { at: { us: 77_909_000, lastSeq: 4100 } },
  { at: { seq: 0 } },
  { layout: 'panels', panel: 'messages', options: { range: 'manual', from_us: '-20', width_us: '900' } },
  { layout: 'panels', panel: 'events', options: { filter: 's1 & 中文=#', raw: 'on' } },
  {
    layout: 'panels',
    panel: 'charts',
    curves: ['commits', 'sent.s1'],
    options: { chart: 'led', chart_range: '12-30' },
  },
  { layout: 'present', panel: 'state', selection: [{ kind: 'Pod', id: 'default/a:b' }] },
  { focus: 'kubernetes', selection: ['s3', 's1'].map((id) => ({ kind: 'node', id })) },
])('reads back %j', (view) => expect(parseView(viewSearch(view))).toEqual({ ...parseView(''), ...view }));

it.each([
  '?at=-3&at_us=1e3',
  '?view=moon&panel=constructor&section=x&focus=y',
  '?select=&select=node&select=:s1&filter=',
])('ignores the invalid values of %s', (search) => expect(parseView(search)).toEqual(parseView('')));

it.each([
  ['?at_us=5&side=inspector&lang=zh', '?lang=zh&at_us=5&view=panels&panel=state'],
  ['?pod=default/web', '?view=panels&panel=state&section=pods&select=Pod%3Adefault%2Fweb'],
  ['?view=present&panel=nodes', '?view=present&focus=kubernetes'],
  ['?view=overview&panel=state', ''],
  ['?demo=outage&view=overview', '?demo=outage&view=overview'],
])('rewrites %s as %s', (search, expected) => expect(viewSearch(parseView(search), search)).toBe(expected));

it.each([
  [{ panel: 'events', options: { filter: 's1' } }, '?token=t&filter=s1&view=events'],
  [{ panel: 'checks', at: { us: 5, lastSeq: 2 } }, '?token=t&at_us=5&at=2&view=overview'],
] as const)('embeds %j as %s', (view, expected) => expect(embedSearch(view, '?token=t')).toBe(expected));

import { encode } from '@msgpack/msgpack';
import { describe, expect, it, vi } from 'vitest';
import { fetchLandmarks, fetchLeaderChanges, historyOf, postJson, RequestError } from './rest';

function server(answers: Record<string, () => Response>): string[] {
  const requests: string[] = [];
  answers['/api/v1/runs/r/keyframe'] ??= () => new Response(encode({ seq: -1, at_us: 0, digest: '', view: {} }));
  vi.stubGlobal('fetch', async (url: string, init?: RequestInit) => {
    requests.push(`${init?.method ?? 'GET'} ${url}`);
    return answers[url.split('?')[0]!]?.() ?? new Response('', { status: 404, statusText: 'NOT FOUND' });
  });
  return requests;
}

describe('the REST client', () => {
  it('waits with a read until the run is rebuilt, and reports it for a write', async () => {
    vi.useFakeTimers();
    let refusals = 2;
    const notReady = () => Response.json({ error: { code: 'run-not-ready', sentence: 'Not yet' } }, { status: 409 });
    server({
      '/api/v1/runs/r/landmarks': () => (refusals-- > 0 ? notReady() : Response.json({ landmarks: [] })),
      '/api/v1/runs/r/pace': notReady,
    });
    const landmarks = fetchLandmarks('r');
    await vi.runAllTimersAsync();
    vi.useRealTimers();
    expect(await landmarks).toEqual([]);
    await expect(postJson('/runs/r/pace')).rejects.toThrow('Not yet');
  });

  it('fetches encoded history as a keyframe and pages of entries', async () => {
    const keyframe = { seq: 5, at_us: 9, digest: 'd', view: { node: {} } };
    const requests = server({
      '/api/v1/runs/r%2F1/keyframe': () => new Response(encode(keyframe)),
      '/api/v1/runs/r%2F1/entries': () => new Response(encode([[6, 9, null, ['x'], []]])),
    });
    const source = historyOf('r/1');
    expect(await source.keyframe({ seq: 7 })).toEqual(keyframe);
    expect(await source.entries(6, 99_999)).toHaveLength(1);
    expect(requests).toEqual(['GET /api/v1/runs/r%2F1/keyframe?seq=7', 'GET /api/v1/runs/r%2F1/entries?from_seq=6&to_seq=99999&limit=5000']);
  });

  it('takes the leader from the oldest keyframe when earlier entries were removed', async () => {
    const view = { tally: { leadership: { leader: 's3', since_us: 400 } } };
    server({
      '/api/v1/runs/r/keyframe': () => new Response(encode({ seq: 5, at_us: 900, digest: 'd', view })),
      '/api/v1/runs/r/entries': () => Response.json({ entries: [], next: null }),
    });
    expect((await fetchLeaderChanges('r')).map(({ atUs, leader }) => [atUs, leader])).toEqual([[0, '?'], [400, 's3']]);
  });

  it('fetches the key events and leadership changes of the whole run', async () => {
    server({
      '/api/v1/runs/r/landmarks': () => Response.json({ landmarks: [[7, 900, 'node-killed', { node: 's1' }]] }),
      '/api/v1/runs/r/entries': () => Response.json({ entries: [{ seq: 8, at_us: 950, leader: '' }], next: null }),
    });
    expect(await fetchLandmarks('r')).toEqual([{ seq: 7, atUs: 900, tag: 'node-killed', fields: { node: 's1' } }]);
    expect(await fetchLeaderChanges('r')).toEqual([{ seq: 8, atUs: 950, leader: '' }]);
  });

  it('follows pagination to the end, even past an empty page', async () => {
    const pages = [{ entries: [{ seq: 1, at_us: 2, leader: 's1' }], next: 40 }, { entries: [], next: 90 }, { entries: [{ seq: 95, at_us: 9, leader: '' }], next: null }];
    const requests = server({ '/api/v1/runs/r/entries': () => Response.json(pages.shift()) });
    expect((await fetchLeaderChanges('r')).map((change) => change.seq)).toEqual([1, 95]);
    expect(requests.filter((url) => url.includes('/entries')).map((url) => /from_seq=(\d+)/.exec(url)?.[1])).toEqual([undefined, '40', '90']);
  });

  it('treats a truncated or foreign response as no response', async () => {
    server({ '/api/v1/runs': () => new Response('<p>Please log in to the Wi-Fi.</p>') });
    await expect(postJson('/runs')).rejects.toMatchObject({ status: 0, code: 'no-answer' });
  });

  it.each([
    [{ error: { code: 'no-such-run', sentence: 'There is no run r9.', fields: { run: 'r9' } } }, 'There is no run r9.', 'no-such-run'],
    [{ refused: { code: 'seed', sentence: 'The seed must be whole.' } }, 'The seed must be whole.', 'seed'],
    [{}, 'The server responded with status 409', 'http'],
  ])('an error keeps its message: %j', async (body, sentence, code) => {
    server({ '/api/v1/runs': () => Response.json(body, { status: 409 }) });
    const failed = await postJson('/runs').catch((error: unknown) => error);
    expect(failed).toBeInstanceOf(RequestError);
    expect(failed).toMatchObject({ status: 409, code, message: expect.stringContaining(sentence) });
  });
});

it('does not request an empty range of entries, which the server would reject', async () => {
  vi.stubGlobal('fetch', () => expect.unreachable());
  expect(await historyOf('r').entries(8, 7)).toEqual([]);
});

import { encode } from '@msgpack/msgpack';
import { describe, expect, it, vi } from 'vitest';
import { fetchLandmarks, fetchReigns, historyOf, postJson, RequestFailed } from './rest';

function server(answers: Record<string, () => Response>): string[] {
  const asked: string[] = [];
  answers['/api/v1/runs/r/keyframe'] ??= () => new Response(encode({ seq: -1, at_us: 0, digest: '', view: {} }));
  vi.stubGlobal('fetch', async (url: string, init?: RequestInit) => {
    asked.push(`${init?.method ?? 'GET'} ${url}`);
    return answers[url.split('?')[0]!]?.() ?? new Response('', { status: 404, statusText: 'NOT FOUND' });
  });
  return asked;
}

describe('the server by REST', () => {
  it('history comes packed, from a keyframe and in pages', async () => {
    const keyframe = { seq: 5, at_us: 9, digest: 'd', view: { node: {} } };
    const asked = server({
      '/api/v1/runs/r%2F1/keyframe': () => new Response(encode(keyframe)),
      '/api/v1/runs/r%2F1/entries': () => new Response(encode([[6, 9, null, ['x'], []]])),
    });
    const source = historyOf('r/1');
    expect(await source.keyframe({ seq: 7 })).toEqual(keyframe);
    expect(await source.entries(6, 99_999)).toHaveLength(1);
    expect(asked).toEqual(['GET /api/v1/runs/r%2F1/keyframe?seq=7', 'GET /api/v1/runs/r%2F1/entries?from_seq=6&to_seq=99999&limit=5000']);
  });

  it('takes the leader from the oldest keyframe when earlier entries were removed', async () => {
    const view = { tally: { leadership: { leader: 's3', since_us: 400 } } };
    server({
      '/api/v1/runs/r/keyframe': () => new Response(encode({ seq: 5, at_us: 900, digest: 'd', view })),
      '/api/v1/runs/r/entries': () => Response.json({ entries: [], next: null }),
    });
    expect((await fetchReigns('r')).map(({ atUs, leader }) => [atUs, leader])).toEqual([[0, '?'], [400, 's3']]);
  });

  it('landmarks and reigns of the whole run', async () => {
    server({
      '/api/v1/runs/r/landmarks': () => Response.json({ landmarks: [[7, 900, 'node-killed', { node: 's1' }]] }),
      '/api/v1/runs/r/entries': () => Response.json({ entries: [{ seq: 8, at_us: 950, leader: '' }], next: null }),
    });
    expect(await fetchLandmarks('r')).toEqual([{ seq: 7, atUs: 900, tag: 'node-killed', fields: { node: 's1' } }]);
    expect(await fetchReigns('r')).toEqual([{ seq: 8, atUs: 950, leader: '' }]);
  });

  it('an answer in pages is followed to its end, also over a page without rows', async () => {
    const pages = [{ entries: [{ seq: 1, at_us: 2, leader: 's1' }], next: 40 }, { entries: [], next: 90 }, { entries: [{ seq: 95, at_us: 9, leader: '' }], next: null }];
    const asked = server({ '/api/v1/runs/r/entries': () => Response.json(pages.shift()) });
    expect((await fetchReigns('r')).map((reign) => reign.seq)).toEqual([1, 95]);
    expect(asked.filter((url) => url.includes('/entries')).map((url) => /from_seq=(\d+)/.exec(url)?.[1])).toEqual([undefined, '40', '90']);
  });

  it('an answer that breaks off, or is not from this server, is none', async () => {
    server({ '/api/v1/runs': () => new Response('<p>Please log in to the Wi-Fi.</p>') });
    await expect(postJson('/runs')).rejects.toMatchObject({ status: 0, code: 'no-answer' });
  });

  it.each([
    [{ error: { code: 'no-such-run', sentence: 'There is no run r9.', fields: { run: 'r9' } } }, 'There is no run r9.', 'no-such-run'],
    [{ refused: { code: 'seed', sentence: 'The seed must be whole.' } }, 'The seed must be whole.', 'seed'],
    [{}, 'The server answered 409', 'http'],
  ])('a failure keeps its sentence: %j', async (body, sentence, code) => {
    server({ '/api/v1/runs': () => Response.json(body, { status: 409 }) });
    const failed = await postJson('/runs').catch((error: unknown) => error);
    expect(failed).toBeInstanceOf(RequestFailed);
    expect(failed).toMatchObject({ status: 409, code, message: expect.stringContaining(sentence) });
  });
});

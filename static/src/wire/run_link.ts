/** Encodes a compressed run file, or a scenario with an initial state, in a URL fragment, which is never sent to a server. */
import type { Talk } from '../contract/rest.gen';
import { ui } from '../i18n';

const [RUN_PREFIX, STATE_PREFIX] = ['#synod=', '#state='];
/** Chat apps may truncate longer links. */
export const SHORT_LINK_MAX = 8_000;
/** This leaves room for a talk with comparisons, which store the state of both sides. */
const LINK_MAX = 32_000;

async function pipe(data: BlobPart, transform: CompressionStream | DecompressionStream): Promise<ArrayBuffer> {
  return new Response(new Blob([data]).stream().pipeThrough(transform)).arrayBuffer();
}

/** Return a link to `page` that contains the run file, or undefined if it would be too long. */
export const encodeRunLink = async (page: string, file: string): Promise<string | undefined> => encode(page + RUN_PREFIX, JSON.parse(file));

/** Return a run file without the pictures of its talk, or undefined if it has none. */
export function withoutImages(file: string): string | undefined {
  const { talk, ...rest } = JSON.parse(file) as { talk?: Talk };
  if (!talk?.images) return undefined;
  const steps = talk.steps.map((step) => ({ ...step, image: undefined }));
  return JSON.stringify({ ...rest, talk: { ...talk, steps, images: undefined } });
}

/** Like `encodeRunLink`, for a scenario file that extends a textbook scenario. */
export const encodeStateLink = (page: string, scenario: object): Promise<string | undefined> => encode(page + STATE_PREFIX, scenario);

/** Return the run file in a URL fragment, or undefined if there is none. Throws a user-facing Error if it is corrupt. */
export const decodeRunLink = (hash: string): Promise<string | undefined> => decode(hash, RUN_PREFIX);

/** The same for the scenario of a state link. */
export const decodeStateLink = (hash: string): Promise<string | undefined> => decode(hash, STATE_PREFIX);

/** Return whether a URL fragment carries a state, or is `#state`, which opens the editor. */
export const isStateLink = (hash: string): boolean => `${hash}=`.startsWith(STATE_PREFIX);

async function encode(start: string, data: unknown): Promise<string | undefined> {
  const bytes = new Uint8Array(await pipe(JSON.stringify(data), new CompressionStream('deflate-raw')));
  if (bytes.length > LINK_MAX) return undefined;
  const text = btoa(String.fromCharCode(...bytes)).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
  const link = start + text;
  return link.length > LINK_MAX ? undefined : link;
}

async function decode(hash: string, prefix: string): Promise<string | undefined> {
  if (!hash.startsWith(prefix)) return undefined;
  try {
    const text = atob(hash.slice(prefix.length).replaceAll('-', '+').replaceAll('_', '/'));
    return new TextDecoder().decode(await pipe(Uint8Array.from(text, (char) => char.charCodeAt(0)), new DecompressionStream('deflate-raw')));
  } catch {
    throw new Error(ui('link-broken'));
  }
}

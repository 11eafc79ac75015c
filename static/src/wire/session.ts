import { inTab } from './storage';

/** The token, if the server asks for one: from the address once, then kept for this tab. */
const KEY = 'synod-token';

export function token(): string | null {
  const given = new URLSearchParams(location.search).get('token');
  // Frames share the tab's storage: an embed must not replace the dashboard's token, or another embed's.
  if (given !== null && !location.pathname.startsWith('/embed/')) inTab.set(KEY, given);
  return given ?? inTab.get(KEY);
}

export function newId(): string {
  if (typeof crypto.randomUUID === 'function') return crypto.randomUUID();
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

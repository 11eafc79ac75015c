import { sessionStore } from './storage';
import { routePath } from './root';

/** The storage key of the access token, which is read from the URL and then kept for this tab. */
const KEY = 'synod-token';

export function token(): string | null {
  const fromUrl = new URLSearchParams(location.search).get('token');
  // Frames share the tab's storage: an embed must not replace the dashboard's token, or another embed's.
  if (fromUrl !== null && !routePath().startsWith('/embed/')) sessionStore.set(KEY, fromUrl);
  return fromUrl ?? sessionStore.get(KEY);
}

/** Return the role of the viewer to whom the server sent this page: "drive", "watch" or "". */
export const pageRole = (): string => globalThis.document?.body?.dataset.role ?? '';

/** Return the ID of the student to whom the server sent this page, or "". */
export const pageStudent = (): string => globalThis.document?.body?.dataset.student ?? '';

/** Return whether the server sent this page to the lecturer of a class. */
export const isLecturersPage = (): boolean =>
  pageRole() === 'drive' && globalThis.document.body.dataset.class === 'on';

export function newId(): string {
  if (typeof crypto.randomUUID === 'function') return crypto.randomUUID();
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** The channel between the speaker's tab and its notes window. It stays inside the browser, and survives a reload of either. */
import type { TalkStep } from '../contract/rest.gen';
import type { View, WireEntry } from '../history/types';
import type { History } from '../model/evictions';
import type { SlideAction } from '../page/slide_keys';
import { hasEnclosedRun } from '../wire/offline';
import { pageUrl } from '../wire/root';
import { newId } from '../wire/session';
import { sessionStore } from '../wire/storage';

const CHANNEL_KEY = 'synod-notes';

/** What a slide's picture needs of its moment: the state, and the entries just before it. */
export interface PostedMoment extends Pick<History, 'nowUs' | 'cursorSeq' | 'landmarks'> {
  view: View;
  recent: readonly WireEntry[];
}

/** What the notes window shows. `step` is one-based. `notice` says why the stage or the notes differ from the step's. */
export interface NotesView {
  title: string;
  step: number;
  steps: number;
  caption: string;
  notes: string;
  next: string;
  notice: string;
  /** The current slide and the next, if there is one. */
  slides: readonly TalkStep[];
  /** Their pictures, as data URLs. */
  images?: readonly (string | undefined)[];
  /** Their moments by time, once they have been loaded. */
  moments: Readonly<Record<string, PostedMoment>>;
}

/** The window asks for the view, or passes on a key. */
export type NotesRequest = 'view' | SlideAction;

export const openChannel = (id: string): BroadcastChannel => new BroadcastChannel(`${CHANNEL_KEY}-${id}`);

/** Return the channel of the notes window that this tab has opened, if any. */
export const speakerChannel = (): string | null => sessionStore.get(CHANNEL_KEY);

/** Return the channel in the URL, if this is a notes window. */
export const windowChannel = (): string | null => new URLSearchParams(location.search).get('speaker');

/** Open the notes window, and return its channel, or null if the browser blocks it. */
export function openNotesWindow(): string | null {
  const id = speakerChannel() ?? newId();
  sessionStore.set(CHANNEL_KEY, id);
  const search = `?speaker=${id}&lang=${document.documentElement.lang}`;
  const url = hasEnclosedRun() ? search : pageUrl('/', search);
  return open(url, id, 'popup,width=860,height=680') && id;
}

import type { Landmark } from '../history/types';
import { countLeading } from './bisect';
import { type Part } from '../i18n';
import { eventParts } from '../i18n/faults';
import { moreText } from '../i18n/format';

/** Events that get no caption, because they are too common or another event describes them better. */
const UNCAPTIONED_TAGS = new Set(['command-taken', 'leader-elected', 'run-started']);

/** Return the last key event at or before a time that deserves a caption, or else the start of the run. */
export function latestLandmark(landmarks: readonly Landmark[], nowUs: number): Landmark | undefined {
  const count = countLeading(landmarks, ({ atUs }) => atUs <= nowUs);
  for (let i = count - 1; i >= 0; i--) if (!UNCAPTIONED_TAGS.has(landmarks[i]!.tag)) return landmarks[i];
  return landmarks[0] !== undefined && landmarks[0].atUs <= nowUs ? landmarks[0] : undefined;
}

/** The most list items that a caption names. The events panel shows them all. */
const MAX_LIST_ITEMS = 3;

/** Shorten a long list of names. Any other value stays as it is. */
export function shortened(value: unknown): unknown {
  if (!Array.isArray(value) || value.length <= MAX_LIST_ITEMS + 1 || value.some((one) => typeof one !== 'string')) return value;
  return [...value.slice(0, MAX_LIST_ITEMS - 1), moreText(value.length - MAX_LIST_ITEMS + 1)];
}

/** Return a key event's caption, with long lists shortened. */
export function captionOf({ tag, fields }: Landmark): Part[] {
  return eventParts(tag, Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, shortened(value)])));
}

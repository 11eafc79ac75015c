/** The field names of each event type, and which types are key events. A run declares the types that a plugin adds. */
import { FIELDS, LANDMARKS } from '../contract/events.gen';
import type { Fields } from './types';

interface EventType {
  fields: readonly string[];
  key: boolean;
}

const KEY_TAGS: ReadonlySet<string> = new Set(LANDMARKS);
const declared = new Map<string, EventType>();

/** Remember the event types in a run's `run` entity. */
export function declareEventTypes(run: Fields | null | undefined): void {
  for (const [tag, type] of Object.entries(run?.events ?? {})) declared.set(tag, type as EventType);
}

export const fieldNames = (tag: string): readonly string[] => declared.get(tag)?.fields ?? FIELDS[tag] ?? [];

export const isKeyEvent = (tag: string): boolean => declared.get(tag)?.key ?? KEY_TAGS.has(tag);

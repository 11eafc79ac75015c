import { fieldNames } from './event_types';
import type { Fields, Landmark, NamedEntry, WireEntry, WireEvent } from './types';

/** Return an event's fields by name. The fields of an unknown tag (from a newer server) are named f0, f1, ... */
export function fieldsOf(event: WireEvent): Fields {
  const names = fieldNames(event[0]);
  const fields: Record<string, unknown> = {};
  for (let i = 1; i < event.length; i++) fields[names[i - 1] ?? `f${i - 1}`] = event[i];
  return fields;
}

export function toNamedEntry(entry: WireEntry): NamedEntry {
  const [seq, atUs, cause, event] = entry;
  return { seq, atUs, cause, tag: event[0], fields: fieldsOf(event) };
}

export function landmarkOf(entry: WireEntry): Landmark {
  return { seq: entry[0], atUs: entry[1], tag: entry[3][0], fields: fieldsOf(entry[3]) };
}

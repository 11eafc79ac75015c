/** Types shared by the log, the network layer and the panels. Virtual times are integer microseconds. */
import type { RunMeta as Reported } from '../contract/rest.gen';

export type Fields = Readonly<Record<string, unknown>>;

/** `[kind, id, fields]` merges fields into an entity of the cluster state; `null` removes the entity. */
export type Change = readonly [kind: string, id: string, fields: Fields | null];

/** An event in wire format: its tag, then its fields in the order of `FIELDS[tag]`. */
export type WireEvent = readonly [tag: string, ...fields: unknown[]];

/** One entry of the log. `cause` is the seq of the entry that led to it; null for entry 0 and commands. */
export type WireEntry = readonly [
  seq: number,
  atUs: number,
  cause: number | null,
  event: WireEvent,
  changes: readonly Change[],
];

/** kind -> id -> fields, as a keyframe carries it. */
export type View = Record<string, Record<string, Fields>>;

/** The state after entry `seq`. */
export interface Keyframe {
  seq: number;
  at_us: number;
  digest: string;
  view: View;
}

/** Why a run cannot advance: it is being rebuilt, or is waiting for its database (a message, or ""). */
export type Condition = Pick<Reported, 'rebuilding' | 'waiting'>;

/** A run's metadata, sent over the socket and by `GET /api/v1/runs/{run}`. */
export type RunMeta = Pick<
  Reported,
  'run' | 'scenario' | 'seed' | 'head_seq' | 'now_us' | 'playing' | 'speed' | 'true_speed' | 'state'
> &
  Partial<Reported>;

/** An update that the server sends about 20 times a second. It has no entries if only time advanced. */
export interface Frame {
  run: string;
  first_seq: number;
  head_seq: number;
  head_us: number;
  speed: number;
  playing: boolean;
  true_speed: number;
  pace_changes?: number;
  /** A speed that temporarily limits `speed`, or 0. */
  slow_motion?: number;
  viewers: number;
  gap?: readonly [from: number, to: number] | null;
  digest?: string;
  entries: readonly WireEntry[];
}

/** A key event. */
export interface Landmark {
  seq: number;
  atUs: number;
  tag: string;
  fields: Fields;
}

/** A leadership change: from this time, `leader` could commit. "" means no leader. */
export interface LeaderChange {
  seq: number;
  atUs: number;
  leader: string;
}

/** An entry with its fields by name. */
export interface NamedEntry {
  seq: number;
  atUs: number;
  cause: number | null;
  tag: string;
  fields: Fields;
}

/** Provides the parts of the log that are not in memory. */
export interface HistorySource {
  /** Return the nearest keyframe at or before a position, or the first keyframe if the history starts later. */
  keyframe(at: { seq: number } | { atUs: number }): Promise<Keyframe>;
  /** Return entries `from` to `to` inclusive. For a large range, it may return only a prefix. */
  entries(from: number, to: number): Promise<WireEntry[]>;
}

/** The playback settings that a viewer requests. */
export interface PlaybackRequest {
  playing?: boolean | undefined;
  speed?: number | undefined;
}

/** A time, and the last entry to include if others follow at that time. */
export interface Instant {
  us: number;
  lastSeq?: number | undefined;
}

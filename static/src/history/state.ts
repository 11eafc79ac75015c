import { fold, type Kinds } from './fold';
import type { Change, Fields, View } from './types';

const NO_ENTITIES: ReadonlyMap<string, Fields> = new Map();

let lastVersion = 0;

/**
 * The cluster state at one log position: kind -> id -> fields.
 *
 * `snapshot()` is cheap, because each kind's entities are copied on write.
 */
export class ClusterState {
  #kinds: Kinds = new Map();
  #shared = new Set<string>();
  #versions = new Map<string, number>();

  static of(view: View): ClusterState {
    const state = new ClusterState();
    for (const [kind, entities] of Object.entries(view)) {
      state.#kinds.set(kind, new Map(Object.entries(entities)));
      state.#versions.set(kind, ++lastVersion);
    }
    return state;
  }

  kind(name: string): ReadonlyMap<string, Fields> {
    return this.#kinds.get(name) ?? NO_ENTITIES;
  }

  /** Return an entity, cast to the caller's type (see entities.ts). */
  get<T = Fields>(kind: string, id: string): T | undefined {
    return this.#kinds.get(kind)?.get(id) as T | undefined;
  }

  /** Return a kind's version, or 0 if it has never had entities. Equal versions mean equal content, even across instances. */
  version(kind: string): number {
    return this.#versions.get(kind) ?? 0;
  }

  /** The number of entities. */
  get size(): number {
    let size = 0;
    for (const entities of this.#kinds.values()) size += entities.size;
    return size;
  }

  get kinds(): IterableIterator<string> {
    return this.#kinds.keys();
  }

  apply(changes: readonly Change[]): void {
    for (const [kind] of changes) {
      if (this.#shared.delete(kind)) this.#kinds.set(kind, new Map(this.#kinds.get(kind)));
      this.#versions.set(kind, ++lastVersion);
    }
    fold(this.#kinds, changes);
  }

  snapshot(): ClusterState {
    const copy = new ClusterState();
    copy.#kinds = new Map(this.#kinds);
    copy.#versions = new Map(this.#versions);
    for (const kind of this.#kinds.keys()) {
      this.#shared.add(kind);
      copy.#shared.add(kind);
    }
    return copy;
  }

  /** Return the state in keyframe format, as `world.view()` does. */
  view(): View {
    const view: View = {};
    for (const [kind, entities] of this.#kinds) if (entities.size > 0) view[kind] = Object.fromEntries(entities);
    return view;
  }
}

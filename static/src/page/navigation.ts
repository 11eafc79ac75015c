/**
 * Decides which run, moment and lesson step are shown. This is a state machine without I/O: `navigator.svelte.ts` performs its
 * effects, and reports each result together with the navigation that asked for it.
 */
import type { Instant } from '../history/types';
import type { LessonModel } from '../contract/rest.gen';

/** An entry, a virtual time, or the end of the run. `wholeInstant` includes the later entries of the same time. */
/** Return what a step of a lesson or talk shows. */
export const stepInstant = ({ steps, talk }: LessonModel, index: number): Instant => ({
  us: steps[index]!.at_us,
  lastSeq: talk?.steps[index]?.seq,
});

export type Moment = { seq: number; wholeInstant?: boolean } | Instant | 'live';

export interface LessonPlace {
  model: LessonModel;
  /** Zero-based. */
  step: number;
  /** The recording is at the step, plays towards it or shows its solution, or the reader has branched off. */
  mode: 'step' | 'playing' | 'solution' | 'branch';
}

export interface Destination {
  /** Without one, the default run. */
  run?: string;
  /** Without one, the cursor stays if the run is already shown. */
  at?: Moment;
  /** Replay at this speed from `at`. */
  replaySpeed?: number;
  /** Null closes the lesson. By default it stays open on its recording and on branches of that. */
  lesson?: LessonPlace | null;
  /** Join the run again even if it is shown. */
  reload?: boolean;
  /** How the URL is written. By default, another run gets a new history entry. */
  history?: 'push' | 'replace' | 'keep';
  /** The URL's query. By default, the current one without its position. */
  search?: string;
}

export type Outcome = 'ready' | 'superseded' | 'failed';

export interface Navigation {
  id: number;
  destination: Destination;
  phase: 'resolving' | 'joining' | 'seeking' | 'ready' | 'failed';
}

export interface NavigationState {
  /** The request whose destination is still being created. `current` continues meanwhile, because that may fail. */
  pending?: number;
  current?: Navigation;
  /** The run and the lesson on screen. */
  run?: string;
  lesson?: LessonPlace;
  /** The run has not reached its first moment, so its state would be misleading. */
  hidden?: boolean;
  /** Why no run is shown. */
  problem?: string;
}

/** A run that can be shown. Without `source`, it is the one on screen. */
export interface Resolved<Source> {
  run?: string;
  parent?: string;
  source?: Source;
}

export type Response<Source> =
  | ({ type: 'resolved' } & Resolved<Source>)
  | { type: 'joined' }
  | { type: 'arrived' }
  | { type: 'failed'; problem: string };

export type NavigationEvent<Source> =
  | { type: 'requested'; id: number }
  | { type: 'located'; id: number; destination: Destination | undefined }
  | { type: 'response'; to: Navigation; response: Response<Source> }
  /** The viewer has moved the cursor. */
  | { type: 'moved' }
  /** A keyframe has replaced the log, and with it the cursor. */
  | { type: 'reset'; cursor: Pick<Destination, 'at' | 'replaySpeed'> }
  /** The run on screen is no longer available. */
  | { type: 'lost'; problem: string }
  | { type: 'closed' };

export type Effect<Source> =
  | { type: 'resolve' | 'join' | 'seek'; navigation: Navigation }
  | { type: 'address' | 'offer'; destination: Destination }
  /** Replace the run on screen, without `source` by none. */
  | { type: 'show'; source?: Source }
  | { type: 'replay'; speed: number }
  | { type: 'finish'; id: number | undefined; outcome: Outcome };

type Transition<Source> = [NavigationState, ...Effect<Source>[]];

const finish = (id: number | undefined, outcome: Outcome): Effect<never> => ({ type: 'finish', id, outcome });

export const isNavigating = ({ pending, current }: NavigationState): boolean =>
  pending !== undefined || (current !== undefined && current.phase !== 'ready' && current.phase !== 'failed');

export function transition<Source>(
  state: NavigationState,
  event: NavigationEvent<Source>,
): Transition<Source> {
  const { current, pending } = state;
  const supersede = [finish(pending, 'superseded'), finish(current?.id, 'superseded')];
  switch (event.type) {
    case 'requested':
      return [{ ...state, pending: event.id }, ...supersede];
    case 'located':
      return onLocated(state, event.id, event.destination);
    case 'response':
      // Every change of phase makes a new object, so this drops all stale responses.
      return event.to === current ? onResponse(state, current, event.response) : [state];
    case 'moved':
      if (current?.phase !== 'seeking') return [state];
      return [
        { ...state, current: { ...current, phase: 'ready' }, hidden: false },
        finish(current.id, 'superseded'),
      ];
    case 'reset': {
      const isAway = current?.phase === 'ready' && event.cursor.at !== 'live';
      if (!isAway && current?.phase !== 'seeking') return [state];
      const destination = { ...current.destination, ...(isAway && event.cursor) };
      const navigation: Navigation = { ...current, destination, phase: 'joining' };
      return [
        { ...state, current: navigation, hidden: true },
        { type: 'join', navigation },
      ];
    }
    case 'lost':
      return current?.phase === 'resolving'
        ? [{ pending, current }, { type: 'show' }]
        : fail(state, event.problem);
    case 'closed':
      return [{}, ...supersede];
  }
}

function onLocated(state: NavigationState, id: number, destination?: Destination): Transition<never> {
  if (id !== state.pending) return destination ? [state, { type: 'offer', destination }] : [state];
  if (destination === undefined) return [{ ...state, pending: undefined }, finish(id, 'superseded')];
  const navigation: Navigation = { id, destination, phase: 'resolving' };
  const lesson = destination.lesson === null ? undefined : state.lesson;
  return [
    { current: navigation, run: state.run, hidden: state.hidden, lesson },
    { type: 'address', destination },
    { type: 'resolve', navigation },
  ];
}

function onResponse<Source>(
  state: NavigationState,
  current: Navigation,
  response: Response<Source>,
): Transition<Source> {
  switch (response.type) {
    case 'resolved': {
      const { run, source } = response;
      const inherited = current.destination.lesson === undefined && inheritLesson(state, response);
      const destination = { ...current.destination, ...inherited };
      const navigation: Navigation = { ...current, destination, phase: 'joining' };
      const hidden = state.hidden || source !== undefined;
      const effects: Effect<Source>[] = source === undefined ? [] : [{ type: 'show', source }];
      if (inherited)
        effects.push({ type: 'address', destination: { run, ...inherited, history: 'replace' } });
      const lesson = destination.lesson ?? undefined;
      return [
        { ...state, current: navigation, run, lesson, hidden },
        ...effects,
        { type: 'join', navigation },
      ];
    }
    case 'joined': {
      const navigation: Navigation = { ...current, phase: 'seeking' };
      return [
        { ...state, current: navigation },
        { type: 'seek', navigation },
      ];
    }
    case 'arrived': {
      const speed = current.destination.replaySpeed;
      const replay: Effect<never>[] = speed === undefined ? [] : [{ type: 'replay', speed }];
      return [
        { ...state, current: { ...current, phase: 'ready' }, hidden: false },
        ...replay,
        finish(current.id, 'ready'),
      ];
    }
    case 'failed':
      return fail(state, response.problem);
  }
}

function fail({ pending, current }: NavigationState, problem: string): Transition<never> {
  return [
    { pending, current: current && { ...current, phase: 'failed' }, problem },
    { type: 'show' },
    finish(current?.id, 'failed'),
  ];
}

/** Return the open lesson's place on another run, or false if that run is not part of the lesson. */
function inheritLesson(
  { lesson, run: shown }: NavigationState,
  { run, parent }: Resolved<unknown>,
): Destination | false {
  if (lesson === undefined) return false;
  const { model, step } = lesson;
  if (run === model.run) return { lesson: { ...lesson, mode: 'step' }, at: stepInstant(model, step) };
  return (
    (run === shown || parent === shown || parent === model.run) && { lesson: { ...lesson, mode: 'branch' } }
  );
}

/**
 * Counts the page's pending work, and runs animation frames only while something changes.
 *
 * The root element's `data-page-state` is `settled`, `playing`, `drawing`, or the kinds of pending work. A settled page that shows a run
 * also has `data-page-shows`: the run, the entry at the cursor and the virtual time in microseconds.
 */
import { watchButtons } from './waiting';

export type Work = 'navigation' | 'request' | 'component' | 'refresh';

/** What the page draws in animation frames. */
export interface Animation {
  /** Draw a frame. `changed` says that something has happened since the previous one. */
  draw(ms: number, changed: boolean): 'playing' | 'drawing' | 'still';
  /** Called when the frames stop. Return the value of `data-page-shows`. */
  rest(): string | undefined;
}

const INPUT_EVENTS = [
  'pointerdown',
  'pointermove',
  'pointerup',
  'click',
  'wheel',
  'keydown',
  'input',
  'drop',
];
const WINDOW_EVENTS = ['resize', 'scroll', 'popstate', 'visibilitychange'];
/** An element learns its size one frame after it is drawn, and its children one frame later. */
const LAYOUT_FRAMES = 2;

const pending = new Set<{ work: Work }>();
let animation: Animation | undefined;
let watching = false;
let frame: number | undefined;
let changed = false;
let stillFrames = 0;

/** Report a change, which restarts the animation frames. */
export function wake(): void {
  changed = true;
  if (frame !== undefined || !(watching || animation)) return;
  frame = requestAnimationFrame(onFrame);
  publish('drawing');
}

/** Count work as pending until the returned function is called. */
export function begin(work: Work): () => void {
  const item = { work };
  pending.add(item);
  wake();
  if (frame !== undefined && work !== 'refresh') publish(work);
  return () => void (pending.delete(item) && wake());
}

/** Count work as pending until the promise settles. */
export function track<T>(work: Work, promise: Promise<T>): Promise<T> {
  const end = begin(work);
  promise.then(end, end);
  return promise;
}

/** Draw an animation until the returned function is called. A page has one at a time. */
export function animate(next: Animation): () => void {
  animation = next;
  wake();
  return () => {
    if (animation !== next) return;
    if (frame !== undefined) cancelAnimationFrame(frame);
    animation = frame = undefined;
    wake();
  };
}

/** Wake on input, resizes and fonts for the life of the page. */
export function watchPage(): void {
  watching = true;
  watchButtons();
  for (const type of [...INPUT_EVENTS, ...WINDOW_EVENTS])
    addEventListener(type, wake, { capture: true, passive: true });
  document.fonts.addEventListener('loading', () => void track('request', document.fonts.ready));
  wake();
}

function onFrame(ms: number): void {
  // Requested first, so that an exception does not end the loop.
  frame = requestAnimationFrame(onFrame);
  const hasChanged = changed;
  changed = false;
  const motion = animation?.draw(ms, hasChanged) ?? 'still';
  stillFrames = motion === 'still' && !hasChanged && !changed ? stillFrames + 1 : 0;
  const kinds = new Set([...pending].map(({ work }) => work));
  // A playing run always has a panel to refresh.
  if (motion === 'playing') kinds.delete('refresh');
  const waiting = [...kinds].join(' ');
  if (stillFrames < LAYOUT_FRAMES) return publish(waiting || (motion === 'playing' ? motion : 'drawing'));
  cancelAnimationFrame(frame);
  frame = undefined;
  const drawn = animation?.rest();
  publish(waiting || 'settled', waiting ? undefined : drawn);
}

function publish(activity: string, drawn?: string): void {
  const { dataset } = document.documentElement;
  if (dataset.pageState !== activity) dataset.pageState = activity;
  if (drawn === undefined) delete dataset.pageShows;
  else dataset.pageShows = drawn;
}

/** The time bar's visible range. */
import type { Landmark } from '../../history/types';
import type { Outage } from '../../model/report';

export interface Window {
  fromUs: number;
  toUs: number;
}

/** The live cursor's position, as a fraction of the bar. */
export const LIVE_AT = 0.83;

const USUAL_SPAN_US = 40_000_000;

/**
 * Return the bar's span: 40 seconds at 1x, scaled with the speed so that the cursor moves at a readable rate.
 * A recording, which stops at `endUs`, needs no room beyond that, at whatever speed it was made.
 */
export function spanUs(speed: number, zoom: number, endUs = Infinity): number {
  const neededUs = Math.max(USUAL_SPAN_US, endUs / LIVE_AT);
  const atSpeed = speed >= 1 ? Math.min(speed, 25) : Math.max(0.04, speed);
  return Math.min(USUAL_SPAN_US * atSpeed, neededUs) / zoom;
}

export function liveWindow(nowUs: number, span: number): Window {
  const fromUs = Math.max(0, nowUs - span * LIVE_AT);
  return { fromUs, toUs: fromUs + span };
}

/** The events that users cause and will look for. */
const ACTIONS = new Set([
  'node-killed',
  'node-paused',
  'network-partitioned',
  'link-cut',
  'fault-began',
  'tasks-submitted',
  'task-requested',
]);
/** The bar grows in steps of this factor, so that its labels stand still in between. */
const GROWTH = 1.25;

/** Return the time of the first action or outage since `sinceUs`, or Infinity. */
export function firstActionUs(
  landmarks: readonly Landmark[],
  outages: readonly Outage[],
  sinceUs: number,
): number {
  return Math.min(
    landmarks.find(({ tag, atUs }) => atUs >= sinceUs && ACTIONS.has(tag))?.atUs ?? Infinity,
    outages.find(({ from_us }) => from_us >= sinceUs)?.from_us ?? Infinity,
  );
}

/** Return a window from the first action to the head, or undefined if the usual `span` shows both. */
export function actionsWindow(firstUs: number, headUs: number, span: number): Window | undefined {
  if (headUs - firstUs < 0.75 * span) return undefined;
  const steps = Math.max(0, Math.ceil(Math.log((headUs - firstUs) / (0.92 * span)) / Math.log(GROWTH)));
  const grown = span * GROWTH ** steps;
  const fromUs = Math.max(0, firstUs - 0.05 * grown);
  return { fromUs, toUs: fromUs + grown };
}

/** Keep the window while the cursor is well inside it, and otherwise centre it on the cursor. */
export function stableWindow(window: Window, nowUs: number, span: number): Window {
  const width = window.toUs - window.fromUs;
  const share = (nowUs - window.fromUs) / width;
  if (share >= 0.02 && share <= 0.98 && Math.abs(width - span) < 1) return window;
  const fromUs = Math.max(0, nowUs - span / 2);
  return { fromUs, toUs: fromUs + span };
}

/** Zoom around a fixed time. */
export function zoomWindow(window: Window, aboutUs: number, span: number): Window {
  const share = (aboutUs - window.fromUs) / (window.toUs - window.fromUs);
  const fromUs = Math.max(0, aboutUs - span * share);
  return { fromUs, toUs: fromUs + span };
}

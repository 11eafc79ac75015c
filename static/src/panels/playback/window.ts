/** The time bar's visible range. */
export interface Window {
  fromUs: number;
  toUs: number;
}

/** The live cursor's position, as a fraction of the bar. */
export const LIVE_AT = 0.83;

/** Return the bar's span: 40 seconds at 1x, scaled with the speed so that the cursor moves at a readable rate. */
export function spanUs(speed: number, zoom: number): number {
  const atSpeed = speed >= 1 ? Math.min(speed, 25) : Math.max(0.04, speed);
  return (40_000_000 * atSpeed) / zoom;
}

export function liveWindow(nowUs: number, span: number): Window {
  const fromUs = Math.max(0, nowUs - span * LIVE_AT);
  return { fromUs, toUs: fromUs + span };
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

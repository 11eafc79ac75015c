/** Full screen for presenter mode. The browser allows it only just after a click or a key, and `Esc` always ends it. */

export const canFillScreen = (): boolean => document.fullscreenEnabled === true;

export function enterFullScreen(): void {
  // Without a recent gesture, the page stays in its window, where `F` tries again.
  if (canFillScreen() && !document.fullscreenElement && navigator.userActivation?.isActive !== false)
    document.documentElement.requestFullscreen().catch(() => undefined);
}

export function leaveFullScreen(): void {
  if (document.fullscreenElement) document.exitFullscreen().catch(() => undefined);
}

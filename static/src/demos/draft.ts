/** New talks and steps for the editor. */
import type { Talk, TalkDraft, TalkStep } from '../contract/rest.gen';
import { ui } from '../i18n';
import type { AppState } from '../page/app.svelte';
import { getJson, runPath } from '../wire/rest';
import { retryWithBackoff } from '../wire/retry';

/** The editor's limits. A caption of this length still fits below the stage. */
export const LIMITS = {
  title: 100,
  heading: 60,
  caption: 300,
  notes: 4_000,
  steps: 200,
  highlights: 50,
} as const;
const PLAY_US = 2_000_000;

export const newStep = (at_us: number, caption = ''): TalkStep => ({
  at_us,
  caption,
  play_us: PLAY_US,
  highlight: [],
  emphasis: 'both',
  notes: '',
});

/** Have the server draft a talk about the open run's latest actions. */
export async function draftTalk(app: AppState, run: string): Promise<Talk> {
  const { talk, shortened } = await retryWithBackoff(() => getJson<TalkDraft>(`${runPath(run)}/draft`));
  if (shortened) app.toasts.info(ui('demo-draft-shortened'));
  return { ...talk, title: app.meta?.name?.slice(0, LIMITS.title) || talk.title };
}

/** Move sorted positions apart until they are `gap` apart, or evenly spread, within `0..width`. */
export function spread(positions: readonly number[], width: number, gap: number): number[] {
  const step = Math.min(gap, width / positions.length);
  let previous = -step / 2;
  return positions.map(
    (x, index) =>
      (previous = Math.min(Math.max(x, previous + step), width - (positions.length - index - 0.5) * step)),
  );
}

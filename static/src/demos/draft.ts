/** New talks and steps for the editor. */
import type { Talk, TalkDraft, TalkStep } from '../contract/rest.gen';
import { ui } from '../i18n';
import type { AppState } from '../page/app.svelte';
import { compareText } from '../page/repeat';
import { getJson, runPath } from '../wire/rest';
import { retryWithBackoff } from '../wire/retry';
import { testedRemedy, withSides } from './comparison';
import { textOf } from './talk';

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

/** End a talk with the change that the user has tested on its run, if any. */
export async function withRemedy(talk: Talk, run: string): Promise<Talk> {
  const remedy = testedRemedy(run);
  if (remedy === undefined) return talk;
  const caption = compareText('remedy-caption', { change: textOf(remedy.names[1]!) });
  const step: TalkStep = {
    ...newStep(talk.steps.at(-1)!.at_us, caption.slice(0, LIMITS.caption)),
    play_us: 0,
    heading: compareText(remedy.verdict === 'better' ? 'remedy-heading' : 'remedy-question'),
    notes: remedy.sentence,
    comparison: await withSides(remedy),
  };
  return { ...talk, steps: [...talk.steps, step] };
}

/** Have the server draft a talk about the open run's latest actions. */
export async function draftTalk(app: AppState, run: string): Promise<Talk> {
  const { talk, shortened } = await retryWithBackoff(() => getJson<TalkDraft>(`${runPath(run)}/draft`));
  if (shortened) app.toasts.info(ui('demo-draft-shortened'));
  return withRemedy({ ...talk, title: app.meta?.name?.slice(0, LIMITS.title) || talk.title }, run);
}

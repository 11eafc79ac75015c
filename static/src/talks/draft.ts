/** New talks and steps for the editor. */
import type { StepComparison, Talk, TalkDraft, TalkStep, TestedChange } from '../contract/rest.gen';
import { ui } from '../i18n';
import type { AppState } from '../page/app.svelte';
import { compareText } from '../page/repeat';
import { getJson, runPath } from '../wire/rest';
import { retryWithBackoff } from '../wire/retry';
import { asTested, compareChange } from './comparison';
import { spanOf } from './talk';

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

export const remedyCaption = ({ title, cause }: TestedChange): string =>
  compareText('remedy-caption', { change: title, cause });

/** Return the step that ends a talk with a tested change. */
function remedyStep(talk: Talk, remedy: TestedChange, comparison: StepComparison): TalkStep {
  return {
    ...newStep(spanOf(talk).lastUs, remedyCaption(remedy).slice(0, LIMITS.caption)),
    play_us: 0,
    heading: remedy.title,
    notes: comparison.sentence,
    comparison,
  };
}

/** Have the server draft a talk about the open run's latest actions. A run's own name becomes its title. */
export async function draftTalk(app: AppState, run: string, includesNotes = false): Promise<Talk> {
  const { talk, shortened, remedy } = await retryWithBackoff(() =>
    getJson<TalkDraft>(`${runPath(run)}/draft${includesNotes ? '?include_notes=true' : ''}`),
  );
  if (shortened) app.toasts.info(ui('demo-draft-shortened'));
  const title = app.meta?.name?.slice(0, LIMITS.title) || talk.title;
  const steps = talk.steps.with(0, { ...talk.steps[0]!, heading: title });
  // The story is worth having even if the remedy cannot be recorded.
  const comparison =
    remedy &&
    (await compareChange(remedy.run, asTested(remedy)).catch((error: unknown) => app.toasts.failed(error)));
  return { ...talk, title, steps: comparison ? [...steps, remedyStep(talk, remedy, comparison)] : steps };
}

/** The cards of lessons, challenges and planted bugs. */
import { attempt } from '../challenges/attempt.svelte';
import { wonChallenges } from '../challenges/wins';
import type { ChallengeList, ChallengeModel, LessonModel, SwitchList, SwitchRow } from '../contract/rest.gen';
import { ui } from '../i18n';
import { BUG_PREFIX } from '../page/counterexamples';
import { pictureOf } from '../talks/pictures';
import { withLesson } from '../page/address';
import { course, localize } from '../talks/player/course.svelte';
import type { AppState } from '../page/app.svelte';
import { leaveIfNavigated } from '../page/pages';
import { rememberRun } from '../talks/previous_run';
import { isDemo } from '../wire/catalog';
import { getJson } from '../wire/rest';
import { pageUrl } from '../wire/root';

export function hrefOf(id: string, stepIndex: number): string {
  return pageUrl('/', withLesson(location.search, { model: { id }, step: stepIndex, mode: 'step' }));
}

export async function openLesson(app: AppState, id: string, stepIndex: number): Promise<void> {
  if (isDemo(id)) rememberRun(app);
  await course.start(app, id, stepIndex);
  // Choosing the step that was open before changes only the address.
  leaveIfNavigated(app);
  // As its link does, a talk opens as slides.
  if (course.talk && app.view === 'dash') app.view = 'present';
}

export const stepLink = (app: AppState, id: string, stepIndex: number) => ({
  href: hrefOf(id, stepIndex),
  onopen: () => void openLesson(app, id, stepIndex),
});

export function cardOf(app: AppState, lesson: LessonModel & { pictures?: Record<string, string> }) {
  return {
    title: localize(lesson.title),
    about: localize(lesson.about),
    picture: lesson.pictures?.[app.theme] ?? pictureOf(`lesson-${lesson.id}`, app.theme),
    ...stepLink(app, lesson.id, 0),
  };
}

export const fetchChallenges = async (): Promise<readonly ChallengeModel[]> =>
  (await getJson<ChallengeList>('/challenges')).challenges;

export const challengeCard = (app: AppState, { id, title, goal }: ChallengeModel) => ({
  title,
  about: goal,
  done: wonChallenges().includes(id),
  disabled: !app.canCreate,
  onopen: () => attempt.start(app, id),
});

/** Fetch the planted bugs that have a counterexample. */
export const fetchBugs = async (): Promise<SwitchRow[]> =>
  (await getJson<SwitchList>('/switches')).switches.filter(({ trace }) => trace);

export function bugCard(app: AppState, { id, sentence, protocol }: SwitchRow) {
  const { href, onopen } = stepLink(app, BUG_PREFIX + id, 0);
  return {
    title: sentence,
    about: ui(`protocol-${protocol}`),
    done: course.completed.includes(BUG_PREFIX + id),
    href: app.canCreate ? href : undefined,
    disabled: !app.canCreate,
    onopen,
  };
}

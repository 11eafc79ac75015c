/** A talk is the captioned steps of a run (app/formats/talk.py). The player shows it as a lesson. */
import type { LessonModel, RunTalk, Talk } from '../contract/rest.gen';
import { ui } from '../i18n';
import { DEMO_PREFIX } from '../wire/catalog';
import { getJson, runPath } from '../wire/rest';

type Text = Talk['title'];

const RUN_PREFIX = `${DEMO_PREFIX}run.`;
const NO_LOOK = { machine: [], groups: [], messages: [], slot: '', pod: '', panel: '', view: '' };

/** Return the ID of the demo that was made from a run. */
export const demoIdOf = (run: string): string => RUN_PREFIX + run;

/** Return the run that a demo was made from, or undefined for a demo file or a lesson. */
export const runOfDemo = (id: string | undefined): string | undefined =>
  id?.startsWith(RUN_PREFIX) ? id.slice(RUN_PREFIX.length) : undefined;

export const textOf = (text: Text, language = document.documentElement.lang): string =>
  typeof text === 'string' ? text : (text[language] ?? text.en ?? Object.values(text)[0] ?? '');

/** Replace a text in the page's language, and keep its translations. */
export const withText = (text: Text, value: string): Text =>
  typeof text === 'string' ? value : { ...text, [document.documentElement.lang]: value };

const translations = (text: Text) => ({ en: textOf(text, 'en'), zh: textOf(text, 'zh') });

/** Return the time from which a step plays. The time between the previous step and this is skipped. */
export function startOf({ steps }: Talk, index: number): number {
  const { at_us, play_us } = steps[index]!;
  return Math.max(steps[index - 1]?.at_us ?? at_us, at_us - (play_us ?? Infinity));
}

export function modelOf(talk: Talk, run: string): LessonModel {
  const steps = talk.steps.map(({ at_us, caption }) => ({
    at_us,
    seq: -1,
    say: translations(caption),
    look: NO_LOOK,
    question: null,
    check: null,
    title: {},
    watch: {},
    exercise: {},
  }));
  return {
    id: demoIdOf(run),
    run,
    talk,
    steps,
    length: steps.length,
    title: translations(talk.title),
    speed: talk.speed,
    about: {},
    after: [],
    state: 'done',
    reached_ppm: 1_000_000,
    sentence: '',
  };
}

export const fetchTalk = (run: string, notes = false): Promise<RunTalk> =>
  getJson(`${runPath(run)}/talk${notes ? '?notes=true' : ''}`);

/** Return a run's talk, or null if it has none. Throws a user-facing Error if it must not be played. */
export async function fetchPlayable(run: string): Promise<Talk | null> {
  const { talk, trimmed } = await fetchTalk(run);
  if (trimmed) throw new Error(ui('demo-trimmed', { run }));
  if (talk?.outdated) throw new Error(ui('demo-outdated'));
  return talk;
}

/** Load the demo that was made from a run, without its notes. */
export async function fetchModel(run: string): Promise<LessonModel> {
  const talk = await fetchPlayable(run);
  if (talk === null) throw new Error(ui('demo-none', { run }));
  return modelOf(talk, run);
}

/** A talk is the captioned steps of a run (app/formats/talk.py). The player shows it as a lesson. */
import type { LessonModel, RunTalk, Talk, TalkStep } from '../contract/rest.gen';
import type { Instant } from '../history/types';
import { listText, ui } from '../i18n';
import { DEMO_PREFIX } from '../wire/catalog';
import { getJson, RequestError, runPath } from '../wire/rest';
import { plainTextOf } from './caption.svelte';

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

const translations = (text: Text) => ({ en: textOf(text, 'en'), zh: textOf(text, 'zh') });

/** Return a step's caption without markup. */
export const plainCaption = (step: TalkStep, language?: string): string =>
  plainTextOf(step, textOf(step.caption, language));

/** A list names all slides at once, so it must not parse the whole of each caption. */
const NAME_CHARS = 300;

/** Return a step's heading, or else the start of its caption without markup. */
export const nameOfStep = (step: TalkStep): string =>
  textOf(step.heading ?? '') || plainTextOf(step, textOf(step.caption).slice(0, NAME_CHARS));

/** Return a step's words for wherever its slide is not drawn. Those of a text slide include its heading. */
export const wordsOf = (step: TalkStep, language?: string): string =>
  [step.text_only && textOf(step.heading ?? '', language), plainCaption(step, language)]
    .filter(Boolean)
    .join('\n');

export const instantOf = ({ at_us, seq }: TalkStep): Instant => ({ us: at_us, lastSeq: seq });

export const instantKey = ({ us, lastSeq }: Instant): string =>
  String(lastSeq === undefined ? us : [us, lastSeq]);

/** Return the earliest and the latest moment of a talk, whose steps come in any order. */
export function spanOf({ steps }: Pick<Talk, 'steps'>): { firstUs: number; lastUs: number } {
  const times = steps.map(({ at_us }) => at_us);
  return { firstUs: Math.min(...times), lastUs: Math.max(...times) };
}

/**
 * Return the time from which a step plays. That is never before the step that precedes it in the run, wherever its slide is.
 * Text slides do not count. Nothing plays towards them, the earliest step, or the moment that was just shown.
 */
export function startOf({ steps }: Talk, index: number): number {
  const { at_us, play_us, text_only } = steps[index]!;
  const shown = steps.findLast((step, other) => other < index && !step.text_only);
  const earlier = steps.filter((step) => step.at_us < at_us && !step.text_only);
  if (text_only || shown?.at_us === at_us || earlier.length === 0) return at_us;
  return Math.max(spanOf({ steps: earlier }).lastUs, at_us - (play_us ?? Infinity));
}

export function modelOf(talk: Talk, run: string): LessonModel {
  const steps = talk.steps.map((step) => ({
    at_us: step.at_us,
    seq: -1,
    say: { en: wordsOf(step, 'en'), zh: wordsOf(step, 'zh') },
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

/** Return why a step's caption may be wrong, or "". */
export const changeText = ({ changed, text_only }: TalkStep): string =>
  changed?.length && !text_only
    ? ui('talk-changed', { parts: listText(changed.map((part) => ui('talk-part', { part }))) })
    : '';

/** Like `fetchTalk`, but a deleted run has no talk. */
export const findTalk = (run: string): Promise<RunTalk> =>
  fetchTalk(run).catch((error: unknown) => {
    if (error instanceof RequestError && error.code === 'run-unknown') return { revision: 0, talk: null };
    throw error;
  });

function playable({ talk, trimmed }: RunTalk): Talk | null {
  if (trimmed) throw new Error(ui('demo-trimmed'));
  return talk;
}

/** Return a run's talk, or null if it has none. Throws a user-facing Error if it cannot be played yet. */
export const fetchPlayable = (run: string): Promise<Talk | null> => fetchTalk(run).then(playable);

/** Load a user's talk, without its notes. A link may name its source run instead of its recording. */
export async function fetchModel(run: string): Promise<LessonModel> {
  const stored = await findTalk(run);
  const talk = playable(stored);
  if (talk === null) throw new Error(ui('talk-gone'));
  return modelOf(talk, stored.recording ?? run);
}

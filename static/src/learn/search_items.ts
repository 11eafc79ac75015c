/** What Learn's search can find: each item's card, and the text in which it is found. */
import type { ComponentProps } from 'svelte';
import type { ChallengeModel, CommonQuestion, LessonModel, StepTerms, SwitchRow } from '../contract/rest.gen';
import { formatMessage, listText } from '../i18n';
import type { AppState } from '../page/app.svelte';
import { course, localize, type LocalizedText } from '../talks/player/course.svelte';
import { isDemo } from '../wire/catalog';
import type Card from './Card.svelte';
import { bugCard, challengeCard, cardOf, stepLink } from './cards';
import { relevance } from './search';

export interface Item {
  section: 'questions' | 'lessons' | 'challenges' | 'bugs';
  text: string;
  card: ComponentProps<typeof Card>;
}

/** Readers of one language often know a term in the other. */
const inAllLanguages = (...texts: LocalizedText[]): string => texts.flatMap(Object.values).join(' ');

export function questionItem(app: AppState, question: CommonQuestion): Item {
  const { ask, keywords, lesson, step, title, heading } = question;
  const topic = localize(heading);
  return {
    section: 'questions',
    text: `${inAllLanguages(ask, title, heading)} ${keywords}`,
    card: {
      title: localize(ask),
      about: formatMessage('learn', isDemo(lesson) ? 'in-talk' : 'in-lesson', { title: localize(title) }),
      note: topic && formatMessage('learn', 'at-step', { step, topic }),
      ...stepLink(app, lesson, step - 1),
    },
  };
}

/** A lesson opens at the step whose terms match the query best, unless its title and summary match as well. */
export function lessonItem(
  app: AppState,
  lesson: LessonModel,
  allTerms: readonly StepTerms[],
  query: string,
): Item {
  const summary = inAllLanguages(lesson.title, lesson.about);
  const card = { ...cardOf(app, lesson), done: course.completed.includes(lesson.id) };
  const steps = allTerms
    .filter((one) => one.lesson === lesson.id)
    .map(({ step, terms }) => {
      const topic = listText(terms[document.documentElement.lang] ?? terms.en ?? []);
      const note = formatMessage('learn', 'at-step', { step, topic });
      const text = `${summary} ${Object.values(terms).flat().join(' ')}`;
      return { text, card: { ...card, note, ...stepLink(app, lesson.id, step - 1) } };
    });
  const best = [{ text: summary, card }, ...steps].reduce((first, second) =>
    relevance(query, second.text) > relevance(query, first.text) ? second : first,
  );
  return { section: 'lessons', ...best };
}

export const challengeItem = (app: AppState, challenge: ChallengeModel): Item => ({
  section: 'challenges',
  text: `${challenge.id} ${challenge.title} ${challenge.goal}`,
  card: challengeCard(app, challenge),
});

export function bugItem(app: AppState, bug: SwitchRow): Item {
  const card = bugCard(app, bug);
  return { section: 'bugs', text: `${bug.id} ${card.title} ${card.about}`, card };
}

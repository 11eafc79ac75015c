/** A reader's answers and finished exercises in one lesson, kept in the browser. */
import type { LessonModel, LessonStep } from '../contract/rest.gen';
import { list, record } from '../model/state';
import { localStore } from '../wire/storage';

export interface LessonProgress {
  /** Step index -> the answer given there. */
  answers: Readonly<Record<number, number>>;
  /** The step indexes of the finished exercises. */
  solved: readonly number[];
}

const keyOf = (lesson: LessonModel): string => `synod-lesson-${lesson.id}`;
// Questions and exercises are stored by their text, because a teacher may edit the lesson.
const answerText = ({ question }: LessonStep, answer: number): string =>
  `${question?.say.en} ${question?.answers[answer]?.en}`;

function read(lesson: LessonModel): Record<string, unknown> {
  try {
    return record(JSON.parse(localStore.get(keyOf(lesson)) ?? '{}'));
  } catch {
    return {};
  }
}

export function loadProgress(lesson: LessonModel): LessonProgress {
  const stored = read(lesson);
  const answers: Record<number, number> = {};
  const solved: number[] = [];
  for (const [index, step] of lesson.steps.entries()) {
    const answer = step.question?.answers.findIndex((_, at) =>
      list(stored.answers).includes(answerText(step, at)),
    );
    if (answer !== undefined && answer >= 0) answers[index] = answer;
    if (step.check && list(stored.solved).includes(step.exercise.en)) solved.push(index);
  }
  return { answers, solved };
}

export function saveProgress(lesson: LessonModel, { answers, solved }: LessonProgress): void {
  const { steps } = lesson;
  const stored = {
    answers: Object.entries(answers).map(([index, answer]) => answerText(steps[Number(index)]!, answer)),
    solved: solved.map((index) => steps[index]!.exercise.en),
  };
  localStore.set(keyOf(lesson), JSON.stringify(stored));
}

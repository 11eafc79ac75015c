import { expect, it } from 'vitest';
import type { LessonModel } from '../contract/rest.gen';
import { localStore } from '../wire/storage';
import { loadProgress, saveProgress } from './progress';

const exercise = (task: string, ...answers: string[]) => ({
  exercise: { en: task },
  check: {},
  question: { say: { en: 'Which?' }, answers: answers.map((en) => ({ en })) },
});
const lesson = (...steps: object[]) => ({ id: 'one', steps }) as unknown as LessonModel;

it.each([
  ['the same lesson', lesson(exercise('Kill it', 'A', 'B')), { answers: { 0: 1 }, solved: [0] }],
  ['moved steps and answers', lesson({}, exercise('Kill it', 'B', 'A')), { answers: { 1: 0 }, solved: [1] }],
  ['a rewritten exercise', lesson(exercise('Heal it', 'C', 'D')), { answers: {}, solved: [] }],
])('restores the progress that still applies to %s', (_, edited, expected) => {
  saveProgress(lesson(exercise('Kill it', 'A', 'B')), { answers: { 0: 1 }, solved: [0] });
  expect(loadProgress(edited)).toEqual(expected);
});

it.each(['{', 'null', '{"answers":3}'])('ignores the damaged value %s', (stored) => {
  localStore.set('synod-lesson-one', stored);
  expect(loadProgress(lesson(exercise('Kill it', 'A', 'B')))).toEqual({ answers: {}, solved: [] });
});

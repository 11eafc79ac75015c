/** Remembers the step that the reader last saw. */
import type { LessonModel } from '../contract/rest.gen';
import { progressStore } from '../wire/progress_store';

const KEY = 'synod-site-bookmark';

export const saveBookmark = (id: string, stepIndex: number): void =>
  progressStore.set(KEY, `${id} ${stepIndex}`);

/** Return the bookmark if its lesson is unfinished, or else the start of the first unfinished lesson. */
export function resumePosition(
  lessons: readonly LessonModel[],
  completed: readonly string[],
): { lesson: LessonModel; stepIndex: number } | undefined {
  const [savedId, step] = (progressStore.get(KEY) ?? '').split(' ');
  const unfinished = lessons.filter(({ id }) => !completed.includes(id));
  const lesson = unfinished.find(({ id }) => id === savedId) ?? unfinished[0];
  return lesson && { lesson, stepIndex: lesson.id === savedId ? Number(step) || 0 : 0 };
}

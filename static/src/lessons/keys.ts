import type { AppState } from '../page/app.svelte';
import type { KeyBinding } from '../page/keys.svelte';
import { showPage } from '../page/pages';
import { can } from '../wire/backend';
import { course } from './course.svelte';

const ANSWERS_MAX = 6;

/** Return the shortcuts that override the playback keys during a lesson. Clickers send PageDown and PageUp. */
export function lessonKeys(app: AppState): KeyBinding[] {
  const duringLesson = { first: true, when: () => course.isShown(app) && app.onLessonRecording } as const;
  const hasAnswer = (number: number) => course.isShown(app) && course.phase(app) === 'step' && (course.step?.question?.answers.length ?? 0) >= number;
  // In a demo, the clicker first returns from a detour or another moment.
  const advance = () => (course.talk ? course.move(app, 1) : course.advance(app));
  return [
    { key: ' ', shown: 'Space', label: 'key-lesson-next', group: 'time', run: (event) => (event.shiftKey ? course.back(app) : advance()), ...duringLesson },
    { key: 'PageDown', label: 'key-lesson-next', group: 'time', run: advance, first: true, when: () => course.isShown(app) && (app.onLessonRecording || !!course.talk) },
    { key: 'PageUp', label: 'key-lesson-back', group: 'time', run: () => course.back(app), first: true, when: () => course.isShown(app) },
    { key: 'a', label: 'key-lesson-auto', group: 'time', run: () => course.toggleAutoplay(), ...duringLesson },
    ...Array.from({ length: ANSWERS_MAX }, (_, at): KeyBinding => ({
      key: String(at + 1), label: 'key-lesson-answer', group: 'time', run: () => course.answer(app, at), first: true, when: () => hasAnswer(at + 1),
    })),
    { key: 'e', label: 'lessons', group: 'view', run: () => showPage(app, 'learn'), when: () => can('simulation') },
  ];
}

import type { AppState } from '../../page/app.svelte';
import type { KeyBinding } from '../../page/keys.svelte';
import { showPage } from '../../page/pages';
import { slideKeys, type SlideAction } from '../../page/slide_keys';
import { can } from '../../wire/backend';
import { course } from './course.svelte';
import { liveSlide } from './live.svelte';
import { speaker } from './speaker.svelte';

const ANSWERS_MAX = 6;

/** Besides the slide keys, a speaker needs these for full screen, and to get help, change the theme and ask the audience. */
const SPEAKER_KEYS = ['Escape', 'f', 'F5', 'Shift+F5', '?', 't', 'q'];

/** Return whether a shortcut exists while a slide is shown. */
export const worksOnSlide = ({ key, label }: KeyBinding): boolean =>
  label.startsWith('key-lesson-') || SPEAKER_KEYS.includes(key);

/** Return whether a key acts as it does in slides. Otherwise it keeps its use in playback. */
function isSlideKey(app: AppState, key: string, action: SlideAction): boolean {
  const presents = app.view === 'present' || (course.isShown(app) && !!course.talk);
  if (speaker.isBlank || action === 'blank') return speaker.isBlank || presents;
  if (!course.isShown(app)) return false;
  if (course.isLive(app) && liveSlide.isOffered) return true;
  // Space pauses a detour, and only PageUp abandons an exercise.
  if (!app.onLessonRecording && (key === ' ' || !course.talk)) return key === 'PageUp';
  // The arrows step through messages for someone who studies a lesson.
  return key === ' ' || key.startsWith('Page') || presents;
}

/** Return the shortcuts that override the playback keys during a lesson or a talk. */
export function lessonKeys(app: AppState): KeyBinding[] {
  const duringLesson = { first: true, when: () => course.isShown(app) && app.onLessonRecording } as const;
  const hasAnswer = (number: number) =>
    course.isShown(app) &&
    course.phase(app) === 'step' &&
    (course.step?.question?.answers.length ?? 0) >= number;
  return [
    ...slideKeys(
      (action) => speaker.act(app, action),
      (key, action) => isSlideKey(app, key, action),
    ),
    {
      key: 'Escape',
      label: 'key-lesson-blank',
      group: 'time',
      run: () => speaker.act(app, 'blank'),
      first: true,
      when: () => speaker.isBlank,
    },
    {
      key: 'a',
      label: 'key-lesson-auto',
      group: 'time',
      run: () => course.toggleAutoplay(),
      ...duringLesson,
    },
    ...Array.from({ length: ANSWERS_MAX }, (_, at): KeyBinding => ({
      key: String(at + 1),
      label: 'key-lesson-answer',
      group: 'time',
      run: () => course.answer(app, at),
      first: true,
      when: () => hasAnswer(at + 1),
    })),
    {
      key: 'e',
      label: 'lessons',
      group: 'view',
      run: () => showPage(app, 'learn'),
      when: () => can('course') && app.offers.controls,
    },
  ];
}

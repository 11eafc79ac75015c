import { course } from '../../lessons/course.svelte';
import type { AppState } from '../../page/app.svelte';
import { story } from '../bugs/story.svelte';

/** Return what is narrating the run in place of the status sentence, if anything. */
export function guideOf(app: AppState): 'lesson' | 'demo' | 'caption' | 'counterexample' | undefined {
  if (course.lesson !== null) return course.talk ? 'demo' : 'lesson';
  if (app.session.caption !== null && !story.open) return 'caption';
  return story.open && story.run === app.meta?.run ? 'counterexample' : undefined;
}

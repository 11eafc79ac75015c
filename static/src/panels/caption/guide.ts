import { demoPlayer } from '../../demos/player.svelte';
import { course } from '../../lessons/course.svelte';
import type { AppState } from '../../page/app.svelte';
import { story } from '../bugs/story.svelte';

/** Return what is narrating the run in place of the status sentence, if anything. */
export function guideOf(app: AppState): 'lesson' | 'demo' | 'counterexample' | undefined {
  if (course.lesson !== null && !demoPlayer.running) return 'lesson';
  if (demoPlayer.running || demoPlayer.failed || (demoPlayer.caption !== null && !story.open)) return 'demo';
  return story.open && story.run === app.meta?.run ? 'counterexample' : undefined;
}

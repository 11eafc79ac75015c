<!--
@component
The buttons below a lesson's text: Back, "Try it yourself" and Next, or the way back to the step.
-->
<script lang="ts">
  import { ui } from '../i18n';
  import { useApp } from '../page/app.svelte';
  import { playOrPause } from '../page/steps';
  import { course, localize } from './course.svelte';

  const app = useApp();
  const phase = $derived(course.phase(app));
  const away = $derived(phase === 'branch' || phase === 'elsewhere');
  const finished = $derived(phase === 'step' && course.at + 1 === course.view?.steps);
  const playing = $derived((void app.tick, app.timeline.live ? app.timeline.playing : app.timeline.replaying));
  const hasExercise = $derived(phase === 'step' && localize(course.step?.exercise ?? {}) !== '');
  const inExercise = $derived(phase === 'branch' && localize(course.step?.exercise ?? {}) !== '' && course.at + 1 < (course.view?.steps ?? 0));
  const nextText = $derived(away ? ui('lesson-return', { step: course.at + 1 }) : ui(!finished ? 'lesson-next' : course.nextLesson ? 'lesson-next-lesson' : 'lessons'));
  let nextButton = $state<HTMLButtonElement>();

  export function focus(): void {
    nextButton?.focus();
  }

  function tryIt({ detail }: MouseEvent): void {
    void course.branchOff(app);
    // A click from the keyboard has no detail. This button is about to disappear.
    if (detail === 0) focus();
  }
</script>

{#if finished}
  <p class="finished" role="status">{ui('lesson-complete')} {#if course.nextLesson}<b>{ui('lesson-following', { title: localize(course.nextLesson.title) })}</b>{/if}</p>
{/if}
<div class="buttons">
  {#if phase === 'branch'}
    <button class="big-button" onclick={() => playOrPause(app)}>{ui(playing ? 'pause' : 'play')}</button>
  {:else if !away}
    <button class="big-button" disabled={course.at === 0} onclick={() => course.back(app)}>{ui('lesson-back')}</button>
    {#if app.canCreate}<button class="big-button" class:suggested={hasExercise} disabled={phase === 'playing' || !app.canAct} onclick={tryIt}>{ui('lesson-try')}</button>{/if}
  {/if}
  <button class="big-button" class:next={!inExercise} bind:this={nextButton} onclick={() => (away ? course.goToStep(app, course.at) : course.next(app))}>{nextText}</button>
  {#if inExercise}<button class="big-button next" onclick={() => course.goToStep(app, course.at + 1)}>{ui('lesson-exercise-done')}</button>{/if}
</div>

<style>
  .finished { margin-bottom: var(--s-2); color: var(--ink-2); }
  .finished b { color: var(--ink); font-weight: 600; }
  .buttons { display: flex; gap: var(--s-2); }
  .buttons .suggested:enabled { border-color: var(--accent-ink); background: var(--accent); color: var(--on-accent); }
  .buttons .next:enabled { min-width: 5.5em; margin-left: auto; border-color: var(--ink); background: var(--ink); color: var(--bg); }
</style>

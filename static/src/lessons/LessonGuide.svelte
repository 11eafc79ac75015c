<!--
@component
Lets an open lesson follow the page's time, whatever the page shows; its keys; and how far one is that is being played.
-->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { useApp } from '../page/app.svelte';
  import { keys } from '../page/keys.svelte';
  import { ui } from '../words';
  import { course, said } from './course.svelte';
  import { lessonKeys } from './keys';
  import { readMs } from './pace';

  const app = useApp();
  onMount(() => keys.add(lessonKeys(app)));

  $effect(() => {
    void app.tick;
    untrack(() => course.look(app));
  });

  /** Who opens another run that is no branch has done with the lesson. */
  const elsewhere = $derived(app.meta !== null && !app.meta.parent ? app.meta.run : '');
  $effect(() => {
    if (elsewhere !== '') untrack(() => !course.isOn(app) && course.close(app));
  });

  /** By itself, once the sentence can have been read; a question waits for its answer. */
  const resting = $derived(course.shown !== null && !course.shown.moving && course.isAt(app) ? course.shown : null);
  $effect(() => {
    const { pace } = course;
    if (resting === null || pace === 'off' || resting.question !== null || resting.step === resting.steps) return;
    const timer = setTimeout(() => course.next(app), readMs(said(resting.say), pace));
    return () => clearTimeout(timer);
  });

  /** The part of the page to look at is framed there. */
  $effect(() => {
    const panel = resting === null ? '' : (course.step?.look.panel ?? '');
    document.documentElement.dataset.look = panel;
  });
</script>

{#if course.opening !== null}
  <div class="opening" role="status">
    <p>{ui('lesson-opening', { title: said(course.opening.title) })}</p>
    <progress max="1000000" value={course.opening.reached_ppm} aria-label={ui('lesson-opening', { title: said(course.opening.title) })}></progress>
  </div>
{:else if course.failed !== null}
  <div class="opening failed" role="alert">
    <b>{ui('lesson-failed', { title: said(course.failed.lesson.title) })}</b>
    <p>{course.failed.lesson.sentence}</p>
    {#if app.driver}<button class="btn" onclick={() => course.retry(app).catch((error: unknown) => app.toasts.failed(error))}>{ui('lesson-retry')}</button>{/if}
    <button class="btn" onclick={() => (course.failed = null)}>{ui('lesson-dismiss')}</button>
  </div>
{/if}

<style>
  .opening { position: fixed; z-index: 61; left: 50%; top: 64px; translate: -50%; width: min(420px, calc(100vw - 24px)); padding: 12px 16px; background: var(--raise); border: 1px solid var(--line); border-radius: var(--r-3); box-shadow: var(--shadow); }
  .failed p { margin: 4px 0 8px; color: var(--bad); overflow-wrap: anywhere; }
  progress { width: 100%; accent-color: var(--accent-ink); }
  /* Above what the panel draws, and in nobody's way. */
  :global(:is([data-look='log'] .r-log, [data-look='events'] .r-events, [data-look='tasks'] .r-tasks, [data-look='inspector'] .r-inspector, [data-look='properties'] .r-properties, [data-look='time'] .r-transport)) { position: relative; }
  :global(:is([data-look='log'] .r-log, [data-look='events'] .r-events, [data-look='tasks'] .r-tasks, [data-look='inspector'] .r-inspector, [data-look='properties'] .r-properties, [data-look='time'] .r-transport)::after) { content: ''; position: absolute; inset: 1px; z-index: 4; border: 2px dashed var(--ink); pointer-events: none; }
</style>

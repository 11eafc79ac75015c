<!--
@component
Lists the lessons in course order, with their summaries.
-->
<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { useApp } from '../page/app.svelte';
  import Dialog from '../widgets/Dialog.svelte';
  import Icon from '../widgets/Icon.svelte';
  import { ui } from '../i18n';
  import { course, localize } from './course.svelte';

  interface Props {
    onclose: () => void;
    /** Shown after the list. */
    children?: Snippet;
  }

  let { onclose, children }: Props = $props();
  const app = useApp();
  let problem = $state('');
  /** The first lesson that is not completed. */
  const nextLessonId = $derived(course.lessons.find(({ id }) => !course.completed.includes(id))?.id);

  onMount(() => void course.load().catch((error: Error) => (problem = error.message)));

  async function start(id: string): Promise<void> {
    onclose();
    await course.start(app, id);
  }
</script>

<Dialog title={ui('lessons')} {onclose}>
  <p class="about">{ui('lessons-about')}</p>
  <ol>
    {#each course.lessons as lesson, at (lesson.id)}
      <li><button class:onward={lesson.id === nextLessonId} onclick={() => start(lesson.id)} {@attach (button) => void (lesson.id === nextLessonId && button.focus())}>
        <span class="number">{at + 1}</span>
        <span><b>{localize(lesson.title)}</b>{#if course.completed.includes(lesson.id)} <Icon name="check" size={12} /><span class="sr">{ui('lesson-done')}</span>{/if}<small>{localize(lesson.about)}</small></span>
      </button></li>
    {/each}
  </ol>
  {#each [problem, ...course.problems].filter(Boolean) as message (message)}<p class="problem">{message}</p>{/each}
  <!-- The lessons would otherwise push this down, from under the pointer. -->
  {#if course.lessons.length > 0 || problem !== ''}{@render children?.()}{/if}
</Dialog>

<style>
  .about { color: var(--ink-2); margin-bottom: 8px; }
  li button { width: 100%; display: flex; gap: 12px; padding: 8px; border-radius: var(--r-2); text-align: left; }
  .onward { background: var(--surface-2); }
  li button:hover { background: var(--surface-3); }
  .number { flex: none; width: 24px; font-weight: 600; color: var(--ink-3); text-align: right; font-variant-numeric: tabular-nums; }
  small { display: block; color: var(--ink-2); line-height: 17px; }
  .problem { color: var(--bad); overflow-wrap: anywhere; margin-top: 8px; }
</style>

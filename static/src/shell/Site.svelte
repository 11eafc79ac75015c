<!--
@component
The root component of the static site: its contents, or a recorded lesson or demo in the lesson view.
-->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { groupBySubject } from '../demos/demo';
  import { formatMessage } from '../i18n';
  import { parseLessonPosition } from '../lessons/address';
  import { course, localize } from '../lessons/course.svelte';
  import LessonGuide from '../lessons/LessonGuide.svelte';
  import { preferences } from '../page/address';
  import { startAnimationLoop } from '../page/animation_loop';
  import { type AppState, provideApp } from '../page/app.svelte';
  import { dialogs } from '../page/dialogs.svelte';
  import { blurClickedButton, keys } from '../page/keys.svelte';
  import Navigation from '../panels/header/Navigation.svelte';
  import { saveBookmark } from '../site/bookmark';
  import Contents from '../site/Contents.svelte';
  import DetailsDialog from '../site/DetailsDialog.svelte';
  import { isDemo, siteCatalog } from '../wire/site';
  import Lesson from './Lesson.svelte';

  let { app }: { app: AppState } = $props();
  // svelte-ignore state_referenced_locally
  provideApp(app);
  const catalog = siteCatalog();
  const demos = groupBySubject(catalog.demos).flatMap((group) => group.demos);
  let restoring = $state(true);

  onMount(() => {
    app.theme = preferences.theme();
    keys.setLoading(false);
    void restore();
    return startAnimationLoop(app);
  });

  /** Show what the URL names. */
  async function restore(): Promise<void> {
    const position = parseLessonPosition(location);
    app.layout = 'overview';
    if (position === undefined) course.close(app);
    else await course.restore(app, { id: position.id, stepIndex: position.stepIndex });
    restoring = false;
  }

  $effect(() => {
    const { lesson, at } = course;
    course.lessons = isDemo(lesson?.id) ? demos : catalog.lessons;
    document.title = `${lesson ? localize(lesson.title) : formatMessage('site', 'title')} - Synod`;
    if (lesson !== null && !isDemo(lesson.id)) saveBookmark(lesson.id, at);
  });

  // The contents take the place of the dashboard's list of lessons.
  $effect(() => {
    if (dialogs.opened?.name !== 'lessons') return;
    dialogs.close();
    untrack(() => void course.exit(app));
  });

  $effect(() => {
    document.documentElement.dataset.theme = app.theme;
  });
</script>

<svelte:window onclick={blurClickedButton} onpopstate={restore} onkeydown={(event) => keys.handle(event)} />

<div class="site">
  {#if course.lesson !== null}
    <Lesson />
    <DetailsDialog />
  {:else if !restoring}
    <div class="contents"><Navigation /><Contents {...catalog} /></div>
  {/if}
</div>
<LessonGuide />

<style>
  .contents {
    position: relative;
    height: 100dvh;
    overflow-y: auto;
    background: var(--surface);
  }
  /* Without a server, the actions of the stage and the panels would always be disabled. */
  .site :global(:is([data-stage] .actions, [role='menu'], .view, .panel) button:disabled) {
    display: none;
  }
</style>

<!--
@component
The lesson view: the drawing, or the view that the step names, beside the step's text and buttons. It fits 1366 x 650 without scrolling.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import { ui } from '../i18n';
  import Autoplay from '../lessons/Autoplay.svelte';
  import { course } from '../lessons/course.svelte';
  import LessonButtons from '../lessons/LessonButtons.svelte';
  import LessonText from '../lessons/LessonText.svelte';
  import { useApp } from '../page/app.svelte';
  import { keys } from '../page/keys.svelte';
  import { currentView } from '../page/views.svelte';
  import Cluster from '../panels/cluster/Cluster.svelte';
  import Events from '../panels/events/Events.svelte';
  import Inspector from '../panels/inspector/Inspector.svelte';
  import QuickActions from '../panels/overview/QuickActions.svelte';
  import Status from '../panels/overview/Status.svelte';
  import Properties from '../panels/properties/Properties.svelte';
  import { transportKeys } from '../panels/playback/keys';
  import TimeBar from '../panels/playback/TimeBar.svelte';
  import LazyView from '../widgets/LazyView.svelte';
  import Disconnected from './Disconnected.svelte';
  import Navigation from '../panels/header/Navigation.svelte';
  import { stageKeys } from './stage_keys';
  import Toasts from './Toasts.svelte';
  import Waiting from './Waiting.svelte';

  const app = useApp();
  const onBranch = $derived(course.phase(app) === 'branch');
  // An exercise may be about the properties, so a branch keeps the step's additional panel.
  const panel = $derived(course.step?.look.panel);
  const namesView = $derived(app.look !== null && (app.look.view !== '' || app.look.panel === 'map'));
  let buttons = $state<LessonButtons>();
  let scroller = $state<HTMLElement>();

  onMount(() => keys.add([...stageKeys(app), ...transportKeys(app)]));

  // Start each step at the top: of the text, or on a phone, of the page.
  $effect(() => {
    void [course.at, onBranch];
    for (const element of [scroller, document.scrollingElement]) if (element) element.scrollTop = 0;
  });
</script>

<div class="lesson-view">
  <Navigation current="learn"><Autoplay /></Navigation>
  <div class="banner">{#if app.connection === 'lost'}<Disconnected />{:else if app.stallReason !== ''}<p role="status">{app.stallReason}</p>{/if}</div>
  <main>
    <div class="figure">
      <section class="stage" class:view={namesView} id="region-panel" aria-label={namesView ? currentView(app, 'panel').label : ui('keys-cluster')} data-stage>
        {#if !app.loaded}{#if course.failed === null}<Waiting />{/if}
        {:else if namesView}<LazyView of={currentView(app, 'panel').component} />
        {:else}<Cluster />{/if}
        <Toasts />
      </section>
      {#if app.loaded}
        {#if panel === 'properties'}<section class="properties" aria-label={ui('properties-title')}><Properties /></section>{/if}
        <div class="time" class:named={panel === 'time'}><TimeBar faults={false} /></div>
      {/if}
    </div>
    {#if course.lesson !== null}
      <div class="column">
        <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
        <div class="reading" tabindex="0" bind:this={scroller}>
          <LessonText onanswer={() => buttons?.focus()} />
          {#if onBranch && app.loaded}<div class="actions"><QuickActions /><Status /></div>{/if}
        </div>
        {#if app.loaded && panel === 'events'}<section class="panel" aria-label={ui('view-events')}><Events /></section>
        {:else if app.loaded && panel === 'inspector'}<section class="panel" aria-label={ui('inspector-title')}><Inspector /></section>{/if}
        <div class="footer"><LessonButtons bind:this={buttons} /></div>
      </div>
    {/if}
  </main>
</div>

<style>
  .lesson-view { display: grid; grid-template: auto auto minmax(0, 1fr) / minmax(0, 1fr); height: 100dvh; min-height: 480px; background: var(--surface); font-size: var(--t-14); }
  .banner > :global(*) { position: static !important; }
  .banner > p { padding: var(--s-2); background: var(--raise); font-weight: 600; text-align: center; }
  main { display: grid; grid-template: minmax(0, 1fr) / minmax(0, 1fr) max(340px, 30%); }
  .figure, .stage, .panel, .column { display: flex; flex-direction: column; min-width: 0; min-height: 0; }
  .stage { position: relative; flex: 1; }
  .view, .panel { overflow: hidden; font-size: var(--t-13); }
  .stage :global(.toasts) { bottom: var(--s-2); }
  .panel, .properties, .time { flex: none; border-top: 1px solid var(--line); }
  .panel { height: 50%; border-bottom: 1px solid var(--line); }
  .properties { min-height: calc(56px * var(--zoom)); }
  .time { display: flex; align-items: center; height: calc(76px * var(--zoom)); padding: 0 var(--s-4); }
  .column { border-left: 1px solid var(--line); font-size: max(16px, min(1.25vw, 2.6vh)); }
  .reading { flex: 1; min-height: 0; padding: 1em 1.3em .5em; overflow: hidden auto; scrollbar-width: thin; outline-offset: -2px; }
  .actions, .footer { font-size: max(14px, .85em); }
  .actions { display: grid; gap: 1em; margin-top: 1em; }
  .actions :global(.status) { height: auto; align-items: start; font-size: inherit; line-height: 1.4; }
  .footer { padding: .5em 1.53em 1.1em; }
  /* Narrow windows scroll. The buttons stay in view. */
  @media (max-width: 860px) {
    .lesson-view { display: flex; flex-direction: column; height: auto; min-height: 100dvh; }
    main { flex: 1; display: flex; flex-direction: column; }
    .figure, .column { display: contents; }
    .stage { flex: none; min-height: 430px; max-height: max(480px, 60dvh); }
    .stage > :global(.cluster) { flex-basis: auto; }
    .view, .panel { height: 430px; }
    .reading { flex: 1 0 auto; padding: 8px 12px; border-top: 1px solid var(--line); overflow: visible; }
    .properties, .time:not(.named) { order: 1; }
    .footer { order: 2; position: sticky; bottom: 0; z-index: 6; padding: 8px 12px; border-top: 1px solid var(--line); background: var(--surface); }
  }
  /* Leave room for the first lines of the step on a short phone. */
  @media (max-width: 860px) and (max-height: 700px) {
    .stage:has(> :global(.cluster)) { zoom: 0.8; }
  }
</style>

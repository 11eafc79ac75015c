<!--
@component
The lesson view: the drawing, or the view that the step names, beside the step's text and buttons.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import LessonPoll from '../class/audience/LessonPoll.svelte';
  import { ui } from '../i18n';
  import Autoplay from '../talks/player/Autoplay.svelte';
  import { course } from '../talks/player/course.svelte';
  import LessonButtons from '../talks/player/LessonButtons.svelte';
  import LessonText from '../talks/player/LessonText.svelte';
  import { useApp } from '../page/app.svelte';
  import { dialogs } from '../page/dialogs.svelte';
  import { keys } from '../page/keys.svelte';
  import { viewOnStage } from '../page/views.svelte';
  import { EVENTS, INSPECTOR } from './views';
  import Cluster from '../stage/Cluster.svelte';
  import QuickActions from '../stage/actions/QuickActions.svelte';
  import Status from '../stage/problems/Status.svelte';
  import Properties from '../stage/tiles/Properties.svelte';
  import { transportKeys } from '../stage/timeline/keys';
  import TimeBar from '../stage/timeline/TimeBar.svelte';
  import LazyView from '../widgets/LazyView.svelte';
  import Navigation from '../header/Navigation.svelte';
  import { can } from '../wire/backend';
  import GuidedLayout from './GuidedLayout.svelte';
  import Toasts from './Toasts.svelte';
  import Waiting from './Waiting.svelte';

  const app = useApp();
  const onBranch = $derived(course.phase(app) === 'branch');
  // An exercise may be about the properties, so a branch keeps the step's additional panel.
  const panel = $derived(course.step?.look.panel);
  const view = $derived(app.look?.view ? viewOnStage(app) : undefined);
  let buttons = $state<LessonButtons>();
  const check = $derived(course.step?.check);
  const offersUsualActions = $derived(
    check
      ? check.actions.length === 0 &&
          !app.exerciseUsesCards &&
          app.canCreate &&
          (onBranch || course.phase(app) === 'step')
      : onBranch,
  );

  onMount(() => keys.add(transportKeys(app)));
</script>

<GuidedLayout
  label={view?.label ?? ui('keys-cluster')}
  view={view !== undefined}
  page={[course.lesson?.id, course.at, course.moving, onBranch && !check, course.view?.solution].join()}
>
  {#snippet header()}
    <Navigation current="learn">
      <!-- Without a server, the address of the reader's run works only in this browser. -->
      {#if onBranch && app.loaded && !can('network')}
        <button class="button" onclick={() => dialogs.open('share')}>{ui('nav-share')}</button>
      {:else}<Autoplay />{/if}
    </Navigation>
  {/snippet}
  {#snippet stage()}
    {#if !app.loaded}{#if course.failed === null}<Waiting />{/if}
    {:else if view}<LazyView of={view.component} />
    {:else}<Cluster topic={app.look?.view ? app.place.half : undefined} />{/if}
  {/snippet}
  {#snippet below()}
    {#if panel === 'properties'}<section class="properties" aria-label={ui('properties-title')}>
        <Properties />
      </section>{/if}
    <div class={['time', { named: panel === 'time' }]}><TimeBar faults={false} /></div>
  {/snippet}
  {#snippet reading()}
    <LessonText onanswer={() => buttons?.focus()} />
    {#if app.loaded && offersUsualActions}<div class="actions"><QuickActions /></div>{/if}
    {#if app.loaded && onBranch && !app.look?.plain && !['solved', 'failed'].includes(course.attempt?.state ?? '')}<div
        class="actions"
      >
        <Status />
      </div>{/if}
  {/snippet}
  {#snippet footer()}
    {#if app.loaded && panel === 'events'}<section class="panel" aria-label={ui('events-title')}>
        <LazyView of={EVENTS} />
      </section>
    {:else if app.loaded && panel === 'inspector'}<section class="panel" aria-label={ui('inspector-title')}>
        <LazyView of={INSPECTOR} />
      </section>{/if}
    {#if course.lesson !== null}<div class="footer">
        <Toasts inline /><LessonPoll /><LessonButtons bind:this={buttons} />
      </div>{:else}<Toasts inline />{/if}
  {/snippet}
</GuidedLayout>

<style>
  .panel,
  .properties,
  .time {
    flex: none;
    border-top: 1px solid var(--line);
  }
  .panel {
    display: flex;
    flex-direction: column;
    height: 50%;
    border-bottom: 1px solid var(--line);
    overflow: hidden;
    font-size: var(--t-13);
  }
  .properties {
    min-height: calc(56px * var(--zoom));
  }
  /* All seven fit in one row beside the text. */
  @media (min-width: 1024px) {
    .properties :global(li .item) {
      padding-inline: 0.45em;
    }
  }
  .time {
    display: flex;
    align-items: center;
    height: calc(84px * var(--zoom));
    padding: 0 var(--s-4);
  }
  .actions,
  .footer {
    font-size: max(14px, 0.85em);
  }
  .actions {
    margin-top: 1em;
  }
  .footer {
    padding: 0.5em 1.53em 1.1em;
  }
  /* The buttons stay in view while the page scrolls. */
  @media (max-width: 860px) {
    .panel {
      height: 430px;
    }
    .properties:not(:has(:global(.highlighted))),
    .time:not(.named) {
      order: 1;
    }
    .footer {
      order: 2;
      position: sticky;
      bottom: 0;
      z-index: 6;
      padding: 8px 12px;
      border-top: 1px solid var(--line);
      background: var(--surface);
    }
  }
</style>

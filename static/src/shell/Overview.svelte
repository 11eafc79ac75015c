<!--
@component
The default view: the drawing of both layers, one status sentence, a few actions, the seven properties and the timeline. It fits
1366 x 650 without scrolling.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import { attempt } from '../challenges/attempt.svelte';
  import { demoPlayer } from '../demos/player.svelte';
  import { ui } from '../i18n';
  import { useApp } from '../page/app.svelte';
  import { keys } from '../page/keys.svelte';
  import { setLayout } from '../page/layout';
  import Caption from '../panels/caption/Caption.svelte';
  import Violation from '../panels/checks/Violation.svelte';
  import Cluster from '../panels/cluster/Cluster.svelte';
  import { mapKeys } from '../panels/map/keys';
  import { MapView } from '../panels/map/view.svelte';
  import Playback from '../panels/playback/Playback.svelte';
  import QuickActions from '../panels/overview/QuickActions.svelte';
  import Status from '../panels/overview/Status.svelte';
  import Properties from '../panels/properties/Properties.svelte';
  import Disconnected from './Disconnected.svelte';
  import Navigation from '../panels/header/Navigation.svelte';
  import Recording from './Recording.svelte';
  import Toasts from './Toasts.svelte';
  import Waiting from './Waiting.svelte';

  const app = useApp();
  const lost = $derived(app.connection === 'lost');
  /** A demo or challenge has its own text, which replaces the status sentence. */
  const guided = $derived(demoPlayer.running || demoPlayer.failed || demoPlayer.caption !== null || attempt.challenge !== null);

  onMount(() => keys.add(mapKeys(app, new MapView(app, false), () => setLayout(app, 'panels'))));
</script>

<div class="overview" class:lost>
  <Navigation />
  <div class="banner">
    {#if lost}<Disconnected />{:else if app.stallReason !== ''}<p role="status">{app.stallReason}</p>{:else if app.stored && app.loaded}<Recording />{/if}
  </div>
  <main>
    <section class="stage" aria-label={ui('keys-cluster')} data-stage>
      {#if app.loaded}<Cluster /><Violation />{:else}<Waiting />{/if}
    </section>
    <div class="controls">
      {#if app.loaded}{#if guided}<Caption />{:else}<Status />{/if}<QuickActions />{/if}
      <Toasts />
    </div>
    <section class="properties" aria-label={ui('properties-title')}>{#if app.loaded}<Properties />{/if}</section>
  </main>
  <footer>{#if app.loaded}<Playback />{/if}</footer>
</div>

<style>
  .overview { display: grid; grid-template: auto auto minmax(0, 1fr) calc(76px * var(--zoom)) / minmax(0, 1fr); height: 100dvh; min-height: 600px; background: var(--surface); font-size: var(--t-14); }
  .banner > :global(*) { position: static !important; }
  .banner > p { padding: var(--s-2); background: var(--raise); font-weight: 600; text-align: center; }
  main { display: grid; grid-template: 'stage' minmax(0, 1fr) 'controls' auto 'properties' auto / minmax(0, 1fr); }
  .stage { grid-area: stage; position: relative; display: flex; flex-direction: column; min-height: 0; }
  .controls :global(.toasts) { bottom: 10px; max-width: calc(100% - 640px * var(--zoom)); }
  .controls { grid-area: controls; position: relative; display: grid; grid-template-columns: minmax(0, 1fr); min-height: calc(78px * var(--zoom)); padding: 0 calc(20px * var(--zoom)) 7px; }
  .properties { grid-area: properties; min-height: calc(48px * var(--zoom)); border-top: 1px solid var(--line); }
  footer { border-top: 1px solid var(--line); background: var(--surface); }
  .lost :is(main, footer) { filter: grayscale(1) opacity(.72); pointer-events: none; }
  /* Narrow windows scroll. The status, the buttons and the timeline stay in view. */
  @media (max-width: 1023px) {
    .overview { --footer: 76px; display: block; height: auto; }
    main { display: block; }
    .stage { min-height: 460px; }
    .controls { position: sticky; bottom: var(--footer); z-index: 6; padding: 0 10px 8px; border-top: 1px solid var(--line); background: var(--surface); }
    .controls :global(.toasts) { bottom: calc(100% + 6px); max-width: calc(100% - 32px); }
    footer { position: sticky; bottom: 0; z-index: 6; height: var(--footer); }
  }
  @media (max-width: 700px) { .overview { --footer: 66px; } }
</style>

<!--
@component
The dashboard's grid of regions. It is designed for 1440 x 900 and switches to a compact, tabbed layout below 1280 px.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import { CURVES, PANELS, PLUGIN_PANELS, SIDE_VIEWS, TEST_PANELS } from '../panels';
  import Violation from '../panels/checks/Violation.svelte';
  import Verdict from '../panels/program/Verdict.svelte';
  import { mapKeys } from '../panels/map/keys';
  import { MapView } from '../panels/map/view.svelte';
  import { formatValue as written, ui } from '../i18n';
  import { useApp } from '../page/app.svelte';
  import { curves } from '../page/curves.svelte';
  import { keys } from '../page/keys.svelte';
  import Icon from '../widgets/Icon.svelte';
  import LazyView from '../widgets/LazyView.svelte';
  import Disconnected from './Disconnected.svelte';
  import Toasts from './Toasts.svelte';
  import Recording from './Recording.svelte';
  import Waiting from './Waiting.svelte';
  import { availableViews, componentOf, showView, currentView } from '../page/views.svelte';

  const app = useApp();
  /** In the compact layout, the side and bottom panels share one row of tabs. */
  type Tab = { id: string; label: string; side?: string; panel: string; notInNeutral?: boolean };
  const PANEL_TABS: Tab[] = [
    { id: 'tasks', label: ui('tasks-title'), panel: 'panel-tasks', notInNeutral: true },
    { id: 'inspector', label: ui('inspector-title'), panel: 'panel-inspector' },
  ];
  const tabs: Tab[] = $derived([
    ...availableViews(app, 'side').map(({ id, label }) => ({ id: `side-${id}`, label, side: id, panel: 'region-side' })),
    ...PANEL_TABS.filter(({ notInNeutral }) => !(notInNeutral && app.isNeutral)),
  ]);
  const panels = $derived(app.isTest ? TEST_PANELS : app.isNeutral ? PLUGIN_PANELS : PANELS);

  let lowerPanel = $state<'side' | 'tasks' | 'inspector'>('side');
  const tab = $derived(lowerPanel === 'side' ? `side-${currentView(app, 'side').id}` : lowerPanel);
  const Header = PANELS.header;
  const Caption = PANELS.caption;
  const Transport = PANELS.transport;
  const mapView = $derived(currentView(app, 'panel'));
  const sideView = $derived(currentView(app, 'side'));
  const lost = $derived(app.connection === 'lost');

  function selectTab(next: Tab): void {
    lowerPanel = next.side === undefined ? (next.id as 'tasks' | 'inspector') : 'side';
    if (next.side !== undefined) showView(app, 'side', next.side);
  }

  /** Shortcuts for the selected machine work in every view, as the inspector's hints indicate. */
  const machineKeys = mapKeys(app, new MapView(app, false), () => undefined).filter((binding) => binding.key !== 'm');
  /** The task and inspector tabs continue the side views' shortcut numbering. */
  const tabKeys = PANEL_TABS.map((place, at) => ({
    key: `Shift+${SIDE_VIEWS.length + at + 1}`,
    shown: `Shift ${SIDE_VIEWS.length + at + 1}`,
    label: ui('key-view', { view: place.label }),
    group: 'view' as const,
    notInNeutral: place.notInNeutral,
    run: () => {
      if (place.id === 'inspector') app.inspectorOpen = true;
      selectTab(place);
      requestAnimationFrame(() => document.getElementById(place.panel)?.querySelector<HTMLElement>('[tabindex="0"], button:not(:disabled)')?.focus());
    },
  }));
  onMount(() => keys.add([...machineKeys, ...tabKeys]));

  // A side view's shortcut also selects its tab in the compact layout.
  let lastSide = app.side;
  $effect(() => {
    if (app.side !== lastSide) [lastSide, lowerPanel] = [app.side, 'side'];
  });

  $effect(() => {
    if (app.isNeutral && lowerPanel === 'tasks') lowerPanel = 'side';
  });

  const recording = $derived(app.stored && app.loaded);

  function moveTab(event: KeyboardEvent): void {
    const by = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
    if (by === 0) return;
    const at = tabs.findIndex((candidate) => candidate.id === tab);
    const next = tabs[(at + by + tabs.length) % tabs.length]!;
    selectTab(next);
    document.getElementById(`tab-${next.id}`)?.focus();
  }
</script>

<div class="dash" class:test={app.isTest} class:plugin={panels === PLUGIN_PANELS} class:lost class:banded={lost || app.stallReason !== '' || recording} class:wide-events={!app.inspectorOpen} data-tab={lowerPanel}>
  <header class="r-header"><h1 class="sr">Synod</h1><Header /></header>
  {#if lost}<Disconnected />{:else if app.stallReason !== ''}<p class="standstill" role="status"><Icon name="warning" size={14} />{app.stallReason}</p>{:else if recording}<Recording />{/if}
  <main>
    <section class="r-map" aria-label={mapView.region ?? mapView.label} id="region-panel">
      {#if app.loaded}
        <LazyView of={mapView.component} />
        {#if app.isTest}
          <Verdict />
        {:else}
          {#if curves.visible && !app.isNeutral}<LazyView of={CURVES} />{/if}
          <Violation />
        {/if}
        <Caption />
      {:else}
        <Waiting />
      {/if}
      <Toasts />
    </section>
    {#if panels.tasks}<section class="r-tasks" aria-label={ui('tasks-title')} id="panel-tasks">{#if app.loaded}<panels.tasks />{/if}</section>{/if}
    {#if panels.log}<section class="r-log" aria-label={ui('log-title')}>{#if app.loaded}<panels.log />{/if}</section>{/if}
    <div class="r-tabs" role="tablist" aria-label={ui('more-panels')}>
      {#each tabs as entry (entry.id)}
        {@const { id, label, panel } = entry}
        <button role="tab" id="tab-{id}" aria-selected={tab === id} aria-controls={panel} tabindex={tab === id ? 0 : -1}
          onclick={() => selectTab(entry)} onkeydown={moveTab}>{label}{#if id === 'inspector' && app.selection}<small title={app.selection.id}>{written(app.selection.id)}</small>{/if}</button>
      {/each}
    </div>
    <section class="r-events" aria-label={sideView.region ?? sideView.label} id="region-side">{#if app.loaded}<LazyView of={componentOf(app, sideView)} />{/if}</section>
    <section class="r-inspector" aria-label={ui('inspector-title')} id="panel-inspector">{#if app.loaded && PANELS.inspector}<PANELS.inspector />{/if}</section>
  </main>
  {#if panels.properties}<section class="r-properties" aria-label={ui('properties-title')}>{#if app.loaded}<panels.properties />{/if}</section>{/if}
  <footer class="r-transport">{#if app.loaded}<Transport />{/if}</footer>
</div>

<style>
  .dash { height: 100dvh; min-height: 600px; display: grid; grid-template-columns: minmax(0, 1fr);
    grid-template-rows: calc(52px * var(--zoom)) minmax(0, 1fr) calc(72px * var(--zoom)) calc(104px * var(--zoom)); position: relative; overflow: hidden; }
  main { display: grid; gap: 1px; background: var(--line); min-height: 0; border-block: 1px solid var(--line);
    grid-template-columns: clamp(700px, 57vw, 820px) minmax(0, 1fr) 276px; grid-template-rows: minmax(300px, 45%) minmax(0, 1fr) minmax(152px, 22.6%);
    grid-template-areas: "map log log" "map events inspector" "tasks events inspector"; }
  main > section { background: var(--surface); min-width: 0; min-height: 0; overflow: hidden; display: flex; flex-direction: column; }
  .r-map { grid-area: map; position: relative; }
  .r-tasks { grid-area: tasks; }
  .r-log { grid-area: log; }
  .r-events { grid-area: events; }
  .r-inspector { grid-area: inspector; }
  .r-tabs { display: none; }
  .r-header, .r-properties, .r-transport { background: var(--surface); min-width: 0; }
  .r-transport { border-top: 1px solid var(--line); }
  .wide-events main { grid-template-areas: "map log log" "map events events" "tasks events events"; }
  .wide-events .r-inspector { display: none; }
  /* A test has no tasks, and its messages need more space than a replicated log. */
  @media (min-width: 1280px) and (min-height: 780px) {
    .test { grid-template-rows: calc(52px * var(--zoom)) minmax(0, 1fr) calc(52px * var(--zoom)) calc(104px * var(--zoom)); }
    .test main { grid-template: "map log log" minmax(0, 1fr) "map events inspector" minmax(0, 1fr) / minmax(0, 5fr) minmax(0, 3fr) calc(276px * var(--zoom)); }
    .test.wide-events main { grid-template-areas: "map log log" "map events events"; }
  }
  /* An empty task list keeps only its header. */
  @media (min-width: 1280px) and (min-height: 780px) {
    main:has(:global(.r-tasks > .blank)) { grid-template-rows: minmax(300px, 45%) minmax(0, 1fr) calc(36px * var(--zoom)); }
    .r-tasks :global(> .blank) { display: none; }
  }
  /* Make space for the banner between the header and the views. */
  .banded main { margin-top: 36px; }
  .standstill { position: absolute; left: 0; right: 0; top: calc(52px * var(--zoom) + 1px); height: 36px; z-index: 5; display: flex; align-items: center; justify-content: center; gap: 8px; font-size: var(--t-14); font-weight: 600; background: var(--raise); border-bottom: 1px solid var(--line); }
  @media (max-width: 1279px), (max-height: 779px) { .standstill { top: 49px; } }
  .lost main, .lost .r-properties, .lost .r-transport { filter: grayscale(1) opacity(.72); pointer-events: none; }
  @media (min-width: 1600px) {
    main { grid-template-columns: minmax(calc(820px * var(--zoom)), 1.35fr) minmax(calc(343px * var(--zoom)), 1fr) calc(276px * var(--zoom)); }
  }
  /* The compact layout, for short or narrow windows: side views, tasks and inspector share one area. */
  @media (max-width: 1279px), (max-height: 779px) {
    .dash { grid-template-rows: 48px minmax(0, 1fr) 52px 100px; }
    main, .wide-events main { grid-template-columns: clamp(480px, 58.6vw, 740px) minmax(0, 1fr); grid-template-rows: 290px 36px minmax(0, 1fr);
      grid-template-areas: "map log" "map tabs" "map panel"; }
    .r-tabs { grid-area: tabs; display: flex; background: var(--surface); padding: 0 8px; }
    .r-tabs button { padding: 0 6px; white-space: nowrap; font-weight: 600; color: var(--ink-3); border-bottom: 2px solid transparent; }
    .r-tabs button[aria-selected="true"] { color: var(--ink); border-color: var(--ink); }
    .r-tabs small { font-weight: 400; margin-left: 4px; display: inline-block; max-width: 14ch; overflow: hidden; text-overflow: ellipsis; vertical-align: bottom; }
    .r-events :global(.ph), .r-inspector :global(.ph) { display: none; }
    .r-events, .r-tasks, .r-inspector { grid-area: panel; display: none !important; }
    [data-tab="side"] .r-events, [data-tab="tasks"] .r-tasks, [data-tab="inspector"] .r-inspector { display: flex !important; }
  }
  /* 200 % zoom and small tablets: the same small layout, one column, and the page scrolls. */
  @media (max-width: 1023px) {
    .dash { height: auto; grid-template-rows: auto auto auto auto; overflow: visible; }
    main, .wide-events main { grid-template-columns: minmax(0, 1fr); grid-template-rows: 480px 300px 36px 340px; grid-template-areas: "map" "log" "tabs" "panel"; }
    .r-transport { position: sticky; bottom: 0; z-index: 3; }
  }
  /* Phones: the map, caption and playback controls fill the first screen, and the other panels follow. */
  @media (max-width: 700px) {
    main, .wide-events main { grid-template-rows: max(440px, calc(100dvh - 96px - 70px)) 300px 40px 360px; }
    .r-map :global(.ph) { padding: 0 8px; }
    .r-map :global(.ph .views) { margin-left: -4px; gap: 0; }
    .r-map :global(.ph .views button) { padding: 0 4px; font-size: var(--t-12); }
    .r-map :global(.ph:has(.axis, .btn)) { height: 72px; flex-wrap: wrap; gap: 0; }
    .r-map :global(.ph:has(.axis, .btn) .views) { flex: 0 0 100%; height: 36px; }
    /* Let captions wrap. */
    .r-map :global(.band) { height: auto; min-height: 36px; padding-block: 4px; }
    .r-map :global(.band .said) { display: block; }
    .r-tabs { overflow-x: auto; scrollbar-width: none; padding: 0 4px; }
    .r-tabs button { flex: none; }
  }
  @media (min-width: 1024px) and (max-width: 1279px), (min-width: 1024px) and (max-height: 779px) {
    .test.dash main { grid-template-columns: minmax(0, 1fr) minmax(0, 1fr); grid-template-rows: minmax(0, 1fr) 36px minmax(0, 1fr); }
  }
  /* A plugin's protocol has no tasks, log or properties. */
  @media (min-width: 1280px) and (min-height: 780px) {
    .plugin { grid-template-rows: calc(52px * var(--zoom)) minmax(0, 1fr) calc(104px * var(--zoom)); }
    .plugin main { grid-template: "map events inspector" minmax(0, 1fr) / minmax(0, 5fr) minmax(0, 3fr) calc(276px * var(--zoom)); }
    .plugin.wide-events main { grid-template-areas: "map events events"; }
  }
  @media (min-width: 1024px) and (max-width: 1279px), (min-width: 1024px) and (max-height: 779px) {
    .plugin { grid-template-rows: 48px minmax(0, 1fr) 100px; }
    .plugin.dash main { grid-template-rows: 36px minmax(0, 1fr); grid-template-areas: "map tabs" "map panel"; }
  }
  @media (max-width: 1023px) {
    .plugin.dash main { grid-template-rows: 480px 40px 360px; grid-template-areas: "map" "tabs" "panel"; }
  }
  /* Hide shortcut hints on touch devices. */
  @media (pointer: coarse), (max-width: 700px) { .dash :global(:is(kbd, .hints)) { display: none; } }
  @media (max-height: 679px) and (min-width: 1024px) {
    main, .wide-events main { grid-template-rows: 220px 36px minmax(0, 1fr); }
  }
</style>

<!--
@component
A short tour for the first visit to all panels. It is not modal: the page keeps running, and any action dismisses it.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import { useApp } from '../page/app.svelte';
  import { dialogs } from '../page/dialogs.svelte';
  import { keys } from '../page/keys.svelte';
  import { ui } from '../i18n';
  import { positionCard, STOPS, type Stop } from './stops';
  import { tour } from './tour.svelte';

  const START_DELAY_MS = 100;

  const app = useApp();
  let width = $state(320);
  let height = $state(140);
  let view = $state({ width: 1440, height: 900 });
  let regionRect = $state.raw<DOMRect | null>(null);
  /** The stops whose regions are visible at this window size. */
  let visibleStops = $state.raw<readonly Stop[]>(STOPS);

  const stop = $derived(tour.stopIndex === null ? undefined : STOPS[tour.stopIndex]);
  const position = $derived(stop === undefined || regionRect === null ? null : positionCard(regionRect, { width, height }, view, stop.side));

  $effect(() => {
    if (stop === undefined || app.layout !== 'panels') return;
    const measure = () => {
      view = { width: window.innerWidth, height: window.innerHeight };
      visibleStops = STOPS.filter((candidate) => regionOf(candidate) !== undefined);
      const region = regionOf(stop);
      if (region === undefined) return tour.next();
      region.scrollIntoView({ block: 'nearest' });
      regionRect = region.getBoundingClientRect();
    };
    measure();
    window.addEventListener('resize', measure);
    return () => window.removeEventListener('resize', measure);
  });

  const regionOf = (candidate: Stop) => [...document.querySelectorAll(candidate.selector)].find((region) => region.getBoundingClientRect().width > 0);

  // Wait for the first render, because the tour measures the page.
  let hasStarted = false;
  $effect(() => {
    if (hasStarted || !app.loaded || app.isNeutral || app.layout !== 'panels' || app.panel !== 'map') return;
    hasStarted = true;
    setTimeout(() => tour.startIfFirstVisit(), START_DELAY_MS);
  });

  onMount(() => keys.add([{ key: 'Escape', label: 'tour-end', group: 'view', run: () => tour.end(), when: () => tour.stopIndex !== null }]));
</script>

{#if stop !== undefined && position !== null && regionRect !== null && app.view === 'dash' && app.layout === 'panels' && app.failure === null && !app.isNeutral}
  <div class="frame" style:left="{regionRect.left}px" style:top="{regionRect.top}px" style:width="{regionRect.width}px" style:height="{regionRect.height}px"></div>
  <section class="card" aria-label={ui('tour')} style:left="{position.left}px" style:top="{position.top}px" bind:clientWidth={width} bind:clientHeight={height}>
    <p aria-live="polite">{ui(`tour-${stop.code}`)}</p>
    <button class="link new" onclick={() => (tour.end(), dialogs.open('lessons'))}>{ui('lessons-begin')}</button>
    <div>
      <small>{visibleStops.indexOf(stop) + 1}/{visibleStops.length}</small>
      <button class="link" onclick={() => tour.end()}>{ui('tour-skip')}</button>
      <button class="btn" {@attach (button) => button.focus()} onclick={() => tour.next()}>{ui(stop === visibleStops.at(-1) ? 'tour-end' : 'tour-next')}</button>
    </div>
  </section>
{/if}

<style>
  .frame { position: fixed; z-index: 14; pointer-events: none; outline: 2px solid var(--ink); outline-offset: -3px; border-radius: var(--r-2); }
  .card { position: fixed; z-index: 15; width: 320px; background: var(--raise); border: 1px solid var(--line); border-radius: var(--r-3); box-shadow: var(--shadow); padding: 14px 16px 12px; }
  p { line-height: 20px; margin-bottom: 10px; }
  div:not(.frame) { display: flex; gap: 12px; align-items: center; }
  small { color: var(--ink-3); margin-right: auto; font-variant-numeric: tabular-nums; }
  .link { color: var(--ink-2); text-decoration: underline; text-decoration-color: var(--line-strong); text-underline-offset: 2px; }
  .new { display: block; margin-bottom: 10px; }
  .btn { height: 28px; padding: 0 12px; background: var(--ink); color: var(--bg); }
</style>

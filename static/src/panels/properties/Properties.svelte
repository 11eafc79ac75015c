<!--
@component
The seven property tiles. Each shows its value at the cursor, and its definition on hover or focus.
-->
<script lang="ts">
  import { useApp } from '../../page/app.svelte';
  import Icon from '../../widgets/Icon.svelte';
  import { ui, formatMessage } from '../../i18n';
  import { tip } from '../../i18n/tip';
  import { Lookback } from '../../model/lookback';
  import { Throttle } from '../../model/throttle.svelte';
  import { currentLoad, currentRates, currentStatus } from '../../model/shared.svelte';
  import Popover from '../../widgets/Popover.svelte';
  import Chart from './Chart.svelte';
  import { polledDataOf } from './polled_data.svelte';
  import { curveText, tileAriaLabel, tiles, violations, type Tile } from './scene';
  import { LastValidStats } from '../../model/last_valid_stats';
  import { SlidingWindow, windowStats } from '../../model/window';

  const WINDOW_US = 60_000_000;
  const ENTRIES_MAX = 30_000;
  const BINS_MAX = 30;
  const BIN_US = 2_000_000;

  interface Props {
    /** Show a plain list, in which each property opens its chart and definition. */
    asList?: boolean;
  }

  let { asList = false }: Props = $props();
  const app = useApp();
  const throttle = new Throttle(app, 500);
  const polled = polledDataOf(app);
  const recent = new SlidingWindow(WINDOW_US, ENTRIES_MAX);
  const lastValid = new LastValidStats();
  let stoppedAt = -1;

  $effect(() => {
    void app.beat;
    polled.refresh(performance.now());
  });

  const lookback = $derived(new Lookback(app.timeline));
  const input = $derived.by(() => {
    void throttle.stamp;
    const { state: cluster, nowUs, cursorSeq, leaderChanges } = app.timeline;
    const { entries, firstSeq, firstUs, truncated } = recent.read(app.timeline);
    // Start the window at the oldest entry in memory.
    const covers = firstSeq === 0 || (!truncated && firstUs <= nowUs - WINDOW_US);
    const whole = covers || truncated || app.timeline.entry(firstSeq - 1) !== undefined;
    const fromUs = Math.max(0, nowUs - WINDOW_US, whole && !truncated ? 0 : firstUs);
    const bins = Math.max(2, Math.min(BINS_MAX, Math.floor((nowUs - fromUs) / BIN_US)));
    const verdicts = polled.verdicts.filter((row) => row.seq <= cursorSeq);
    return { firstSeq, whole, state: cluster, nowUs, stats: lastValid.update(app.timeline, windowStats(entries, fromUs, nowUs, bins)), verdicts, scale: polled.scale, measuring: polled.measuring, leaderChanges, load: currentLoad(app) };
  });
  const outage = $derived(currentStatus(app).outage);
  const shown = $derived(tiles({ ...input, rates: currentRates(app), outage }));
  const violationSeqs = $derived(violations(input));

  $effect(() => {
    if (!input.whole) lookback.request(input.firstSeq);
  });

  // Stop once at each new violation. Nothing else interrupts playback.
  $effect(() => {
    const first = violationSeqs[0];
    if (first === undefined || first <= stoppedAt || !app.live) return;
    stoppedAt = violationSeqs.at(-1) ?? first;
    if (app.playing && app.driver) void app.pace({ playing: false });
    void app.seek(() => app.timeline.seekSeq(first));
  });

  function definition(tile: Tile): string {
    const description = formatMessage('property', tile.code);
    // The tile's own line is cut off, or hidden on small screens.
    if (tile.code === 'consistency' && tile.sign === 'warn' && !asList) return `${description} ${tile.line}`;
    return tile.code === 'scalability' && tile.chart.kind === 'line' ? `${description} ${ui('measured', { curve: curveText(polled.scale) })}` : description;
  }

  function signIcon(tile: Tile): boolean {
    return tile.sign === 'warn' || tile.sign === 'bad';
  }

  function showViolation(tile: Tile): void {
    const first = violationSeqs[0];
    if (tile.code === 'consistency' && first !== undefined) void app.seek(() => app.timeline.seekSeq(first));
  }
</script>

{#if asList}
<ul class="list">
  {#each shown as tile (tile.code)}
    {@const name = ui(`property-${tile.code}`)}
    <li data-property={tile.code}>
      <Popover label={name} placement="left">
        {#snippet trigger()}
          <span class="item {tile.sign}"><span class="name">{#if signIcon(tile)}<Icon name="warning" size={14} />{/if}{name}</span><span><b>{tile.value}</b> {tile.unit}</span></span>
        {/snippet}
        <h2>{name}</h2>
        <p class="summary">{tile.line}</p>
        <div class="chart"><Chart chart={tile.chart} /></div>
        <p>{definition(tile)}</p>
      </Popover>
    </li>
  {/each}
</ul>
{:else}
<ul class="props">
  {#each shown as tile (tile.code)}
    <li>
      <button class="p {tile.sign}" class:broken={tile.code === 'consistency' && violationSeqs.length > 0} aria-label={tileAriaLabel(tile)}
        onclick={() => showViolation(tile)} {@attach tip(() => definition(tile))}>
        <span class="h">{#if signIcon(tile)}<span class="ps"><Icon name="warning" size={14} /></span>{/if}{ui(`property-${tile.code}`)}</span>
        <span class="pv"><b>{tile.value}</b><span>{tile.unit}</span></span>
        <span class="line">{tile.line}</span>
        <Chart chart={tile.chart} />
      </button>
    </li>
  {/each}
</ul>
{/if}

<style>
  .list { display: grid; grid-auto-rows: minmax(0, calc(76px * var(--zoom))); height: 100%; }
  .list li[data-property] { border: 0; border-bottom: 1px solid var(--line); display: grid; align-items: center; }
  .item { contain: content; display: grid; padding: var(--s-2) calc(20px * var(--zoom)); color: var(--ink-2); }
  .item:hover { background: var(--surface-2); }
  .item b { color: var(--ink); font-size: var(--t-20); font-weight: 600; }
  .name { display: flex; gap: 6px; align-items: center; color: var(--ink-3); }
  .item.bad b, .item:is(.warn, .bad) :global(.i) { color: var(--bad); }
  .summary { color: var(--ink-2); }
  .chart :global(svg.at) { position: static; width: 70%; height: auto; margin: var(--s-2) auto; overflow: visible; }
  .chart :global(path) { vector-effect: non-scaling-stroke; }
  @media (max-width: 1023px) { .list { grid-auto-rows: auto; } }
  .props { contain: content; display: grid; grid-template-columns: repeat(7, minmax(0, 1fr)); height: 100%; background: var(--surface); }
  li { border-left: 1px solid var(--line); min-width: 0; }
  li:first-child { border: 0; }
  .p { position: relative; display: block; width: 100%; height: 100%; padding: 8px var(--s-4) 0; text-align: left; overflow: hidden; cursor: help; }
  .p:focus-visible { outline-offset: -2px; }
  .p:hover { background: var(--surface-2); }
  .h { font-size: var(--t-12); font-weight: 500; color: var(--ink-3); line-height: 16px; display: flex; gap: 6px; white-space: nowrap; }
  .ps { color: var(--bad); display: flex; }
  .pv { display: flex; align-items: baseline; gap: 5px; line-height: 24px; white-space: nowrap; }
  .pv b { font-size: var(--t-20); font-weight: 600; letter-spacing: -.01em; font-variant-numeric: tabular-nums; }
  .pv span { color: var(--ink-2); font-size: var(--t-12); }
  .line { display: block; font-size: var(--t-12); color: var(--ink-3); line-height: 16px; white-space: nowrap; overflow: hidden; text-overflow: ellipsis; font-variant-numeric: tabular-nums; }
  .broken, .broken:hover { background: var(--bad); cursor: pointer; }
  .broken :is(.h, .ps, .pv b, .pv span, .line) { color: var(--on-bad); }
  /* A warning icon takes the sparkline's space. */
  @media (max-width: 1399px) { .p:is(.warn, .bad) :global(.at) { display: none; } }
  @media (max-width: 1279px), (max-height: 779px) {
    .p { padding: 6px 10px 0; }
    .p :global(.at), .line { display: none; }
    .pv b { font-size: 18px; }
  }
  /* An outage is a word and a duration, which take more width than a number. */
  @media (max-width: 1279px) { .bad .pv b { font-size: var(--t-14); } }
  @media (max-width: 1023px) { .props { grid-template-columns: repeat(auto-fill, minmax(170px, 1fr)); } .p { padding-bottom: 6px; } }
</style>

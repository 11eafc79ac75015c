<!--
@component
The seven properties as one strip. Each states its value at the cursor, and opens a card that teaches it.
-->
<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { wake } from '../../activity';
  import { useApp } from '../../page/app.svelte';
  import { showPage } from '../../page/pages';
  import { compareText, openExperiment } from '../../page/repeat';
  import { hasLeaders, protocolOf } from '../../model/state';
  import Icon from '../../widgets/Icon.svelte';
  import { ui, formatMessage } from '../../i18n';
  import { Lookback } from '../../model/lookback';
  import { Throttle } from '../../model/throttle.svelte';
  import { currentLoad, currentServices, currentStatus } from '../../model/shared.svelte';
  import Popover from '../../widgets/Popover.svelte';
  import ChartButton from '../problems/ChartButton.svelte';
  import { tileChart } from '../problems/charts';
  import Chart from './Chart.svelte';
  import { EarlierCosts } from './earlier_costs.svelte';
  import { polledDataOf } from './polled_data.svelte';
  import { tileAriaLabel, tiles, violations } from './scene';
  import { LastValidStats } from '../../model/last_valid_stats';
  import { SlidingWindow, windowStats } from '../../model/window';
  import { withRequests } from './request_tiles';
  import { Sampler } from './sampler';
  import { TREND_READERS, trendsOf } from './trends';
  import { stable } from '../../model/stable.svelte';

  const WINDOW_US = 60_000_000;
  const ENTRIES_MAX = 30_000;
  const BINS_MAX = 30;
  const BIN_US = 2_000_000;
  /** The time for sampling past states in each refresh. */
  const SAMPLING_MS = 6;
  const SAMPLED_SPEED_MAX = 10;
  /** Entries per virtual second. */
  const SAMPLED_RATE_MAX = 500;

  /** `trial` renders the button that tries a property on this cluster. */
  let { trial }: { trial?: Snippet<[property: string, close: () => void]> } = $props();
  const app = useApp();
  const throttle = new Throttle(app, 500);
  const polled = polledDataOf(app);
  const recent = new SlidingWindow(WINDOW_US, ENTRIES_MAX);
  const lastValid = new LastValidStats();
  let stoppedAt = -1;

  $effect(() => {
    void app.beat;
    polled.refreshVerdicts(performance.now());
  });

  const lookback = $derived(new Lookback(app.timeline));
  const earlier = $derived(new EarlierCosts(app.timeline, WINDOW_US));
  const input = $derived.by(() => {
    void throttle.stamp;
    const { state: cluster, nowUs, cursorSeq } = app.timeline;
    const { entries, firstSeq, firstUs, truncated } = recent.read(app.timeline);
    // Start the window at the oldest entry in memory.
    const covers = firstSeq === 0 || (!truncated && firstUs <= nowUs - WINDOW_US);
    const whole = covers || truncated || app.timeline.entry(firstSeq - 1) !== undefined;
    const fromUs = Math.max(0, nowUs - WINDOW_US, whole && !truncated ? 0 : firstUs);
    const bins = Math.max(2, Math.min(BINS_MAX, Math.floor((nowUs - fromUs) / BIN_US)));
    const verdicts = polled.verdicts.filter((row) => row.seq <= cursorSeq);
    return {
      firstSeq,
      whole,
      isBusy:
        truncated || (cursorSeq - firstSeq) * 1e6 > SAMPLED_RATE_MAX * Math.max(BIN_US, nowUs - firstUs),
      state: cluster,
      nowUs,
      stats: lastValid.update(app.timeline, windowStats(entries, fromUs, nowUs, bins)),
      costs: recent.costs(),
      samples: recent.samples(),
      verdicts,
      report: app.report.atCursor,
      load: currentLoad(app),
    };
  });
  const sampler = $derived(new Sampler(app.timeline));
  const firstBeat = untrack(() => app.beat);
  const trends = stable(() => {
    // Sampling folds the entries again, which would slow down the first render and a busy run.
    if (input.isBusy || (app.playing && app.timeline.speed > SAMPLED_SPEED_MAX)) return null;
    if (app.beat === firstBeat) return (wake(), null);
    const endMs = performance.now() + SAMPLING_MS;
    if (input.whole) sampler.sample(TREND_READERS, () => performance.now() > endMs);
    if (performance.now() > endMs) wake();
    return trendsOf(sampler, app.timeline.state);
  });
  const outage = $derived(currentStatus(app).outage);
  const shown = $derived(
    withRequests(
      tiles({
        ...input,
        trends: trends.current,
        earlierCosts: earlier.costs,
        outage,
      }),
      currentServices(app),
      trends.current?.queue,
    ),
  );
  const violationSeqs = $derived(violations(input));

  $effect(() => {
    if (!input.whole) lookback.request(input.firstSeq);
    if (input.costs.writeUs === undefined) void earlier.refresh();
  });

  /** The end of the log when this run was first shown here. */
  const openedSeq = $derived(app.timeline.headSeq);
  // Show the first violation, and pause if it has only just happened. Nothing else interrupts playback.
  $effect(() => {
    const [first, knownSeq] = [violationSeqs[0], openedSeq];
    if (first === undefined || first <= stoppedAt || !app.live) return;
    stoppedAt = violationSeqs.at(-1) ?? first;
    if (first > knownSeq && app.playing && app.driver) void app.pace({ playing: false });
    void app.seek(() => app.timeline.seekSeq(first));
  });

  const showCurve = (): void =>
    showPage(app, 'measure', `?curve=${encodeURIComponent(protocolOf(input.state))}`);
  let opened = $state('');
  let isOpening = $state(false);
  async function experiment(property: string): Promise<void> {
    isOpening = true;
    await openExperiment(property, app.meta?.run).catch((error: unknown) => app.toasts.failed(error));
    isOpening = false;
  }
  const showViolation = (): void => void app.seek(() => app.timeline.seekSeq(violationSeqs[0]!));
</script>

<ul class="props">
  {#each shown as tile (tile.code)}
    {const name = $derived(ui(`property-${tile.code}`))}
    <li data-property={tile.code} class={{ highlighted: tile.code === app.look?.property }}>
      <Popover
        bind:open={
          () => opened === tile.code,
          (open) => (opened = open ? tile.code : opened === tile.code ? '' : opened)
        }
        label={name}
        buttonLabel={tileAriaLabel(tile)}
        placement="top"
      >
        {#snippet trigger()}
          <span class="item {tile.sign}">
            <span class="name">
              {#if tile.sign === 'warn' || tile.sign === 'bad'}<Icon name="warning" size={14} />{/if}{name}
              <span class="spark"><Chart chart={tile.chart} /></span>
            </span>
            <span><b>{tile.value}</b> {tile.unit}</span>
          </span>
        {/snippet}
        <h2>{name}</h2>
        <p class="summary">{formatMessage('property', tile.code)}</p>
        <p class="arithmetic">{tile.line}</p>
        {const experimentName = $derived(tile.experiment ?? tile.code)}
        <div class="buttons">
          {#if tile.code === 'consistency' && violationSeqs.length > 0}
            <button class="button small" onclick={showViolation}>{ui('property-first-violation')}</button>
          {:else}
            {@render trial?.(tile.code, () => (opened = ''))}
          {/if}
          <ChartButton
            link={() => tileChart(tile.code, tile.subject, app.live ? undefined : app.nowUs)}
            onopen={() => (opened = '')}
            labelled
          />
          {#if app.canCreate}
            <button
              class="button small quiet"
              data-experiment
              onclick={() => isOpening || experiment(experimentName)}
            >
              {compareText(isOpening ? 'repeating' : `experiment-${experimentName}`)}
            </button>
          {/if}
          {#if tile.code === 'scalability' && hasLeaders(input.state) && app.connection !== 'none'}
            <button class="button small quiet" onclick={showCurve}>{ui('scalability-curve')}</button>
          {/if}
        </div>
      </Popover>
    </li>
  {/each}
</ul>

<style>
  .props {
    display: flex;
    flex-wrap: wrap;
    font-size: var(--t-14);
  }
  li {
    position: relative;
    flex: 1 0 0;
    min-width: max-content;
  }
  li + li {
    border-left: 1px solid var(--line);
  }
  .item {
    contain: layout style;
    display: grid;
    padding: calc(5px * var(--zoom)) min(var(--s-3), 0.7vw);
    color: var(--ink-3);
    font-size: var(--t-12);
    line-height: calc(19px * var(--zoom));
    white-space: nowrap;
  }
  .highlighted {
    border-radius: var(--r-3);
    outline: 2px solid var(--highlight);
    outline-offset: -2px;
  }
  /* A lesson on a phone has room only for the property that it discusses. */
  @media (max-width: 860px) {
    .props:has(.highlighted) li:not(.highlighted) {
      display: none;
    }
  }
  .item:hover .name {
    color: var(--ink);
  }
  .item b {
    color: var(--ink);
    font-size: var(--t-16);
    font-variant-numeric: tabular-nums;
    font-weight: 600;
  }
  .name {
    display: flex;
    gap: 6px;
    align-items: center;
  }
  .spark {
    flex: 1;
    width: 0;
    max-width: 4.7em;
    height: 1.3em;
    margin-left: auto;
    color: var(--link);
  }
  .item.bad :is(b, .spark),
  .item:is(.warn, .bad) :global(.i) {
    color: var(--bad);
  }
  .summary {
    max-width: 24em;
    margin: var(--s-1) 0 var(--s-2);
    color: var(--ink-2);
  }
  .arithmetic {
    max-width: 24em;
    white-space: pre-line;
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s-1);
    margin-top: var(--s-2);
  }
  @media (max-width: 1023px) {
    .props {
      position: relative;
      padding: var(--s-1) 2px;
    }
    li {
      position: static;
      flex: 0 0 25%;
    }
    li + li {
      border: 0;
    }
    .item {
      padding-inline: var(--s-2);
    }
  }
  @media (max-width: 700px) {
    li {
      flex-basis: 50%;
    }
  }
</style>

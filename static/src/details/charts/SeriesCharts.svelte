<!--
@component
Draws a run's series as charts above each other, on one time axis, each with its title and legend on the left.
It fills its parent's height, and all its sizes follow the font size, so a slide only sets that.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { RunNote } from '../../contract/rest.gen';
  import type { Episode } from '../../model/report';
  import Chart from '../../widgets/chart/Chart.svelte';
  import Icon from '../../widgets/Icon.svelte';
  import type { Series } from '../../wire/series';
  import { chartText, idOf, tickText, titleOf, unitOf, valueText, type ChartSpec } from './catalog';
  import {
    describe,
    linesOf,
    marksOf,
    timedMarkText,
    noteMarks,
    notesOf,
    pointAt,
    spansOf,
    timeText,
    tracesOf,
  } from './scene';

  interface Props {
    series: Series;
    /** By default, those that fit the run. `chartOf` in catalog.ts makes one from its ID. */
    charts?: readonly ChartSpec[];
    /** The legends show the values at this time. Without it, they have no values. */
    atUs?: number | undefined;
    /** The chart of pods names the longest of these that concerns them. */
    episodes?: readonly Episode[];
    /** The user's notes, which become marks. */
    notes?: readonly RunNote[];
    /** For little room: the marks have no labels. */
    compact?: boolean;
    /** Return how to hide a chart, if the viewer may. */
    hiderOf?: (chart: ChartSpec) => (() => void) | undefined;
    /** Drawn over each plot. It receives a function that gives a time's `left`. */
    overlay?: Snippet<[left: (at: number) => string]>;
  }

  const {
    series,
    charts: chosen,
    atUs,
    episodes,
    notes = [],
    compact = false,
    hiderOf,
    overlay,
  }: Props = $props();
  /** With more charts, the last one's time axis may be scrolled out of view. */
  const SHARING_MAX = 5;
  const charts = $derived(chosen ?? series.charts);
  const noted = $derived(noteMarks(series, notes));
  const marks = $derived([...noted, ...marksOf(series)]);
  const spans = $derived(spansOf(series));
  const point = $derived(atUs === undefined ? undefined : pointAt(series, atUs));
</script>

<div class={['charts', { compact }]}>
  {#each charts as chart, index (idOf(chart))}
    {const unit = $derived(unitOf(chart))}
    {const title = $derived(titleOf(chart))}
    {const hide = $derived(hiderOf?.(chart))}
    {const labelsMarks = $derived(index === 0 && !compact)}
    {const timeAxis = $derived(index === charts.length - 1 || charts.length > SHARING_MAX)}
    <figure class={{ labelsMarks, timeAxis }} aria-label={title} data-chart-id={idOf(chart)}>
      <figcaption>
        {#if labelsMarks}
          <small>{atUs === undefined ? '' : chartText('values-at', { time: timeText(atUs) })}</small>
        {/if}
        <p class="title">
          {title}
          {#if hide}
            <button data-off-slides aria-label={chartText('hide', { name: title })} onclick={hide}>
              <Icon name="cross" size={12} />
            </button>
          {/if}
        </p>
        {#each linesOf(series, chart) as { metric, label, colour, isBand, values } (metric)}
          <p data-metric={metric}>
            <i class={{ isBand }} style:background="var(--{colour})"></i>{label === title ? '' : label}
            {#if point !== undefined}<b>{valueText(values[point], unit)}</b>{/if}
          </p>
        {/each}
      </figcaption>
      <div class="drawing">
        <Chart
          label={describe(series, chart)}
          traces={tracesOf(series, chart)}
          from={series.from_us}
          to={series.to_us}
          format={(value) => tickText(value, unit)}
          atLeast={unit === 'percent' ? 100 : 0}
          whole={unit === 'count'}
          notes={notesOf(series, chart, episodes)}
          labelRows={labelsMarks ? 3 : 0}
          {marks}
          {spans}
          {timeAxis}
          children={overlay}
        />
      </div>
    </figure>
  {/each}
  <ul class="sr">
    {#each series.marks as mark, index (index)}
      <li>{timedMarkText(mark)}</li>
    {/each}
    {#each noted as { at, label }, index (index)}<li>
        {chartText('action', { action: label, time: timeText(at) })}
      </li>{/each}
  </ul>
</div>

<style>
  .charts {
    position: relative;
    container-type: inline-size;
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 100%;
  }
  figure {
    display: flex;
    flex: 1 0 auto;
    --plot: 4.4em;
    --labels: 0em;
    --axis: 0em;
  }
  .labelsMarks {
    --labels: 3em;
  }
  .timeAxis {
    --axis: 1.8em;
  }
  .compact figure {
    --plot: 3.6em;
  }
  figcaption {
    flex: none;
    width: 14.8em;
    padding-top: 0.3em;
    color: var(--ink-2);
    line-height: 1.45;
  }
  small {
    display: block;
    height: 1.7em;
    color: var(--ink-3);
    font-size: inherit;
  }
  p {
    display: flex;
    align-items: center;
    gap: 0.5em;
  }
  .title {
    justify-content: space-between;
    margin-bottom: 0.15em;
    color: var(--ink);
    font-size: 1.167em;
    font-weight: 600;
    line-height: 1.2;
    overflow-wrap: anywhere;
  }
  button {
    display: grid;
    flex: none;
    place-items: center;
    width: var(--hit);
    height: var(--hit);
    margin: calc(0.6em - var(--hit) / 2);
    color: var(--ink-3);
  }
  i {
    flex: none;
    width: 0.85em;
    height: 0.85em;
    border-radius: 0.17em;
  }
  .isBand {
    opacity: 0.25;
  }
  b {
    margin-left: auto;
    color: var(--ink);
    font-variant-numeric: tabular-nums;
    font-weight: 600;
    white-space: nowrap;
  }
  .drawing {
    display: grid;
    flex: 1;
    min-width: 0;
    min-height: calc(var(--plot) + var(--labels) + var(--axis));
  }
  /* The legend moves above its chart. */
  @container (max-width: 42em) {
    figure {
      flex-direction: column;
    }
    figcaption {
      display: flex;
      flex-wrap: wrap;
      gap: 0 1em;
      width: auto;
      padding-top: 0.8em;
    }
    small,
    .charts:not(.compact) .title {
      flex-basis: 100%;
    }
    small:empty {
      display: none;
    }
    .title {
      margin-right: 0.6em;
    }
  }
</style>

<!--
@component
A result's chart: a distribution for each row, or curves with confidence intervals. A click on a distribution opens the trial there, and one on a curve's point opens its slowest trial.
-->
<script lang="ts">
  import type { MeasurementResult } from '../contract/rest.gen';
  import { ui } from '../i18n';
  import { plotOf } from './plot';
  import { withSettingNames } from './setting_names';

  interface Props {
    result: MeasurementResult;
    onwatch: (row: number, seed?: number) => void;
  }

  let { result, onwatch }: Props = $props();
  const COLOURS = 5;
  const DASHES = ['none', '8 4', '2 4', '10 3 2 3', '4 8'];

  let width = $state(0);
  let height = $state(0);
  const { chart } = $derived(result);
  const plot = $derived(plotOf(chart, width, height));
  const colour = (index: number): string => `var(--family-${index % COLOURS})`;
  const dashes = (index: number): string => DASHES[Math.floor(index / COLOURS) % DASHES.length]!;
  /** Without lines, rings tell a series from the earlier one of the same colour. */
  const isRing = (index: number): boolean => Math.floor(index / COLOURS) % 2 === 1;
  const watchLabel = (row: number): string => ui('measure-watch-row', { row: result.rows[row]!.label });
</script>

<figure>
  <div class="plot" bind:clientWidth={width} bind:clientHeight={height}>
    {#if width > 0}
      <svg {width} {height} role="img" aria-label="{result.title}. {result.finding}">
        <text x="0" y="14">{chart.y.label}</text>
        <text x={(plot.left + plot.right) / 2} y={height - 4} text-anchor="middle">
          {withSettingNames(chart.x.label, result)}
        </text>
        {#each plot.yTicks as { at, text }, index (index)}
          <line class="grid" x1={plot.left} x2={plot.right} y1={at} y2={at} />
          <text x={plot.left - 8} y={at + 4} text-anchor="end">{text}</text>
        {/each}
        {#each plot.xTicks as { at, text, drop }, index (index)}
          <line class="grid" x1={at} x2={at} y1={plot.bottom} y2={plot.bottom + 5} />
          <text x={at} y={plot.bottom + 20 + drop} text-anchor="middle">{text}</text>
        {/each}
        <!-- The table has a button for each row, so these targets are for the pointer alone. -->
        {#each plot.series as { path, marks, seedAt }, index (index)}
          <g class="series" style:color={colour(index)}>
            <path d={path} stroke-dasharray={dashes(index)} />
            {#if chart.kind === 'cdf'}
              <path
                class="target"
                d={path}
                role="presentation"
                onclick={({ offsetX, offsetY }) => onwatch(index, seedAt(offsetX, offsetY))}
              >
                <title>{ui('measure-watch-trial')}</title>
              </path>
            {/if}
            {#each marks as { x, y, span, row }, at (at)}
              {#if span}<path class="interval" d="M{x - 5} {span[0]}h10m-5 0V{span[1]}m-5 0h10" />{/if}
              <circle cx={x} cy={y} r="4.5" role="presentation" onclick={() => onwatch(row)}>
                <title>{watchLabel(row)}</title>
              </circle>
              {#if isRing(index)}<rect
                  class="hole"
                  x={x - 2.5}
                  y={y - 2.5}
                  width="5"
                  height="5"
                  rx="2.5"
                />{/if}
            {/each}
          </g>
        {/each}
      </svg>
    {/if}
  </div>
  {#if chart.series.length > 1}
    <figcaption>
      {#each chart.series as { name }, index (index)}
        <span>
          <svg class="series" width="26" height="10" style:color={colour(index)} aria-hidden="true">
            {#if chart.joined}
              <path d="M0 5H26" stroke-dasharray={dashes(index)} />
            {:else}
              <circle cx="20" cy="5" r="4.5" />
              {#if isRing(index)}<rect class="hole" x="17.5" y="2.5" width="5" height="5" rx="2.5" />{/if}
            {/if}
          </svg>{withSettingNames(name, result)}
        </span>
      {/each}
    </figcaption>
  {/if}
</figure>

<style>
  figure {
    margin: 0;
  }
  .plot {
    position: relative;
    height: clamp(240px, 44dvh, 560px);
  }
  .plot svg {
    position: absolute;
    overflow: visible;
  }
  text {
    fill: var(--ink-2);
    font-size: var(--t-13);
  }
  .grid {
    stroke: var(--line);
  }
  .series path {
    fill: none;
    stroke: currentColor;
    stroke-width: 2.5;
    stroke-linejoin: round;
  }
  .series .interval {
    stroke-width: 1.5;
  }
  .series .target,
  circle {
    stroke: transparent;
    stroke-width: 16;
    cursor: pointer;
  }
  circle {
    fill: currentColor;
  }
  .hole {
    fill: var(--bg);
    pointer-events: none;
  }
  figcaption {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: 2px var(--s-4);
    margin-top: var(--s-1);
  }
  figcaption span {
    display: flex;
    align-items: center;
    gap: 6px;
    overflow-wrap: anywhere;
  }
  figcaption svg {
    flex: none;
  }
</style>

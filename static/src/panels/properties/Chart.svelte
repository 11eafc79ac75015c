<!--
@component
A tile's small chart, in the colour of the text. It is decorative, because the tile's text carries the same information.
-->
<script lang="ts">
  import type { Chart } from './scene';
  import { bars, linePath, SPARK } from './spark';

  let { chart }: { chart: Chart } = $props();
</script>

{#if chart.kind !== 'none'}
  <svg viewBox="0 0 {SPARK.width} {SPARK.height}" preserveAspectRatio="none" aria-hidden="true">
    {#if chart.kind === 'line'}
      <path d={linePath(chart.values, chart.low, chart.high)} />
    {:else if chart.kind === 'bars'}
      {#each bars(chart.values) as bar, at (at)}<rect {...bar} />{/each}
    {:else}
      {@const pitch = SPARK.width / Math.max(5, chart.dots.length)}
      {#each chart.dots as { node, mark }, at (node)}
        {@const x = pitch * (at + 0.5)}
        <path
          class="dot"
          class:faulty={mark !== ''}
          d="M{x} 11h0"
          style:stroke-width={Math.min(6, 0.6 * pitch) * (mark ? 0.5 : 1)}
        />
      {/each}
    {/if}
  </svg>
{/if}

<style>
  svg {
    width: 100%;
    height: 100%;
    overflow: visible;
    fill: currentColor;
  }
  path {
    fill: none;
    stroke: currentColor;
    stroke-width: 1.4;
    stroke-linecap: round;
    stroke-linejoin: round;
    vector-effect: non-scaling-stroke;
  }
  .dot {
    stroke: var(--link);
  }
  .faulty {
    stroke: var(--bad);
  }
</style>

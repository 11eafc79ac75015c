<!--
@component
Network faults on the canvas and on phones, inside an SVG: partition lines, cut links, and the links that still work.
-->
<script lang="ts">
  import type { Links, Segment } from './ring';

  interface Props {
    barriers: readonly Segment[];
    links: Links;
  }

  let { barriers, links }: Props = $props();
</script>

{#snippet lines(segments: readonly Segment[], kind: string)}
  {#each segments as [from, to], index (index)}
    <line class={kind} x1={from.x} y1={from.y} x2={to.x} y2={to.y} />
  {/each}
{/snippet}

{@render lines(links.open, 'open')}
{@render lines(links.cuts, 'cut')}
{#if barriers.length > 0}
  <path class="barrier" d={barriers.map(([from, to]) => `M${from.x} ${from.y}L${to.x} ${to.y}`).join('')} />
{/if}

<style>
  .open {
    stroke: var(--ink-2);
    stroke-width: 3;
  }
  .cut {
    stroke: var(--bad);
    stroke-width: 1;
    stroke-dasharray: 2 6;
  }
  .barrier {
    fill: none;
    stroke: var(--bad);
    stroke-width: 3;
    stroke-dasharray: 10 7;
  }
</style>

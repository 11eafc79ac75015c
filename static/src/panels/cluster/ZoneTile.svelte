<!--
@component
The row of a zone in a large cluster: a summary, and a square for each node that shows whether it is idle, busy or faulty.
-->
<script lang="ts">
  import type { NodeLoad } from '../../model/load';
  import type { PlacedTile } from './task_layout';
  import type { Tile } from './tasks';

  let { tile, place, unit }: { tile: Tile; place: PlacedTile; unit: number } = $props();
  const members = $derived(tile.members ?? []);
  const [width, height] = $derived([place.w - 16 * unit, Math.max(1, place.h - 30 * unit)]);
  const rows = $derived(Math.max(1, Math.round(Math.sqrt((members.length * height) / width))));
  const columns = $derived(Math.ceil(members.length / rows));
  const pitch = $derived(Math.min(width / columns, height / rows));
  const kindOf = ({ state, tasks }: NodeLoad): string =>
    state === 'cut' ? 'cut' : state === 'down' || state === 'paused' ? 'down' : tasks > 0 ? 'busy' : 'idle';
  const paths = $derived.by(() => {
    const [found, side] = [
      { idle: '', busy: '', cut: '', down: '' } as Record<string, string>,
      (0.78 * pitch).toFixed(1),
    ];
    members.forEach((member, at) => {
      const [x, y] = [(at % columns) * pitch + 1, Math.floor(at / columns) * pitch + 1];
      found[kindOf(member)] += `M${x.toFixed(1)} ${y.toFixed(1)}h${side}v${side}h-${side}z`;
    });
    return Object.entries(found);
  });
</script>

<span class="face" title="{tile.title} · {tile.label} · {tile.free}">
  <span class="text"><b>{tile.title}</b> <small>{tile.label}</small> <small>{tile.free}</small></span>
  <svg {width} {height} aria-hidden="true">
    {#each paths as [kind, d] (kind)}<path class={kind} {d} />{/each}
  </svg>
</span>

<style>
  .face {
    display: block;
    height: 100%;
    padding: 0.3em 0.57em 0;
    border-radius: var(--r-2);
    background: var(--surface-2);
  }
  /* A part that wraps lands below the visible line. */
  .text {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 2em 0.6em;
    height: 1.6em;
    overflow: clip;
    white-space: nowrap;
  }
  small {
    color: var(--ink-3);
    font-size: max(var(--t-12), 0.857em);
  }
  small:last-child {
    margin-left: auto;
  }
  path {
    fill: var(--surface);
    stroke: var(--zone-line);
    stroke-linejoin: round;
  }
  .busy {
    fill: color-mix(in oklab, var(--task) 35%, var(--surface));
    stroke: var(--task);
  }
  .down {
    fill: var(--bad);
    stroke: var(--bad);
  }
  .cut {
    fill: var(--bad-soft);
    stroke: var(--bad);
    stroke-dasharray: 2 2;
  }
</style>

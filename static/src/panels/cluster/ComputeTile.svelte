<!--
@component
The row of a compute node or zone: its name and real state, what the control plane says about it, and its cores.
-->
<script lang="ts">
  import { ui } from '../../i18n';
  import type { PlacedTile, TaskLayout } from './task_layout';
  import type { Tile } from './tasks';
  import { fitText, smallWidth, textsOf } from './tile_text';

  interface Props {
    tile: Tile;
    place: PlacedTile;
    form: TaskLayout['form'];
    unit: number;
    highlighted: boolean;
    /** Say how much is free even if the cores show it, and give the scheduler's verdict even on a full node. */
    detailed: boolean;
  }

  let { tile, place, form, unit, highlighted, detailed }: Props = $props();
  const CORES_MAX = 16;
  const { bar } = $derived(place);
  const { note } = $derived(tile);
  const left = $derived(bar.x - place.x);
  const titleWidth = $derived((8 * tile.title.length + 14) * unit);
  const hasCores = $derived(
    form !== 'dense' && Number.isInteger(tile.cores) && tile.cores > 0 && tile.cores <= CORES_MAX,
  );
  const isFaulty = $derived(['down', 'cut', 'paused'].includes(tile.state));
  const isQuiet = $derived(
    !detailed && tile.label === '' && note?.kind !== 'failure' && note?.kind !== 'trouble',
  );
  const zone = $derived(tile.zone && ui('cluster-zone-name', { zone: tile.zone }));
  const text = $derived.by(() => {
    if (form === 'dense') return undefined;
    const room =
      form === 'roomy'
        ? {
            inBar: bar.w - Math.max(place.filled, tile.used * bar.w) - (isFaulty ? 6 : 12) * unit,
            barLines: bar.h >= 24 * unit ? 2 : 1,
            outside: isQuiet ? 0 : bar.w,
          }
        : { inBar: 0, barLines: 0, outside: left - titleWidth };
    return fitText(textsOf(tile, detailed || !hasCores), room, unit);
  });
  const showsZone = $derived(
    (form === 'roomy' || (form === 'beside' && !text)) &&
      smallWidth(zone, unit) <= left - titleWidth + 6 * unit,
  );
  /** A faulty node's text takes the place of its free cores. */
  const cells = $derived(isFaulty && text?.inBar ? 0 : hasCores ? tile.cores : 1);
</script>

<span
  class="face {tile.state} {form} {note?.kind ?? ''}"
  class:highlighted
  class:faulty={isFaulty}
  title={[tile.title, tile.label, zone, tile.free, note?.description].filter(Boolean).join(' · ')}
>
  <span class="name" style:width="{left}px">
    <b>{tile.title}</b>
    {#if zone && showsZone}<small>{zone}</small>{/if}
  </span>
  <span
    class="bar"
    style="left: {left - 1}px; top: {bar.y - place.y - 1}px; width: {bar.w}px; height: {bar.h}px"
  >
    {#each { length: cells }, at (at)}<i
        class="core"
        style:width="{bar.w / (hasCores ? tile.cores : 1) - 3 * unit}px"
      ></i>{/each}
    {#if tile.wanted && (detailed || tile.used < 1)}<i
        class="wanted"
        style:left="{100 * tile.used}%"
        style:width="{100 * Math.min(tile.wanted, 1.02 - tile.used)}%"
      ></i>{/if}
    {#if text}
      <small
        class="note"
        class:outside={!text.inBar}
        style:left={isFaulty && text.inBar ? `${place.filled}px` : undefined}
        data-note={note?.kind}
      >
        {text.lines.join('\n')}
      </small>
    {/if}
  </span>
</span>

<style>
  .face {
    --fill: var(--surface-2);
    position: relative;
    display: block;
    height: 100%;
    border: 1px solid transparent;
    border-radius: var(--r-2);
    background: var(--fill);
    white-space: nowrap;
  }
  .face.face.highlighted {
    box-shadow: 0 0 0 0.15em var(--highlight);
  }
  .name {
    display: flex;
    align-items: center;
    gap: 0.55em;
    height: 100%;
    padding-left: 0.5em;
    line-height: 1.2;
  }
  b {
    overflow: hidden;
    font-weight: 600;
    text-overflow: ellipsis;
  }
  small {
    color: var(--ink-3);
    font-size: max(var(--t-12), 0.857em);
  }
  .dense .name {
    padding-left: 2px;
    font-size: 0.8em;
  }
  .faulty {
    --fill: var(--bad-soft);
  }
  .cut,
  .paused,
  .dense.down {
    border: 1px dashed var(--bad);
  }
  .cordoned,
  .tainted {
    border: 1px dashed var(--line-strong);
  }
  .chosen:not(.faulty) {
    border-color: var(--line-strong);
  }
  .bar {
    position: absolute;
    display: flex;
    align-items: center;
    gap: 0.214em;
  }
  i {
    flex: none;
    height: 100%;
    border-radius: min(0.36em, 25%);
  }
  .core {
    border: 1px solid var(--line);
    background: var(--surface);
  }
  /* The request of a pod that does not fit runs over the end of the bar. */
  .wanted {
    position: absolute;
    border: 1px dashed var(--bad);
  }
  .note {
    position: absolute;
    right: 0.5em;
    padding-inline: 0.3em;
    line-height: 1.1;
    text-align: left;
    white-space: pre;
  }
  .face:not(.faulty) .note:not(.outside) {
    padding: 0.1em 0.5em;
    border-radius: 0.7em;
    background: var(--surface-2);
  }
  .faulty .note::first-letter {
    text-transform: uppercase;
  }
  .roomy .outside {
    bottom: calc(100% + 1px);
    border-radius: var(--r-1);
    background: var(--fill);
  }
  .beside .outside {
    right: 100%;
  }
  .chosen .note {
    color: var(--ink);
    font-weight: 600;
  }
  :is(.faulty, .failure, .trouble, .filtered) .note,
  .faulty b,
  .dense.filtered b {
    color: var(--bad);
  }
</style>

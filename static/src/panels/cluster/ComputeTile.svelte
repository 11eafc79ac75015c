<!--
@component
The face of a compute node or zone: its name and real state, what the control plane says about it, and its capacity.
-->
<script lang="ts">
  import { ui } from '../../i18n';
  import { labelWidth } from './labels';
  import type { PlacedTile, TaskLayout } from './task_layout';
  import type { Tile } from './tasks';

  interface Props {
    tile: Tile;
    place: PlacedTile;
    form: TaskLayout['form'];
    unit: number;
    highlighted: boolean;
  }

  let { tile, place, form, unit, highlighted }: Props = $props();
  const { bar } = $derived(place);
  const { note } = $derived(tile);
  const textWidth = $derived(form === 'above' ? place.w : bar.x - place.x);
  const fits = (text: string, width: number): boolean => labelWidth(text, 13 * unit) <= width;
  const freeInBar = $derived(
    form === 'above' && fits(tile.free, bar.w - Math.max(tile.used * bar.w, place.filled)),
  );
  const label = $derived(
    tile.label ||
      (note && !freeInBar ? tile.free : tile.zone && ui('cluster-zone-name', { zone: tile.zone })),
  );
  /** Without room for both, the countdown is more important than the belief. */
  const noteText = $derived(
    note &&
      (fits(`${tile.title} ${label} ${note.lines.join(' ')}`, textWidth)
        ? note.lines.join(' · ')
        : (note.brief ?? note.lines.at(-1))),
  );
</script>

<span
  class="face {tile.state} {form} {note?.kind ?? ''}"
  class:highlighted
  title={[tile.title, label, tile.free, note?.description].filter(Boolean).join(' · ')}
>
  <span
    class="text"
    style:width="{textWidth - 2}px"
    style:height="{form === 'above' ? bar.y - place.y - 1 : place.h - 2}px"
  >
    <b>{tile.title}</b>
    {#if form !== 'dense'}
      {#if form === 'above' || tile.label}<span class="label">{label}</span>{/if}
      {#if note}<span class="note" data-note={note.kind}>{noteText}</span>
      {:else if !freeInBar}<span class="note">{tile.free}</span>{/if}
    {/if}
  </span>
  <span
    class="bar"
    style="left: {bar.x - place.x - 1}px; top: {bar.y - place.y - 1}px; width: {bar.w}px; height: {bar.h}px"
  >
    {#if tile.isZone}<i style:width="{100 * tile.used}%"></i>{/if}
    {#if tile.wanted}<i class="wanted" style:left="{100 * tile.used}%" style:width="{100 * tile.wanted}%"
      ></i>{/if}
    {#if freeInBar}{tile.free}{/if}
  </span>
</span>

<style>
  .face {
    position: relative;
    display: block;
    height: 100%;
    border: 1px solid var(--zone-line);
    border-radius: var(--r-2);
    background: var(--node);
    line-height: 1.2;
    white-space: nowrap;
    font-variant-numeric: tabular-nums;
  }
  .face.face.highlighted {
    box-shadow: 0 0 0 0.15em var(--highlight);
  }
  .text {
    display: flex;
    align-items: center;
    gap: 0.5em;
    padding-inline: 0.35em;
  }
  .face:has(~ :global([data-fault])) .text {
    padding-right: 1.3em;
  }
  .text > * {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  b {
    flex: none;
    max-width: 45%;
  }
  .dense .text {
    padding: 0 0 0 2px;
    font-size: 0.8em;
  }
  .dense b {
    max-width: 100%;
  }
  .label {
    flex-shrink: 20;
    color: var(--ink-3);
  }
  .note {
    margin-left: auto;
    color: var(--ink-2);
  }
  .down,
  .cut,
  .paused {
    border: 1px dashed var(--bad);
    background: var(--bad-soft);
  }
  .cordoned,
  .tainted {
    border: 1px dashed var(--ink);
  }
  .face:not(.up) .label {
    flex: none;
    color: var(--bad);
    font-weight: 600;
  }
  :is(.failure, .trouble, .filtered) .note,
  .dense.filtered b {
    color: var(--bad);
  }
  .chosen {
    border-color: var(--ink);
  }
  .chosen .note {
    color: var(--ink);
    font-weight: 700;
  }
  .bar {
    position: absolute;
    display: flex;
    align-items: center;
    justify-content: end;
    padding-right: 0.35em;
    border-radius: var(--r-1);
    background: var(--surface-3);
    color: var(--ink-2);
    overflow: clip;
  }
  i {
    position: absolute;
    inset: 0 auto 0 0;
    background: var(--ink-3);
  }
  /* The request of a pod that does not fit runs over the end of the bar. */
  .wanted {
    border: 1.5px dashed var(--bad);
    border-radius: var(--r-1);
    background: none;
  }
</style>

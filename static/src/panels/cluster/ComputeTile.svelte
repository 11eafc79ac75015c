<!--
@component
The face of a compute node or zone: its name and state, and its CPU bar or a note.
-->
<script lang="ts">
  import { ui } from '../../i18n';
  import type { Tile } from './tasks';

  interface Props {
    tile: Tile;
    /** The number of lines of its note that fit. */
    lines: number;
    highlighted: boolean;
  }

  let { tile, lines, highlighted }: Props = $props();
  const shown = $derived(tile.note?.lines.slice(-lines) ?? []);
</script>

<span class="face {tile.state}" class:zone={tile.isZone} class:highlighted>
  <span class="title" title="{tile.title} {tile.label}">
    <b>{tile.title}</b> <span class="label">{tile.label}</span>
  </span>
  {#if tile.note}
    <span class="note {tile.note.kind}" data-note={tile.note.kind}>
      {#each shown as line, index (index)}<span title="{line}: {tile.note.description}">{line}</span>{/each}
    </span>
  {:else}
    <span class="cpu" title={ui('cluster-cpu', { percent: Math.round(100 * tile.cpu) })}>
      <i style:width="{100 * tile.cpu}%"></i>
    </span>
  {/if}
</span>

<style>
  .face {
    position: relative;
    display: block;
    height: 100%;
    padding: 0.15em 0.43em;
    border: 1px solid var(--zone-line);
    border-radius: var(--r-3);
    background: var(--node);
    text-align: left;
    white-space: nowrap;
  }
  .face.face.highlighted {
    box-shadow: 0 0 0 0.15em var(--highlight);
  }
  .title,
  .note span {
    display: block;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .title {
    line-height: 1.4;
  }
  .label {
    color: var(--ink-2);
  }
  .zone .label {
    display: block;
    line-height: 1.2;
    white-space: pre;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .down,
  .cut,
  .paused {
    border: 1px dashed var(--bad);
  }
  :is(.down, .cut, .paused) .label {
    color: var(--bad);
    font-weight: 600;
  }
  .down {
    background: var(--surface);
  }
  .note {
    position: absolute;
    inset: auto 0.15em 0.1em 0.43em;
    color: var(--ink-2);
    line-height: 1.2;
    font-variant-numeric: tabular-nums;
    container-type: inline-size;
  }
  /* A narrow tile gives both lines to the countdown. */
  @container (width < 6.5em) {
    .failure span:not(:last-child) {
      display: none;
    }
    .failure span:last-child {
      max-height: 2.4em;
      white-space: normal;
    }
  }
  .failure span:last-child {
    color: var(--bad);
  }
  .chosen {
    color: var(--ink);
    font-weight: 700;
  }
  .face:has(.filtered) {
    background: repeating-linear-gradient(135deg, var(--surface) 0 6px, var(--surface-3) 0 8px);
  }
  .filtered {
    font-style: italic;
  }
  .cpu {
    position: absolute;
    inset: auto 0.5em 0.3em;
    height: 0.25em;
    border-radius: 1em;
    background: var(--surface-3);
    overflow: hidden;
  }
  .cpu i {
    display: block;
    height: 100%;
    background: var(--ink-3);
  }
</style>

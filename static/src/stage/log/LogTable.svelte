<!--
@component
The drawing of the log grid: one row per replica and one column per slot. The caller renders each entry, as an element with the classes
`entry`, its state and perhaps `bar`, and with its colour in `--term`.
-->
<script lang="ts" generics="Cell extends { slot: number; state: string; afterGap?: boolean }">
  import type { Snippet } from 'svelte';
  import { GAP } from './log_grid';
  import { NAME_WIDTH } from './log_layout';

  /** A column for something other than entries, such as the replicas' terms. */
  interface Field {
    name: string;
    label: string;
    width: number;
  }

  interface Row {
    node: string;
    down: boolean;
    leader: boolean;
    /** It is cut off from a quorum. */
    apart?: boolean;
    cells: readonly Cell[];
    /** The number of columns before the commit marker. */
    committed: number | undefined;
    note?: string;
    /** The end of the note, which is struck through. */
    struck?: string;
    cutFromPrevious?: boolean;
  }

  interface Props {
    columns: readonly {
      slot: number;
      width: number;
      /** The text above it. */
      label: string | number;
      afterGap?: boolean;
      marked?: boolean;
      violated?: boolean;
    }[];
    rows: readonly Row[];
    rowHeight: number;
    /** An entry has two lines. */
    tall: boolean;
    entry: Snippet<[cell: Cell]>;
    scale?: number;
    /** Use the size of secondary text. */
    minor?: boolean;
    /** Show the columns' labels and the commit markers. */
    detailed?: boolean;
    /** Without it, the table fills its positioned parent's width. */
    sized?: boolean;
    before?: readonly Field[];
    after?: readonly Field[];
    field?: Snippet<[node: string, field: Field]>;
    labelledBy?: string;
  }

  let {
    columns,
    rows,
    rowHeight,
    tall,
    entry,
    scale = 1,
    minor = false,
    detailed = true,
    sized = false,
    before = [],
    after = [],
    field,
    labelledBy,
  }: Props = $props();
  const widths = $derived([
    NAME_WIDTH,
    ...before.map(({ width }) => width),
    ...columns.map(({ width, afterGap }) => width + (afterGap ? GAP : 0)),
    ...after.map(({ width }) => width),
  ]);
</script>

<table
  class={{ tall, minor, sized }}
  style:width={sized ? `${widths.reduce((sum, width) => sum + width)}px` : undefined}
  style:--gap="{GAP * scale}px"
  style:font-size="{(minor ? 12 : 14) * scale}px"
  style:--row="{rowHeight}px"
  aria-labelledby={labelledBy}
>
  <colgroup>
    {#each widths as width, index (index)}<col style:width="{width * scale}px" />{/each}
    {#if !sized}<col />{/if}
  </colgroup>
  {#if detailed}
    <thead>
      <tr>
        <td></td>
        {#each before as { name, label } (name)}<th scope="col">{label}</th>{/each}
        {#each columns as { slot, label, afterGap, marked, violated } (slot)}
          {#if label === ''}<td></td>
          {:else}<th scope="col" class={{ gap: afterGap, marked, violated }}>{label}</th>{/if}
        {/each}
        {#each after as { name, label } (name)}<th scope="col">{label}</th>{/each}
      </tr>
    </thead>
  {/if}
  <tbody>
    {#each rows as { node, down, leader, apart, cells, committed, note = '', struck = '', cutFromPrevious } (node)}
      {const marker = $derived(detailed && committed ? cells[committed - 1]?.slot : 0)}
      <tr class={{ down, cut: cutFromPrevious }} data-log={node}>
        <th scope="row" class={{ leader, apart, marker: detailed && committed === 0 }} title={node}>
          {node}
        </th>
        {#each before as one (one.name)}<td>{@render field?.(node, one)}</td>{/each}
        {#each cells as cell (cell.slot)}
          <td
            class={{ marker: cell.slot === marker, gap: cell.afterGap }}
            data-slot={cell.slot}
            data-cell={cell.state}
          >
            {@render entry(cell)}
          </td>
        {/each}
        {#each after as one (one.name)}<td>{@render field?.(node, one)}</td>{/each}
        {#if !sized}<td class="note" title={note}>
            <span>
              {note.slice(0, note.length - struck.length)}{#if struck}<s>{struck}</s>{/if}
            </span>
          </td>{/if}
      </tr>
    {/each}
  </tbody>
</table>

<style>
  table {
    /* A stacking context lets the browser reuse the grid's paint while messages move. */
    isolation: isolate;
    position: absolute;
    inset: 0 0 auto;
    width: 100%;
    table-layout: fixed;
    border-spacing: 0;
    white-space: nowrap;
  }
  .sized {
    position: static;
  }
  .sized tbody th {
    position: sticky;
    left: -2px;
    z-index: 2;
    background: var(--behind, var(--surface));
  }
  th,
  td {
    position: relative;
    padding: 0;
    line-height: 1.15;
  }
  thead tr {
    height: 1.55em;
  }
  thead th {
    text-align: center;
    color: var(--ink-3);
    font-weight: 400;
    font-variant-numeric: tabular-nums;
  }
  thead .marked {
    color: var(--ink);
    font-weight: 700;
  }
  thead .violated {
    color: var(--bad);
    font-weight: 700;
  }
  th.gap {
    padding-left: var(--gap);
  }
  td.gap::before {
    content: '⋯';
    color: var(--ink-3);
    font-size: var(--gap);
  }
  tbody th {
    text-align: left;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .leader {
    color: var(--accent-ink);
  }
  .apart,
  .down th {
    color: var(--bad);
  }
  tbody td {
    height: var(--row);
  }
  .cut {
    background: repeating-linear-gradient(to right, var(--bad) 0 5px, transparent 0 9px) top / 100% 1px
      no-repeat;
  }
  .marker::after {
    content: '';
    position: absolute;
    inset: 15% -1px 15% auto;
    z-index: 1;
    width: 2px;
    background: var(--ink);
  }
  th.marker::after {
    right: 0;
  }
  td > :global(.entry) {
    position: absolute;
    inset: 1px 2px;
    padding: 0;
    line-height: 1.15;
    display: flex;
    flex-direction: row-reverse;
    align-items: center;
    justify-content: center;
    gap: 0 2px;
    border: 1px solid var(--term);
    border-radius: var(--r-1);
    background: var(--surface);
    color: var(--term);
  }
  .tall td > :global(.entry) {
    inset-block: 2px;
    flex-direction: column;
  }
  td :global(b) {
    max-width: 100%;
    font-weight: 550;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  table:not(.tall) :global(small) {
    padding-right: 2px;
    border-right: 1px solid;
  }
  td :global(small) {
    flex: none;
    font-size: max(0.75em, min(1em, 11px));
  }
  .tall td :global(small) {
    max-width: 100%;
    font-size: 1em;
    letter-spacing: -0.04em;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  td > :global(.committed) {
    border-color: transparent;
    background: color-mix(in srgb, var(--term) 13%, var(--surface));
  }
  tr:not(.down) td > :global(.committed:is(.slot, .violated):not(.dimmed)) {
    background: var(--term);
    color: var(--surface);
  }
  td > :global(.entry.stored),
  td > :global(.lost) {
    border-style: dashed;
  }
  td :global(.lost b) {
    color: var(--ink);
    text-decoration-line: line-through;
    text-decoration-thickness: 1px;
    text-decoration-color: var(--bad);
  }
  td > :global(.lost) {
    border-color: var(--bad);
    background: var(--bad-soft);
  }
  td > :global(.learned) {
    border-width: 1px;
  }
  .down td > :global(.committed) {
    border-color: transparent;
    color: var(--ink-2);
  }
  td > :global(.committed.dimmed) {
    border-color: transparent;
    background: var(--surface-3);
    color: var(--ink-3);
  }
  td > :global(.snapshot) {
    border-color: transparent;
    background: var(--surface-3);
    color: var(--ink-2);
  }
  td :global(.snapshot b) {
    font-weight: 400;
  }
  td > :global(.hole) {
    border: 1.5px dotted var(--line-strong);
  }
  td > :global(.unused) {
    border: 1px solid var(--line);
  }
  td > :global(.entry.bar) {
    inset-inline: 1px;
    min-width: 0;
    border-style: solid;
    border-width: 1px;
    border-radius: 2px;
  }
  /* Hundreds of positioned elements would slow down every paint and hit test. */
  td:not(.marker, .gap):has(> :global(.bar)),
  td:not(.gap) > :global(.entry.bar) {
    position: static;
  }
  td:not(.gap) > :global(.entry.bar) {
    width: calc(100% - 2px);
    height: calc(var(--row) - 2px);
    margin: auto;
  }
  .tall td:not(.gap) > :global(.entry.bar) {
    height: calc(var(--row) - 4px);
  }
  td > :global(.bar:is(.committed, .learned):not(.dimmed)) {
    border-color: transparent;
    background: color-mix(in srgb, var(--term) 45%, var(--surface));
  }
  td > :global(.bar.hole) {
    border-style: dotted;
  }
  td.gap > :global(.entry) {
    left: calc(var(--gap) + 1px);
  }
  td > :global(.empty) {
    border: 0;
  }
  td > :global(.bar.empty) {
    border-color: var(--line);
  }
  td > :global(.entry.slot) {
    outline: 2px solid var(--highlight);
  }
  /* A solid ring would hide that the entry is not committed. */
  td > :global(.stored.slot:not(.violated, :focus-visible)) {
    border-color: transparent;
    outline-style: dashed;
    outline-offset: -1px;
  }
  td > :global(.entry.violated) {
    outline: 2px solid var(--bad);
  }
  .note span {
    position: absolute;
    left: 0.5em;
    translate: 0 -50%;
    color: var(--ink-3);
  }
  @media (forced-colors: active) {
    td > :global(.committed) {
      border-width: 3px;
    }
    table .marker::after {
      background: CanvasText;
    }
  }
</style>

<!--
@component
The drawing of the log grid: one row per replica and one column per slot. The caller renders each entry, as an element with the classes
`entry` and its state, and with its colour in `--term`.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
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
    cells: readonly { state: string }[];
    /** The number of columns before the commit marker. */
    committed: number | undefined;
    note?: string;
    cutFromPrevious?: boolean;
  }

  interface Props {
    columns: readonly {
      slot: number;
      label?: string;
      afterGap?: boolean;
      marked?: boolean;
      violated?: boolean;
    }[];
    rows: readonly Row[];
    /** The number of columns that there is room for. */
    count: number;
    rowHeight: number;
    /** An entry has two lines. */
    tall: boolean;
    entry: Snippet<[row: number, column: number]>;
    /** The shared prefix, as one cell before the columns. */
    fold?: { span: number; range: string; content: Snippet } | undefined;
    scale?: number;
    /** Use the size of secondary text. */
    minor?: boolean;
    /** Without it, the table fills its positioned parent's width. */
    cellWidth?: number;
    parentWidth?: number;
    /** The slots to show as placeholders. */
    unused?: readonly number[];
    before?: readonly Field[];
    after?: readonly Field[];
    field?: Snippet<[node: string, field: Field]>;
    labelledBy?: string;
  }

  let {
    columns,
    rows,
    count,
    rowHeight,
    tall,
    entry,
    fold,
    scale = 1,
    minor = false,
    cellWidth,
    parentWidth = 0,
    unused = [],
    before = [],
    after = [],
    field,
    labelledBy,
  }: Props = $props();
  const free = $derived(count - (fold?.span ?? 0));
  // When spans change, Firefox keeps surplus columns, which would share the room with any that have no width.
  const columnWidth = $derived(cellWidth ?? Math.max(1, (parentWidth - NAME_WIDTH * scale) / count));
  const width = $derived(
    cellWidth && [...before, ...after].reduce((sum, one) => sum + one.width, NAME_WIDTH + count * cellWidth),
  );
</script>

<table
  class:tall
  class:minor
  class:sized={width}
  style:width={width && `${width}px`}
  style:font-size="{(minor ? 12 : 14) * scale}px"
  style:--row="{rowHeight}px"
  aria-labelledby={labelledBy}
>
  <colgroup>
    <col style:width="{NAME_WIDTH * scale}px" />
    {#each before as one (one.name)}<col style:width="{one.width}px" />{/each}
    <col span={count} style:width="{columnWidth}px" /><col style:width="0" />
    {#each after as one (one.name)}<col style:width="{one.width}px" />{/each}
  </colgroup>
  <thead>
    <tr>
      <td></td>
      {#each before as { name, label } (name)}<th scope="col">{label}</th>{/each}
      {#if fold}<td class="range" colspan={fold.span}>{fold.range}</td>{/if}
      {#each columns as { slot, label, afterGap, marked, violated }, index (index)}
        <th scope="col" class:gap={afterGap} class:marked class:violated>{label ?? slot}</th>
      {/each}
      {#each unused as number (number)}<th scope="col">{number}</th>{/each}
      <td colspan={free - columns.length - unused.length + 1}></td>
      {#each after as { name, label } (name)}<th scope="col">{label}</th>{/each}
    </tr>
  </thead>
  <tbody>
    {#each rows as { node, down, leader, apart, cells, committed, note, cutFromPrevious }, row (node)}
      <tr class:down class:cut={cutFromPrevious} data-log={node}>
        <th scope="row" class:leader class:apart class:marker={committed === 0 && !fold} title={node}>
          {node}
        </th>
        {#each before as one (one.name)}<td>{@render field?.(node, one)}</td>{/each}
        {#if fold && row === 0}
          <td class="fold" colspan={fold.span} rowspan={rows.length} data-fold>{@render fold.content()}</td>
        {/if}
        {#each cells as { state }, index (index)}
          {@const column = columns[index]!}
          <td
            class:marker={committed === index + 1}
            class:gap={column.afterGap}
            data-slot={column.slot}
            data-cell={state}
          >
            {@render entry(row, index)}
          </td>
        {/each}
        {#each unused as number (number)}<td><div class="entry unused"></div></td>{/each}
        <td
          class="note"
          class:roomy={cells.length < free}
          colspan={free - cells.length - unused.length + 1}
          title={note}
        >
          {note}
        </td>
        {#each after as one (one.name)}<td>{@render field?.(node, one)}</td>{/each}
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
  thead th,
  .range {
    text-align: center;
    height: 1.55em;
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
  thead .gap::before {
    content: '⋯';
    position: absolute;
    left: -0.5em;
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
  .cut > * {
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
  .minor .marker::after {
    background: var(--line-strong);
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
  td.gap > :global(.entry) {
    left: 5px;
  }
  td :global(b) {
    max-width: 100%;
    font-weight: 550;
    letter-spacing: -0.02em;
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
  tr:not(.down) td > :global(.committed:is(.own, .slot, .violated):not(.dimmed)) {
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
    letter-spacing: -0.06em;
  }
  td > :global(.hole) {
    border: 1.5px dotted var(--line-strong);
  }
  td > :global(.unused) {
    border: 1px solid var(--line);
  }
  td > :global(.empty) {
    border: 0;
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
  .note {
    padding-left: 0.5em;
    letter-spacing: -0.02em;
    color: var(--ink-3);
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .roomy {
    overflow: visible;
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

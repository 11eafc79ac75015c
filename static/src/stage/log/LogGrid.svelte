<!--
@component
The replicated log as an aligned grid: one row per replica, one column per slot, and one colour per term or ballot. Pointing at a cell
names it, and a click opens its history. The grid is one tab stop, within which arrow keys move.
-->
<script lang="ts">
  import { following } from '../steps/following.svelte';
  import RuleCard from '../steps/RuleCard.svelte';
  import { textWidth } from '../../geometry/label_width';
  import { formatMessage, ui } from '../../i18n';
  import { leaderOf } from '../../model/health/leaders';
  import { replicaMarksOf } from '../../model/health';
  import { isManual } from '../../model/state';
  import { termColour } from '../../model/terms';
  import { RowCache } from '../../model/throttle.svelte';
  import { isTrafficOn } from '../../model/background';
  import { useApp } from '../../page/app.svelte';
  import { useStage } from '../../page/stage.svelte';
  import CardHeader from '../../widgets/CardHeader.svelte';
  import ContextMenu from '../../widgets/ContextMenu.svelte';
  import Popover from '../../widgets/Popover.svelte';
  import InputDetails from '../program/InputDetails.svelte';
  import Legend from './Legend.svelte';
  import { followedPod, isAsking } from '../lesson.svelte';
  import { nextCell, receivedSnapshots, type Cell } from './log_grid';
  import { describeCell, factsOf, lossOf, progressOf } from './log_summary';
  import { cellText, logLayout, ROW_MIN } from './log_layout';
  import LogTable from './LogTable.svelte';
  import Pips from './Pips.svelte';
  import type { Violations } from '../violations.svelte';

  interface Props {
    /** The scale of text and shapes. */
    unit: number;
    violations: Pick<Violations, 'slots' | 'claims'>;
    /** Show only the cells. */
    small?: boolean;
  }

  interface Place {
    node: string;
    slot: number;
  }

  let { unit, violations, small = false }: Props = $props();
  const id = $props.id();
  const app = useApp();
  const stage = useStage();
  const history = stage.throttled();
  let width = $state(0);
  let height = $state(0);
  let headerHeight = $state(0);
  let menu = $state.raw<Place & { anchor: Element }>();
  /** The cell under the pointer or with the focus, and the one that last had the focus. */
  let pointed = $state.raw<Place>();
  let focused = $state.raw<Place>();

  const showsRule = $derived(following.stepping && !small);
  const { mode } = $derived(stage);
  const explores = $derived(mode === 'explore');
  /** A small stage hides the header. */
  const hasHeader = $derived(headerHeight > 0 && !small);
  const manual = $derived(isManual(stage.state));
  const plain = $derived(stage.look?.plain === true);
  const slot = $derived(Number((stage.subject ?? stage.look)?.slot) || 0);
  const followedSlot = $derived(following.stepping ? (following.step?.slots.at(-1) ?? 0) : 0);
  const selectedSlot = $derived(app.selection?.kind === 'slot' ? Number(app.selection.id) : 0);
  const pod = $derived(stage.isStored ? '' : followedPod(app));
  const asking = $derived(!stage.isStored && isAsking(app));
  const scene = $derived.by(() => {
    const { state, landmarks, cursorSeq } = history;
    const grid = logLayout(
      state,
      { width, height, unit, mode },
      {
        plain,
        hasSubject: slot > 0,
        slots: [slot, menu?.slot ?? 0, followedSlot, selectedSlot],
        pod,
        snapshots: receivedSnapshots(landmarks, cursorSeq),
        disputed: violations.slots,
        hideLosses: asking,
      },
    );
    return {
      ...grid,
      progress: asking ? undefined : progressOf(state, grid, slot || grid.podSlot, !grid.isDetailed),
      loss: lossOf(state, grid, violations.claims),
      leader: leaderOf(state),
      cutOff: grid.log.nodes.filter((node) => replicaMarksOf(state)(node) === 'cut'),
    };
  });
  const { scale, rowHeight, tall, isDetailed } = $derived(scene);
  const isMarked = (column: number): boolean => [slot, scene.podSlot, followedSlot].includes(column);
  const scrolls = $derived(following.stepping || small || explores);
  const indexesOf = (place?: Place): [row: number, column: number] => [
    scene.rows.findIndex(({ node }) => node === place?.node),
    place ? scene.columns.findIndex(({ slot }) => slot === place.slot) : Infinity,
  ];
  const tabStop = $derived(nextCell(scene.rows, indexesOf(focused)));
  function cellAt(place: Place): Cell | undefined {
    const [row, column] = indexesOf(place);
    return scene.rows[row]?.cells[column];
  }
  const facts = $derived.by(() => {
    const cell = menu && cellAt(menu);
    return (
      menu &&
      cell && { rows: factsOf(history.state, scene, menu.slot, cell), hasEntry: cell.copy !== undefined }
    );
  });
  const pointedText = $derived.by(() => {
    const cell = pointed && cellAt(pointed);
    return pointed && cell ? describeCell(scene.log, pointed.slot, cell) : '';
  });
  const hasBars = $derived(scene.columns.some(({ isLabelled }) => !isLabelled));
  const barsText = $derived(formatMessage('grid', 'bars'));
  const barsTextFits = $derived(textWidth(barsText, 11.5 * unit) <= width);

  /** Return what is drawn for a cell. Equal cells of a column share a description in `titles`. */
  function drawn(cell: Cell, row: number, index: number, titles: Map<string, string>) {
    const [{ node }, { slot: column, afterGap }] = [scene.rows[row]!, scene.columns[index]!];
    const [marked, violated] = [isMarked(column), violations.slots.includes(column)];
    const { label, note } = cellText(scene, cell, index, {
      mode,
      manual,
      small,
      plain,
      isMarked: marked || violated,
    });
    const isAside = mode === 'slide' && slot > 0 && column !== slot && cell.state !== 'lost';
    const dimmed = isAside || following.dims('slot', column);
    const key = `${column} ${cell.state} ${cell.copy?.ballot}`;
    const title = titles.get(key) ?? describeCell(scene.log, column, cell);
    titles.set(key, title);
    const isTabStop = tabStop?.[0] === row && tabStop[1] === index;
    return {
      ...{ node, slot: column, afterGap, state: cell.state, label, note, title, isTabStop },
      name: `${label && `${label} ${note}: `}${node}, ${title}`,
      classes: ['entry', cell.state, { bar: label === '', dimmed, slot: marked, violated }],
      colour: `var(--${termColour(cell.copy?.ballot)})`,
    };
  }

  /** The grid has hundreds of cells, of which few change. */
  const unchanged = new RowCache<ReturnType<typeof drawn>>();
  const rows = $derived.by(() => {
    const titles = new Map<string, string>();
    const all = scene.rows.flatMap(({ cells }, row) =>
      cells.map((cell, index) => drawn(cell, row, index, titles)),
    );
    const cells = unchanged.reuse(all, ({ node, slot }) => `${slot}/${node}`);
    return scene.rows.map((row) => ({
      ...row,
      cells: cells.splice(0, row.cells.length),
      leader: row.node === scene.leader,
      apart: scene.cutOff.includes(row.node),
    }));
  });

  $effect(() => {
    if (!facts) menu = undefined;
  });

  function toggleMenu(anchor: Element, { node, slot }: Place): void {
    if (!stage.isStored) menu = menu?.anchor === anchor ? undefined : { node, slot, anchor };
  }

  /** The menu closes before its item runs, so the item keeps its own subject. */
  const followItem = (subject: Place & { kind: 'slot' }) => ({
    label: formatMessage('grid', 'follow'),
    run: () => following.start(app, subject),
  });

  function moveFocus(event: KeyboardEvent & { currentTarget: HTMLElement }, from: Place): void {
    if (!/^(Arrow|Home|End)/.test(event.key) || event.shiftKey || event.altKey) return;
    event.preventDefault();
    const [row, column] = nextCell(scene.rows, indexesOf(from), event.key) ?? indexesOf(from);
    event.currentTarget.closest('tbody')?.rows[row]?.querySelectorAll<HTMLElement>('.entry')[column]?.focus();
  }

  // With many replicas the rows scroll, so show the one that acts in the followed step.
  $effect(() => {
    const row = app.spotlight?.[0] && document.querySelector(`[data-log="${CSS.escape(app.spotlight[0])}"]`);
    const box = row ? row.closest('.drawing') : null;
    if (!row || box === null) return;
    const [inner, outer] = [row.getBoundingClientRect(), box.getBoundingClientRect()];
    box.scrollTop += Math.max(0, inner.bottom - outer.bottom) - Math.max(0, outer.top - inner.top);
  });
</script>

{#snippet summary(brief: boolean)}
  <div class={['summary', { brief }]}>
    {#if scene.loss}
      <p class="loss" data-loss title={scene.loss}>{brief ? scene.loss.split(/: |：/)[0] : scene.loss}</p>
    {:else if scene.progress}
      {const { text, outage, ...votes } = $derived(scene.progress)}
      <p class={{ outage }} data-progress title={text}>
        {text}
        {#if !brief}<Pips {...votes} />{/if}
      </p>
    {/if}
  </div>
{/snippet}

<section
  class={['layer log', { 'with-rule': showsRule }]}
  style:--rows-min="{1.6 * (scene.rows.length + 1)}em"
  aria-labelledby={id}
>
  <div class={['header', { sr: small }]} bind:clientHeight={headerHeight}>
    <CardHeader {id} title={ui(plain ? 'cluster-log-plain' : 'cluster-log')}>
      {#if !plain && !small}
        {#if explores && hasHeader}{@render summary(true)}{/if}
        <Popover label={ui('cluster-key')} placement="bottom-end">
          {#snippet trigger()}<span class="button small quiet" data-off-slides>
              {ui('cluster-key')}
            </span>{/snippet}
          <Legend detailed={isDetailed} />
        </Popover>
      {/if}
    </CardHeader>
  </div>
  <div
    class={['drawing', { squeezed: scrolls && rowHeight < ROW_MIN * scale }]}
    style:max-height="{scene.heightMax}px"
    bind:clientWidth={width}
    bind:clientHeight={height}
  >
    <LogTable
      columns={scene.columns.map((column) => ({
        ...column,
        label: column.isLabelled ? column.slot : '',
        marked: isMarked(column.slot),
        violated: violations.slots.includes(column.slot),
      }))}
      {rows}
      rowHeight={Math.max(rowHeight, scrolls ? ROW_MIN * scale : 0)}
      minor={explores}
      detailed={isDetailed}
      {tall}
      {scale}
      labelledBy={id}
    >
      {#snippet entry(cell)}
        <button
          class={cell.classes}
          style:--term={cell.colour}
          title={cell.title}
          tabindex={cell.isTabStop ? 0 : -1}
          aria-haspopup="dialog"
          aria-label={cell.name}
          onclick={(event) => toggleMenu(event.currentTarget, cell)}
          onpointerenter={() => (pointed = cell)}
          onpointerleave={() => (pointed = undefined)}
          onfocus={() => (pointed = focused = cell)}
          onblur={() => (pointed = undefined)}
          onkeydown={(event) => moveFocus(event, cell)}
        >
          {#if cell.label}<b>{cell.label}</b>
            {#if cell.note}<small>{cell.note}</small>{/if}{/if}
        </button>
      {/snippet}
    </LogTable>
  </div>
  {#if showsRule && app.offers.programs}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="input" tabindex="0"><InputDetails node={following.step?.nodes[0] ?? ''} /></div>
  {:else if showsRule}<RuleCard />
  {:else if explores && hasHeader && !isDetailed}
    <p class="pointed" data-pointed>{pointedText || (hasBars && barsTextFits ? barsText : '')}</p>
  {:else if !plain && !small && !(explores && hasHeader)}{@render summary(false)}{/if}
  {#if stage.look !== null && hasBars && barsTextFits && isTrafficOn(stage.state)}<p class="pointed">
      {barsText}
    </p>{/if}
  {#if menu && facts}
    {const subject = $derived({ kind: 'slot', slot: menu.slot, node: menu.node } as const)}
    {#key menu}
      <ContextMenu
        title={formatMessage('grid', 'menu-title', subject)}
        anchor={menu.anchor}
        items={facts.hasEntry ? [followItem(subject)] : []}
        onclose={() => (menu = undefined)}
      >
        <dl>
          {#each facts.rows as [name, value] (name)}<dt>{name}</dt>
            <dd>{value}</dd>{/each}
        </dl>
      </ContextMenu>
    {/key}
  {/if}
</section>

<style>
  .input {
    flex: 0 1 7em;
    min-height: 3em;
    overflow-y: auto;
  }
  dl {
    display: grid;
    grid-template-columns: max-content 1fr;
    gap: 0.1em 1em;
  }
  dt {
    color: var(--ink-2);
  }
  .drawing {
    overflow-x: clip;
    overflow-clip-margin: 3px;
  }
  .squeezed {
    overflow: hidden auto;
  }
  @media (max-width: 700px) {
    .layer.log.with-rule {
      min-height: calc(16em + var(--rows-min));
    }
  }
  .summary {
    display: flex;
    align-items: center;
    height: 2.6em;
    line-height: 1.25;
  }
  .summary p {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow: hidden;
  }
  .loss,
  .outage {
    color: var(--bad);
    font-weight: 600;
  }
  .header:has(.brief) :global(.text) {
    flex: none;
  }
  .header :global(.popover .menu) {
    max-width: min(56em, 100vw - 16px);
  }
  .brief {
    flex: 1;
    min-width: 0;
    padding: 0.2em 0 0 0.35em;
    color: var(--ink-3);
    font-size: var(--t-minor);
    line-height: 1.1;
  }
  .pointed {
    flex: none;
    height: 1.7em;
    overflow: hidden;
    color: var(--ink-3);
    font-size: var(--t-minor);
    line-height: 2;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>

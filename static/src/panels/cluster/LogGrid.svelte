<!--
@component
The replicated log as an aligned grid: one row per replica, one column per slot, and one colour per term or ballot. A cell opens a
menu with its history. The grid is one tab stop, within which arrow keys move.
-->
<script lang="ts">
  import { following } from '../../follow/following.svelte';
  import RuleCard from '../../follow/RuleCard.svelte';
  import { ballotText, formatMessage, ui } from '../../i18n';
  import { leaderOf } from '../../model/health/leaders';
  import { isAbout } from '../../model/entry_label';
  import { replicaMarksOf } from '../../model/health';
  import { commitOf } from '../../model/replicated_log';
  import { isManual } from '../../model/state';
  import { termColour } from '../../model/terms';
  import { useApp } from '../../page/app.svelte';
  import { useStage } from '../../page/stage.svelte';
  import CardHeader from '../../widgets/CardHeader.svelte';
  import ContextMenu from '../../widgets/ContextMenu.svelte';
  import Popover from '../../widgets/Popover.svelte';
  import InputDetails from '../program/InputDetails.svelte';
  import Legend from './Legend.svelte';
  import { followedPod, isAsking } from './lesson.svelte';
  import { nextCell, receivedSnapshots } from './log_grid';
  import { factsOf, lossOf, progressOf } from './log_summary';
  import { cellText, logLayout, ROW_MIN } from './log_layout';
  import LogTable from './LogTable.svelte';
  import Pips from './Pips.svelte';
  import type { Violations } from './violations.svelte';

  interface Props {
    /** The scale of text and shapes. */
    unit: number;
    violations: Pick<Violations, 'slots' | 'claims'>;
    /** Leave room for a task's name and a term on one line. */
    wideCells?: boolean;
    /** Show only the cells. */
    small?: boolean;
  }

  let { unit, violations, wideCells = false, small = false }: Props = $props();
  const id = $props.id();
  const app = useApp();
  const stage = useStage();
  const history = stage.throttled();
  const run = $derived(app.meta?.run);
  let width = $state(0);
  let height = $state(0);
  let headerHeight = $state(0);
  /** The last slot in view, while the reader pages through the log. */
  let until = $derived<number | undefined>(void [run, following.stepping]);
  let menu = $state.raw<{ node: string; slot: number; anchor: Element }>();
  /** The row and column of the cell that last had the focus. */
  let focused = $state.raw<readonly [number, number]>([0, Infinity]);

  const showsRule = $derived(following.stepping && !small);
  const { mode } = $derived(stage);
  const explores = $derived(mode === 'explore');
  /** A small stage hides the header, and with it the buttons that page through the log. */
  const hasHeader = $derived(headerHeight > 0 && !small);
  const manual = $derived(isManual(stage.state));
  const plain = $derived(stage.look?.plain === true);
  const slot = $derived(Number((stage.subject ?? stage.look)?.slot) || 0);
  const followedSlot = $derived(following.stepping ? (following.step?.slots.at(-1) ?? 0) : 0);
  const pod = $derived(stage.isStored ? '' : followedPod(app));
  const asking = $derived(!stage.isStored && isAsking(app));
  const scene = $derived.by(() => {
    const { state, landmarks, cursorSeq } = history;
    const grid = logLayout(
      state,
      { width, height, unit, mode },
      {
        wideCells,
        plain,
        until,
        slot: slot || menu?.slot || followedSlot,
        pod,
        snapshots: receivedSnapshots(landmarks, cursorSeq),
        disputed: violations.slots,
        hideLosses: asking,
      },
    );
    return {
      ...grid,
      progress: asking ? undefined : progressOf(state, grid, slot || grid.podSlot),
      loss: lossOf(state, grid, violations.claims),
      leader: leaderOf(state),
      cutOff: grid.log.nodes.filter((node) => replicaMarksOf(state)(node) === 'cut'),
    };
  });
  const { count, scale, rowHeight, tall } = $derived(scene);
  /** A log that has no entry yet shows its first slots. */
  const unused = $derived(
    scene.columns.length === 0 && scene.rows.every(({ note }) => note === '') && scene.log.commitIndex === 0
      ? Array.from({ length: count }, (_, index) => index + 1)
      : [],
  );
  /** The newest slot in view that this user's last command led to. */
  const ownSlot = $derived.by(() => {
    const { accepted } = app;
    if (followedSlot || !accepted || accepted.run !== run) return followedSlot;
    return scene.columns.findLast(({ slot }) => {
      const commit = commitOf(history.state, slot);
      return (
        commit && commit.seq > accepted.seq && accepted.commands.some((one) => isAbout(commit.value, one))
      );
    })?.slot;
  });
  const isMarked = (column: number): boolean => column === slot || column === scene.podSlot;
  const scrolls = $derived(following.stepping || small || explores);
  const tabStop = $derived(nextCell(scene.rows, focused));
  const facts = $derived.by(() => {
    const column = scene.columns.findIndex((one) => one.slot === menu?.slot);
    const cell = scene.rows.find(({ node }) => node === menu?.node)?.cells[column];
    return (
      menu &&
      cell && { rows: factsOf(history.state, scene, menu.slot, cell), hasEntry: cell.copy !== undefined }
    );
  });

  $effect(() => {
    if (!facts) menu = undefined;
  });

  function toggleMenu(anchor: Element, node: string, slot: number): void {
    if (!stage.isStored) menu = menu?.anchor === anchor ? undefined : { node, slot, anchor };
  }

  function itemsOf(subject: { kind: 'slot'; slot: number; node: string }, hasEntry: boolean) {
    const follow = { label: formatMessage('grid', 'follow'), run: () => following.start(app, subject) };
    const browse = { label: formatMessage('grid', 'browse'), run: () => (until = subject.slot) };
    const canBrowse =
      until === undefined && mode !== 'lesson' && hasHeader && scene.log.slots.size > scene.columns.length;
    return [...(hasEntry ? [follow] : []), ...(canBrowse ? [browse] : [])];
  }

  function moveFocus(
    event: KeyboardEvent & { currentTarget: HTMLElement },
    from: readonly [number, number],
  ): void {
    if (!/^(Arrow|Home|End)/.test(event.key) || event.shiftKey || event.altKey) return;
    event.preventDefault();
    const [row, column] = nextCell(scene.rows, from, event.key) ?? from;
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

{#snippet turn(name: string, to?: number, disabled = false)}
  <button class="button small" {disabled} onclick={() => (until = to)}>{formatMessage('grid', name)}</button>
{/snippet}

{#snippet shared()}
  <button
    class="shared"
    disabled={!hasHeader}
    title={formatMessage('grid', 'browse')}
    onclick={() => (until = scene.fold?.until)}
  >
    {formatMessage('grid', 'shared', { count: scene.rows.length })}
  </button>
{/snippet}

{#snippet summary(brief: boolean)}
  <div class="summary" class:brief>
    {#if scene.loss}
      <p class="loss" data-loss title={scene.loss}>{brief ? scene.loss.split(/: |：/)[0] : scene.loss}</p>
    {:else if scene.progress}
      {@const { text, outage, ...votes } = scene.progress}
      <p class:outage data-progress title={text}>
        {text}
        {#if !brief}<Pips {...votes} />{/if}
      </p>
    {/if}
  </div>
{/snippet}

<section
  class="layer log"
  class:with-rule={showsRule}
  style:--rows-min="{1.6 * (scene.rows.length + 1)}em"
  aria-labelledby={id}
>
  <div class="header" class:sr={small} bind:clientHeight={headerHeight}>
    <CardHeader {id} title={ui(plain ? 'cluster-log-plain' : 'cluster-log')}>
      {#if until !== undefined}
        {@const slots = [...scene.log.slots.keys()]}
        {@const end = slots.indexOf(scene.columns.at(-1)?.slot ?? 0)}
        {@render turn('earlier', slots[Math.max(0, end - count)], end < count)}
        {@render turn('later', slots[end + count] ?? slots.at(-1), end === slots.length - 1)}
        {@render turn('latest')}
      {:else if !plain && !small}
        {#if explores && hasHeader}{@render summary(true)}{/if}
        <Popover label={ui('cluster-key')} placement="bottom-end">
          {#snippet trigger()}<span class="button small quiet" data-off-slides>
              {ui('cluster-key')}
            </span>{/snippet}
          <Legend ballots={scene.ballots} />
        </Popover>
      {/if}
    </CardHeader>
  </div>
  <div
    class="drawing"
    class:squeezed={scrolls && rowHeight < ROW_MIN * scale}
    style:max-height="{scene.heightMax}px"
    bind:clientWidth={width}
    bind:clientHeight={height}
  >
    <LogTable
      columns={scene.columns.map((column) => ({
        ...column,
        marked: isMarked(column.slot),
        violated: violations.slots.includes(column.slot),
      }))}
      rows={scene.rows.map((row) => ({
        ...row,
        leader: row.node === scene.leader,
        apart: scene.cutOff.includes(row.node),
      }))}
      rowHeight={Math.max(rowHeight, scrolls ? ROW_MIN * scale : 0)}
      fold={scene.fold && { span: scene.fold.span, range: `1–${scene.fold.until}`, content: shared }}
      minor={explores}
      parentWidth={width}
      {count}
      {tall}
      {scale}
      {unused}
      labelledBy={id}
    >
      {#snippet entry(row, index)}
        {@const { node, cells } = scene.rows[row]!}
        {@const { state, description, ballot } = cells[index]!}
        {@const column = scene.columns[index]!}
        {@const { label, note } = cellText(scene, cells[index]!, index, {
          mode,
          manual,
          small,
          plain,
          isMarked: isMarked(column.slot) || violations.slots.includes(column.slot),
        })}
        <button
          class="entry {state}"
          class:dimmed={following.dims('slot', column.slot) ||
            (mode === 'slide' && slot > 0 && column.slot !== slot && state !== 'lost')}
          class:own={column.slot === ownSlot}
          class:slot={isMarked(column.slot)}
          class:violated={violations.slots.includes(column.slot)}
          style:--term="var(--{termColour(ballot)})"
          title="{cells[index]!.label} {ballot ? ballotText(ballot) : ''} · {description}"
          tabindex={tabStop?.[0] === row && tabStop[1] === index ? 0 : -1}
          aria-haspopup="dialog"
          onclick={(event) => toggleMenu(event.currentTarget, node, column.slot)}
          onfocus={() => (focused = [row, index])}
          onkeydown={(event) => moveFocus(event, [row, index])}
          aria-label="{label} {note}: {node}, {description}"
        >
          <b>{label}</b>
          {#if note}<small>{note}</small>{/if}
        </button>
      {/snippet}
    </LogTable>
  </div>
  {#if showsRule && app.isTest}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="input" tabindex="0"><InputDetails node={following.step?.nodes[0] ?? ''} /></div>
  {:else if showsRule}<RuleCard />{:else if !plain && !small && !(explores && hasHeader)}{@render summary(
      false,
    )}{/if}
  {#if menu && facts}
    {@const subject = { kind: 'slot', slot: menu.slot, node: menu.node } as const}
    {#key menu}
      <ContextMenu
        title={formatMessage('grid', 'menu-title', subject)}
        anchor={menu.anchor}
        items={itemsOf(subject, facts.hasEntry)}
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
  .brief {
    flex: 1;
    min-width: 0;
    padding: 0.2em 0 0 0.35em;
    color: var(--ink-3);
    font-size: var(--t-minor);
    line-height: 1.1;
  }
  .shared {
    position: absolute;
    inset: 1px 2px;
    padding: 0 0.4em;
    border-radius: var(--r-1);
    background: var(--surface-2);
    color: var(--ink-3);
    line-height: 1.3;
    opacity: 1;
    white-space: normal;
  }
  .shared:hover:enabled {
    background: var(--surface-3);
    color: var(--ink);
  }
</style>

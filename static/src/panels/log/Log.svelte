<!--
@component
The replicated log at the cursor, as an HTML table with one row per slot and one column per replica.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Attachment } from 'svelte/attachments';
  import { useApp } from '../../page/app.svelte';
  import Icon from '../../widgets/Icon.svelte';
  import { localStore } from '../../wire/storage';
  import { ballotText, ui } from '../../i18n';
  import Term from '../../i18n/Term.svelte';
  import { tip } from '../../i18n/tip';
  import Glyph from '../../widgets/Glyph.svelte';
  import Cross from '../../widgets/Cross.svelte';
  import { Throttle, RowCache } from '../../model/throttle.svelte';
  import { HighRateDetector } from '../../model/high_rate';
  import { lostVotes } from './lost_votes';
  import { electionsOf, electionText } from './election';
  import { leaseWaitOf, waitText } from './lease_wait';
  import { logScene, votesText, quorumExplanation, type Row } from './scene';

  const PAGE = 40;
  const LOST_FOR_US = 12_000_000;

  const app = useApp();
  const throttle = new Throttle(app, 100);
  const rowCache = new RowCache<Row>();

  let hideRenewals = $state(localStore.get('synod-leases') !== 'shown');
  let rowLimit = $state(PAGE);
  /** The table is scrolled to the newest row. */
  let atEnd = $state(true);
  /** While scrolled up, the rows are frozen at this slot and newer ones are only counted. */
  let frozenSlot = $state<number | null>(null);
  /** When rows arrive too fast to read, render only the visible ones. */
  const rateDetector = new HighRateDetector(12);
  const ROW_PX = 25;
  let heightPx = $state(0);
  const visibleRows = $derived(Math.max(6, Math.ceil(heightPx / ROW_PX)));

  let highRate = false;

  const scene = $derived.by(() => {
    void throttle.stamp;
    const timeline = app.timeline;
    const lost = lostVotes(timeline.recentDrops(timeline.nowUs, LOST_FOR_US), (from, to) => timeline.between(from, to));
    const found = logScene(timeline.state, { rows: rowLimit, hideRenewals, lost, until: frozenSlot });
    const last = found.rows.at(-1)?.slot ?? 0;
    highRate = rateDetector.update(last, performance.now()) && app.playing && untrack(() => atEnd) && found.rows.length > visibleRows;
    return highRate ? { ...found, rows: found.rows.slice(-visibleRows), earlier: found.earlier + found.rows.length - visibleRows } : found;
  });
  // At a high rate, reuse the DOM rows: changing text costs a tenth as much as creating a row.
  const rows = $derived(rowCache.reuse(scene.rows, (row) => row.slot).map((row, at) => ({ row, key: highRate ? -1 - at : row.slot })));
  // If the frozen rows were discarded, freeze the ones that are shown now.
  $effect(() => {
    const last = scene.rows.at(-1)?.slot ?? 0;
    if (frozenSlot !== null && last > frozenSlot) frozenSlot = last;
  });
  const selectedSlot = $derived(app.selection?.kind === 'slot' ? app.selection.id : null);
  const quorumHint = $derived(quorumExplanation(scene));
  const wait = $derived((void throttle.stamp, leaseWaitOf(app.timeline.state, app.timeline.landmarks, app.timeline.nowUs)));
  const elections = $derived((void throttle.stamp, electionsOf(app.timeline.state)));

  function scrollToNewest(event: MouseEvent): void {
    (event.currentTarget as HTMLElement).closest('.scroll')?.scrollTo({ top: 0 });
    frozenSlot = null;
  }

  function saveFilter(): void {
    localStore.set('synod-leases', hideRenewals ? 'hidden' : 'shown');
  }

  /** Track whether the table is scrolled to the end. Its scroll origin is at the end, so new rows stay visible without measuring heights. */
  const trackScroll: Attachment<HTMLElement> = (box) => {
    const onScroll = () => {
      atEnd = box.scrollTop > -12;
      frozenSlot = atEnd ? null : (frozenSlot ?? scene.rows.at(-1)?.slot ?? null);
    };
    box.addEventListener('scroll', onScroll, { passive: true });
    return () => box.removeEventListener('scroll', onScroll);
  };
</script>

<div class="ph">
  <h2>{ui('log-title')}</h2>
  <ul class="ckey" aria-label={ui('log-key')}>
    <li><span class="c accepted"></span><Term code="accepted" quiet /></li>
    <li><span class="c chosen"></span><Term code="chosen" quiet /></li>
    <li><span class="c applied"></span><Term code="applied" quiet /></li>
    <li><span class="c older"></span>{ui('older-ballot')}</li>
  </ul>
  {#if scene.leaderBased}<label class="leases" title={ui('hide-leases-why')}>
    <input type="checkbox" bind:checked={hideRenewals} onchange={saveFilter} />{ui('hide-leases')}{#if scene.hidden > 0}<small>{scene.hidden}</small>{/if}
  </label>{/if}
</div>
{#each elections as election (election.node)}
  <div class="election" class:won={election.won} role="group" aria-label={electionText(election)}>
    <span aria-hidden="true"><b>{election.node}</b> {ui(election.won ? 'election-has' : 'election-asks')} <b class="m">{ballotText(election.ballot)}</b></span>
    <span class="pips" aria-hidden="true">
      {#each election.promisers as one, at (one.node)}<i class:on={at < election.promises}></i>{#if at === election.needed - 1}<b></b>{/if}{/each}
    </span>
    <span class="vn" aria-hidden="true">{election.tally}</span>
    <span class="who" aria-hidden="true">{election.promisedBy.join(' ')}</span>
  </div>
{/each}
{#if wait !== null}<p class="election wait" role="status">{waitText(wait, app.timeline.nowUs)}</p>{/if}
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="scroll" tabindex="0" role="group" aria-label={ui('log-title')} bind:clientHeight={heightPx} {@attach trackScroll}>
  <table class="log">
    <thead>
      <tr>
        <th scope="col" class="slot"><Term code="slot">{ui('log-slot')}</Term></th>
        <th scope="col" class="l">{ui('log-command')}</th>
        {#each scene.columns as column (column.node)}
          <th scope="col" class="rep" class:lead={column.leading} class:spare={column.spare} class:lit={app.hover === column.node}>
            <button onclick={() => app.select('node', column.node)} onpointerenter={() => (app.hover = column.node)} onpointerleave={() => (app.hover = null)}
              >{column.node}{#if column.mark === 'paused'}<small><Icon name="pause" size={12} /><span class="sr">{ui('mark-paused')}</span></small>{:else if column.mark !== ''}<small>{ui(`mark-${column.mark}`)}</small>{:else if column.spare}<small class:sr={!scene.leaderBased}>{column.part}</small>{/if}{#if column.leading}<span class="sr">{ui('mark-leader')}</span>{/if}</button>
          </th>
        {/each}
        <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
        <th scope="col" class="votes"><span class="why" tabindex="0" {@attach tip(() => quorumHint)}>{ui('votes-head', { needed: scene.needed })}</span></th>
      </tr>
    </thead>
    <tbody>
      {#if scene.earlier > 0}
        <tr class="more"><td colspan={scene.columns.length + 3}><button class="link" onclick={() => (rowLimit += PAGE)}>{ui('log-earlier', { count: scene.earlier })}</button></td></tr>
      {/if}
      {#each rows as { row, key } (key)}
        <tr class:open={row.state === 'open'} class:lit={selectedSlot === String(row.slot)} aria-selected={selectedSlot === String(row.slot)}
          onclick={() => app.select('slot', String(row.slot))}>
          <th scope="row" class="slot"><button aria-label={ui('slot-title', { slot: row.slot })}>{row.slot}</button></th>
          <td class="cmd" title={[row.command.verb, row.command.rest, ...row.notes].join(' ')}><div><b>{row.command.verb}</b> {row.command.rest}{#each row.notes as note (note)}<small>{note}</small>{/each}</div></td>
          {#each row.cells as cell (cell.node)}
            <td class:lit={app.hover === cell.node}>
              <span class="c {cell.state}" class:bare={cell.state === 'none' && (cell.flight !== '' || cell.lost)}>
                <span aria-hidden="true">{cell.ballot}</span>{#if cell.flight !== ''}<Glyph kind={cell.flight} size={13} />{/if}{#if cell.lost}<Cross />{/if}<span class="sr">{cell.ariaText}</span>
              </span>
            </td>
          {/each}
          <td class="votes">
            {#if row.state === 'applied'}<span class="st"><Icon name="check" size={14} /><em>{ui('state-applied')}</em></span>
            {:else if row.state === 'chosen'}<span class="st is-chosen">{ui('state-chosen')}</span><span class="vn" title={votesText(row)}>{row.votes}</span>
            {:else}
              <span class="pips" role="img" aria-label={votesText(row)}>
                {#each { length: row.replicas } as _, at (at)}<i class:on={at < row.votes}></i>{#if at === row.needed - 1}<b></b>{/if}{/each}
              </span><span class="vn">{row.votes}/{row.replicas}</span>
            {/if}
          </td>
        </tr>
      {:else}
        <tr><td colspan={scene.columns.length + 3} class="empty">{ui(scene.hidden > 0 ? 'log-only-leases' : scene.leaderBased ? 'log-empty' : 'log-empty-leaderless')}</td></tr>
      {/each}
    </tbody>
    {#if scene.later > 0}
      <tfoot><tr class="more"><td colspan={scene.columns.length + 3}><button class="link" onclick={scrollToNewest}>{ui('log-later', { count: scene.later })}</button></td></tr></tfoot>
    {/if}
  </table>
</div>

<style>
  .ph { min-width: 0; container-type: inline-size; }
  @container (max-width: 36em) { ul.ckey { display: none; } }
  .scroll { display: flex; flex-direction: column-reverse; }
  .ckey { display: flex; gap: 12px; color: var(--ink-2); font-size: var(--t-12); margin-left: auto; white-space: nowrap; }
  .ckey li { display: flex; align-items: center; gap: 4px; }
  .ckey .c { width: 18px; height: 12px; }
  .leases { display: flex; align-items: center; gap: 4px; color: var(--ink-3); font-size: var(--t-12); white-space: nowrap; cursor: pointer; }
  .leases input { accent-color: var(--ink-2); }
  .leases small { font-family: var(--font-data); }
  .election { display: flex; align-items: center; gap: 10px; flex: none; min-height: 26px; padding: 0 var(--s-4); background: var(--surface-2); border-block: 1px solid var(--line); font-size: var(--t-12); color: var(--ink-2); white-space: nowrap; overflow: hidden; }
  .election b { color: var(--ink); font-weight: 600; }
  .election .pips i { border-color: var(--p1); border-radius: 50%; }
  .election .pips i.on { background: var(--p1); }
  .election .vn { margin: 0; color: var(--p1); }
  .wait { white-space: normal; }
  .election .who { font-family: var(--font-data); color: var(--ink-3); }
  .log { flex: none; margin-bottom: auto; width: 100%; border-collapse: separate; border-spacing: 0; table-layout: fixed; font-variant-numeric: tabular-nums; }
  th, td { height: calc(25px * var(--zoom)); padding: 0 2px; text-align: center; vertical-align: middle; font-size: var(--t-12); }
  thead th { position: sticky; top: 0; z-index: 1; height: calc(28px * var(--zoom)); background: var(--surface); color: var(--ink-3); font-weight: 500; border-bottom: 1px solid var(--line); white-space: nowrap; }
  /* Anchor scrolling to the rows, not to the elements around them. */
  thead, .more { overflow-anchor: none; }
  tfoot td { position: sticky; bottom: 0; z-index: 1; background: var(--surface); border-top: 1px solid var(--line); }
  .slot { width: calc(52px * var(--zoom)); text-align: right; padding-right: 10px; font: 500 var(--t-12) var(--font-data); color: var(--ink-3); }
  .slot button { width: 100%; text-align: right; }
  .l, .cmd { text-align: left; }
  .rep { width: calc(53px * var(--zoom)); }
  .rep button { font-weight: 600; font-size: var(--t-13); color: var(--ink); padding: 0 4px; border-radius: var(--r-1); }
  .rep small { margin-left: 3px; font-weight: 500; font-size: 11px; color: var(--bad); }
  .lead button { color: var(--accent-ink); }
  .spare button, .spare small { color: var(--ink-3); }
  .spare button { font-weight: 400; }
  .out { background: repeating-linear-gradient(135deg, transparent 0 4px, var(--line) 4px 5px); }
  thead .lit button, .rep button:hover { background: var(--surface-3); }
  .votes { width: calc(112px * var(--zoom)); text-align: left; padding-left: 10px; white-space: nowrap; }
  .why { text-decoration: underline dotted var(--line-strong); text-underline-offset: 3px; cursor: help; }
  tbody tr { cursor: pointer; }
  tbody tr:hover, td.lit { background: var(--surface-2); }
  tr.open { background: var(--surface-2); }
  tr.open .slot { color: var(--ink); font-weight: 700; }
  tr.lit > * { box-shadow: inset 0 1px 0 var(--ink), inset 0 -1px 0 var(--ink); }
  .cmd { color: var(--ink-2); }
  .cmd div { display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 2; line-clamp: 2; overflow: hidden; line-height: calc(14px * var(--zoom)); padding-block: 1px; overflow-wrap: anywhere; }
  .cmd b { font-weight: 600; color: var(--ink); }
  .cmd small { color: var(--ink-3); margin-left: 8px; }
  .c { display: flex; align-items: center; justify-content: center; height: calc(20px * var(--zoom)); border-radius: 3px; font: 500 var(--t-12) / 1 var(--font-data); gap: 3px; border: 1.5px solid transparent; letter-spacing: -.02em; }
  .applied { background: var(--surface-3); color: var(--ink-2); }
  .chosen { background: var(--p2); color: var(--on-p2); font-weight: 700; }
  .accepted { border-color: var(--p2); color: var(--p2); font-weight: 700; }
  .older { border: 1.5px dashed var(--line-strong); color: var(--ink-3); }
  .none:not(.bare)::after { content: ""; width: 6px; height: 2px; background: var(--line-strong); opacity: .6; }
  .pips { display: inline-flex; align-items: center; gap: 3px; vertical-align: middle; }
  .pips i { width: 8px; height: 8px; border-radius: 1.5px; border: 1.5px solid var(--p2); }
  .pips i.on { background: var(--p2); }
  .pips b { width: 1.5px; height: 14px; background: var(--ink); margin: 0 1px; }
  .vn { font: 700 var(--t-12) var(--font-data); margin-left: 8px; }
  .st { vertical-align: middle; line-height: 20px; color: var(--ink-3); display: inline-flex; align-items: center; gap: 4px; }
  .st em { font-style: normal; }
  .is-chosen { color: var(--p2); font-weight: 600; }
  .more td, .empty { text-align: center; color: var(--ink-3); }
  .more, .more:hover { cursor: default; background: none; }
  .link { text-decoration: underline; text-decoration-color: var(--line-strong); text-underline-offset: 2px; color: var(--ink-2); }
  @media (max-width: 1279px) {
    .ckey { display: none; }
    .leases { margin-left: auto; }
    .rep { width: 40px; }
    .slot { width: 42px; padding-right: 8px; }
    .votes { width: 50px; padding: 0 12px 0 0; text-align: right; }
    .votes .pips, .st em, .is-chosen, .cmd small, .rep small { display: none; }
    .why { font-size: 0; }
    .why::after { content: "votes"; font-size: 12px; }
    .vn { margin: 0; }
    .c { letter-spacing: -.04em; font-size: 11px; }
    .c:has(:global(.gl)) > span:first-child { display: none; }
  }
  @media (forced-colors: active) {
    .applied, .chosen { border: 1.5px solid CanvasText; }
    .chosen { background: Highlight; color: HighlightText; }
    .pips i.on { background: Highlight; }
  }
</style>

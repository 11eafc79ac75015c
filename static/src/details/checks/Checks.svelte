<!--
@component
The checks panel: each online check with its status at the cursor and its evidence, the linearizability of client histories, and how
each invariant from the literature is covered.
-->
<script lang="ts">
  import { checkName, checkRule } from '../../model/check_name';
  import { at } from '../../model/state';
  import { useApp } from '../../page/app.svelte';
  import Icon from '../../widgets/Icon.svelte';
  import { errorText } from '../../wire/request_error';
  import { getJson, runPath } from '../../wire/rest';
  import { countText, instantText, ui } from '../../i18n';
  import { polledDataOf } from '../../stage/tiles/polled_data.svelte';
  import { Throttle } from '../../model/throttle.svelte';
  import { checkTable, goTo } from '../../stage/violation/state.svelte';
  import Proof from './Proof.svelte';
  import { activeChecks, assumptionText, checkRows, keyRow, sortKeyRows, keysOf, summary, type CheckRow, type KeyRow, type OperationsResponse } from '../../stage/violation/scene';

  const app = useApp();
  const KEYS_MAX = 40;
  const polled = polledDataOf(app);
  const throttle = new Throttle(app, 500);
  let toggled = $state.raw<ReadonlySet<string>>(new Set());
  let keys = $state.raw<readonly KeyRow[] | null>(null);
  let keysFailure = $state<string | null>(null);
  /** The keys that have no verdict yet, busiest first, and the moment at which they were listed. */
  let unchecked = $state.raw<readonly string[]>([]);
  let listed = { run: '', toSeq: 0 };
  let checking = $state(false);

  $effect(() => void checkTable.load());
  const rows = $derived.by(() => {
    void throttle.stamp;
    const hasTerms = at(app.timeline.state.get('run', 'run'), 'constants', 'terms') === true;
    return checkRows(activeChecks(checkTable.checks, hasTerms), polled.verdicts, app.timeline.cursorSeq);
  });
  // Failed checks are expanded by default.
  const isOpen = (row: CheckRow) => toggled.has(row.check) !== (row.status === 'violated' || row.status === 'assumption');

  function toggle(row: CheckRow): void {
    const next = new Set(toggled);
    if (!next.delete(row.check)) next.add(row.check);
    toggled = next;
  }

  function timeText(seq: number): string {
    void throttle.stamp;
    const us = app.timeline.entry(seq)?.[1];
    return us === undefined ? `#${countText(seq)}` : `${instantText(us)} s`;
  }

  const fetchOperations = (run: string, toSeq: number, key?: string) =>
    getJson<OperationsResponse>(`${runPath(run)}/operations?to_seq=${toSeq}${key === undefined ? '' : `&key=${encodeURIComponent(key)}`}`);

  /** Check the histories of the next KEYS_MAX keys separately. `restart` lists the keys again, up to the cursor. */
  async function checkKeys(restart: boolean): Promise<void> {
    if (app.meta === null) return;
    checking = true;
    try {
      if (restart) {
        const moment = { run: app.meta.run, toSeq: Math.max(0, app.timeline.cursorSeq) };
        unchecked = keysOf(await fetchOperations(moment.run, moment.toSeq));
        [listed, keys] = [moment, unchecked.length > 0 ? null : []];
      }
      for (const key of unchecked.slice(0, KEYS_MAX)) {
        const row = keyRow(key, await fetchOperations(listed.run, listed.toSeq, key));
        [keys, unchecked] = [sortKeyRows([...(keys ?? []), row]), unchecked.slice(1)];
      }
      keysFailure = null;
    } catch (error) {
      keysFailure = errorText(error);
    }
    checking = false;
  }
</script>

<h2 class="sr">{ui('view-checks')}</h2>
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="scroll side" tabindex="0" role="group" aria-label={ui('checks-title')}>
  {#if checkTable.failure !== null}
    <p class="none">{ui('not-offered', { what: ui('checks-title'), sentence: checkTable.failure })}</p>
  {/if}
  {#if rows.length > 0}<p class="sum" role="status">{summary(rows)}</p>{/if}
  <ul>
    {#each rows as row (row.check)}
      <li class={row.status}>
        <button class="row" aria-expanded={isOpen(row)} onclick={() => toggle(row)}>
          <span class="sign"><Icon name={row.status === 'held' ? 'check' : row.status === 'unknown' ? 'dot' : 'warning'} size={14} /></span>
          <span class="name">{row.name}</span>
          <span class="st">{row.status === 'held' ? ui('check-held') : ui(`check-${row.status}`, { at: timeText(row.seq ?? 0) })}</span>
        </button>
        <p class="rule">{checkRule(row.check)}</p>
        {#if isOpen(row)}
          <div class="body">
            {#each row.verdicts.slice(0, 3) as verdict (verdict.seq)}
              <button class="said link" onclick={() => goTo(app, verdict.seq)}>{#if verdict.assumption}<b>{assumptionText(verdict.assumption)}</b> {/if}{verdict.sentence}</button>
              <Proof seqs={verdict.proof.length > 0 ? verdict.proof : [verdict.seq]} opened={verdict === row.verdicts[0]} />
            {/each}
            {#if row.sentence !== ''}<p>{row.sentence}</p>{/if}
            {#if row.source !== ''}<p class="src">{row.source}</p>{/if}
          </div>
        {/if}
      </li>
    {/each}
  </ul>
  <h3>{ui('linearizability-title')}</h3>
  <div class="block">
    {#if keys === null}<p>{ui('linearizability-about')}</p>{/if}
    <button class="button small" disabled={checking || app.meta === null} onclick={() => checkKeys(true)}>{ui(keys === null ? 'linearizability-ask' : 'linearizability-again')}</button>
    {#if keysFailure !== null}<p class="none">{keysFailure}</p>{/if}
    {#if unchecked.length > 0}
      <p role="status">{ui('linearizability-unchecked', { count: unchecked.length })} <button class="button small" disabled={checking} onclick={() => checkKeys(false)}>{ui('linearizability-more')}</button></p>
    {/if}
    {#if keys !== null}
      <table>
        <thead><tr><th scope="col">{ui('key')}</th><th scope="col" class="r">{ui('operations')}</th><th scope="col">{ui('verdict')}</th></tr></thead>
        <tbody>
          {#each keys as row (row.key)}<tr class={{ bad: row.verdict === 'invalid' }}><th scope="row">{row.key}</th><td class="r">{row.operations}</td><td>{ui(`verdict-${row.verdict}`)}</td></tr>
            {#if row.proof.length > 0}<tr><td colspan="3"><Proof seqs={row.proof} /></td></tr>{/if}
          {:else}<tr><td colspan="3">{ui('no-operations')}</td></tr>{/each}
        </tbody>
      </table>
    {/if}
  </div>
  {#if checkTable.invariants.length > 0}
    <h3>{ui('invariants-title', { count: checkTable.invariants.length })}</h3>
    <ul class="inv">
      {#each checkTable.invariants as row (row.name)}
        <li><p class="nm"><b>{row.name}</b><span class="state {row.state}">{ui(`invariant-${row.state}`)}</span></p><p>{row.why}{#if row.check.length > 0} <small>{row.check.map((one) => (row.state === 'test' ? one : checkName(one))).join(', ')}</small>{/if}</p>{#if row.source}<p class="src">{row.source}</p>{/if}</li>
      {/each}
    </ul>
  {/if}
</div>

<style>
  .sum { padding: 4px var(--s-4) 6px; color: var(--ink-2); font-size: var(--t-12); }
  .row { display: grid; grid-template-columns: 16px minmax(0, 1fr) auto; gap: 8px; }
  .sign { color: var(--ink-3); display: flex; }
  .name { overflow-wrap: anywhere; }
  .st { color: var(--ink-3); font-size: var(--t-12); font-variant-numeric: tabular-nums; }
  .violated > .row { background: var(--bad); color: var(--on-bad); font-weight: 600; }
  .violated > .row .sign, .violated > .row .st { color: var(--on-bad); }
  .assumption > .row .sign, .assumption > .row .st { color: var(--bad); font-weight: 600; }
  .rule { padding: 0 var(--s-4) 6px calc(var(--s-4) + 24px); color: var(--ink-2); font-size: var(--t-12); line-height: 17px; }
  .body { padding-left: calc(var(--s-4) + 24px); gap: 2px; }
  .said { display: block; margin-top: 4px; color: var(--ink); line-height: 18px; }
  h3 { padding: 12px var(--s-4) 4px; border-top: 1px solid var(--line); margin-top: 8px; font-size: var(--t-13); }
  .block { padding: 0 var(--s-4) 4px; font-size: var(--t-12); color: var(--ink-2); line-height: 17px; display: flex; flex-direction: column; gap: 6px; align-items: flex-start; }
  table { width: 100%; border-collapse: collapse; }
  thead th { color: var(--ink-3); font-weight: 500; border-bottom: 1px solid var(--line); }
  th, td { text-align: left; height: 22px; padding-right: 8px; overflow-wrap: anywhere; }
  .r { text-align: right; font-variant-numeric: tabular-nums; }
  .bad td, .bad th { color: var(--bad); font-weight: 600; }
  .inv li { padding: 4px var(--s-4) 6px; font-size: var(--t-12); line-height: 17px; color: var(--ink-2); }
  .inv .nm { display: flex; gap: 8px; justify-content: space-between; align-items: baseline; }
  .inv b { color: var(--ink); font-weight: 600; overflow-wrap: anywhere; }
  .state { color: var(--ink-3); white-space: nowrap; }
  small { color: var(--ink-3); }
</style>

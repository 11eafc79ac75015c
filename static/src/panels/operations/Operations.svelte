<!--
@component
Client operations as bars on the space-time diagram's time axis. For one key, it shows the checker's linearization and any operation
that cannot be linearized.
-->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { wake } from '../../activity';
  import { useApp } from '../../page/app.svelte';
  import { keys } from '../../page/keys.svelte';
  import { countText, ui } from '../../i18n';
  import AxisControls from '../spacetime/AxisControls.svelte';
  import { axisOf } from '../spacetime/axis.svelte';
  import { diagramKeys } from '../spacetime/keys';
  import { indexLoaderOf } from '../spacetime/index_loader.svelte';
  import Bars from './Bars.svelte';
  import Detail from './Detail.svelte';
  import { HistoryCheck } from './check.svelte';
  import { OperationHistory, touches, type Operation } from './history';
  import OperationTable from './OperationTable.svelte';
  import { keysOf, rowsOf, rangeQuery } from './scene';

  const app = useApp();
  const axis = axisOf(app);
  const checker = new HistoryCheck();
  const history = $derived.by(() => (void app.timeline, new OperationHistory()));
  let asList = $state(false);
  let key = $state('');
  let selected = $state.raw<Operation | null>(null);
  let revision = $state(0);
  let sessions = $state(0);
  let retryCount = $state(0);
  let frameRequest = 0;

  onMount(() => keys.add(diagramKeys(app, axis, () => (asList = !asList))));

  $effect(() => {
    void app.tick;
    void retryCount;
    const { timeline } = app;
    const last = timeline.live ? timeline.cursorSeq : timeline.headSeq;
    const ranges = timeline.ranges().filter((run) => run.first <= last).map((run) => ({ first: run.first, last: Math.min(run.last, last) }));
    if (history.sync(ranges, (seq) => timeline.entry(seq), 20_000)) frameRequest ||= requestAnimationFrame(() => ((frameRequest = 0), wake(), retryCount++));
    if (revision !== history.revision) revision = history.revision;
    if (sessions !== history.sessions.size) sessions = history.sessions.size;
    indexLoaderOf(app).sync();
    indexLoaderOf(app).fetchMissing(axis.span, performance.now());
  });

  $effect(() => {
    void app.beat;
    const [run, selectedKey] = [app.meta?.run, key];
    if (selectedKey === '' || run === undefined) return;
    untrack(() => checker.request(run, selectedKey, rangeQuery(shown, axis.span.fromUs, Math.min(axis.span.toUs, app.timeline.nowUs), app.timeline.headSeq), performance.now()));
  });

  const keyCounts = $derived.by(() => {
    void revision;
    return keysOf(history.keys);
  });
  const shown = $derived.by(() => {
    void revision;
    return key === '' ? history.operations : history.operations.filter((operation) => touches(operation, key));
  });
  const rows = $derived((void sessions, rowsOf(history.sessions)));
  const checked = $derived(key === '' ? null : checker.checked);
  const statusText = $derived.by(() => {
    if (key === '') return ui('operations-choose');
    if (checker.failed) return ui('operations-no-order');
    if (checked === null) return ui('operations-checking');
    const code = `operations-${checked.verdict}`;
    return ui(['valid', 'invalid'].includes(checked.verdict) ? code : 'operations-unknown', { key, count: countText(checked.order.length) });
  });
  const stuck = $derived(checked?.stuck === null || checked === null ? null : (shown.find((operation) => operation.seq === checked.stuck) ?? null));
</script>

<div class="ph">
  <h2>{ui('view-operations')}</h2>
  <AxisControls {axis} bind:asList />
</div>
<div class="bar">
  <label>{ui('operations-key')}
    <select class="field" bind:value={key} aria-label={ui('operations-key')}><option value="">{ui('operations-all')}</option>{#each keyCounts as one (one.key)}<option value={one.key}>{one.key} ({countText(one.count)})</option>{/each}</select></label>
  <p class:bad={checked?.verdict === 'invalid'} role="status">{statusText}</p>
  {#if stuck !== null}<button class="button small" onclick={() => ((selected = stuck), axis.reveal(stuck.invokedUs))}>{ui('operations-why')}</button>{/if}
</div>
<div class="stage">
  {#if asList}<OperationTable {axis} operations={shown} {checked} onchoose={(operation) => (selected = operation)} />
  {:else}<Bars {axis} operations={shown} {rows} {revision} {checked} selected={selected?.seq ?? null} onchoose={(operation) => (selected = operation)} />{/if}
  {#if selected !== null}<Detail operation={selected} operations={shown} {checked} onclose={() => (selected = null)} />{/if}
</div>

<style>
  .bar { flex: none; min-height: 32px; padding: 2px 16px; display: flex; gap: 12px; align-items: center; color: var(--ink-2); font-size: var(--t-12); }
  label { display: flex; gap: 6px; align-items: center; color: var(--ink-3); white-space: nowrap; }
  select { max-width: 150px; }
  p { min-width: 0; line-height: 16px; }
  .bad { color: var(--bad); font-weight: 600; }
  .stage { flex: 1; min-height: 0; display: flex; flex-direction: column; position: relative; }
</style>

<!--
@component
The nodes by zone, with their pods' requests and usage and the node actions. Large clusters use a heat map.
-->
<script lang="ts">
  import { dialogs } from '../../page/dialogs.svelte';
  import { urlOption, storeUrlOption } from '../../page/address';
  import { useApp } from '../../page/app.svelte';
  import { plural, ui } from '../../i18n';
  import Term from '../../i18n/Term.svelte';
  import ContextMenu from '../../widgets/ContextMenu.svelte';
  import { nodeActions, perform } from '../actions/commands';
  import { Throttle, RowCache } from '../../model/throttle.svelte';
  import { hasLeaders } from '../../model/state';
  import { nodeItems } from '../../widgets/node_items';
  import { formatMetric } from '../../model/balance';
  import { currentLoad } from '../../model/shared.svelte';
  import { drains } from './drains';
  import Automation from './Automation.svelte';
  import Heat from './Heat.svelte';
  import { MEASURES, type Measure } from './heat';
  import NodeRow from './NodeRow.svelte';
  import { BarCache, nodesScene, type NodeBar } from './scene';
  import { display } from './display.svelte';

  const BARS_MAX = 60;

  const app = useApp();
  const throttle = new Throttle(app, 300);
  const rowCache = new RowCache<NodeBar>();
  const barCache = new BarCache();
  let menu = $state.raw<{ node: string; x: number; y: number } | null>(null);

  const load = $derived(currentLoad(app));
  const scene = $derived((void throttle.stamp, nodesScene(app.timeline.state, barCache)));
  const heat = $derived(display.mode === 'heat' || (display.mode === undefined && scene.nodes.length > BARS_MAX));
  const bars = $derived(heat ? new Map<string, NodeBar>() : new Map(rowCache.reuse(scene.nodes.slice(0, 400), (bar) => bar.node).map((bar) => [bar.node, bar])));
  const selectedBar = $derived(heat ? scene.nodes.find((bar) => bar.node === app.selection?.id) : undefined);

  const drainsByNode = $derived((void throttle.stamp, drains(app.timeline.state)));

  function items(node: string) {
    const machine = nodeActions(app.timeline.state, node).flatMap((action) =>
      action.code === 'isolate' ? [] : [{ label: action.label, key: action.key, disabled: !app.canAct || !action.enabled, run: () => void perform(app, action.code, [node]) }]);
    return [...nodeItems(app, node), ...machine];
  }
  let measure = $state<Measure>(urlOption('heat', MEASURES));
  function choose(one: Measure): void {
    measure = one;
    storeUrlOption('heat', one, MEASURES[0]);
  }
  const openMenu = (node: string, x: number, y: number) => (menu = { node, x, y });
</script>

<div class="ph">
  <h2>{ui('view-nodes')}</h2>
  <div class="tools">
    {#if scene.nodes.length > 12}<button class="btn" onclick={() => (display.mode = heat ? 'bars' : 'heat')}>{ui(heat ? 'nodes-as-bars' : 'nodes-as-heat')}</button>{/if}
    {#if heat}<button class="btn" aria-pressed={display.showAutomation} onclick={() => (display.showAutomation = !display.showAutomation)}>{ui('nodes-automation')}</button>{/if}
    <button class="btn" disabled={!app.canAct} onclick={() => dialogs.open('add-node')}>{ui('add-node')}</button>
  </div>
</div>
{#if scene.nodes.length === 0}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="scroll bars" tabindex="0" role="group" aria-label={ui('nodes-bars')}>
    <p class="none first">{ui('no-compute-here')}</p>
    <!-- A node pool can add nodes. -->
    {#if hasLeaders(app.timeline.state)}<Automation />{/if}
  </div>
{:else}
  <p class="sum"><b>{plural(load.tasks, 'task')}</b> <Term code="tasks-over-nodes">{ui('over-nodes', { nodes: load.up, out: load.out || '' })}</Term>
    <span>{ui('max-mean', { figure: formatMetric(load.imbalance) })}</span>
    <span>{ui('jain', { figure: formatMetric(load.jain) })}</span>
    {#if !heat}<span class="key"><i class="r"></i>{ui('key-requested')} <i class="s"></i>{ui('key-starting')} <i class="u"></i>{ui('key-used')}</span>{:else}<label class="by">{ui('heat-by')} <select value={measure} onchange={(event) => choose(event.currentTarget.value as Measure)}>{#each MEASURES as one (one)}<option value={one}>{ui(`heat-by-${one}`)}</option>{/each}</select></label>{/if}</p>
  {#if heat}
    {#if display.showAutomation}<!-- svelte-ignore a11y_no_noninteractive_tabindex --><div class="scroll explained" tabindex="0" role="group" aria-label={ui('nodes-automation')}><Automation /></div>{/if}
    <div class="heated"><Heat {scene} {measure} onmenu={openMenu} /></div>
    <!-- Reserve this space, so that selecting a cell does not move the cells under the pointer. -->
    <div class="looked">{#if selectedBar !== undefined}<ul><NodeRow bar={selectedBar} drain={drainsByNode.get(selectedBar.node)} onmenu={openMenu} /></ul>{:else}<p>{ui('heat-choose')}</p>{/if}</div>
  {:else}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="scroll bars" tabindex="0" role="group" aria-label={ui('nodes-bars')}>
      {#each scene.zones as zone (zone.zone)}
        <section aria-label={ui('zone-head', { zone: zone.zone || '–', nodes: zone.nodes.length, tasks: zone.tasks })}>
          <h3><span>{ui('zone-head', { zone: zone.zone || '–', nodes: zone.nodes.length, tasks: zone.tasks })}</span><span>{ui('field-cpu')}</span><span>{ui('field-memory')}</span><span>{ui('tasks-title')}</span></h3>
          <ul>{#each zone.nodes as { node } (node)}{@const bar = bars.get(node)}{#if bar !== undefined}<NodeRow {bar} drain={drainsByNode.get(node)} onmenu={openMenu} />{/if}{/each}</ul>
        </section>
      {/each}
      {#if scene.nodes.length > 400}<p class="none">{ui('nodes-more', { count: scene.nodes.length - 400 })}</p>{/if}
      <Automation />
    </div>
  {/if}
{/if}
{#if menu !== null}<ContextMenu title={menu.node} items={items(menu.node)} x={menu.x} y={menu.y} onclose={() => (menu = null)} />{/if}

<style>
  .tools { display: flex; gap: 6px; margin-left: auto; flex: none; }
  .by { margin-left: auto; display: flex; gap: 6px; align-items: center; color: var(--ink-3); font-size: var(--t-12); white-space: nowrap; }
  .by select { height: 22px; background: var(--surface-2); border: 1px solid var(--line-strong); border-radius: var(--r-1); color: var(--ink); }
  .none { padding: 12px var(--s-4); color: var(--ink-3); }
  .none.first { padding-inline: 0; }
  .sum { flex: none; padding: 2px var(--s-4) 6px; color: var(--ink-2); font-size: var(--t-12); display: flex; flex-wrap: wrap; gap: 0 12px; line-height: 20px; }
  .sum b { color: var(--ink); margin-right: -6px; }
  .key { margin-left: auto; color: var(--ink-3); display: flex; gap: 4px; align-items: center; }
  .key i { width: 14px; height: 9px; display: inline-block; border-radius: 1px; margin-left: 6px; }
  .key .r { background: var(--ink-3); }
  .key .s { background: repeating-linear-gradient(135deg, var(--ink-3) 0 2px, transparent 2px 5px); }
  .key .u { background: var(--client); height: 4px; }
  .bars, .looked { container-type: inline-size; }
  .bars { padding: 0 var(--s-4) var(--s-3); }
  .explained { flex: 0 1 auto; max-height: 50%; min-height: 0; padding: 0 var(--s-4) 8px; border-bottom: 1px solid var(--line); margin-bottom: 6px; }
  .heated { contain: content; flex: 1; min-height: 0; padding: 0 var(--s-4) 8px; overflow-y: auto; scrollbar-width: thin; scrollbar-color: var(--line-strong) transparent; }
  .looked { flex: none; border-top: 1px solid var(--line); min-height: calc(41px * var(--zoom)); padding: 6px var(--s-4) 8px; }
  .looked p { color: var(--ink-3); font-size: var(--t-12); line-height: 26px; }
  h3 { display: grid; grid-template-columns: 124px 1fr 1fr 190px; gap: 0 10px; font-size: var(--t-12); color: var(--ink-3); font-weight: 500; line-height: 20px; border-bottom: 1px solid var(--line); margin-bottom: 2px; }
  h3 span:first-child { grid-column: 1 / -1; color: var(--ink-2); }
  h3 span:nth-child(2) { grid-column: 2; }
  @container (max-width: 52em) { h3 { grid-template-columns: 84px 1fr 1fr 146px; gap: 0 8px; } }
  @container (max-width: 36em) { h3 { grid-template-columns: 0 1fr 1fr auto; gap: 0; } }
  section + section { margin-top: 8px; }
</style>

<!--
@component
One node: its pods as segments of its allocatable resources, its requests and usage, and its taints.
-->
<script lang="ts">
  import { useApp } from '../../page/app.svelte';
  import { ui } from '../../i18n';
  import { drainText, type Drain } from './drains';
  import { coresText, memoryText } from '../../model/node_text';
  import { type Amount, type NodeBar } from './scene';

  interface Props {
    bar: NodeBar;
    /** The progress and blockers of its drain, if one is in progress. */
    drain?: Drain;
    onmenu: (node: string, x: number, y: number) => void;
  }

  let { bar, drain, onmenu }: Props = $props();
  const app = useApp();
  const selected = $derived(app.group.has(bar.node));
  const share = ({ allocatable }: Amount, part: number | undefined) => (allocatable <= 0 || part === undefined ? 0 : Math.min(100, (part / allocatable) * 100));

  function menuAt(event: MouseEvent): void {
    event.preventDefault();
    const box = (event.currentTarget as HTMLElement).getBoundingClientRect();
    onmenu(bar.node, event.clientX || box.left, event.clientY || box.bottom);
  }
</script>

{#snippet meter(kind: 'cpu' | 'memory', amount: Amount, format: (value: number) => string)}
  <div class="meter">
    <div class="track"><span class="cover" role="img" aria-label={ui('node-amounts', { kind: ui(`field-${kind}`), requested: format(amount.requested), allocatable: format(amount.allocatable), used: amount.used === undefined ? '' : format(amount.used) })}></span>
      {#each bar.pods as pod (pod.id)}<button tabindex="-1" aria-hidden="true" class="seg {pod.phase}" class:lit={app.selection?.kind === 'Pod' && app.selection.id === pod.id} style:width="{pod[kind] * 100}%" title={pod.name} onclick={() => app.select('Pod', pod.id)}></button>{/each}
      {#if amount.used !== undefined}<i class="used" style:width="{share(amount, amount.used)}%"></i>{/if}
    </div>
    <span class="n">{format(amount.requested)}<i>/{format(amount.allocatable)}</i></span>
  </div>
{/snippet}

<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<li class:chosen={selected} class:off={bar.mark !== ''} oncontextmenu={menuAt} data-node={bar.node}>
  <button class="name" title={bar.node} aria-pressed={selected} onclick={(event) => (event.shiftKey ? app.toggleSelected(bar.node) : app.select('node', bar.node))}>{bar.node}</button>
  {@render meter('cpu', bar.cpu, coresText)}
  {@render meter('memory', bar.memory, memoryText)}
  <span class="tasks" title={ui('node-tasks')}>{bar.tasks}</span>
  <span class="flags">{#if bar.mark !== ''}<b>{ui(`load-${bar.mark}`)}</b>{:else if !bar.ready}<b>NotReady</b>{/if}{#if drain !== undefined}<em class:held={drain.blockers.length > 0}>{ui('node-draining')}</em>{:else if bar.cordoned}<em>{ui('node-cordoned')}</em>{/if}{#if bar.memoryPressure}<b>MemoryPressure</b>{/if}{#each bar.taints as taint (taint)}<em title={taint}>{taint}</em>{/each}{#if bar.gpu.allocatable > 0}<em>{bar.gpu.requested / 1000}/{bar.gpu.allocatable / 1000} GPU</em>{/if}</span>
  <button class="acts" aria-haspopup="menu" aria-label={ui('node-actions', { node: bar.node })} onclick={menuAt}>⋯</button>
  {#if drain !== undefined}<p class="drain" class:held={drain.blockers.length > 0}>{drainText(drain)}</p>{/if}
</li>

<style>
  li { display: grid; grid-template-columns: minmax(40px, 124px) minmax(80px, 1fr) minmax(80px, 1fr) 22px 124px 26px; gap: 10px; align-items: center; min-height: calc(26px * var(--zoom)); padding: 0 6px 0 8px; margin: 0 -8px; border-radius: var(--r-1); }
  li:hover { background: var(--surface-2); }
  .chosen, .chosen:hover { background: var(--surface-3); }
  .name { font-weight: 600; text-align: left; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
  .name:hover { text-decoration: underline; }
  .meter { display: grid; grid-template-columns: minmax(0, 1fr) 72px; gap: 6px; align-items: center; }
  .track { position: relative; display: flex; height: 14px; background: var(--surface-3); border-radius: 2px; overflow: hidden; }
  .cover { position: absolute; inset: 0; pointer-events: none; }
  .chosen .track { background: var(--bg); }
  .seg { height: 100%; flex: none; border-right: 1px solid var(--surface); background: var(--ink-3); min-width: 1px; }
  .seg:hover { background: var(--ink); }
  .starting { background: repeating-linear-gradient(135deg, var(--ink-3) 0 2px, transparent 2px 5px); }
  .leaving { background: repeating-linear-gradient(135deg, var(--bad) 0 2px, transparent 2px 4px); }
  .seg.lit { background: var(--accent); }
  .off .seg { background: repeating-linear-gradient(135deg, var(--bad) 0 2px, transparent 2px 4px); }
  .used { position: absolute; left: 0; bottom: 0; height: 4px; background: var(--client); border-top: 1px solid var(--surface); pointer-events: none; }
  .n { font: 500 11px/14px var(--font-data); white-space: nowrap; text-align: right; }
  .n i { color: var(--ink-3); font-style: normal; }
  .chosen .n i { color: var(--ink-2); }
  .tasks { font: 600 var(--t-12) var(--font-data); text-align: right; }
  .flags { display: flex; gap: 4px; min-width: 0; font-size: 11px; white-space: nowrap; overflow: hidden; }
  .flags b { color: var(--bad); font-weight: 600; }
  .flags em { font-style: normal; color: var(--ink-2); border: 1px solid var(--line-strong); border-radius: 3px; padding: 0 4px; overflow: hidden; text-overflow: ellipsis; max-width: 120px; }
  .drain { grid-column: 1 / -1; font-size: var(--t-12); line-height: 17px; color: var(--ink-2); padding: 0 0 4px; margin-top: -8px; overflow-wrap: anywhere; }
  .drain.held { color: var(--ink); }
  .flags em.held { border-color: var(--bad); color: var(--ink); }
  .acts { height: 24px; border-radius: var(--r-1); color: var(--ink-2); font-weight: 700; }
  .acts:hover { background: var(--surface-3); }
  @container (max-width: 52em) { li { grid-template-columns: minmax(40px, 84px) minmax(60px, 1fr) minmax(60px, 1fr) 22px 84px 26px; gap: 8px; } }
  /* In a narrow panel, the name gets its own line, with the resources below it. */
  @container (max-width: 36em) {
    li { grid-template-columns: minmax(0, 1fr) minmax(0, 1fr) 22px 26px; gap: 2px 8px; padding-block: 4px; }
    .name { grid-area: 1 / 1; }
    .flags { grid-area: 1 / 2; }
    .tasks { grid-area: 1 / 3; }
    .acts { grid-area: 1 / 4; }
    .meter { grid-column: span 1; grid-template-columns: minmax(0, 1fr) auto; }
    .meter + .meter { grid-column: span 3; }
    .drain { margin-top: 0; }
  }
  @media (forced-colors: active) { .seg { background: CanvasText; } .used { background: Highlight; } .track { border: 1px solid CanvasText; } }
</style>

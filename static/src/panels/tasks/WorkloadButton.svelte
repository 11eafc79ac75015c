<!--
@component
A button that opens a workload's menu: scale it, roll out a version, undo that or delete it.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Workload } from '../../model/workloads';
  import { useApp } from '../../page/app.svelte';
  import ContextMenu from '../../widgets/ContextMenu.svelte';
  import { allows } from '../actions/commands';
  import { workloadMenu } from './menus';
  import Scale from './Scale.svelte';

  let {
    workload,
    lines = [],
    children,
  }: { workload: Workload; lines?: readonly string[]; children: Snippet } = $props();
  const app = useApp();
  let anchor = $state<HTMLElement>();
  let open = $state(false);
</script>

<button
  class="stage-button opens"
  bind:this={anchor}
  aria-haspopup="dialog"
  disabled={app.embedded}
  title={[`${workload.key} · ${workload.kind}`, ...lines].join('\n')}
  onclick={() => (open = !open)}
  data-workload-menu={workload.name}
>
  <span>{@render children()}</span>
</button>
{#if open}
  <ContextMenu
    title="{workload.kind} {workload.name}"
    {anchor}
    items={workloadMenu(app, workload)}
    onclose={() => (open = false)}
  >
    {#each lines as line (line)}<p>{line}</p>{/each}
    {#if workload.scalable && allows(app, 'scale-object')}<Scale {workload} withHint />{/if}
  </ContextMenu>
{/if}

<style>
  button {
    flex: 0 1 auto;
    min-width: 0;
  }
  span {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  p {
    margin-bottom: 0.3em;
    color: var(--ink-2);
  }
</style>

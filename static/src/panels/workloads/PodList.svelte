<!--
@component
Pods, each with its node, its phase and any reason why it is pending.
-->
<script lang="ts">
  import { useApp } from '../../page/app.svelte';
  import { ui } from '../../i18n';
  import { taskName } from '../../model/task_names';
  import { isFailing } from '../../model/diagnosis';
  import type { Pod } from '../../model/objects';

  interface Props {
    pods: readonly Pod[];
  }

  const SHOWN = 40;

  let { pods }: Props = $props();
  const app = useApp();
</script>

<ul>
  {#each pods.slice(0, SHOWN) as pod (pod.id)}
    <li class:lit={app.selection?.kind === 'Pod' && app.selection.id === pod.id}>
      <b>{taskName(app.timeline.state, pod.id)}</b>
      <button class="name" onclick={() => app.select('Pod', pod.id)}>{pod.name}</button>
      <span class="node" class:lit={app.hover === pod.node && pod.node !== ''}>
        {pod.node === '' ? '–' : pod.node}
      </span>
      <span
        class="phase {pod.phase.toLowerCase()}"
        class:failed={isFailing(app.timeline.state, pod)}
        title={pod.waitingMessage || undefined}
      >
        {pod.status}{#if pod.status === 'Running' && !pod.ready}, {ui(
            'task-state-unready',
          )}{/if}{#if pod.restarts > 0}, {ui('pod-restarts', { count: pod.restarts })}{/if}
      </span>
    </li>
  {/each}
  {#if pods.length > SHOWN}<li class="rest">{ui('more-pods', { count: pods.length - SHOWN })}</li>{/if}
</ul>

<style>
  ul {
    padding: 0 0 4px;
    font-size: var(--t-12);
    line-height: 24px;
  }
  li {
    display: grid;
    grid-template-columns: 2.2em minmax(70px, 1fr) minmax(30px, auto) minmax(70px, 1fr);
    gap: 10px;
    color: var(--ink-2);
    border-radius: 2px;
  }
  .name {
    text-align: left;
    overflow-wrap: anywhere;
    font-weight: 500;
    color: var(--ink);
  }
  .name:hover {
    text-decoration: underline;
  }
  .node {
    font-family: var(--font-data);
    overflow-wrap: anywhere;
  }
  .lit {
    background: var(--surface-3);
  }
  .phase {
    color: var(--ink-3);
  }
  .running {
    color: var(--ink);
  }
  .failed {
    color: var(--bad);
  }
  .rest {
    color: var(--ink-3);
    display: block;
  }
</style>

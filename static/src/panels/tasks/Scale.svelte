<!--
@component
The buttons that add and remove a workload's replicas. Quick clicks add up, although each takes a commit to appear.
-->
<script lang="ts">
  import { ui } from '../../i18n';
  import { kubectlOf } from '../../model/kubectl';
  import type { Workload } from '../../model/workloads';
  import { useApp } from '../../page/app.svelte';

  let { workload, withHint = false }: { workload: Workload; withHint?: boolean } = $props();
  const app = useApp();
  const { kind, name, namespace } = $derived(workload);
  /** A requested replica count that is not yet in the cluster state. It is shown until the generation reaches `until`. */
  let pending = $state.raw<{ replicas: number; until: number } | null>(null);
  const replicas = $derived(pending?.replicas ?? workload.desired);
  const commandOf = (by: number) => ({
    type: 'scale-object',
    kind,
    name,
    namespace,
    replicas: replicas + by,
  });

  $effect(() => {
    if (
      pending !== null &&
      (pending.replicas === workload.desired || workload.generation >= pending.until || !app.canAct)
    )
      pending = null;
  });

  async function scale(by: number): Promise<void> {
    const [before, command] = [pending, commandOf(by)];
    pending = { replicas: command.replicas, until: (before?.until ?? workload.generation) + 1 };
    if (!(await app.send(command, { text: kubectlOf(command)! })).ok) pending = before;
  }
</script>

<span role="group" aria-label={ui('workload-scale')}>
  <button
    class="button small"
    disabled={!app.canAct || replicas === 0}
    aria-label={ui('scale-down', { name })}
    onclick={() => scale(-1)}
  >
    −
  </button>
  <output>{withHint ? ui('scale-to', { count: replicas }) : replicas}</output>
  <button
    class="button small"
    disabled={!app.canAct}
    aria-label={ui('scale-up', { name })}
    onclick={() => scale(1)}
  >
    +
  </button>
</span>
{#if withHint}<code class="kubectl">{kubectlOf(commandOf(0))}</code>{/if}

<style>
  span {
    display: flex;
    align-items: center;
    gap: 0.4em;
    font-variant-numeric: tabular-nums;
  }
  output {
    min-width: 1em;
    font-weight: 600;
    text-align: center;
  }
</style>

<!--
@component
The buttons below the overview's drawing: kill the leader, partition or heal the network, submit tasks and restart crashed nodes.
-->
<script lang="ts">
  import { HEALTH_KINDS } from '../../model/health';
  import { ui } from '../../i18n';
  import { useApp } from '../../page/app.svelte';
  import { branchHere } from '../../page/branch';
  import { singleClick } from '../../page/single_click';
  import { quickActions } from './actions';

  const app = useApp();
  const canBranch = $derived(!app.live && !app.canAct && app.canCreate && app.connection === 'connected');
  const actions = $derived.by(() => {
    for (const kind of HEALTH_KINDS) app.kind(kind);
    return quickActions(app.timeline.state);
  });
</script>

<div class="actions">
  {#each actions as { id, label, command } (id)}
    <button class="big-button" disabled={!app.canAct || command === undefined} onclick={() => command && app.send(command)}>{label}</button>
  {/each}
  {#if canBranch}<button class="big-button" title={ui('overview-branch-about')} onclick={singleClick(() => branchHere(app))}>{ui('branch-here')}</button>
    <p>{ui('overview-in-past')}</p>
  {:else if app.disabledReason}<p>{app.disabledReason}</p>{/if}
</div>

<style>
  .actions { display: flex; flex-wrap: wrap; align-items: center; gap: var(--s-2) var(--s-3); }
  p { color: var(--ink-2); }
  @media (max-width: 700px) { .actions { gap: 6px; } button { flex: auto; padding: 0 8px; } }
</style>

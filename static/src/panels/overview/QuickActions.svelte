<!--
@component
The buttons below the overview's drawing: kill the leader, partition or heal the network, restart crashed nodes, and reset.
-->
<script lang="ts">
  import { attempt } from '../../challenges/attempt.svelte';
  import { HEALTH_KINDS } from '../../model/health';
  import { ui } from '../../i18n';
  import { isManual } from '../../model/state';
  import { useApp } from '../../page/app.svelte';
  import { restart } from '../../page/new_run';
  import { singleClick } from '../../page/single_click';
  import { showView } from '../../page/views.svelte';
  import WhatIfButton from '../../widgets/WhatIfButton.svelte';
  import { allowedActions, quickActions, type QuickAction } from './actions';

  const app = useApp();
  const actions = $derived.by(() => {
    for (const kind of HEALTH_KINDS) app.kind(kind);
    return allowedActions(quickActions(app.timeline.state), attempt.challenge?.may);
  });
  const manual = $derived((app.kind('delivery'), isManual(app.timeline.state)));

  function perform({ command }: QuickAction): void {
    if (command === undefined) return;
    void app.send(command);
    // On a phone the stage is taller than the screen, so show the part that will change.
    const result = document.querySelector('[data-stage] [data-replica]');
    if (matchMedia('(max-width: 1023px)').matches && !manual)
      (result?.closest('.layer') ?? result)?.scrollIntoView({ block: 'start' });
  }
</script>

<div class="actions">
  {#each actions as action (action.id)}
    <button
      class="button"
      class:unusable={!app.canAct}
      disabled={!app.canAct || action.command === undefined}
      onclick={() => perform(action)}
    >
      {action.label}
    </button>
  {/each}
  <WhatIfButton />
  {#if app.driver && !app.embedded && !app.lesson && attempt.challenge === null}
    <button class="button" data-reset onclick={singleClick(() => restart(app))}>
      {ui('overview-reset')}
    </button>
  {/if}
  {#if attempt.topic === 'votes'}<button class="button" onclick={() => showView(app, 'side', 'faults')}>
      {ui('challenge-faults')}
    </button>{/if}
  {#if app.disabledReason}<p>{app.disabledReason}</p>{/if}
</div>

<style>
  .actions {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s-2) var(--s-3);
  }
  p {
    color: var(--ink-2);
  }
  @media (max-width: 700px) {
    .actions {
      gap: 6px;
    }
    .actions:not(:has(> p)) {
      flex-wrap: nowrap;
    }
    .actions > :global(button) {
      flex: auto;
      min-width: 3.6em;
      height: auto;
      min-height: max(var(--hit), 2.5em);
      align-self: stretch;
      padding: 0 4px;
      line-height: 1.1;
      white-space: normal;
    }
    .unusable {
      display: none;
    }
  }
</style>

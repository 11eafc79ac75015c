<!--
@component
Buttons that step through the run, the choice of what one step is, and "Run until".
-->
<script lang="ts">
  import type { StepUnit } from '../../history/timeline';
  import { ui } from '../../i18n';
  import { useApp } from '../../page/app.svelte';
  import { dialogs } from '../../page/dialogs.svelte';
  import { paceLock, step } from '../../page/steps';
  import Icon from '../../widgets/Icon.svelte';

  const UNITS: readonly StepUnit[] = ['entry', 'message', 'landmark'];
  const BUTTONS = [
    { label: 'previous-landmark', icon: 'first', by: -1, unit: 'landmark' },
    { label: 'step-back', icon: 'back', by: -1, unit: undefined },
    { label: 'step', icon: 'forward', by: 1, unit: undefined },
    { label: 'next-landmark', icon: 'last', by: 1, unit: 'landmark' },
  ] as const;

  const app = useApp();
</script>

<div>
  <div class="row">
    {#each BUTTONS as { label, icon, by, unit } (label)}
      {@const locked = by > 0 ? paceLock(app) : undefined}
      <button
        class="button quiet icon"
        aria-label={ui(label)}
        title={locked ?? ui(label)}
        disabled={locked !== undefined}
        onclick={() => step(app, by, unit ?? app.stepUnit)}
      >
        <Icon name={icon} />
      </button>
    {/each}
  </div>
  <div class="row">
    <select class="field" aria-label={ui('step-by')} bind:value={app.stepUnit}>
      {#each UNITS as unit (unit)}<option value={unit}>{ui(`step-by-${unit}`)}</option>{/each}
    </select>
    {#if !app.isTest}<button
        class="button small quiet"
        disabled={!app.canAct}
        title="{ui('until-title')} (U)"
        onclick={() => dialogs.open('until')}
      >
        {ui('until')}
      </button>{/if}
  </div>
</div>

<style>
  .row {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s-2);
  }
  select {
    font-size: var(--t-12);
  }
</style>

<!--
@component
The cluster form for a repetition. It submits only the settings that differ from the run's.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { RepeatOptions } from '../contract/rest.gen';
  import ClusterForm from '../design/ClusterForm.svelte';
  import { fetchRunDesign, type Design } from '../design/design';
  import { compareText } from '../page/repeat';
  import { errorText } from '../wire/request_error';

  let {
    run,
    options,
    onsubmit,
  }: { run: string; options: RepeatOptions; onsubmit: (settings: Design['settings']) => void } = $props();
  let original = $state.raw<Design>();
  let design = $state.raw<Design>();
  const SWITCHES = { 'consensus.pre_vote': 'pre-vote', 'consensus.check_quorum': 'check-quorum' };
  const choices = $state<Record<string, string>>({
    scheduler: '',
    'consensus.pre_vote': '',
    'consensus.check_quorum': '',
  });
  let problem = $state('');
  const changes = $derived(
    Object.entries({
      ...design?.settings,
      ...Object.fromEntries(Object.entries(choices).filter(([, value]) => value)),
    }).filter(([name, value]) => value !== original?.settings[name]),
  );

  onMount(() => {
    fetchRunDesign(run).then(
      ({ scenario, settings }) => (original = design = { scenario, settings }),
      (error) => (problem = errorText(error)),
    );
  });
</script>

<form class="fields" onsubmit={(event) => (event.preventDefault(), onsubmit(Object.fromEntries(changes)))}>
  {#if design}
    <ClusterForm bind:design keepsScenario />
    {#each Object.entries(SWITCHES) as [setting, label] (setting)}
      <label>
        {compareText(label)}
        <select bind:value={choices[setting]}>
          <option value="">{compareText('unchanged')}</option>
          <option value="true">{compareText('on')}</option>
          <option value="false">{compareText('off')}</option>
        </select>
      </label>
    {/each}
    <label>
      {compareText('scheduler')}
      <select bind:value={choices.scheduler}>
        <option value="">{compareText('unchanged')}</option>
        {#each options.profiles as name (name)}<option>{name}</option>{/each}
      </select>
    </label>
    <button class="button primary" disabled={changes.length === 0}>{compareText('repeat')}</button>
  {:else}{problem}{/if}
</form>

<style>
  form {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    align-items: end;
    gap: var(--s-2) var(--s-3);
  }
  form > :global(.design) {
    grid-column: 1 / -1;
  }
  button {
    height: auto;
    min-height: max(32px, var(--hit));
    white-space: normal;
  }
</style>

<!--
@component
Chooses the stage's emphasis. Where the header is crowded, it is a list.
-->
<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { formatMessage } from '../../i18n';
  import { useApp } from '../../page/app.svelte';
  import { FOCUSES, stageFocus } from '../../page/focus.svelte';

  const app = useApp();
  const wide = new MediaQuery('min-width: 1280px');
  const label = formatMessage('work', 'focus');
</script>

{#if wide.current && app.layout === 'overview' && !app.access?.in_class}
  <div role="group" aria-label={label}>
    {#each FOCUSES as focus (focus)}
      <button aria-pressed={stageFocus.current === focus} onclick={() => stageFocus.choose(focus)}>
        {formatMessage('work', `focus-${focus}`)}
      </button>
    {/each}
  </div>
{:else}
  <select aria-label={label} bind:value={() => stageFocus.current, (focus) => stageFocus.choose(focus)}>
    {#each FOCUSES as focus (focus)}<option value={focus}>
        {formatMessage('work', `focus-${focus}`)}
      </option>{/each}
  </select>
{/if}

<style>
  div,
  select {
    border: 1px solid var(--line-strong);
    border-radius: var(--r-2);
    background: var(--surface-2);
    color: var(--ink);
  }
  div {
    display: flex;
  }
  select {
    min-width: 0;
    min-height: var(--hit);
    font: inherit;
  }
  button {
    min-height: var(--hit);
    padding: 0 0.75em;
    border-radius: var(--r-1);
  }
  [aria-pressed='true'] {
    background: var(--ink);
    color: var(--surface);
  }
</style>

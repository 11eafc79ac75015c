<!--
@component
The filters of the list of runs, and how the server understood the typed search.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { FilterMenu, FilterMenus } from '../../contract/rest.gen';
  import { ui } from '../../i18n';
  import { storeUrlOptions, urlOptions } from '../../page/address';
  import { errorText } from '../../wire/request_error';
  import { getJson } from '../../wire/rest';
  import type { RunSearch } from './run_search.svelte';

  interface Props {
    search: RunSearch;
    /** Receives the chosen query parameters, such as `protocol=raft`. */
    onfilter: (parameters: string[]) => void;
    onquery: (query: string) => void;
  }

  let { search, onfilter, onquery }: Props = $props();
  let menus = $state.raw<readonly FilterMenu[]>([]);
  let chosen = $state<string[]>([]);
  let problem = $state('');

  onMount(async () => {
    try {
      ({ menus } = await getJson<FilterMenus>('/run-filters'));
    } catch (error) {
      problem = errorText(error);
    }
    const stored = urlOptions('filter', menus.length);
    chosen = menus.map(
      ({ options }) => options.find((one) => stored.includes(one.parameter))?.parameter ?? '',
    );
    if (stored.length > 0) onfilter(chosen.filter(Boolean));
  });

  function choose(index: number, parameter: string): void {
    chosen[index] = parameter;
    storeUrlOptions('filter', chosen.filter(Boolean));
    onfilter(chosen.filter(Boolean));
  }
</script>

<div role="group" aria-label={ui('runs-filters')}>
  <div class="menus">
    {#each menus as { label, options }, index (label)}
      <label>
        {label}
        <select
          class:set={chosen[index]}
          value={chosen[index]}
          onchange={(event) => choose(index, event.currentTarget.value)}
        >
          <option value="">{ui('runs-filter-all')}</option>
          {#each options as one (one.parameter)}<option value={one.parameter}>{one.label}</option>{/each}
        </select>
      </label>
    {/each}
  </div>
  <div aria-live="polite">
    {#if search.conditions.length > 0}
      <p class="conditions">
        {ui('runs-understood')}
        {#each search.conditions as { text, without }, index (index)}
          <button aria-label={ui('runs-filter-remove', { text })} onclick={() => onquery(without)}>
            {text} <span aria-hidden="true">×</span>
          </button>
        {/each}
      </p>
    {/if}
    {#each problem ? [problem, ...search.notes] : search.notes as note (note)}<p class="note">
        {note}
      </p>{/each}
  </div>
</div>

<style>
  .menus,
  .conditions {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 16px;
    min-height: 32px;
  }
  .conditions {
    gap: 6px;
  }
  label,
  p {
    color: var(--ink-2);
    font-size: var(--t-12);
  }
  label {
    display: flex;
    align-items: center;
    gap: 6px;
  }
  p {
    margin-top: 8px;
    overflow-wrap: anywhere;
  }
  select {
    max-width: 200px;
    height: 32px;
    padding: 0 8px;
    background: var(--surface);
    border: 1px solid var(--line-strong);
    border-radius: var(--r-1);
    text-overflow: ellipsis;
  }
  button {
    min-height: var(--hit);
    padding: 2px 10px;
    background: var(--surface);
    border-radius: var(--r-3);
    text-align: left;
  }
  button,
  .set {
    border: 1px solid var(--accent);
    color: var(--ink);
  }
  .note {
    padding-left: 8px;
    border-left: 2px solid var(--line-strong);
  }
</style>

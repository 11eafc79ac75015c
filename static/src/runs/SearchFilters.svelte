<!--
@component
The search field and the filters of the list of runs, and how the server understood the typed search.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { FilterMenu, FilterMenus } from '../contract/rest.gen';
  import { ui } from '../i18n';
  import { storeUrlOption, storeUrlOptions, urlOptions } from '../page/address';
  import ContextMenu from '../widgets/ContextMenu.svelte';
  import { errorText } from '../wire/request_error';
  import { getJson } from '../wire/rest';
  import { dayParameters } from './day_filter';
  import type { RunSearch } from './run_search.svelte';

  interface Props {
    search: RunSearch;
    /** Receives the chosen query parameters, such as `protocol=raft`. */
    onfilter: (parameters: string[]) => void;
    query: string;
    /** How the search was understood is shown only if nothing matched. */
    hasResults: boolean;
  }

  let { search, onfilter, query = $bindable(), hasResults }: Props = $props();
  let menus = $state.raw<readonly FilterMenu[]>([]);
  let chosen = $state<string[]>([]);
  let opened = $state.raw<{ index: number; anchor: Element }>();
  let day = $state(urlOptions('day', 1)[0] ?? '');
  let field: HTMLInputElement;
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
    if (stored.length > 0 || day) applyFilters();
  });

  const applyFilters = (): void => onfilter([...chosen.filter(Boolean), ...dayParameters(day)]);

  function setDay(text: string): void {
    day = text;
    storeUrlOption('day', text, '');
    applyFilters();
  }

  function setQuery(text: string): void {
    query = text;
    storeUrlOption('q', text, '');
  }

  function choose(index: number, parameter: string): void {
    chosen[index] = parameter;
    storeUrlOptions('filter', chosen.filter(Boolean));
    applyFilters();
  }
</script>

<div role="group" aria-label={ui('runs-filters')}>
  <div class="menus">
    <input
      type="search"
      maxlength="200"
      aria-label={ui('runs-search')}
      placeholder={ui('runs-search-example')}
      bind:this={field}
      bind:value={() => query, setQuery}
    />
    {#each menus as { label, options }, index (label)}
      {const choice = $derived(options.find(({ parameter }) => parameter === chosen[index]))}
      <button
        class="button opens"
        aria-haspopup="menu"
        aria-expanded={opened?.index === index}
        onclick={({ currentTarget: anchor }) =>
          (opened = opened?.index === index ? undefined : { index, anchor })}
      >
        {label}
        {#if choice}<span class="badge">{choice.label}</span>{/if}
      </button>
      {#if opened?.index === index}
        <ContextMenu
          title={label}
          anchor={opened.anchor}
          items={[{ label: ui('runs-filter-all'), parameter: '' }, ...options].map(
            ({ label, parameter }) => ({
              label,
              chosen: parameter === chosen[index],
              run: () => choose(index, parameter),
            }),
          )}
          onclose={() => (opened = undefined)}
        />
      {/if}
    {/each}
    <input type="date" aria-label={ui('runs-day')} title={ui('runs-day')} bind:value={() => day, setDay} />
  </div>
  <div aria-live="polite">
    {#if search.conditions.length > 0 && !hasResults}
      <p class="conditions">
        {ui('runs-understood')}
        {#each search.conditions as { text, without }, index (index)}
          <button
            class="button small"
            aria-label={ui('runs-filter-remove', { text })}
            onclick={() => (setQuery(without), field.focus())}
          >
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
    gap: var(--s-2);
  }
  [type='search'] {
    flex: 1 1 20em;
  }
  p {
    margin-top: var(--s-2);
    color: var(--ink-2);
    font-size: var(--t-12);
  }
  .small {
    max-width: 100%;
    white-space: normal;
  }
</style>

<!--
@component
The Bugs panel: choose a planted bug, search for a fault schedule that exposes it, and open the counterexample as a story. It also
offers what-if runs.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import { useApp } from '../../page/app.svelte';
  import { ui } from '../../i18n';
  import { checkName } from '../../model/check_name';
  import { protocolOf } from '../../model/state';
  import { bugs } from './state.svelte';
  import WhatIf from './WhatIf.svelte';
  import SearchCard from './SearchCard.svelte';
  import { filterBugs } from './scene';

  const app = useApp();
  const SEEDS = [100, 1_000, 10_000, 100_000];
  let open = $state<string | null>(null);
  let filter = $state('');
  let seeds = $state(1_000);
  let untilFound = $state(true);
  let workers = $state<number | null>(null);
  const protocol = $derived((app.kind('run'), protocolOf(app.timeline.state)));
  const shown = $derived(filterBugs(bugs.switches, filter, protocol));
  const busy = $derived(bugs.opening !== null);

  onMount(() => {
    void bugs.load();
    return bugs.watch();
  });

  function search(id: string | null): void {
    // A bug implies its protocol. Without one, search the current run's protocol.
    const protocols = bugs.switches.map((one) => one.protocol);
    const isOtherProtocol = id === null && protocols.includes(protocol) && protocol !== protocols[0];
    const scenario = isOtherProtocol ? `search:${protocol}` : 'search';
    void bugs.search(app, { scenario, switch: id, seeds, until_found: untilFound, workers });
  }
</script>

<h2 class="sr">{ui('view-bugs')}</h2>
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="scroll side" tabindex="0" role="group" aria-label={ui('bugs-title')}>
  {#if bugs.failure !== null}<p class="none">
      {ui('not-offered', { what: ui('bugs-title'), sentence: bugs.failure })}
    </p>{/if}
  {#if bugs.searches.length > 0}
    <section aria-label={ui('searches')}>
      {#each bugs.searches.slice(0, 6) as one (one.search)}<SearchCard search={one} />{/each}
    </section>
  {/if}
  <WhatIf />
  {#if bugs.switches.length > 0}
    <section aria-label={ui('bugs')}>
      <div class="top">
        <h3>{ui('bugs')} <small>{shown.length}</small></h3>
        <input
          class="field"
          type="search"
          bind:value={filter}
          placeholder={ui('filter')}
          aria-label={ui('filter-bugs')}
        />
      </div>
      <p class="about">{ui('bugs-about')}</p>
      <ul>
        {#each shown as bug (bug.id)}
          <li class:open={open === bug.id}>
            <button
              class="row"
              aria-expanded={open === bug.id}
              onclick={() => (open = open === bug.id ? null : bug.id)}
            >
              <span>{bug.sentence}</span>{#if bug.trace}<span class="tag">{ui('bug-has-story')}</span>{/if}
            </button>
            {#if open === bug.id}
              <div class="body">
                <p class="src">{bug.source}</p>
                <p>{ui('bug-caught-by', { checks: bug.caught_by.map(checkName) })}</p>
                {#if bug.trace}<button
                    class="button small wide"
                    disabled={busy}
                    onclick={() => bugs.openTrace(app, bug.id)}
                  >
                    {ui('bug-story')}
                  </button>{/if}
                <form onsubmit={(event) => (event.preventDefault(), search(bug.id))}>
                  <label>
                    {ui('search-seeds')}
                    <select class="field" bind:value={seeds}>
                      {#each SEEDS as count (count)}<option value={count}>
                          {count.toLocaleString('en-US')}
                        </option>{/each}
                    </select>
                  </label>
                  {#if bugs.workersMax > 1}
                    <label>
                      {ui('search-workers')}
                      <select class="field" bind:value={workers}>
                        <option value={null}>
                          {ui('search-workers-auto')}
                        </option>{#each { length: bugs.workersMax }, n (n)}<option value={n + 1}>
                            {n + 1}
                          </option>{/each}
                      </select>
                    </label>
                  {/if}
                  <label>
                    <input type="checkbox" bind:checked={untilFound} />
                    {ui('search-until-found')}
                  </label>
                  <button
                    class="button small"
                    disabled={busy || !app.operator}
                    title={app.isStudent ? ui('lecturer-only') : undefined}
                  >
                    {ui('search-start')}
                  </button>
                </form>
              </div>
            {/if}
          </li>
        {:else}
          <li class="none">{ui('no-bugs-match', { filter })}</li>
        {/each}
      </ul>
      <div class="correct">
        <p>{ui('search-correct-about')}</p>
        <button
          class="button small"
          disabled={busy || !app.operator}
          title={app.isStudent ? ui('lecturer-only') : undefined}
          onclick={() => search(null)}
        >
          {ui('search-correct', { seeds: seeds.toLocaleString('en-US') })}
        </button>
      </div>
    </section>
  {/if}
</div>

<style>
  .top {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
    padding: 6px var(--s-4) 0;
  }
  h3 {
    font-size: var(--t-13);
    white-space: nowrap;
  }
  h3 small {
    font-weight: 400;
    color: var(--ink-3);
    margin-left: 4px;
  }
  input[type='search'] {
    width: 110px;
    font-size: var(--t-12);
  }
  .about {
    padding: 2px var(--s-4) 4px;
    color: var(--ink-3);
    font-size: var(--t-12);
    line-height: 17px;
  }
  .row {
    align-items: baseline;
    justify-content: space-between;
    padding-block: 4px;
    line-height: 18px;
  }
  .row span:first-child {
    overflow-wrap: anywhere;
  }
  form {
    display: flex;
    flex-wrap: wrap;
    gap: 4px 12px;
    align-items: center;
  }
  label {
    display: flex;
    gap: 5px;
    align-items: center;
    min-height: 26px;
    color: var(--ink-3);
  }
  .wide {
    align-self: flex-start;
  }
  .correct {
    padding: 8px var(--s-4);
    display: flex;
    gap: 10px;
    align-items: center;
    justify-content: space-between;
    font-size: var(--t-12);
    color: var(--ink-3);
    line-height: 17px;
  }
</style>

<!--
@component
The page at /runs, which lists and searches the recorded runs, with the viewer's own first.
-->
<script lang="ts">
  import { onMount, untrack, type Snippet } from 'svelte';
  import { SvelteMap, SvelteSet } from 'svelte/reactivity';
  import type { ChallengeAttempt, ListedRun, RunSummary } from '../contract/rest.gen';
  import { ui } from '../i18n';
  import { sideBySideLink, urlOptions } from '../page/address';
  import { useApp } from '../page/app.svelte';
  import { dialogs } from '../page/dialogs.svelte';
  import { isOwnRun, isTeachingRun, splitByOwner } from '../page/own_runs';
  import { leavePage } from '../page/pages';
  import { compareText } from '../page/repeat';
  import Icon from '../widgets/Icon.svelte';
  import { requestPersistence } from '../wire/progress_store';
  import { errorText } from '../wire/request_error';
  import { fetchRuns, getJson, renameRun, runPath } from '../wire/rest';
  import { navigate } from '../wire/root';
  import Frame from '../header/Frame.svelte';
  import DeleteRuns from './DeleteRuns.svelte';
  import { fold } from './folding';
  import { titleOf, type ScoredSummary } from './outline';
  import { rowTexts, withRowMatches } from './row_search';
  import { RunSearch } from './run_search.svelte';
  import RunRow from './RunRow.svelte';
  import { asTree, withAncestorsFirst } from './scene';
  import SearchFilters from './SearchFilters.svelte';
  import StoredLinks from './StoredLinks.svelte';

  /** `children` are the page's notices. */
  let { children }: { children?: Snippet } = $props();
  const PAGE_ROWS = 100;
  const SUMMARIES_AT_ONCE = 25;
  const app = useApp();
  const search = new RunSearch();
  const summaries = new SvelteMap<string, ScoredSummary>();
  const [checked, unfolded] = [new SvelteSet<string>(), new SvelteSet<string>()];
  let runs = $state.raw<readonly ListedRun[] | null>(null);
  let query = $state(urlOptions('q', 1)[0] ?? '');
  let filters = $state.raw<readonly string[]>([]);
  let showTeaching = $state(false);
  let showLinks = $state(false);
  let shownRows = $state(PAGE_ROWS);
  let problem = $state('');
  /** The number of `readRows` calls in progress. A cancelled one may end after the next has started. */
  let readingCount = $state(0);
  /** The time from which the rows count their age. */
  let listedAt = $state.raw(new Date());
  let deleting = $state.raw<readonly ListedRun[]>([]);

  const nameOf = (run: ListedRun): string => titleOf(run, summaries.get(run.run));
  const controls = (run: ListedRun): boolean => app.operator || (app.isStudent && isOwnRun(run, app.access));
  const hasQuery = $derived(query.trim() !== '');
  const isSearching = $derived(hasQuery || filters.length > 0);
  const searchedRuns = $derived(filters.length > 0 ? search.filtered : (runs ?? []));
  const allFolds = $derived(fold(runs ?? [], () => true).folds);
  const found = $derived(withRowMatches(search.runs, searchedRuns, query, textsOf));
  const isBusy = $derived(search.busy || readingCount > 0);
  const teachingCount = $derived(found.filter(isTeachingRun).length);
  const matching = $derived(showTeaching ? found : found.filter((run) => !isTeachingRun(run)));
  const { shown, folds } = $derived(
    isSearching ? { shown: matching, folds: [] } : fold(matching, (key) => unfolded.has(key)),
  );
  const rows = $derived.by(() => {
    const [own, others] = splitByOwner(shown, app.access);
    // Without a class, a branch stays under its parent, whoever created that.
    return app.isStudent ? [...asTree(own), ...asTree(others)] : asTree(withAncestorsFirst(shown, own));
  });
  const deletable = $derived(shown.filter(controls));
  const selected = $derived(deletable.filter(({ run }) => checked.has(run)));
  /** The ticked runs, oldest first. */
  const pair = $derived((runs ?? []).filter(({ run }) => checked.has(run)).reverse());

  onMount(() => void load());
  $effect(() => {
    // Search again after a run was renamed or deleted.
    if (runs !== null) void search.start(query, filters);
    return () => search.stop();
  });

  $effect(() => {
    if (!hasQuery || runs === null) return;
    const reading = new AbortController();
    untrack(() => void readRows(runs ?? [], reading.signal));
    return () => reading.abort();
  });

  function textsOf(run: ListedRun): string[] {
    const own = allFolds.filter(({ source }) => source === run.run);
    return rowTexts(run, summaries.get(run.run), { app, folds: own, now: listedAt });
  }

  /** Load the titles and outcomes of the rows that have not been on the screen, so that a search covers them. */
  async function readRows(listed: readonly ListedRun[], signal: AbortSignal): Promise<void> {
    const missing = listed.filter(({ run }) => !summaries.has(run));
    readingCount += 1;
    while (missing.length > 0 && !signal.aborted)
      await Promise.allSettled(missing.splice(0, SUMMARIES_AT_ONCE).map(({ run }) => loadSummary(run)));
    readingCount -= 1;
  }

  async function load(): Promise<void> {
    try {
      runs = await fetchRuns();
      listedAt = new Date();
    } catch (error) {
      problem = errorText(error);
    }
  }

  async function loadSummary(run: string): Promise<void> {
    let summary: RunSummary;
    do summary = await getJson(`${runPath(run)}/summary`);
    while (!summary.complete);
    const listed = [...(runs ?? []), ...search.runs].find((one) => one.run === run);
    if (listed?.origin_code !== 'challenge') return void summaries.set(run, summary);
    const attempt = await getJson<ChallengeAttempt>(`${runPath(run)}/challenge`).catch(() => undefined);
    summaries.set(run, { ...summary, score: attempt?.score });
  }

  function check(some: readonly ListedRun[], on: boolean): void {
    for (const { run } of some) checked[on ? 'add' : 'delete'](run);
  }

  function onKey(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || event.defaultPrevented || document.querySelector('dialog[open]') !== null)
      return;
    event.preventDefault();
    leavePage(app);
  }

  async function rename(run: string, typed: string): Promise<void> {
    problem = '';
    try {
      const { name = '' } = await renameRun(run, typed);
      requestPersistence();
      runs = runs?.map((one) => (one.run === run ? { ...one, name } : one)) ?? null;
      if (app.meta?.run === run) app.session.meta = app.timeline.meta = { ...app.meta, name };
    } catch (error) {
      problem = errorText(error);
    }
  }
</script>

<svelte:window onkeydown={onKey} />

<Frame current="runs" label={ui('runs')} notices={children}>
  <div class="page-head">
    <h2>{ui('runs')}</h2>
    {#if pair.length === 2}
      <button class="button" onclick={() => navigate(sideBySideLink(pair[0]!.run, pair[1]!.run))}>
        {compareText('two-runs')}
      </button>
    {/if}
    {#if selected.length > 0}
      <button class="button" onclick={() => (deleting = selected)}>
        {ui('runs-delete-count', { count: selected.length })}
      </button>
    {/if}
    <button class="button" disabled={!app.canCreate} onclick={() => dialogs.open('open-file')}>
      {ui('runs-open')}
    </button>
    <button class="button primary" disabled={!app.canCreate} onclick={() => dialogs.open('new-run')}>
      <Icon name="plus" />{ui('new-run')}
    </button>
  </div>
  <SearchFilters {search} bind:query hasResults={rows.length > 0} onfilter={(chosen) => (filters = chosen)} />
  {#if problem}
    <p class="problem" role="alert" {@attach (alert) => alert.scrollIntoView({ block: 'nearest' })}>
      {problem}
    </p>
  {/if}
  {#if runs === null}
    {#if problem === ''}<p>{ui('runs-loading')}</p>{/if}
  {:else if rows.length === 0 && !isSearching}
    <p>{ui('runs-none')}</p>
  {:else if rows.length === 0}
    <p role="status">
      {search.problem ||
        (isBusy ? ui('searching-record') : `${ui('runs-no-match')} ${ui('runs-search-hint')}`)}
    </p>
  {:else}
    <div class="card">
      <table>
        <thead>
          <tr>
            <th scope="col">
              <input
                type="checkbox"
                aria-label={ui('runs-select-all')}
                disabled={deletable.length === 0}
                bind:checked={
                  () => selected.length > 0 && selected.length === deletable.length,
                  (on) => check(deletable, on)
                }
              />{ui('runs-run')}
            </th>
            <th scope="col" style:width="25%">{ui('runs-leaders-head')}</th>
            <th scope="col" style:width="17%">{ui('runs-outcome')}</th>
            <th scope="col" style:width="14%">{ui('began')}</th>
            <td style:width="4.5em"></td>
          </tr>
        </thead>
        <tbody>
          {#each rows.slice(0, shownRows) as { meta, depth } (meta.run)}
            <RunRow
              {meta}
              {depth}
              now={listedAt}
              summary={summaries.get(meta.run)}
              hasParent={runs.some(({ run }) => run === meta.parent)}
              controls={controls(meta)}
              isOnlyResult={isSearching && rows.length === 1}
              bind:checked={() => checked.has(meta.run), (on) => check([meta], on)}
              onvisible={() => loadSummary(meta.run)}
              onrename={(name) => rename(meta.run, name)}
              ondelete={() => (deleting = [meta])}
            >
              {#each folds.filter(({ source }) => source === meta.run) as { key, kind, count } (key)}
                <span class="fold">
                  · <button
                    class="link"
                    aria-expanded={unfolded.has(key)}
                    onclick={() => unfolded.delete(key) || unfolded.add(key)}
                  >
                    {ui(`runs-fold-${kind}`, { count })}
                  </button>
                </span>
              {/each}
            </RunRow>
          {/each}
        </tbody>
      </table>
    </div>
    {#if isBusy || search.problem}<p role="status">{search.problem || ui('searching-record')}</p>{/if}
    {#if rows.length > shownRows}
      <p>
        <button class="button" onclick={() => (shownRows += PAGE_ROWS)}>
          {ui('runs-more', { count: rows.length - shownRows })}
        </button>
      </p>
    {/if}
  {/if}
  {#if teachingCount > 0 || showTeaching}
    <label>
      <input type="checkbox" bind:checked={showTeaching} />{ui('runs-show-teaching', {
        count: teachingCount,
      })}
    </label>
  {/if}
  {#if app.canCreate}
    <footer>
      <button class="button quiet" onclick={() => (showLinks = true)}>{compareText('links')}</button>
    </footer>
  {/if}
  {#if showLinks}<StoredLinks onclose={() => ((showLinks = false), void load())} />{/if}
  {#if deleting.length > 0}<DeleteRuns
      runs={deleting}
      {nameOf}
      onclose={() => ((deleting = []), void load())}
    />{/if}
</Frame>

<style>
  p,
  footer,
  .card {
    margin-top: var(--s-4);
  }
  table {
    width: 100%;
    border-collapse: collapse;
    table-layout: fixed;
    text-align: left;
  }
  th,
  label {
    padding: var(--s-2) var(--s-4);
    color: var(--ink-3);
    font-size: var(--t-12);
    font-weight: 500;
  }
  label,
  .fold {
    display: inline-block;
    margin-right: 0.3em;
  }
  .link {
    min-height: 24px;
  }
  input {
    margin-right: var(--s-3);
    vertical-align: -2px;
  }
  @media (max-width: 800px) {
    thead tr > :not(:first-child) {
      display: none;
    }
  }
</style>

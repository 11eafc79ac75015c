<!--
@component
The page at /runs, which lists the recorded runs with the viewer's own first. Each has a summary, and can be opened, deleted or verified against its seed and commands, and new runs can be created.
-->
<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { SvelteMap, SvelteSet } from 'svelte/reactivity';
  import type { ListedRun, RunSummary } from '../../contract/rest.gen';
  import { demoIdOf } from '../../demos/talk';
  import { speaker } from '../../lessons/speaker.svelte';
  import { displayName } from '../../model/run_name';
  import { sideBySideLink, storeUrlOption, urlOptions } from '../../page/address';
  import { compareText } from '../../page/repeat';
  import { startRun as beginRun, scenarioWithProtocol, paramsOf, type NewRunRequest } from '../../page/new_run';
  import { isOwnRun, isTeachingRun, splitByOwner } from '../../page/own_runs';
  import { leaveIfNavigated, leavePage } from '../../page/pages';
  import { FormSubmission } from '../../page/submission.svelte';
  import { downloadLink } from '../../page/download';
  import { dialogs } from '../../page/dialogs.svelte';
  import { useApp } from '../../page/app.svelte';
  import Icon from '../../widgets/Icon.svelte';
  import Protocol from '../../widgets/Protocol.svelte';
  import Navigation from '../header/Navigation.svelte';
  import LeaderStrip from './LeaderStrip.svelte';
  import ReplayWarnings from './ReplayWarnings.svelte';
  import SaveRun from './SaveRun.svelte';
  import { ui } from '../../i18n';
  import { isDatabase, readFileText } from '../../wire/files';
  import { requestPersistence } from '../../wire/progress_store';
  import { errorText } from '../../wire/request_error';
  import { exportLink, fetchExports, fetchRuns, fetchScenarios, getJson, kindOf, renameRun, runPath, verifyRun, type ScenarioRow } from '../../wire/rest';
  import { decodeRunLink } from '../../wire/run_link';
  import { asTree, byPurpose, runRow, verifiedText, withAncestorsFirst, withTitleMatches } from './scene';
  import { navigate, pageUrl, runUrl } from '../../wire/root';
  import DeleteRuns from './DeleteRuns.svelte';
  import { RunSearch } from './run_search.svelte';
  import SearchFilters from './SearchFilters.svelte';
  import SummaryLines from './SummaryLines.svelte';

  interface Props {
    /** The page's notices. */
    children?: Snippet;
  }

  interface Result {
    text: string;
    good: boolean | null;
  }

  let { children }: Props = $props();
  const app = useApp();

  let runs = $state.raw<readonly ListedRun[] | null>(null);
  let scenarios = $state.raw<readonly ScenarioRow[]>([]);
  let query = $state(urlOptions('q', 1)[0] ?? '');
  let showTeaching = $state(false);
  const search = new RunSearch();
  let filters = $state.raw<readonly string[]>([]);
  let searchField: HTMLInputElement;
  const found = $derived(filters.length > 0 ? search.runs : withTitleMatches(search.runs, runs ?? [], query));
  const teachingCount = $derived(found.filter(isTeachingRun).length);
  const matching = $derived(showTeaching ? found : found.filter((run) => !isTeachingRun(run)));
  const rows = $derived.by(() => {
    const [own, others] = splitByOwner(matching, app.access);
    // Without a class, a branch stays under its parent, whoever created that.
    return app.isStudent ? [...asTree(own), ...asTree(others)] : asTree(withAncestorsFirst(matching, own));
  });
  const controls = (run: ListedRun): boolean => app.operator || (app.isStudent && isOwnRun(run, app.access));
  /** A self-contained link, possibly from another server. */
  let link = $state('');
  let problem = $state('');
  const submission = new FormSubmission(app, () => leaveIfNavigated(app));
  let scenario = $state('classroom');
  let protocol = $state('');
  let seed = $state(42);
  const chosen = $derived(scenarios.find((one) => one.name === scenario));
  let files = $state.raw<FileList>();
  const results = new SvelteMap<string, Result>();
  /** The run whose download options are shown. */
  let saving = $state('');
  /** The run whose replay warnings are shown. */
  let warningsShownFor = $state('');
  /** The run being renamed. */
  let renaming = $state('');
  let exports = $state.raw<readonly [string, readonly string[]][]>([]);

  const PAGE_ROWS = 100;
  let shownRows = $state(PAGE_ROWS);
  const summaries = new SvelteMap<string, RunSummary>();
  /** The summaries that the user opened or closed. A search's only result opens automatically. */
  const toggled = new SvelteMap<string, boolean>();
  const checked = new SvelteSet<string>();
  const deletable = $derived(matching.filter(controls));
  const selected = $derived(deletable.filter(({ run }) => checked.has(run)));
  /** The ticked runs, oldest first. */
  const pair = $derived((runs ?? []).filter(({ run }) => checked.has(run)).reverse());
  let deleting = $state.raw<readonly ListedRun[]>([]);

  onMount(() => void load());
  $effect(() => {
    // Search again after a run was renamed or deleted.
    if (runs !== null) void search.start(query, filters);
    return () => search.stop();
  });

  async function loadSummary(run: string): Promise<void> {
    let summary: RunSummary;
    do summary = await getJson(`${runPath(run)}/summary`);
    while (!summary.complete);
    summaries.set(run, summary);
  }

  function replaceQuery(text: string): void {
    query = text;
    storeUrlOption('q', text, '');
    searchField.focus();
  }

  function check(some: readonly ListedRun[], on: boolean): void {
    for (const { run } of some) checked[on ? 'add' : 'delete'](run);
  }

  function onKey(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || event.defaultPrevented || document.querySelector('dialog[open]') !== null) return;
    event.preventDefault();
    leavePage(app);
  }

  async function load(): Promise<void> {
    try {
      [runs, scenarios] = await Promise.all([fetchRuns(), fetchScenarios()]);
    } catch (error) {
      problem = errorText(error);
    }
  }

  function open(event: MouseEvent, run: string, seq?: number): void {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    void app.navigate({ run, at: seq === undefined ? undefined : { seq }, search: '', history: 'push', lesson: null, reload: true });
    leaveIfNavigated(app);
  }

  function present(event: MouseEvent, run: string): void {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    void speaker.present(app, demoIdOf(run));
  }

  async function save(run: string): Promise<void> {
    saving = saving === run ? '' : run;
    try {
      if (exports.length === 0) exports = byPurpose(await fetchExports());
    } catch (error) {
      problem = errorText(error);
    }
  }

  async function rename(run: string, name: string): Promise<void> {
    renaming = '';
    if (runs?.find((one) => one.run === run)?.name === name.trim()) return;
    try {
      const renamed = await renameRun(run, name);
      requestPersistence();
      runs = runs?.map((one) => (one.run === run ? { ...one, name: renamed.name ?? '' } : one)) ?? null;
    } catch (error) {
      problem = errorText(error);
    }
  }

  function onRenameKey(event: KeyboardEvent & { currentTarget: HTMLInputElement }): void {
    if (event.key !== 'Enter' && event.key !== 'Escape') return;
    event.preventDefault();
    if (event.key === 'Escape') event.currentTarget.value = runs?.find(({ run }) => run === renaming)?.name ?? '';
    event.currentTarget.blur();
  }

  async function verify(run: string): Promise<void> {
    results.set(run, { text: ui('verifying'), good: null });
    try {
      const result = await verifyRun(run);
      results.set(run, { text: verifiedText(result), good: result.identical });
    } catch (error) {
      results.set(run, { text: errorText(error), good: false });
    }
  }

  async function paramsIn(file: File): Promise<NewRunRequest> {
    if (await isDatabase(file)) return { file };
    const text = await readFileText(file);
    return paramsOf(await kindOf(text), text) ?? { scenario_yaml: text };
  }

  async function paramsInLink(): Promise<NewRunRequest> {
    const file = await decodeRunLink(link.trim().replace(/^[^#]*/, ''));
    if (file === undefined) throw new Error(ui('runs-link-invalid'));
    return { file };
  }

  function createRun(event: SubmitEvent): void {
    event.preventDefault();
    void submission.run(async () => {
      if (link.trim() !== '') return void (await beginRun(app, await paramsInLink()));
      const file = files?.[0];
      await beginRun(app, { ...(file === undefined ? { scenario: scenarioWithProtocol(chosen, scenario, protocol) } : await paramsIn(file)), seed });
    });
  }
</script>

<svelte:window onkeydown={onKey} />

<div class="page">
  <Navigation current="runs"><!-- No run is shown, so there are no controls for one. --><span></span></Navigation>
  <main class="in" aria-labelledby="runs-title" data-own-keys>
    <div class="head">
      <h2 id="runs-title">{ui('runs')}</h2>
      {#if pair.length === 2}<button class="button small" onclick={() => navigate(sideBySideLink(pair[0]!.run, pair[1]!.run))}>{compareText('two-runs')}</button>{/if}
      {#if selected.length > 0}<button class="button small" onclick={() => (deleting = selected)}>{ui('runs-delete-count', { count: selected.length })}</button>{/if}
      <label class="filter"><input type="checkbox" bind:checked={showTeaching} />{ui('runs-show-teaching', { count: teachingCount })}</label>
      <input type="search" maxlength="200" aria-label={ui('runs-search')} placeholder={ui('runs-search-example')} bind:this={searchField} bind:value={query} oninput={({ currentTarget }) => storeUrlOption('q', currentTarget.value, '')} />
    </div>
    <SearchFilters {search} onfilter={(chosen) => (filters = chosen)} onquery={replaceQuery} />
    {#if problem + submission.problem !== ''}<p class="problem" role="alert">{submission.problem || problem} {#if submission.retry}<button class="button small" onclick={submission.retry} {@attach (button) => button.focus()}>{ui('retry')}</button>{/if}</p>{/if}
    {#if runs === null}
      {#if problem === ''}<p class="quiet">{ui('runs-loading')}</p>{/if}
    {:else if runs.length === 0}
      <p class="quiet">{ui('runs-none')}</p>
    {:else if matching.length === 0}
      <p class="quiet" role="status">{search.problem || (search.busy ? ui('searching-record') : `${ui('runs-no-match')} ${ui('runs-search-hint')}`)}</p>
    {:else}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <div class="wide" tabindex="0" role="group" aria-label={ui('runs')}>
        <table>
          <thead>
            <tr><th scope="col">{#if deletable.length > 0}<input type="checkbox" class="select" aria-label={ui('runs-select-all')} bind:checked={() => selected.length === deletable.length, (on) => check(deletable, on)} />{/if}{ui('run')}</th><th scope="col">{ui('runs-leaders-head')} <span class="key"></span> {ui('runs-outage-key')}</th><th scope="col">{ui('run-scenario')}</th><th scope="col" class="r">{ui('run-seed')}</th><th scope="col" class="r">{ui('lasted')}</th><th scope="col" class="r">{ui('entries')}</th><th scope="col">{ui('state')}</th><th scope="col">{ui('began')}</th><th scope="col"><span class="sr">{ui('verify')}</span></th></tr>
          </thead>
          <tbody>
            {#each rows.slice(0, shownRows) as { meta, depth } (meta.run)}
              {@const row = runRow(meta)}
              {@const result = results.get(row.run)}
              {@const summary = summaries.get(row.run)}
              {@const expanded = toggled.get(row.run) ?? ((query !== '' || filters.length > 0) && rows.length === 1)}
              <tr class:here={row.run === app.meta?.run}>
                <th scope="row" style:--in="{16 * Math.min(depth, 6)}px"><input type="checkbox" class="select" aria-label={ui('runs-select', { run: displayName(meta) })} bind:checked={() => checked.has(row.run), (on) => check([meta], on)} />{#if depth > 0}<span class="sr">{ui('branched-from-above')}</span><i aria-hidden="true">└</i> {/if}{#if meta.is_talk}<span class="talk">{ui('talk-label')}</span>
                    <a href={pageUrl(`/?view=present&demo=run.${row.run}`)} onclick={(event) => present(event, row.run)}>{displayName(meta)}</a>
                  {:else}<a href={runUrl(row.run)} onclick={(event) => open(event, row.run)}>{displayName(meta)}</a>{/if}
                  {#if renaming === row.run}<input value={row.name} maxlength="100" aria-label={ui('run-name')} {@attach (field) => field.focus()} onblur={(event) => rename(row.run, event.currentTarget.value)} onkeydown={onRenameKey} />
                  {:else if controls(meta) && !meta.is_talk}<button class="link" aria-label={ui('run-rename-of', { run: displayName(meta) })} onclick={() => (renaming = row.run)}>{ui('run-rename')}</button>{/if}<small>{row.run}{#if isOwnRun(meta, app.access)}{' · '}{ui('owner-you')}{:else if app.isStudent && !meta.owner}{' · '}{ui('owner-lecturer')}{/if}</small></th>
                <td class="leaders"><LeaderStrip run={row.run} onvisible={() => loadSummary(row.run)} />
                  <div class="headline">{#if summary}<button class="link" title={ui('runs-summary')} aria-expanded={expanded} onclick={() => toggled.set(row.run, !expanded)}>{summary.headline}</button>{/if}</div></td>
                <td class="what">{row.scenario}{#if row.origin !== ''}<small>{row.origin}{#if runs.some(({ run }) => run === meta.parent)}{' · '}<a href={sideBySideLink(meta.parent, row.run)}>{ui('side-by-side-title')}</a>{/if}</small>{/if}
                  {#if meta.replay_warnings}<small><button class="link" aria-expanded={warningsShownFor === row.run} onclick={() => (warningsShownFor = warningsShownFor === row.run ? '' : row.run)}>{ui('replay-warnings', { count: meta.replay_warnings })}</button></small>{/if}</td><td class="r" data-of={ui('run-seed')}>{row.seed}</td><td class="r" data-of={ui('lasted')}>{row.duration}</td><td class="r" data-of={ui('entries')}>{row.entries}</td><td>{row.state}</td><td>{row.createdAt}</td>
                <td class="v"><button class="button small" disabled={(app.isStudent && !controls(meta)) || (result?.good === null && result !== undefined)} onclick={() => verify(row.run)}>{ui('verify')}</button>
                  <button class="button small" aria-expanded={saving === row.run} onclick={() => save(row.run)}>{ui('save-as')}</button>
                  {#if controls(meta)}<button class="button small" onclick={() => (deleting = [meta])}>{ui('runs-delete')}</button>{/if}
                  <span role="status" class:bad={result?.good === false}>{#if result?.good === true}<Icon name="check" size={13} /> {/if}{result?.text ?? ''}</span></td>
              </tr>
              {#if summary && expanded}<tr><td colspan="9" class="files"><SummaryLines run={row.run} {summary} onopen={open} /></td></tr>{/if}
              {#if warningsShownFor === row.run}<tr><td colspan="9" class="files"><div class="warnings"><ReplayWarnings run={row.run} /></div></td></tr>{/if}
              {#if saving === row.run}
                <tr><td colspan="9" class="files"><dl>
                  <dt>{ui('save-synod')}</dt><dd><SaveRun run={row.run} driver={controls(meta)} /></dd>
                  {#each exports as [about, files] (about)}
                    <dt>{about}</dt><dd>{#each files as file (file)}<a {...downloadLink(app, exportLink(row.run, file))}>{file}</a>{/each}</dd>
                  {/each}
                </dl></td></tr>
              {/if}
            {/each}
          </tbody>
        </table>
      </div>
      {#if search.busy || search.problem}<p class="quiet" role="status">{search.problem || ui('searching-record')}</p>{/if}
      {#if rows.length > shownRows}<p><button class="button" onclick={() => (shownRows += PAGE_ROWS)}>{ui('runs-more', { count: rows.length - shownRows })}</button></p>{/if}
    {/if}
    {#if deleting.length > 0}<DeleteRuns runs={deleting} onclose={() => ((deleting = []), void load())} />{/if}
    <form onsubmit={createRun}>
      <h2>{ui('new-run')}</h2>
      <label>{ui('scenario')}<select bind:value={scenario} disabled={(files?.length ?? 0) > 0}>{#each scenarios as one (one.name)}<option value={one.name}>{one.name}</option>{/each}</select></label>
      {#if (files?.length ?? 0) === 0}<Protocol protocols={chosen?.protocols ?? []} bind:selected={protocol} />{/if}
      <label>{ui('scenario-file')}<input type="file" accept=".synod,.yaml,.yml,.json,.txt,.gz,.zip,.sqlite,.db" bind:files /></label>
      <label>{ui('runs-link')}<input type="text" autocomplete="off" bind:value={link} /></label>
      <label>{ui('seed')}<input type="number" min="0" max="9007199254740991" required bind:value={seed} /></label>
      <button class="button" disabled={!app.canCreate || submission.busy}>{ui('begin')}</button>
      <p class="quiet" role="status">{chosen?.about ?? ''}</p>
      <p class="quiet">{ui('cluster-from')}</p>
      <p class="quiet">{ui('new-run-trace')} <button type="button" class="link" disabled={!app.canCreate} onclick={() => dialogs.open('submit', 'trace')}>{ui('new-run-trace-do')}</button></p>
    </form>
  </main>
  <div class="notices">{@render children?.()}</div>
</div>

<style>
  .page { min-height: 100dvh; background: var(--surface); font-size: var(--t-14); }
  .notices { position: fixed; inset: auto 0 16px; }
  .in { max-width: calc(1600px * var(--zoom)); margin: 0 auto; padding: 20px; display: flex; flex-direction: column; gap: 16px; }
  .head { display: flex; flex-wrap: wrap; align-items: center; gap: 8px 16px; }
  .head > input { flex: 0 1 340px; }
  .head h2 { width: auto; margin-right: auto; font-size: var(--t-20); }
  .filter { flex-direction: row; align-items: center; gap: 6px; min-height: var(--hit); font-size: inherit; }
  .leaders { width: 21%; }
  .headline, .headline button { min-height: 24px; font-size: var(--t-12); text-align: left; white-space: normal; }
  .select { width: 16px; height: 16px; margin: 0 10px 0 0; vertical-align: -3px; }
  .key { display: inline-block; width: 1.4em; height: .8em; margin-left: 1em; background: repeating-linear-gradient(135deg, var(--bad) 0 2px, var(--bad-soft) 2px 5px); }
  h2 { font-size: var(--t-14); width: 100%; }
  .wide { overflow-x: auto; background: var(--surface); border: 1px solid var(--line); border-radius: var(--r-3); }
  table { width: 100%; border-collapse: collapse; font-variant-numeric: tabular-nums; }
  th, td { text-align: left; padding: 8px 10px; white-space: nowrap; }
  thead th { color: var(--ink-3); font-weight: 500; font-size: var(--t-12); border-bottom: 1px solid var(--line); }
  tbody tr + tr > * { border-top: 1px solid var(--line); }
  tbody th { min-width: 240px; font-weight: 600; white-space: normal; overflow-wrap: anywhere; padding-left: calc(12px + var(--in)); }
  tbody th .link { margin-left: 6px; font-weight: 400; }
  tbody th small { display: block; font: 400 var(--t-12) var(--font-data); color: var(--ink-3); }
  /* Stays visible when the table scrolls horizontally. */
  dl { position: sticky; left: 12px; width: fit-content; max-width: calc(100vw - 76px); display: grid; grid-template-columns: minmax(0, max-content) auto; gap: 4px 16px; white-space: normal; }
  .warnings { position: sticky; left: 12px; max-width: calc(100vw - 76px); }
  dd > a { display: inline-block; margin-right: 12px; }
  .what { white-space: normal; min-width: 90px; }
  .what small { display: block; color: var(--ink-3); font-size: var(--t-12); }
  .here { background: var(--surface-2); }
  .r { text-align: right; }
  .v { white-space: normal; min-width: 244px; }
  .v span { margin-left: 8px; color: var(--ink-2); font-size: var(--t-12); }
  .v .bad, .problem { color: var(--bad); }
  form { display: flex; flex-wrap: wrap; gap: 12px; align-items: end; }
  label { display: flex; flex-direction: column; gap: 4px; color: var(--ink-2); font-size: var(--t-12); }
  select, input:is([type='number'], [type='search'], [type='text']) { height: 32px; background: var(--surface); border: 1px solid var(--line-strong); border-radius: var(--r-1); padding: 0 8px; min-width: 140px; }
  .quiet { color: var(--ink-3); width: 100%; overflow-wrap: anywhere; }
  /* On phones, each run is a card with labelled values. */
  @media (max-width: 700px) {
    .in { padding: 16px 12px; }
    table, tbody { display: block; }
    thead { display: none; }
    tbody tr { display: flex; flex-wrap: wrap; gap: 4px 12px; padding: 10px 12px; }
    tbody tr + tr { border-top: 1px solid var(--line); }
    tbody tr + tr > * { border: 0; }
    tbody :is(th, td) { padding: 0; white-space: normal; overflow-wrap: anywhere; }
    tbody th, .leaders, .what, .v, .files { flex: 1 0 100%; min-width: 0; }
    tbody th { padding-left: var(--in); }
    [data-of]::before { content: attr(data-of) ' '; color: var(--ink-3); font-size: var(--t-12); }
    dl { max-width: 100%; grid-template-columns: minmax(0, 1fr) minmax(0, 1fr); }
  }
  .link { text-decoration: underline; text-decoration-color: var(--line-strong); text-underline-offset: 2px; color: var(--ink); }
  .talk { padding: 1px 6px; border-radius: var(--r-2); background: var(--accent); color: var(--on-accent); font-size: var(--t-12); }
</style>

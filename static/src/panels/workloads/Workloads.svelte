<!--
@component
Lists Deployments, StatefulSets, DaemonSets, ReplicaSets, Jobs and other workloads, with their desired, ready and up-to-date counts and
their Events, followed by the pods that belong to none.
-->
<script lang="ts">
  import { SvelteSet } from 'svelte/reactivity';
  import { dialogs } from '../../page/dialogs.svelte';
  import { useApp } from '../../page/app.svelte';
  import Icon from '../../widgets/Icon.svelte';
  import { ui } from '../../i18n';
  import { Throttle, RowCache } from '../../model/throttle.svelte';
  import { storedObjects } from '../../model/stored_objects';
  import { limitsOf } from '../../model/limits';
  import Detail from './Detail.svelte';
  import PodList from './PodList.svelte';
  import { tasksScene, type JobRow } from './jobs';
  import { currentLoad } from '../../model/shared.svelte';
  import StoredObjects from './StoredObjects.svelte';
  import Limits from './Limits.svelte';
  import EventTable from '../../widgets/EventTable.svelte';
  import { podsOfWorkload, findEvents, workloadEvents, screenReaderText, workloads, type Workload } from '../../model/workloads';

  const ROWS_MAX = 200;
  const EVENTS_MAX = 15;
  const ALL_MAX = 100;
  const OBJECTS_MAX = 300;

  const app = useApp();
  const throttle = new Throttle(app, 250);
  const rowCache = new RowCache<Workload>();
  const toggled = new SvelteSet<string>();
  const tasks = $derived((void throttle.stamp, tasksScene(app.timeline.state)));
  /** A Job's status lags behind its pods, so its summary comes from the pods, and ends with its result. */
  const all = $derived.by(() => {
    const jobs = new Map(tasks.jobs.map((job) => [job.id, job.summary]));
    return workloads(app.timeline.state).map((row) => (row.kind === 'Job' ? { ...row, summary: jobs.get(`${row.namespace}/${row.name}`) || row.summary } : row));
  });
  /** Pods without a listed owner, such as a trace's, grouped by name. */
  const families = $derived(tasks.jobs.filter((job) => job.kind !== 'Job' && !all.some(({ kind, name }) => kind === job.kind && name === job.name)));
  const podsIn = (family: JobRow) => tasks.pods.filter((pod) => tasks.belongs(pod, family));
  const counts = $derived(ui('tasks-count', { running: currentLoad(app).tasks, waiting: tasks.waiting, unrecorded: tasks.unrecorded || '', unheard: tasks.unreported || '' }));
  const rows = $derived(rowCache.reuse(all.slice(0, ROWS_MAX), (row) => row.id));
  /** Return whether a row is expanded. A single workload is expanded by default. */
  const isExpanded = (row: Workload): boolean => toggled.has(row.id) !== (all.length === 1);
  const detailsOf = $derived((row: Workload) => {
    void throttle.stamp;
    const pods = podsOfWorkload(app.timeline.state, row);
    return { pods, events: workloadEvents(app.timeline.state, row, pods, EVENTS_MAX) };
  });
  /** Whether to list all of the cluster's Events. */
  let showEvents = $state(false);
  const events = $derived((void throttle.stamp, showEvents ? findEvents(app.timeline.state, () => true, ALL_MAX) : []));
  const eventCount = $derived((void throttle.stamp, app.timeline.state.kind('Event').size));

  const limits = $derived((void throttle.stamp, limitsOf(app.timeline.state)));

  /** Whether to list ConfigMaps, roles and other stored-only objects. */
  let showObjects = $state(false);
  const objects = $derived((void throttle.stamp, storedObjects(app.timeline.state)));

  function toggle(id: string): void {
    if (!toggled.delete(id)) toggled.add(id);
  }
</script>

{#snippet line(row: Pick<Workload, 'id' | 'name' | 'ready' | 'desired' | 'summary'> & Partial<Omit<Workload, 'kind'>>, kind: string, open: boolean, label?: string)}
  <button class="row" aria-expanded={open} title={label} data-workload={row.name} onclick={() => toggle(row.id)}>
    <span class="turn" class:down={open}><Icon name="chevron" size={10} /></span>
    <span class="kind" title={kind}>{kind}</span>
    <span class="name" title={row.name}>{#if row.namespace && row.namespace !== 'default'}{row.namespace}/{/if}{row.name}</span>
    <span class="bar" aria-hidden="true"><i style:width="{row.desired === 0 ? 0 : Math.min(100, (row.ready / row.desired) * 100)}%"></i></span>
    <span class="m">{row.ready}/{row.desired}</span>
    <span class="up">{#if row.updated !== undefined}{ui('workload-updated', { count: row.updated })}{/if}</span>
    <span class="says" class:wide={row.updated === undefined} title={row.summary} class:bad={row.settled === false && row.summary.includes(':')}>{row.summary}</span>
  </button>
{/snippet}

<div class="ph"><h2>{ui('view-workloads')}</h2>
  <button class="btn" disabled={!app.canAct} onclick={() => dialogs.open('submit', 'manifest')}>{ui('workload-apply')}</button></div>
{#if rows.length === 0 && tasks.pods.length === 0 && !showEvents && objects.length === 0 && limits.length === 0}
  <div class="blank"><p>{ui('workload-none')}</p>{#if app.disabledReason !== ''}<p class="rest">{app.disabledReason}</p>{/if}
    {#if eventCount > 0}<button class="link" onclick={() => (showEvents = true)}>{ui('events-all', { count: eventCount })}</button>{/if}</div>
{:else}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="scroll" tabindex="0" role="group" aria-label={ui('workloads')}>
    <p class="counts">{counts}</p>
    <ul>
      {#each rows as row (row.id)}
        {@const open = isExpanded(row)}
        <li class:open>
          {@render line(row, row.kind, open, screenReaderText(row))}
          {#if open}{@const { pods, events } = detailsOf(row)}<Detail workload={row} {pods} {events} />{/if}
        </li>
      {/each}
      {#each families as family (family.id)}
        <li>
          {@render line({ id: family.id, name: family.name, ready: family.succeeded, desired: family.completions, summary: family.summary }, family.kind || 'Pod', toggled.has(family.id))}
          {#if toggled.has(family.id)}<PodList pods={podsIn(family)} />{/if}
        </li>
      {/each}
    </ul>
    {#if tasks.singles.length > 0}<p class="counts">{ui('single-pods')}</p><PodList pods={tasks.singles} />{/if}
    {#if limits.length > 0}<Limits {limits} />{/if}
    {#if objects.length > 0}
      <button class="row all" aria-expanded={showObjects} onclick={() => (showObjects = !showObjects)}><span class="turn" class:down={showObjects}><Icon name="chevron" size={10} /></span>{ui('objects-kept', { count: objects.length })}</button>
      {#if showObjects}<StoredObjects objects={objects.slice(0, OBJECTS_MAX)} caption={ui('objects-kept', { count: objects.length })} />{#if objects.length > OBJECTS_MAX}<p class="rest">{ui('workload-rest', { count: objects.length - OBJECTS_MAX })}</p>{/if}{/if}
    {/if}
    {#if eventCount > 0}
      <button class="row all" aria-expanded={showEvents} onclick={() => (showEvents = !showEvents)}><span class="turn" class:down={showEvents}><Icon name="chevron" size={10} /></span>{ui('events-all', { count: eventCount })}</button>
      {#if showEvents}<div class="events"><EventTable {events} caption={ui('events-all', { count: eventCount })} showObject />{#if eventCount > ALL_MAX}<p class="rest">{ui('events-rest', { count: eventCount - ALL_MAX })}</p>{/if}</div>{/if}
    {/if}
    {#if all.length > ROWS_MAX}<p class="rest">{ui('workload-rest', { count: all.length - ROWS_MAX })}</p>{/if}
  </div>
{/if}

<style>
  .ph h2 + .btn { margin-left: auto; }
  .ph .btn { flex: none; }
  .counts { padding: 4px 8px; color: var(--ink-3); }
  .up:has(+ .wide) { display: none; }
  .wide { grid-column: span 2; }
  .scroll { padding: 0 8px 40px; }
  li { border-bottom: 1px solid var(--line); }
  .row { display: grid; grid-template-columns: 12px 142px minmax(70px, 1.3fr) minmax(40px, 96px) 52px 74px minmax(90px, 1.2fr); gap: 8px; align-items: center; width: 100%; min-height: 30px; padding: 0 8px; text-align: left; border-radius: var(--r-1); }
  .row:hover { background: var(--surface-2); }
  .row:focus-visible { outline-offset: -2px; }
  .turn { display: flex; color: var(--ink-3); rotate: -90deg; }
  .turn.down { rotate: 0deg; }
  .kind { color: var(--ink-3); font-size: var(--t-12); overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
  .name { font-weight: 600; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
  .bar { height: 8px; background: var(--surface-3); border-radius: 2px; overflow: hidden; display: flex; }
  .bar i { background: var(--ink-2); }
  .m { text-align: right; font-weight: 600; }
  .up, .says { color: var(--ink-3); font-size: var(--t-12); overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
  .says.wide { white-space: normal; overflow-wrap: anywhere; }
  .bad { color: var(--bad); }
  .row.all { display: flex; color: var(--ink-2); }
  .events { padding: 2px 8px 12px 28px; }
  .link { color: var(--ink-3); text-decoration: underline; text-decoration-color: var(--line-strong); text-underline-offset: 2px; font-size: var(--t-12); }
  .rest { padding: 6px 16px; color: var(--ink-3); }
  .blank { flex: 1; display: grid; place-content: center; justify-items: center; gap: 8px; color: var(--ink-2); padding: 0 24px 24px; text-align: center; }
  .scroll { container-type: inline-size; }
  @container (max-width: 54em) { .row { grid-template-columns: 12px 84px minmax(60px, 1fr) 48px 52px 74px minmax(60px, .8fr); } }
  /* In a narrow panel, the kind is above the name and the status is below it. */
  @container (max-width: 38em) {
    .row:not(.all) { grid-template-columns: 12px minmax(0, 1fr) 56px 44px; gap: 0 8px; padding-block: 5px; }
    .turn { grid-area: 1 / 1 / 3 / 2; }
    .kind { grid-area: 1 / 2; }
    .up { grid-area: 1 / 3 / 2 / 5; text-align: right; }
    .name { grid-area: 2 / 2; white-space: normal; overflow-wrap: anywhere; }
    .bar { grid-area: 2 / 3; }
    .m { grid-area: 2 / 4; }
    .says { grid-area: 3 / 2 / 4 / 5; white-space: normal; overflow-wrap: anywhere; }
  }
  @media (forced-colors: active) { .bar i { background: CanvasText; } .bar { border: 1px solid CanvasText; } }
</style>

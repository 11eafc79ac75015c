<!--
@component
Jobs with their progress and pods, pending pods with their reasons, and the task count per node.
-->
<script lang="ts">
  import { SvelteSet } from 'svelte/reactivity';
  import { dialogs } from '../../page/dialogs.svelte';
  import { useApp } from '../../page/app.svelte';
  import { singleClick } from '../../page/single_click';
  import Icon from '../../widgets/Icon.svelte';
  import { countText, spanText, ui } from '../../i18n';
  import Term from '../../i18n/Term.svelte';
  import { Throttle, RowCache } from '../../model/throttle.svelte';
  import { nodesOf } from '../../model/state';
  import { formatMetric } from '../../model/balance';
  import { topK } from '../../model/top_k';
  import { explainPlacement } from '../../page/explained_pod.svelte';
  import FirstAdvice from '../why/FirstAdvice.svelte';
  import PodList from './PodList.svelte';
  import { currentLoad } from '../../model/shared.svelte';
  import { tasksScene, type JobRow } from './scene';

  const BOXES = 8;

  const app = useApp();
  const throttle = new Throttle(app, 150);
  const rowCache = new RowCache<JobRow>();
  const expanded = new SvelteSet<string>();

  const load = $derived(currentLoad(app));
  const scene = $derived.by(() => {
    void throttle.stamp;
    return tasksScene(app.timeline.state);
  });
  const hasCompute = $derived((void throttle.stamp, nodesOf(app.timeline.state, 'compute').length > 0));
  const jobs = $derived(rowCache.reuse(scene.jobs, (job) => job.id));
  const first = $derived(scene.pending[0]);
  /** Large clusters list only this many of the busiest nodes. A full list would be slow and not useful. */
  const LOADS = 24;
  const shownLoads = $derived(load.nodes.length <= LOADS ? load.nodes : topK(load.nodes, LOADS, (a, b) => b.tasks - a.tasks));
  const maxTasks = $derived(Math.max(4, ...load.nodes.map((node) => node.tasks)));

  function toggle(id: string): void {
    if (!expanded.delete(id)) expanded.add(id);
  }
</script>

<div class="ph">
  <h2>{ui('tasks-title')}{#if hasCompute}<small>{ui('tasks-count', { running: load.tasks, waiting: scene.waiting, unrecorded: scene.unrecorded || '', unheard: scene.unreported || '' })}</small>{/if}</h2>
  {#if hasCompute}<button class="btn" disabled={!app.canAct} onclick={() => dialogs.open('submit')}>{ui('submit-work')} <kbd>N</kbd></button>{/if}
</div>
{#if !hasCompute && scene.pods.length === 0}
  <div class="blank"><p>{ui('no-work-here')}</p></div>
{:else if jobs.length === 0 && scene.singles.length === 0}
  <div class="blank">
    <p>{ui('no-work')}</p>
    <button class="btn" disabled={!app.canAct} onclick={() => dialogs.open('submit')}>{ui('submit-work')} <kbd>N</kbd></button>
  </div>
{:else}
  <div class="in">
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="jobs" tabindex="0" role="group" aria-label={ui('jobs')}>
      {#each jobs as job (job.id)}
        <div class="job" class:failed={job.state === 'failed'}>
          <button class="jn" title={job.kind === '' ? job.name : `${job.kind} ${job.name}`} aria-expanded={expanded.has(job.id)} onclick={() => toggle(job.id)}><span class="turn" class:down={expanded.has(job.id)}><Icon name="chevron" size={10} /></span><span class="clip">{job.name}</span></button>
          <span class="pb" role="progressbar" aria-label={job.name} aria-valuemin="0" aria-valuenow={job.succeeded} aria-valuemax={job.completions}
            aria-valuetext={ui(job.serving ? 'serving-label' : 'job-label', { done: job.succeeded, all: job.completions, says: job.summary })}
            ><i class="d" style:width="{job.doneShare * 100}%"></i><i class="r" style:width="{job.runningShare * 100}%"></i></span>
          <span class="jd">{job.succeeded}/{job.completions}</span>
          <span class="jx">{job.summary}</span>
        </div>
        {#if expanded.has(job.id)}{#if job.kind === 'Job'}<button class="delete" disabled={!app.canAct} onclick={singleClick(() => app.send({ type: 'delete-job', name: job.name }))}>{ui('delete-job', { job: job.name })}</button>{/if}<PodList pods={scene.pods.filter((pod) => scene.belongs(pod, job))} />{/if}
      {/each}
      {#if scene.singles.length > 0}
        <div class="single">{ui('single-pods')}</div>
        <PodList pods={scene.singles} />
      {/if}
    </div>
    <div class="pending">
      {#if first === undefined}
        <p class="quiet">{load.tasks + scene.unrecorded + scene.unreported + scene.waiting === 0 ? ui('nothing-pending') : ui('all-placed', { starting: scene.waiting === 0 ? '' : scene.waiting })}</p>
      {:else}
        <h3><span class="badge">{ui('pod-pending')}</span> <button class="link strong" onclick={() => explainPlacement(app, first.id)}>{first.name}</button> <small>{ui('for-span', { span: spanText(app.nowUs - first.sinceUs) })}</small></h3>
        <!-- Show the advice before the problem, because only a few lines of this column are visible. -->
        <FirstAdvice pod={first.id} />
        {#if first.message !== ''}<p>{first.message}</p>{:else}<p class="quiet">{ui('not-tried')}</p>{/if}
        {#if scene.pending.length > 1}<p class="quiet">{ui('more-pending', { count: scene.pending.length - 1 })}</p>{/if}
      {/if}
    </div>
    <div class="pernode">
      <h3><Term code="tasks-over-nodes">{ui('tasks-per-node')}</Term>{#if load.imbalance !== undefined}<small>{formatMetric(load.imbalance)} · {formatMetric(load.jain)}</small>{/if}</h3>
      <ul>
        {#each shownLoads as one (one.node)}
          <li class={one.state} class:lit={app.hover === one.node} class:long={one.node.length > 9}>
            <button onclick={() => app.select('node', one.node)} onpointerenter={() => (app.hover = one.node)} onpointerleave={() => (app.hover = null)}>{one.node}</button>
            {#if maxTasks <= BOXES}
              <span class="slots" aria-hidden="true">{#each { length: maxTasks } as _, at (at)}<i class:on={at < one.tasks}></i>{/each}</span>
            {:else}
              <span class="bar" aria-hidden="true"><i style:width="{(one.tasks / maxTasks) * 100}%"></i></span>
            {/if}
            <em>{one.tasks}</em>{#if one.state !== 'up'}<small>{ui(`load-${one.state}`)}</small>{/if}
          </li>
        {/each}
        {#if shownLoads.length < load.nodes.length}<li class="rest">{ui('load-rest', { count: countText(load.nodes.length - shownLoads.length) })}</li>{/if}
      </ul>
    </div>
  </div>
{/if}

<style>
  /* Long counts wrap, so that they never push the button out. */
  .ph h2 { line-height: 1.2; white-space: normal; }
  .ph .btn { flex: none; }
  .in { contain: content; flex: 1; min-height: 0; overflow: auto; scrollbar-width: thin; scrollbar-color: var(--line-strong) transparent; }
  .in > * { padding: var(--s-1) var(--s-4) var(--s-2); }
  .in > * + * { border-top: 1px solid var(--line); }
  .jobs:focus-visible { outline-offset: -2px; }
  .job { display: grid; grid-template-columns: minmax(0, 3fr) minmax(40px, 2fr) auto; align-items: center; min-height: calc(26px * var(--zoom)); gap: 0 8px; }
  .jn { font-weight: 600; text-align: left; display: flex; gap: 4px; align-items: center; line-height: 15px; min-width: 0; }
  .clip { display: -webkit-box; -webkit-line-clamp: 2; line-clamp: 2; -webkit-box-orient: vertical; overflow: hidden; overflow-wrap: break-word; }
  .jn:hover { color: var(--ink-2); }
  .turn { display: flex; color: var(--ink-3); rotate: -90deg; transition: rotate var(--d-quick) var(--ease-out); }
  .turn.down { rotate: 0deg; }
  .jd { font: 500 var(--t-12) var(--font-data); text-align: right; }
  .jx { grid-column: 1 / -1; margin: 0 0 4px 14px; color: var(--ink-3); font-size: var(--t-12); line-height: 15px; }
  .failed .jx { grid-column: 1 / -1; margin: 0 0 4px 14px; color: var(--bad); }
  .pb { height: 8px; border-radius: 2px; background: var(--surface-3); display: flex; overflow: hidden; }
  .d { background: var(--ink-2); transition: width var(--d-quick) var(--ease-out); }
  .r { background: repeating-linear-gradient(135deg, var(--ink-2) 0 2px, transparent 2px 5px); }
  .delete { display: block; margin-left: 14px; font-size: var(--t-12); color: var(--ink-3); text-decoration: underline; text-decoration-color: var(--line-strong); text-underline-offset: 2px; }
  .delete:hover:not(:disabled) { color: var(--ink); }
  .single { color: var(--ink-3); font-size: var(--t-12); padding-top: 4px; }
  h3 { font-size: var(--t-12); line-height: 20px; margin-bottom: 2px; }
  h3 small { color: var(--ink-3); font-weight: 400; margin-left: 6px; white-space: nowrap; }
  .pending p { font-size: var(--t-12); line-height: 17px; color: var(--ink-2); margin-bottom: 4px; overflow-wrap: anywhere; }
  .pending .quiet { color: var(--ink-3); }
  .badge { font-weight: 600; border: 1.5px dashed var(--line-strong); border-radius: 3px; padding: 0 5px; color: var(--ink-2); }
  .strong { font-weight: 600; text-align: left; overflow-wrap: anywhere; }
  .link:hover { text-decoration: underline; }
  .pernode h3 { color: var(--ink-3); font-weight: 500; white-space: nowrap; }
  .pernode li { display: flex; flex-wrap: wrap; align-items: center; gap: 0 5px; min-height: calc(15px * var(--zoom)); font-size: var(--t-12); line-height: 15px; white-space: nowrap; }
  .pernode li button { min-width: 22px; flex: none; font-weight: 600; text-align: left; border-radius: 2px; }
  /* A long name gets its own line and can wrap. */
  .pernode .long { padding-bottom: 3px; }
  .pernode .long button { flex: 0 0 100%; white-space: normal; overflow-wrap: anywhere; }
  .pernode li button:hover, .lit button { background: var(--surface-3); }
  .rest { color: var(--ink-3); }
  .pernode em { font-style: normal; color: var(--ink-3); font-family: var(--font-data); }
  .pernode li small { color: var(--bad); font-size: 11px; }
  .pernode .cordoned small { color: var(--ink-3); }
  .slots { display: flex; gap: 2px; }
  .slots i { width: 12px; height: 8px; border-radius: 1px; background: var(--surface-3); }
  .slots i.on, .bar i { background: var(--ink-2); }
  .bar { flex: 1; height: 8px; background: var(--surface-3); border-radius: 1px; display: flex; min-width: 30px; }
  :is(.cut, .down, .paused) :is(.slots i.on, .bar i) { background: repeating-linear-gradient(135deg, var(--bad) 0 2px, transparent 2px 4px); }
  .blank { flex: 1; display: grid; place-content: center; justify-items: center; gap: 8px; color: var(--ink-2); padding-bottom: 24px; }
  @media (forced-colors: active) { .d, .slots i.on, .bar i { background: CanvasText; } .pb, .slots i { border: 1px solid CanvasText; } }
</style>

<!--
@component
What a Service's users get: where the balancer sends their requests, how many fail and why, and how long they take. If `brief`, it is
one line, which opens the rest.
-->
<script lang="ts">
  import { following } from '../../follow/following.svelte';
  import { firstNames, spanText, ui } from '../../i18n';
  import { assumptionsOf, outcomeText, serviceText, type Service } from '../../model/services';
  import { taskName } from '../../model/task_names';
  import { useApp } from '../../page/app.svelte';
  import ContextMenu from '../../widgets/ContextMenu.svelte';
  import { objectOf } from '../../model/workloads';
  import { deleteItems } from './menus';
  import WorkloadButton from './WorkloadButton.svelte';
  import RequestChart from './RequestChart.svelte';
  import ServiceControls from './ServiceControls.svelte';
  import ServiceResult from './ServiceResult.svelte';

  let { service, brief = false }: { service: Service; brief?: boolean } = $props();
  const app = useApp();
  let anchor = $state<HTMLElement>();
  const { name, recent, seconds, failure } = $derived(service);
  const workload = $derived(objectOf(app.timeline.state, 'Service', service.key));
  const pods = $derived(service.endpoints.map(({ pod }) => taskName(app.timeline.state, pod)).sort());
  const belief = $derived(
    pods.length > 0 ? serviceText('sends-to', { pods: firstNames(pods) }) : serviceText('no-endpoints'),
  );
  const assumptions = $derived((app.kind('traffic'), assumptionsOf(app.timeline.state)));
  const latency = $derived(recent.ok > 0 ? spanText(recent.meanUs) : '–');

  function follow(): void {
    anchor = undefined;
    if (failure) following.start(app, { kind: 'request', id: failure.request });
  }
</script>

{#snippet details()}
  <ServiceControls {service} />
  <div class="row">
    <b class:bad={recent.failed > 0} data-outcome>{outcomeText(service)}</b>
    {#if failure && app.connection !== 'none' && !app.embedded}
      <button class="button small" title={serviceText('follow')} onclick={follow}>
        {recent.failed > 0 ? ui('why-short') : serviceText('earlier-failure')}
      </button>
    {/if}
  </div>
  <ServiceResult {service} />
  <div class="chart"><RequestChart {seconds} /></div>
  <p class="key" title={assumptions.full}>
    <span><i class="ok"></i>{serviceText('key-ok')}</span>
    <span><i class="failed"></i>{serviceText('key-failed', { count: service.failed })}</span>
    <span><i class="latency"></i>{serviceText('key-latency', { latency })}</span>
  </p>
  {#if assumptions.brief}<p title={assumptions.full}><span>{assumptions.brief}</span></p>{/if}
{/snippet}

{#if brief}
  <div class="row brief" data-service={name}>
    <button
      class="button small opens"
      class:bad={recent.failed > 0}
      aria-haspopup="dialog"
      onclick={({ currentTarget }) => (anchor = anchor ? undefined : currentTarget)}
    >
      {outcomeText(service)}
    </button>
    <RequestChart {seconds} /><span>{latency}</span>
  </div>
  {#if anchor}
    <ContextMenu
      title="Service {name}"
      {anchor}
      items={deleteItems(app, workload)}
      onclose={() => (anchor = undefined)}
    >
      <p>{belief}</p>
      {@render details()}
    </ContextMenu>
  {/if}
{:else}
  <section class:failing={recent.failed > 0} aria-label="Service {name}" data-service={name}>
    <div class="title">
      <WorkloadButton {workload}>Service {name}</WorkloadButton><span title={belief}>{belief}</span>
    </div>
    {@render details()}
  </section>
{/if}

<style>
  section {
    flex: none;
    padding: 0.35em 0.5em;
    border: 1px solid var(--client);
    border-radius: var(--r-3);
  }
  .failing {
    border-color: var(--bad);
  }
  .row,
  .key,
  .title {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 0 0.6em;
    white-space: nowrap;
  }
  .title > span {
    flex: 1 0 3em;
    text-align: right;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .row {
    flex: none;
    height: 2.1em;
  }
  .brief {
    height: 1.8em;
    margin-top: 0.2em;
  }
  .brief > span {
    min-width: 3.6em;
    text-align: right;
  }
  span {
    color: var(--ink-2);
  }
  .bad {
    color: var(--bad);
  }
  .chart {
    display: flex;
    height: 2.4em;
  }
  .key {
    flex-wrap: wrap;
  }
  i {
    display: inline-block;
    width: 0.7em;
    height: 0.7em;
    margin-right: 0.3em;
  }
  .ok {
    background: var(--client);
    opacity: 0.5;
  }
  .failed {
    background: var(--bad);
  }
  .latency {
    height: 2px;
    background: var(--ink);
    vertical-align: middle;
  }
</style>

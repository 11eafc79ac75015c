<!--
@component
What users want from Kubernetes and what they get: the workloads with their ready pods, and the results that clients have received. It is
a column of the stage or, if `brief`, a few lines below the nodes.
-->
<script lang="ts">
  import { ui } from '../../i18n';
  import { submissionsOf } from '../../model/submissions';
  import { Throttle } from '../../model/throttle.svelte';
  import { useApp } from '../../page/app.svelte';
  import { startDeployment, startService } from './commands';
  import { deleteItems, offers, work } from './menus';
  import IdleServices from './IdleServices.svelte';
  import Scale from './Scale.svelte';
  import { withErrors, workloadFacts } from './workload_facts';
  import WorkloadButton from './WorkloadButton.svelte';
  import { at, memoizeByKinds } from '../../model/state';
  import { isOpenJob, objectOf, WATCHED } from '../../model/workloads';
  import { servicesOf, serviceText } from '../../model/services';
  import { currentServices } from '../../model/shared.svelte';
  import { stageFocus } from '../../page/focus.svelte';
  import { backendsOf } from '../../model/service_results';
  import CardHeader from '../../widgets/CardHeader.svelte';
  import Icon from '../../widgets/Icon.svelte';
  import ServiceCard from './ServiceCard.svelte';

  /** `hint` is shown until there is a result. */
  let { brief = false, hint = '' }: { brief?: boolean; hint?: string } = $props();
  const LISTED_MAX = 12;
  const app = useApp();
  const throttle = new Throttle(app, 250);
  const factsOf = memoizeByKinds(
    [...WATCHED, 'Pod', 'Service', 'node', 'unavailable', 'not-serving', 'traffic'],
    (state) => workloadFacts(state, brief ? 2 : servicesOf(state, 0).length > 0 ? 3 : LISTED_MAX),
  );
  const { listed, total, notes } = $derived.by(() => {
    void throttle.stamp;
    const facts = factsOf(app.timeline.state);
    return { ...facts, listed: facts.listed.map((one) => withErrors(one, app.report.atCursor)) };
  });
  const results = $derived.by(() => {
    void [throttle.stamp, app.historyLoaded];
    const { state, landmarks, cursorSeq } = app.timeline;
    return submissionsOf(state, landmarks, cursorSeq, LISTED_MAX).map((one) => {
      const job = objectOf(state, 'Job', `default/${one.name}`);
      const isOwn = at(state.get('Job', job.key), 'metadata', 'uid') === one.uid;
      return {
        ...one,
        cancel:
          isOwn && isOpenJob(job) && offers(app, 'delete-object') ? deleteItems(app, job)[0] : undefined,
      };
    });
  });
  const deployment = $derived((app.kind('Deployment'), startDeployment(app.timeline.state)));
  const services = $derived(currentServices(app));
  /** A workload behind a Service is listed in the first such Service's card. */
  const serviceOf = (id: string): string | undefined =>
    services.find(({ key }) => backendsOf(app.timeline.state, key).workloads?.includes(id))?.key;
  const idle = $derived(
    [...(offers(app, 'set-requests') ? app.kind('Service') : [])]
      .filter(([, service]) => at(service, 'spec', 'selector'))
      .map(([key]) => key)
      .filter((key) => !services.some((one) => one.key === key && (one.rate > 0 || !brief))),
  );
  const offersService = $derived(
    services.length === 0 && offers(app, 'set-requests') && offers(app, 'submit-manifest'),
  );

  async function addService(): Promise<void> {
    if (app.look === null) stageFocus.choose('kubernetes');
    const [submit, send] = startService(app.timeline.state);
    if ((await app.send(submit, { text: serviceText('add-about') })).ok)
      await app.send(send, { quiet: true });
  }
</script>

{#snippet service()}
  <button
    class="button small quiet add"
    disabled={!app.canAct}
    title={serviceText('add-about')}
    onclick={addService}
  >
    {serviceText('add')}
  </button>
{/snippet}

{#snippet add()}
  {#if offers(app, 'submit-manifest')}
    <button
      class="button small quiet add"
      disabled={!app.canAct}
      title={deployment.hint}
      onclick={() => app.send(deployment.command, { text: deployment.hint })}
    >
      {work('add-deployment')}
    </button>
  {/if}
{/snippet}

{#snippet rest()}
  {#if total > listed.length}<WorkloadButton>{work('all', { count: total })}</WorkloadButton>{/if}
{/snippet}

{#snippet workloads(service?: string)}
  {#each listed.filter(({ workload }) => serviceOf(workload.id) === service) as { workload, serving, lines, bad } (workload.id)}
    {@const isFolded = services.length > 0 && !bad && workload.settled && !workload.autoscaler}
    <div class="workload" class:bad>
      <div class="row">
        <WorkloadButton {workload}>
          <span class="name">{workload.namespace === 'default' ? workload.name : workload.key}</span>
          <small>{workload.kind}</small>
        </WorkloadButton>
        {#if isFolded}<span class="badge" class:good={serving > 0} aria-hidden="true">
            {serving}/{workload.desired}
          </span>{/if}
        {#if workload.scalable && offers(app, 'scale-object')}<span class="add">
            <Scale {workload} />
          </span>{/if}
      </div>
      {#each lines as line (line)}<p class:sr={isFolded}>{line}</p>{/each}
    </div>
  {/each}
{/snippet}

{#snippet heading()}
  <CardHeader id="cluster-work" title={ui('workloads')}>{@render rest()}{@render add()}</CardHeader>
{/snippet}

{#snippet answers()}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div
    class="list results"
    role="group"
    aria-label={work('results')}
    tabindex={results.length > 0 ? 0 : undefined}
  >
    {#each results as { uid, client, name, state, text, cancel } (uid)}
      <div class="row">
        <span class={state}>
          <Icon name={state === 'answered' ? 'check' : state === 'failed' ? 'cross' : 'clock'} />
        </span>
        <p class="result {state}" data-result={state}>
          <b>{work('result-for', { name, client })}</b>
          {text}
        </p>
        {#if cancel}<button
            class="button small quiet add"
            aria-label={cancel.label}
            disabled={cancel.disabled}
            onclick={cancel.run}
          >
            {work('cancel', { name: '' })}
          </button>{/if}
      </div>
    {:else}{#if hint}<p class="result hint">{hint}</p>{/if}{/each}
  </div>
{/snippet}

{#if brief}
  <div class="work brief">
    <div class="row">
      {#each listed as { workload, serving, lines, bad } (workload.id)}
        <WorkloadButton {workload}>
          <span class="name">{workload.name}</span>
          <span
            class="badge"
            class:bad
            class:good={!bad && serving > 0 && serving >= workload.desired}
            title={lines[0]}
          >
            {serving}/{workload.desired}
          </span>
        </WorkloadButton>
      {/each}
      {@render rest()}{#if idle.length > 0}<IdleServices
          keys={idle}
          brief
        />{:else if offersService}{@render service()}{:else}{@render add()}{/if}
    </div>
    {@render answers()}
  </div>
{:else}
  <section class="layer work" aria-labelledby="cluster-work">
    {#if services.length === 0}{@render heading()}{/if}
    <div class="list" data-facts>
      {#each services as one (one.key)}<ServiceCard service={one}>
          {@render workloads(one.key)}
        </ServiceCard>{/each}
      {#if services.length > 0}<div class="others">{@render heading()}</div>{/if}
      {@render workloads()}
      <IdleServices keys={idle} />
      {#if offersService}{@render service()}{/if}
      {#each notes as note, index (index)}<p>{note}</p>{/each}
    </div>
    {#if results.length > 0 || (hint && services.length === 0)}
      <h2 class:sr={services.length > 0}>{work('results')}</h2>
      {@render answers()}
    {/if}
  </section>
{/if}

<style>
  .row {
    display: flex;
    align-items: center;
    gap: 0.4em;
  }
  .others,
  .sr + .results,
  h2 {
    border-top: 1px solid var(--line);
  }
  h2 {
    padding-top: 0.5em;
  }
  .hint,
  .workload p {
    color: var(--ink-3);
    font-size: max(var(--t-12), 0.857em);
    font-weight: 400;
  }
  .add {
    margin-left: auto;
  }
  .list {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: 0.3em;
    margin-inline: -0.4em;
    padding-inline: 0.4em;
    overflow-y: auto;
    scrollbar-width: thin;
  }
  .results {
    flex: 1 0 5.6em;
    margin-top: 0.3em;
  }
  .sr + .results,
  .brief .results {
    flex: none;
    max-height: 4.2em;
    margin-top: 0;
  }
  p {
    color: var(--ink-2);
    line-height: 1.3;
    overflow-wrap: anywhere;
  }
  .name {
    white-space: nowrap;
  }
  .workload {
    position: relative;
    padding-block: 0.15em;
  }
  .bad p,
  .failed {
    color: var(--bad);
  }
  span.answered {
    color: var(--good);
  }
  .result:not(.failed) b {
    color: var(--ink);
    font-weight: 600;
  }
  .badge {
    display: inline-block;
  }
  .brief .name {
    display: inline-block;
    max-width: 11em;
    overflow: hidden;
    text-overflow: ellipsis;
    vertical-align: bottom;
  }
  .brief > .row {
    flex-wrap: wrap;
    gap: 0 0.3em;
    min-height: 2em;
  }
  /* The badge marks these buttons, and the row has no room for arrows. */
  .brief > .row :global([data-workload-menu]::after) {
    display: none;
  }
  .brief .results:has(*) {
    min-height: 1.72em;
    align-content: safe center;
  }
</style>

<!--
@component
The page at /measure: design a cluster, ask a question about it, and read the result. `?id=` shows a measurement, and `?curve=` starts the
scalability curve of a protocol.
-->
<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import type {
    DesignReport,
    MeasurementList,
    MeasurementSummary,
    MeasureQuestion,
    MeasureQuestions,
  } from '../contract/rest.gen';
  import ClusterForm from '../design/ClusterForm.svelte';
  import { DEFAULT_DESIGN, describeDesign, fetchRunDesign, PRESETS, type Design } from '../design/design';
  import { ui } from '../i18n';
  import { useApp } from '../page/app.svelte';
  import { openNewRun } from '../page/new_run';
  import Navigation from '../panels/header/Navigation.svelte';
  import { getJson } from '../wire/rest';
  import { EXAMPLES, fieldsOf, newDraft, requestOf, scalabilityRequest } from './draft';
  import { Measurement } from './measurement.svelte';
  import QuestionForm from './QuestionForm.svelte';
  import Chart from './Chart.svelte';
  import Result from './Result.svelte';

  interface Props {
    /** The page's notices. */
    children?: Snippet;
  }

  let { children }: Props = $props();
  const app = useApp();
  const measurement = new Measurement(app);
  let design = $state<Design>(DEFAULT_DESIGN);
  let valid = $state(true);
  let report = $state.raw<DesignReport>();
  let draft = $state(newDraft('failover'));
  let questions = $state.raw<readonly MeasureQuestion[]>([]);
  let recent = $state.raw<readonly MeasurementSummary[]>([]);
  let opening = $state(new URLSearchParams(location.search).has('id'));
  let output = $state<HTMLElement>();
  const { status, problem, busy } = $derived(measurement);
  const phase = $derived(status?.state);
  const mayMeasure = $derived(app.operator || app.isStudent);
  const others = $derived(recent.filter((one) => one.measurement !== status?.measurement));
  const titleOf = (name: string): string =>
    questions.find(({ question }) => question === name)?.title ?? name;

  onMount(() => {
    load(new URLSearchParams(location.search))
      .catch((error: unknown) => app.toasts.failed(error))
      .finally(() => (opening = false));
    return () => measurement.close();
  });

  $effect(() => {
    if (phase === 'running') return;
    getJson<MeasurementList>('/measurements').then(
      (list) => (recent = list.measurements),
      () => undefined, // The list is optional, and other requests report the failure.
    );
  });

  async function load(query: URLSearchParams): Promise<void> {
    ({ questions } = await getJson<MeasureQuestions>('/questions'));
    const [id, protocol] = [query.get('id'), query.get('curve')];
    if (id !== null) await show(measurement.show(id));
    else if (protocol !== null) await show(measurement.begin(scalabilityRequest(protocol)));
    else if (app.meta !== null) await adoptDesign(app.meta.run);
  }

  /** Start from the open run's design if it was made from a preset, unless the form has been edited. */
  async function adoptDesign(run: string): Promise<void> {
    const found = await fetchRunDesign(run).catch(() => undefined);
    const isEdited = JSON.stringify(design) !== JSON.stringify(DEFAULT_DESIGN);
    if (found?.exact && PRESETS.includes(found.scenario) && !isEdited)
      design = { scenario: found.scenario, settings: found.settings };
  }

  /** Fill the form with the request of the measurement that is being opened. */
  async function show(request: Promise<void>): Promise<void> {
    await request;
    output?.scrollIntoView({ block: 'start' });
    if (!measurement.status) return;
    const fields = fieldsOf(measurement.status.request, questions);
    draft = fields.draft;
    // The command line can measure a scenario file, which the form cannot show.
    if (await describeDesign(fields.design).catch(() => undefined)) ({ design } = fields);
  }

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    await measurement.begin(requestOf(design, draft));
    output?.scrollIntoView({ block: 'nearest' });
  }

  function describe({ request: { scenario, settings, vary } }: MeasurementSummary): string {
    const assignments = [...Object.entries(settings), ...Object.entries(vary)].map(
      ([name, value]) => `${name}=${value}`,
    );
    return [scenario, ...assignments].join(' · ');
  }
</script>

<div class="page">
  <Navigation current="measure">
    <!-- No run is shown, so there are no controls for one. --><span></span>
  </Navigation>
  <main class:empty={status === undefined} data-own-keys>
    <form onsubmit={submit}>
      <h2>{ui('measure-cluster')}</h2>
      <ClusterForm bind:design bind:valid bind:report />
      <h2>{ui('measure-question')}</h2>
      <QuestionForm {questions} bind:draft />
      <div class="actions">
        <button class="button primary" disabled={!valid || busy || !mayMeasure}>
          {ui('measure-start')}
        </button>
        <button
          class="button"
          type="button"
          disabled={!valid || !mayMeasure}
          onclick={() => openNewRun(app, { ...design, speed: report?.speed })}
        >
          {ui('measure-run')}
        </button>
        {#if app.access && !mayMeasure}<p>{ui('measure-read-only')}</p>{/if}
      </div>
    </form>
    <section aria-label={ui('measure-result')}>
      <div class="output" bind:this={output}>
        {#if problem || status?.error}<p class="problem" role="alert">{problem || status?.error}</p>{/if}
        {#if status?.result}
          <Result
            id={status.measurement}
            result={status.result}
            disabled={busy || !mayMeasure}
            onwatch={(row, seed) => measurement.watch(row, seed)}
          />
        {:else if status?.state === 'running'}
          <h2>{titleOf(status.request.question)}</h2>
          <p>{describe(status)}</p>
          <div class="progress">
            <progress value={status.share} aria-label={ui('measure-running')}></progress>
            <span>{ui('measure-progress', { done: status.done, total: status.trials })}</span>
            <button class="button" disabled={!mayMeasure} onclick={() => measurement.cancel()}>
              {ui('measure-cancel')}
            </button>
          </div>
          {#if status.provisional}<div inert>
              <Chart result={status.provisional} onwatch={() => {}} />
            </div>{/if}
        {:else if opening}
          <p role="status">{ui('measure-loading')}</p>
        {:else}
          <h2>{ui('measure-title')}</h2>
          <div class="examples">
            {#each Object.entries(EXAMPLES) as [name, request] (name)}
              <button disabled={busy || !mayMeasure} onclick={() => show(measurement.begin(request))}>
                <b>{ui(`measure-example-${name}`)}</b>
                {ui(`measure-example-${name}-about`)}
              </button>
            {/each}
          </div>
          <p>{ui('measure-introduction')}</p>
        {/if}
      </div>
      {#if others.length > 0}
        <h3>{ui('measure-recent')}</h3>
        <ul>
          {#each others as one (one.measurement)}
            <li>
              <button onclick={() => show(measurement.show(one.measurement))}>
                <b>{titleOf(one.request.question)}</b>
                {describe(one)}
              </button>
              {#if one.state !== 'done'}{ui(
                  one.state === 'running' ? 'measure-running' : 'measure-cancelled',
                )}{/if}
            </li>
          {/each}
        </ul>
      {/if}
    </section>
  </main>
  {@render children?.()}
</div>

<style>
  .page {
    display: flex;
    flex-direction: column;
    height: 100dvh;
    background: var(--surface);
    font-size: var(--t-14);
  }
  main {
    flex: 1;
    display: grid;
    grid-template-columns: calc(320px * var(--zoom)) minmax(0, 1fr);
    min-height: 0;
  }
  form,
  section {
    padding: var(--s-3) calc(20px * var(--zoom));
    overflow-y: auto;
  }
  form {
    display: grid;
    align-content: start;
    gap: var(--s-2);
    padding-bottom: 0;
    border-right: 1px solid var(--line);
  }
  form h2,
  h3 {
    font-size: var(--t-16);
  }
  .actions {
    position: sticky;
    bottom: 0;
    display: flex;
    flex-wrap: wrap;
    gap: var(--s-2);
    padding-block: var(--s-1) var(--s-3);
    background: var(--surface);
  }
  .button.primary:enabled {
    border-color: var(--ink);
    background: var(--ink);
    color: var(--surface);
  }
  .output {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s-2);
    max-width: calc(1400px * var(--zoom));
  }
  .output h2 {
    font-size: var(--t-20);
  }
  .output p {
    max-width: 60em;
    overflow-wrap: anywhere;
  }
  .examples {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 17em), 1fr));
    gap: var(--s-3);
  }
  .examples button {
    display: flex;
    flex-direction: column;
    align-items: start;
    gap: var(--s-2);
    padding: var(--s-4);
    border: 1px solid var(--line-strong);
    border-radius: var(--r-3);
    color: var(--ink-2);
    text-align: left;
  }
  .examples button:hover:enabled {
    background: var(--surface-2);
  }
  .examples :enabled b {
    color: var(--ink);
  }
  .examples b {
    font-size: var(--t-16);
  }
  .problem {
    color: var(--bad);
    font-weight: 600;
  }
  .progress {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s-3);
    font-variant-numeric: tabular-nums;
  }
  progress {
    flex: 0 1 24em;
    accent-color: var(--ink);
  }
  h3 {
    margin-top: var(--s-4);
  }
  li {
    color: var(--ink-2);
  }
  li button {
    min-height: var(--hit);
    text-align: left;
    overflow-wrap: anywhere;
  }
  li button b {
    color: var(--ink);
    font-weight: 400;
    text-decoration: underline;
  }
  @media (max-width: 860px) {
    .page {
      height: auto;
      min-height: 100dvh;
    }
    main {
      display: block;
    }
    .empty {
      display: flex;
      flex-direction: column-reverse;
    }
    form,
    section {
      padding-inline: var(--s-3);
      border-right: none;
      overflow-y: visible;
    }
    .actions {
      position: static;
    }
  }
</style>

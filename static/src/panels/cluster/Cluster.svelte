<!--
@component
The stage of every view: the replicas, the log that they agree on, and the compute nodes that it drives. It fills its container and scales
with it. During a lesson, `app.look` selects its layers and highlights. The canvas replaces them if the protocol is unknown or on request, and so can
the list.
-->
<script lang="ts">
  import ComparisonSlide from './slide/ComparisonSlide.svelte';
  import { following } from '../../follow/following.svelte';
  import RuleCard from '../../follow/RuleCard.svelte';
  import { formatMessage } from '../../i18n';
  import { at, hasLeaders, isManual, nodesOf, text } from '../../model/state';
  import { useApp } from '../../page/app.svelte';
  import { isPicture } from '../actions/commands';
  import NodeList from '../actions/NodeList.svelte';
  import { stageView } from '../actions/stage_view.svelte';
  import Violation from '../checks/Violation.svelte';
  import Machines from './canvas/Machines.svelte';
  import Chart from './Chart.svelte';
  import Decree from './Decree.svelte';
  import Delivery from './Delivery.svelte';
  import Key from './Key.svelte';
  import { layersOf } from './layers';
  import { layoutLook } from './lesson.svelte';
  import LogGrid from './LogGrid.svelte';
  import PodProgress from './PodProgress.svelte';
  import type { Component, Snippet } from 'svelte';
  import Replicas from './Replicas.svelte';
  import Requests from './Requests.svelte';
  import Scheduling from './Scheduling.svelte';
  import { hasComputeNodes, TILES_MAX } from './tasks';
  import { Violations } from './violations.svelte';
  import { stageFocus, type Focus } from '../../page/focus.svelte';
  import { offers, work } from '../tasks/menus';
  import Work from '../tasks/Work.svelte';
  import { DETAILED_MAX } from './replicas';

  interface Props {
    /** The emphasis that a demo or a challenge needs. */
    topic?: 'votes' | 'pods' | undefined;
    /** Show as little as a lesson does: pods without the log, and at most two drawings on a phone. */
    focused?: boolean;
    /** One side of a comparison: two layers, with smaller text. */
    half?: boolean;
    /** Do not scale text below this size. It has no effect below 14. */
    minFontPx?: number;
    /** Shows an entered state's question with its buttons. Without it, the question is only text. */
    QuestionBar?: Component;
    /** The card of events and problems. It goes below the log or the replicas, or else beside the drawing. */
    activity?: Snippet | undefined;
    /** Whether the queue has a button that submits a task. */
    submits?: boolean;
  }

  let {
    topic: suggestedTopic,
    focused = false,
    half = false,
    minFontPx = 14,
    QuestionBar,
    activity,
    submits = true,
  }: Props = $props();
  /** Each layer's width, and the height, at which text is 14 px. It never gets smaller. */
  const BASE = {
    replicas: 490,
    log: 410,
    tasks: 425,
    control: 380,
    work: 330,
    /** The replicas or the tasks, where they have more room because a layer is left out. */
    roomy: 520,
    mainTasks: 610,
    decree: 840,
    rule: 440,
    activity: 360,
    chart: 410,
    delivery: 330,
    height: 430,
    strip: 120,
  };
  /** A layer can be this much narrower before it wraps to the next row. */
  const SHRINK = 0.71;
  /** Beside Details, the log loses columns before the replicas lose room. */
  const RING_WIDTH_MIN = '23em';
  const TOPICS = { consensus: 'votes', both: undefined, kubernetes: 'pods' } as const;
  const CONSENSUS_SUBJECTS: readonly string[] = ['entry', 'read', 'election'];
  const STACKED_WIDTH = 700;
  const HALF = { unitMin: 6 / 7, width: 800, height: 300, stackedWidth: 500 };

  const app = useApp();
  const violations = new Violations(app);
  let root = $state<HTMLElement>();
  let width = $state(0);
  let height = $state(0);
  const decree = $derived((app.kind('run'), !hasLeaders(app.timeline.state) && !app.isTest));
  /** A lesson on a phone shows two drawings in full, because its text must stay in view too. */
  const compact = $derived((focused || app.look !== null) && !decree && width < STACKED_WIDTH);
  const replicas = $derived((app.kind('node'), nodesOf(app.timeline.state, 'storage').length));
  const crowded = $derived(
    (app.kind('node'), replicas > 5 || nodesOf(app.timeline.state, 'client').length > 2),
  );
  const hasCompute = $derived((app.kind('node'), !decree && hasComputeNodes(app.timeline.state)));
  const suggested = $derived.by((): Focus | undefined => {
    const kind = following.stepping ? following.story?.subject.kind : undefined;
    if (kind === undefined && app.talkStep) return app.talkStep.emphasis;
    if (kind === undefined) return suggestedTopic && (suggestedTopic === 'pods' ? 'kubernetes' : 'consensus');
    if (!CONSENSUS_SUBJECTS.includes(text(kind))) return 'kubernetes';
    return stageFocus.chosen === 'kubernetes' ? 'both' : undefined;
  });
  /** In a lesson about requests, they take the room of the log. */
  const teachesRequests = $derived(
    app.look !== null && !app.look.slot && !app.look.chart && app.kind('traffic').size > 0,
  );
  const topic = $derived(
    teachesRequests && layoutLook(app)?.panel === 'tasks'
      ? 'pods'
      : app.look !== null || focused || half
        ? suggestedTopic
        : TOPICS[stageFocus.current],
  );
  /** With the emphasis on Kubernetes, the workloads get a column, and the replicas and the log share one. */
  const workColumn = $derived(hasCompute && topic === 'pods' && !compact);
  const control = $derived(workColumn && app.look === null && !focused && !half);
  const isLarge = $derived((app.kind('node'), nodesOf(app.timeline.state, 'compute').length > TILES_MAX));
  const {
    replicas: consensus,
    tasks: kubernetes,
    log,
    chart,
    strip,
  } = $derived(
    layersOf({
      look: layoutLook(app),
      topic,
      hasCompute,
      compact,
      crowded,
      focused: focused || workColumn || teachesRequests,
    }),
  );
  /** A single-decree run has no log to hold the rule. In a narrow stage, the strip shows it. */
  const ruleBeside = $derived(following.stepping && width >= (BASE.decree + BASE.rule) * (minFontPx / 14));
  const drawings = $derived(
    decree
      ? [BASE.decree, ...(ruleBeside ? [BASE.rule] : []), ...(activity ? [BASE.activity] : [])]
      : [
          ...(control ? [BASE.control] : []),
          ...(consensus ? [log ? BASE.replicas : BASE.roomy] : []),
          ...(log ? [BASE.log] : chart ? [BASE.chart] : []),
          ...(kubernetes ? [topic === 'pods' ? BASE.mainTasks : consensus ? BASE.tasks : BASE.roomy] : []),
          ...(workColumn ? [BASE.work] : []),
          ...(activity && !log && !control ? [BASE.activity] : []),
        ],
  );
  const isEntered = $derived(
    app.historyLoaded &&
      app.look === null &&
      suggestedTopic === undefined &&
      app.talkStep === undefined &&
      app.view === 'dash' &&
      app.timeline.landmarks.some(({ tag }) => tag === 'state-given'),
  );
  const asked = $derived(text(at(app.entity('run', 'run'), 'constants', 'question')));
  const question = $derived(isEntered || asked !== '');
  const manual = $derived((app.kind('delivery'), isManual(app.timeline.state)));
  const isDrawing = $derived(
    stageView.mode === 'drawing' && (!app.isNeutral || app.reportsRaft) && !(control && isLarge),
  );
  /** What waits for manual delivery is a column if that fits next to the drawings, and otherwise a band. */
  const deliveryColumn = $derived(
    manual &&
      isDrawing &&
      app.look === null &&
      width >= SHRINK * Math.max(1, minFontPx / 14) * drawings.reduce((sum, one) => sum + one, BASE.delivery),
  );
  /** On a phone the log comes first, and then the band, so that both are in view. */
  const deliveryStacked = $derived(
    manual && isDrawing && !compact && !isPicture(app) && width < STACKED_WIDTH,
  );
  const widths = $derived(deliveryColumn ? [...drawings, BASE.delivery] : drawings);
  const widthOf = (layers: number): number => widths.slice(0, layers).reduce((sum, one) => sum + one, 0);
  /** In Explore, half of any extra width goes to the drawings, once their text is as large as the page's. */
  const fit = $derived.by(() => {
    const ratio = width / widthOf(widths.length);
    if (!activity || ratio <= 1) return ratio;
    const zoom = Number(getComputedStyle(document.documentElement).getPropertyValue('--zoom'));
    return Math.max(Math.sqrt(ratio), Math.min(ratio, zoom));
  });
  const unit = $derived(
    half
      ? Math.max(HALF.unitMin, Math.min(width / HALF.width, height / HALF.height))
      : Math.max(1, minFontPx / 14, Math.min(fit, height / (BASE.height + (strip ? BASE.strip : 0)))),
  );
  const columns = $derived(
    [4, 3, 2].find(
      (count) =>
        !compact &&
        count <= widths.length &&
        width >= (half ? HALF.stackedWidth : SHRINK * unit * widthOf(count)),
    ) ?? 1,
  );
  const wraps = $derived(columns < widths.length);
  const hasTiles = $derived(kubernetes && !isLarge);

  $effect.pre(() => void (stageFocus.suggested = suggested));
  $effect(() => {
    if (app.meta !== null && app.look === null && !app.embedded) stageFocus.store();
  });

  // Another run or a lesson starts with the drawing.
  $effect(() => () => void (stageView.mode = 'drawing'));

  // Stacked layers may not all fit, so scroll to the one that a lesson step highlights.
  $effect(() => {
    if (app.look === null || root === undefined || height === 0) return;
    const layer = root.querySelector('.highlighted')?.closest('.layer');
    if (layer) root.scrollTop += layer.getBoundingClientRect().top - root.getBoundingClientRect().top;
  });
</script>

{#snippet logGrid()}
  <LogGrid {unit} {violations} wideCells={focused || (app.look !== null && kubernetes && !consensus)} />
{/snippet}

<div
  class="cluster"
  class:compact
  class:half
  class:crowded
  class:with-strip={strip !== undefined}
  style:font-size="{14 * unit}px"
  bind:offsetWidth={width}
  bind:offsetHeight={height}
>
  {#if question && QuestionBar}<QuestionBar />{:else if asked}<p class="question" data-question>
      {asked}
    </p>{/if}
  {#if stageView.mode !== 'drawing'}
    <button class="button back" onclick={() => (stageView.mode = 'drawing')} data-off-slides>
      {formatMessage('stage', 'back')}
    </button>
  {/if}
  {#if app.talkStep?.comparison}<ComparisonSlide comparison={app.talkStep.comparison} />
  {:else if !isDrawing}
    <div class="whole" class:narrow={width < BASE.decree}>
      <div class:card={activity}>
        {#if stageView.mode === 'list'}<NodeList />
        {:else}<Machines />{#if hasCompute}<div class="strip"><Work brief /></div>{/if}{/if}
      </div>
      {@render activity?.()}
    </div>
  {:else}
    <div
      class="layers"
      class:decree
      class:wraps={wraps && !compact}
      class:stacked={columns === 1 && width < STACKED_WIDTH && !compact}
      style:--replicas={replicas}
      style:grid-template-columns={widths
        .slice(0, columns)
        .map(
          (one) =>
            `minmax(${(one === BASE.replicas || one === BASE.control) && columns > 1 && app.view === 'dash' && app.look === null ? RING_WIDTH_MIN : 0}, ${one}fr)`,
        )
        .join(' ')}
      bind:this={root}
    >
      {#if decree}<Decree {unit} />
        {#if ruleBeside}<div class="beside"><RuleCard /></div>{/if}
        {@render activity?.()}
      {:else}
        {#if control}<div class="layer column control">
            <Replicas
              {unit}
              violated={violations.nodes}
              small
            />{#if activity}{@render activity()}{:else if replicas <= DETAILED_MAX}<LogGrid
                {unit}
                {violations}
                small
              />{/if}
          </div>{/if}
        {#if consensus}<Replicas {unit} violated={violations.nodes} />{/if}
        {#if log && activity}<div class="layer column history">{@render logGrid()}{@render activity()}</div>
        {:else if log}{@render logGrid()}{/if}
        {#if app.look?.chart}<Chart chart={app.look.chart} {compact} />{/if}
        {#if kubernetes}<Scheduling {unit} {submits} withWork={!workColumn} />{/if}
        {#if workColumn}<div class="layer column outcomes">
            {#if following.stepping}<RuleCard fits />{/if}<Work
              hint={offers(app, 'submit-tasks') && !following.stepping ? work('results-none') : ''}
            />
          </div>{/if}
        {#if !log && !control}{@render activity?.()}{/if}
        {#if app.look !== null}<Key
            drawn={['storage', ...(consensus ? ['client'] : []), ...(hasTiles ? ['compute'] : [])]}
          />{/if}
      {/if}
      {#if deliveryColumn || deliveryStacked}<Delivery strip={deliveryStacked} />{/if}
    </div>
    {#if decree && app.look?.chart}<div class="strip"><Chart chart={app.look.chart} compact /></div>
    {:else if strip === 'operations'}<Requests {unit} />{:else if strip === 'pod'}<PodProgress
        {compact}
      />{/if}
  {/if}
  {#if manual && !deliveryColumn && !deliveryStacked && !isPicture(app)}<Delivery strip />{/if}
  {#if !app.isTest}<Violation />{/if}
</div>

<style>
  .cluster {
    flex: 1;
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
  .half :global(:is(.layer > h2, .card-header, .log > .key)) {
    display: none;
  }
  .half .layers {
    padding-top: 0;
  }
  .question {
    order: -2;
    padding: 0.4em 1.2em;
    background: var(--highlight-soft);
    font-size: 1.15em;
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  .cluster > :global([data-comparison]) {
    padding-inline: var(--s-4);
  }
  .beside {
    align-self: center;
    min-width: 0;
  }
  .control > :global(.replicas),
  .outcomes > :global(.work) {
    flex: 1;
  }
  .control > :global(.log) {
    height: min(40%, 1.7em + 1.45em * var(--replicas));
  }
  .column {
    gap: 0.57em;
  }
  .history > :global(.log) {
    flex: none;
    height: min(68%, 4.9em + min(1.86em * var(--replicas), 6em + 0.7em * var(--replicas)));
  }
  .column > :global(.activity) {
    flex: 1;
  }
  .whole {
    flex: 1;
    display: flex;
    gap: 0.57em;
    min-height: 0;
  }
  .whole > div {
    flex: 1;
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
  .whole > .card {
    overflow: hidden;
  }
  .whole:has(> .card) {
    padding-inline: var(--s-4);
  }
  .whole > :global(.activity) {
    flex: 0 0 24em;
  }
  .whole.narrow {
    flex-direction: column;
  }
  .whole.narrow > .card {
    min-height: 20em;
  }
  .whole.narrow > :global(.activity),
  .compact .layers > :global(.activity) {
    flex: 0 0 12em;
  }
  .wraps > :global(.activity) {
    height: 16em;
  }
  .stacked > .layer:is(.history, .control) {
    height: calc(21em + 1.86em * var(--replicas));
  }
  .outcomes {
    gap: 0.4em;
  }
  .outcomes > :global(.work) {
    overflow: clip;
  }
  .stacked > .control {
    order: 1;
  }
  .stacked > .layer.outcomes {
    height: auto;
    max-height: 25em;
  }
  .stacked > .layer.outcomes:has(:global([data-service])) {
    max-height: 40em;
  }
  .stacked > :global(.layer.compute) {
    height: 30em;
  }
  .back {
    flex: none;
    align-self: start;
    min-height: var(--hit);
    margin: var(--s-1) var(--s-4) 0;
    font-size: 1em;
  }
  /* Terms and values own the colours here, so consensus messages differ only in shape. */
  .layers :global(:is(.links, .gl)) {
    --p1: var(--ink);
    --p2: var(--ink);
  }
  .layers {
    flex: 1 1 auto;
    display: grid;
    grid-template-rows: minmax(0, 1fr);
    gap: 0.57em;
    min-height: 0;
    padding: 0.57em var(--s-4) 0;
  }
  .decree,
  .wraps {
    overflow: hidden auto;
  }
  .wraps {
    grid-template-rows: none;
    row-gap: 0.6em;
    align-content: start;
  }
  .wraps > :global(.layer) {
    height: 25em;
  }
  .wraps:not(.stacked) > :global(.layer:nth-child(3)) {
    grid-column: 1 / -1;
    height: 20em;
  }
  .stacked {
    padding-inline: 0.8em;
  }
  .stacked > :global(.layer.log) {
    height: calc(8em + max(9em, 1.5em * var(--replicas)));
  }
  .stacked:has(> :global(.delivery)) > :global(.log) {
    order: -2;
    height: calc(4.2em + 1.6em * var(--replicas));
  }
  .stacked:has(> :global(.delivery)) > :global(.log > :is(h2, .card-header, .key)) {
    display: none;
  }
  .stacked > :global(.delivery) {
    padding-inline: 0;
  }
  .stacked.decree:has(> :global(.delivery)) {
    grid-template-rows: auto minmax(468px, max-content);
  }
  .stacked.decree {
    grid-template-rows: minmax(468px, max-content);
  }
  .cluster :global(.layer) {
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
  /* A layer is a card, except where the stage is too small for borders. */
  .cluster:not(.half, .compact) .layers :global(.layer:not(.column)) {
    padding: 0 0.86em 0.57em;
    border: 1px solid var(--line);
    border-radius: var(--r-3);
    background: var(--surface);
    box-shadow: var(--shadow-card);
  }
  .whole .strip,
  .cluster > :global(.strip) {
    flex: none;
    padding: 0 1.4em 0.4em;
  }
  .compact,
  .with-strip {
    height: 34.2em;
  }
  .compact > :global(.strip) {
    padding-inline: 0.8em;
  }
  .compact .layers {
    display: flex;
    flex-direction: column;
    padding: 0.1em 0.8em 0;
    overflow: hidden auto;
  }
  .compact .layers > :global(*) {
    flex: none;
  }
  .compact .layers > :global(.replicas) {
    flex: 1 0 17em;
  }
  .compact.crowded .layers > :global(.replicas) {
    flex-basis: 25em;
  }
  .compact .layers > :global(.compute) {
    flex: 0.3 0 13em;
  }
  .compact .layers:not(:has(> :global(.replicas))) > :global(.compute) {
    flex-grow: 1;
  }
  .compact .layers > :global(.log) {
    height: calc(4.2em + 1.45em * var(--replicas));
  }
  .compact .layers > :global(.chart) {
    min-height: 8.1em;
  }
  .compact .layers > :global(.key) {
    min-height: 1.8em;
  }
  .compact .layers > :global(.chart + .key) {
    min-height: 0;
  }
  .compact :global(:is(.layer > h2, .card-header, .log > .key, .replicas + .compute > .work)) {
    display: none;
  }
  .cluster :global(.drawing) {
    flex: 1;
    min-height: 0;
    position: relative;
  }
  .cluster :global(.highlighted) {
    box-shadow:
      0 0 0 0.15em var(--surface),
      0 0 0 0.4em var(--highlight);
  }
  .cluster :global(.group-0) {
    --group: var(--ink);
    --dashes: none;
  }
  .cluster :global(.group-1) {
    --group: var(--p1);
    --dashes: 8 5;
  }
  .cluster :global(.group-2) {
    --group: var(--family-3);
    --dashes: 2 4;
  }
  @media (forced-colors: active) {
    .cluster :global(.highlighted) {
      outline: 3px solid Highlight;
    }
  }
</style>

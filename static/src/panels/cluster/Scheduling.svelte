<!--
@component
The Kubernetes layer: the task queue and the compute nodes. A task moves to its node when its binding is committed.
-->
<script lang="ts">
  import { following } from '../../follow/following.svelte';
  import type { Rect } from '../../geometry/plane';
  import { ui } from '../../i18n';
  import { currentNodeFailures } from '../../model/shared.svelte';
  import { nodesOf } from '../../model/state';
  import { Throttle } from '../../model/throttle.svelte';
  import { podId } from '../../model/task_names';
  import { useApp } from '../../page/app.svelte';
  import { explainPlacement } from '../../page/explained_pod.svelte';
  import { showView } from '../../page/views.svelte';
  import Popover from '../../widgets/Popover.svelte';
  import ComputeTile from './ComputeTile.svelte';
  import { followedPod, hidesScores, isAsking } from './lesson.svelte';
  import NodeButton from './NodeButton.svelte';
  import { outlineOf } from './outlines';
  import Outlines from './Outlines.svelte';
  import { decisionOf } from './pod_progress';
  import PodProblem from './PodProblem.svelte';
  import { taskKey } from './task_key';
  import { taskLayout } from './task_layout';
  import { ONE_TASK, queueOf } from './task_queue';
  import TaskMark from './TaskMark.svelte';
  import { tilesOf, withFreeCores } from './tasks';
  import Tasks from './Tasks.svelte';

  interface Props {
    unit: number;
    /** Group the nodes by zone, and show each pod's workload, version and state. */
    named?: boolean;
    /** The heading ends a sentence that the other layers' headings begin. */
    continued?: boolean;
  }

  let { unit, named = false, continued = false }: Props = $props();
  const app = useApp();
  const throttle = new Throttle(app, 200);
  let width = $state(0);
  let height = $state(0);

  const followed = $derived(podId(followedPod(app)));
  const hidden = $derived(hidesScores(app));
  const asking = $derived(isAsking(app));
  const { queue, tiles } = $derived.by(() => {
    void [throttle.stamp, app.historyLoaded];
    const { state, landmarks, cursorSeq } = app.timeline;
    const past = landmarks.slice(0, landmarks.findLastIndex(({ seq }) => seq <= cursorSeq) + 1);
    const decision = decisionOf(app.timeline, followed, hidden);
    const nodes = tilesOf(state, currentNodeFailures(app), followed, { decision, hideCountdowns: asking });
    return {
      queue: queueOf(state, past, followed, hidden),
      tiles: app.look?.panel === 'pod' ? nodes.map((tile) => withFreeCores(state, tile)) : nodes,
    };
  });
  /** A lesson's reader adds tasks only once they have left its recording, and a challenge may forbid it. */
  const addsTasks = $derived(
    app.canCreate &&
      !app.embedded &&
      !app.heldByLesson &&
      (app.allowedCommands?.includes(ONE_TASK.type) ?? true) &&
      (app.kind('node'), nodesOf(app.timeline.state, 'api').length > 0),
  );
  const layout = $derived(taskLayout(queue, tiles, { width, height, unit, named, followed, addsTasks }));
  const key = $derived(taskKey(layout));
  const outlines = $derived.by(() => {
    if (app.look === null) return [];
    const core = ({ x, y, w, h }: Rect): Rect => ({ x: x + w / 4, y: y + h / 4, w: w / 2, h: h / 2 });
    const extents = new Map(
      layout.tiles.map((box, index) => [tiles[index]!.id, { boxes: [box], core: core(box) }]),
    );
    return app.look.groups.map(({ machine }, index) => outlineOf(machine, extents, (2 + 2 * index) * unit));
  });
  const waiting = $derived(queue.pending + queue.uncommitted);
  const box = ({ x, y, w, h }: Rect): string => `left: ${x}px; top: ${y}px; width: ${w}px; height: ${h}px`;
</script>

<section class="layer compute" aria-labelledby="cluster-kubernetes">
  <h2 id="cluster-kubernetes">{ui(continued ? 'cluster-kubernetes-continued' : 'cluster-kubernetes')}</h2>
  <div class="drawing" bind:clientWidth={width} bind:clientHeight={height}>
    {#if height > 0}
      <div class="queue" class:blocked={queue.blocked} style={box(layout.queue)} data-waiting={waiting}>
        <b>{ui('cluster-queue')}</b>
        {#if addsTasks}<button
            class="add"
            disabled={!app.canAct}
            title={app.disabledReason || ui('cluster-add-task-about')}
            onclick={() => app.send(ONE_TASK)}
          >
            {ui('cluster-add-task')}
          </button>{/if}
        <div class="reason">
          <span title={queue.reason}>{queue.reason}</span>
          {#if queue.unschedulable}
            {@const { id, name, cpuMilli, memoryMib, message } = queue.unschedulable}
            {@const requests = { cores: String(cpuMilli / 1000), memory: Math.round(memoryMib) }}
            <Popover label={ui('cluster-queue-why')} placement="below">
              {#snippet trigger()}
                <u aria-hidden="true">{ui('why-short')}</u><span class="sr">{ui('cluster-queue-why')}</span>
              {/snippet}
              <p>{ui('cluster-queue-explanation', { pod: name, ...requests })}</p>
              <p class="message" lang="en">{message.split(' preemption:')[0]}</p>
              {#if !app.embedded}
                <button class="big-button" onclick={() => explainPlacement(app, id)}>
                  {ui('cluster-queue-details')}
                </button>
              {/if}
            </Popover>
          {/if}
        </div>
      </div>
      {#each layout.zones as heading (heading.zone)}
        <h3 style={box(heading)} title={ui('cluster-zone-name', { zone: heading.zone })}>
          {heading.zone && ui('cluster-zone-name', { zone: heading.zone })}
        </h3>
      {/each}
      {#each tiles as tile, index (tile.id)}
        {@const place = layout.tiles[index]!}
        {#snippet face()}<ComputeTile
            {tile}
            lines={place.lines}
            highlighted={app.highlighted.has(tile.id)}
          />{/snippet}
        <div
          class="tile"
          class:dimmed={!tile.isZone && following.dims('node', tile.id)}
          style={box(place)}
          data-compute={tile.id}
          data-tasks={tile.tasks.length}
        >
          {#if tile.isZone}
            <button disabled={app.embedded} onclick={() => showView(app, 'panel', 'nodes')}>
              {@render face()}
            </button>
          {:else}
            {@const count = ui('cluster-tasks-on', { count: tile.tasks.length })}
            <NodeButton node={tile.id} description="{tile.label} {count} {tile.note?.description ?? ''}">
              {@render face()}
            </NodeButton>
          {/if}
        </div>
      {/each}
      <Outlines {outlines} />
      {#each layout.placeholders as place, index (index)}
        <span class="placeholder" style={box(place)}><TaskMark shape="uncommitted" /></span>
      {/each}
      <Tasks {layout} {followed} />
      {#each layout.overflows as place, index (index)}<span class="more" style={box(place)}>
          +{place.count}
        </span>{/each}
    {/if}
  </div>
  {#snippet swatches(entries: typeof key.shapes)}
    {#each entries as { shape, hue, label } (`${shape} ${hue}`)}
      <i style:--hue={hue === undefined ? undefined : `var(--family-${hue})`}><TaskMark {shape} /></i>
      <span title={label}>{label}</span>
    {/each}
  {/snippet}
  <div class="task-key">
    <p>
      {@render swatches(key.colours)}
      <i class="bar"></i><span title={ui('cluster-key-cpu')}>{ui('cluster-key-cpu')}</span>
    </p>
    <p>{@render swatches(key.shapes)}</p>
    {#if !asking}<PodProblem {followed} />{/if}
  </div>
  {#if continued && app.view === 'dash' && app.layout === 'overview' && app.look === null && !app.embedded}
    <p class="hint">{ui(app.canCreate ? 'cluster-hint' : 'cluster-hint-read-only')}</p>
  {/if}
</section>

<style>
  .drawing {
    margin-top: 0.4em;
  }
  .queue,
  .tile,
  .placeholder,
  .more,
  h3 {
    position: absolute;
  }
  .queue {
    display: grid;
    grid-template: 1fr auto / minmax(0, 1fr) auto;
    align-items: center;
    padding: 0.2em 0.5em;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-3);
    white-space: nowrap;
  }
  .blocked {
    border-color: var(--bad);
    background: var(--bad-soft);
  }
  .add {
    position: relative;
    width: 4.9em;
    height: 1.85em;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-2);
    background: var(--surface-2);
    font-weight: 600;
  }
  .add:hover:enabled {
    background: var(--surface-3);
  }
  .add:disabled {
    color: var(--ink-3);
  }
  @media (pointer: coarse) {
    .add::after {
      content: '';
      position: absolute;
      inset: -10px -4px;
    }
  }
  .reason {
    grid-column: 1 / -1;
    display: flex;
    align-items: center;
    gap: 0.7em;
    height: 1.6em;
  }
  .reason > span,
  .task-key span,
  .hint,
  h3 {
    color: var(--ink-2);
    white-space: nowrap;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .reason u {
    text-underline-offset: 3px;
  }
  .reason :global(.popover > button) {
    min-height: 0;
  }
  .message {
    margin-block: 0.6em;
    font-family: var(--font-data);
  }
  h3 {
    border-bottom: 1px solid var(--line-strong);
    font-size: 1em;
    line-height: 1.25;
  }
  .tile > :global(*),
  .tile :global(.node) {
    width: 100%;
    height: 100%;
    border-radius: var(--r-3);
  }
  .more {
    display: flex;
    align-items: center;
    justify-content: end;
    color: var(--ink-2);
    pointer-events: none;
  }
  .task-key {
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    padding-top: 0.25em;
  }
  .task-key p:first-child {
    grid-column: 1 / -1;
  }
  .task-key p {
    display: flex;
    align-items: center;
    gap: 0.3em;
    height: 1.35em;
    line-height: 1.35;
  }
  .task-key i {
    flex: none;
    width: 0.9em;
    height: 0.9em;
  }
  .task-key i:not(:first-child) {
    margin-left: 0.45em;
  }
  .task-key .bar {
    width: 1.2em;
    height: 0.25em;
    border-radius: 1em;
    background: var(--ink-3);
  }
</style>

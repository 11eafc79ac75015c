<!--
@component
The balancer, a route to each pod that it believes ready, the requests in flight, and the pods' queues.
-->
<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { following } from '../../follow/following.svelte';
  import { flightsOf, serviceText, type Service } from '../../model/services';
  import { taskName } from '../../model/task_names';
  import { useApp } from '../../page/app.svelte';
  import { isMoving } from '../actions/catch_message';
  import { hasColumns, pathOf, pointOn, QUEUE_WIDTH, routesOf } from './request_routes';
  import type { TaskLayout } from './task_layout';

  interface Props {
    services: readonly Service[];
    layout: TaskLayout;
    /** The node of each of the layout's tiles. */
    nodes: readonly string[];
    gutter: number;
    /** The part of the gutter that lengthens the queues. */
    queueRoom?: number;
    unit: number;
  }

  let { services, layout, nodes, gutter, queueRoom = 0, unit }: Props = $props();
  /** A longer queue is drawn full, with its number. */
  const pipsMax = $derived(queueRoom > 0 ? 20 : 7);
  const app = useApp();
  const reducedMotion = new MediaQuery('prefers-reduced-motion: reduce');
  const left = $derived(layout.queue.w + 4 * unit);
  const namesNodes = $derived(hasColumns(layout.tiles));
  const queueWidth = $derived((namesNodes ? 1.5 : 1) * QUEUE_WIDTH * unit + queueRoom);
  const believed = $derived(new Set(services.flatMap(({ endpoints }) => endpoints.map(({ pod }) => pod))));
  const routes = $derived.by(() => {
    const pods = new Map(
      services.flatMap(({ endpoints, draining }) => [...endpoints, ...draining]).map((one) => [one.pod, one]),
    );
    const tiles = new Map(nodes.map((node, at) => [node, layout.tiles[at]!]));
    const from = { x: left + 0.86 * gutter, y: layout.queue.h };
    return routesOf([...pods.values()], tiles, from, left + queueWidth);
  });
  const every = $derived(Math.max(...services.map(({ sample }) => sample)));
  const isStale = $derived(services.some(({ stale }) => stale));
  const dots = $derived.by(() => {
    void app.tick;
    if (reducedMotion.current && isMoving(app.timeline)) return '';
    const followed = following.stepping ? following.story?.subject.request : undefined;
    return flightsOf(app.timeline.state, app.timeline.nowUs)
      .map(({ id, pod, share }) => {
        const route = routes.find((one) => one.pod === pod);
        if (route === undefined) return '';
        const [{ x, y }, radius] = [pointOn(route, share), (Number(id) === followed ? 7 : 3.5) * unit];
        return `M${x} ${y - radius}a${radius} ${radius} 0 1 0 .01 0z`;
      })
      .join('');
  });
</script>

<div
  class="balancer"
  title={serviceText('balancer-about')}
  style="left: {left}px; min-height: {layout.queue.h}px"
  data-balancer
>
  <b>{serviceText('balancer')}</b>
  <span>{isStale ? serviceText('stale') : serviceText('believed', { count: believed.size })}</span>
  {#if every > 1}<span>{serviceText('sample', { every })}</span>{/if}
</div>
<svg aria-hidden="true">
  {#each routes as route (route.pod)}
    <path
      class="route"
      class:dead={route.isDead}
      class:draining={!believed.has(route.pod)}
      d={pathOf(route)}
    />
  {/each}
  <path class="request" d={dots} />
</svg>
{#each routes as { pod, node, to, height, queue, isDead, hasFailed } (pod)}
  {@const name = taskName(app.timeline.state, pod)}
  {@const label = serviceText(isDead ? 'pod-dead' : 'pod-queue', { pod: name, count: queue })}
  {@const isRoomy = height >= 14 * unit}
  <div
    class="queue"
    class:wide={queueRoom > 0}
    class:full={queue > pipsMax && !isDead}
    class:dead={isDead || hasFailed}
    role="img"
    aria-label={label}
    title={label}
    data-endpoint={pod}
    style="left: {left}px; top: {to.y}px; width: {queueWidth}px; height: {Math.min(
      height - 1,
      (queueRoom > 0 ? 28 : 20) * unit,
    )}px"
  >
    {#if isRoomy}<b>{name}</b>{namesNodes ? node : ''}{/if}
    {#if isRoomy && (isDead || (queue > pipsMax && queueRoom === 0))}<span>{isDead ? '×' : queue}</span>
    {:else}{#each { length: Math.min(queue, pipsMax) }, at (at)}<i
        ></i>{/each}{#if isRoomy && queueRoom > 0 && queue > 1}<span>{queue}</span>{/if}{/if}
  </div>
{/each}

<style>
  div,
  svg {
    position: absolute;
    font-size: max(var(--t-12), 0.857em);
    white-space: nowrap;
  }
  svg {
    width: 100%;
    height: 100%;
    contain: layout size;
    fill: none;
    stroke: var(--good);
    stroke-width: 1.5;
    pointer-events: none;
  }
  .balancer {
    right: 0;
    display: grid;
    place-content: center;
    z-index: 1;
    margin-left: 0.4em;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-2);
    background: var(--surface);
    line-height: 1.15;
    text-align: center;
  }
  .balancer span {
    color: var(--ink-3);
  }
  .route {
    stroke-width: 1;
  }
  .route.dead {
    stroke: var(--bad);
    stroke-dasharray: 5 3;
    stroke-width: 1.5;
  }
  .route.draining {
    stroke: var(--ink-3);
    stroke-dasharray: 2 4;
  }
  .request {
    fill: var(--good);
  }
  .queue {
    display: flex;
    align-items: center;
    gap: 1px;
    padding: 0 0.2em;
    border-radius: var(--r-1);
    background: var(--good-soft);
    color: var(--good);
    line-height: 1;
    translate: 0 -50%;
  }
  .full:not(.wide) {
    background: var(--good);
    color: var(--surface);
  }
  .wide {
    gap: 0.12em;
    padding-inline: 0.4em;
  }
  .wide i {
    flex-basis: 0.75em;
  }
  .queue.dead {
    background: var(--bad-soft);
    color: var(--bad);
  }
  .queue b {
    margin-right: 0.15em;
  }
  .queue span {
    margin-left: auto;
    font-weight: 600;
  }
  i {
    flex: 0 1 0.25em;
    height: 70%;
    border-radius: 1px;
    background: currentColor;
  }
</style>

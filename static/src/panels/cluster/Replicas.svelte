<!--
@component
The consensus layer: the storage nodes with their roles, terms and election timers, their clients, and the messages between them.
-->
<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { distance, type Rect } from '../../geometry/plane';
  import { formatMessage, termName, ui } from '../../i18n';
  import { marksOf } from '../../model/health';
  import { nodesOf, protocolOf } from '../../model/state';
  import { Throttle } from '../../model/throttle.svelte';
  import { useApp } from '../../page/app.svelte';
  import { allows, isPicture } from '../actions/commands';
  import { clientOf } from './client';
  import { isAsking, loadRecentEntries } from './lesson.svelte';
  import NodeButton from './NodeButton.svelte';
  import { outlineOf } from './outlines';
  import Outlines from './Outlines.svelte';
  import { regionOf, regionsOf } from './regions';
  import Regions from './Regions.svelte';
  import Replica from './Replica.svelte';
  import { DETAILED_MAX, markText, partitionSides, radiusOf, replicasOf, timerLeft } from './replicas';
  import { pairsOf, ringOf, scaleToFit, withClientInside, withClientsOutside } from './ring';
  import { routeBetween } from './traffic';
  import Traffic from './Traffic.svelte';

  interface Props {
    /** The scale of text and shapes. */
    unit: number;
    /** Whether the log's heading continues this one. */
    continued: boolean;
    /** The nodes that have broken a rule. */
    violated: readonly string[];
    /** Draw the replicas as in a large cluster, without their roles. */
    small?: boolean;
  }

  let { unit: stageUnit, continued, violated, small = false }: Props = $props();
  const CLIENT = $derived({ width: 122, widthMin: 104, height: small ? 40 : 58 });
  /** Above this, the network's menu offers the canvas. */
  const MANY_NODES = 12;
  const API_SERVER = { width: 92, height: 26 };
  /** Finer steps would be invisible, and each one costs a style recalculation. */
  const TIMER_STEPS = 50;
  /** The length of "candidate". A longer role needs more room below its replica. */
  const SHORT_LABEL_MAX = 9;
  const RESPONSE_US = 15_000_000;

  const app = useApp();
  const throttle = new Throttle(app, 200);
  const reducedMotion = new MediaQuery('prefers-reduced-motion: reduce');
  let width = $state(0);
  let height = $state(0);

  loadRecentEntries(app, RESPONSE_US);
  const asking = $derived(isAsking(app));
  const nodes = $derived((app.kind('node'), nodesOf(app.timeline.state, 'storage')));
  const clientNodes = $derived((app.kind('node'), nodesOf(app.timeline.state, 'client')));
  const apiServer = $derived((app.kind('node'), nodesOf(app.timeline.state, 'api')[0]));
  const hasApiServer = $derived(apiServer !== undefined);
  const large = $derived((app.kind('node'), nodesOf(app.timeline.state, 'compute').length > MANY_NODES));
  /** Details and banners take room from Explore's stage. The other views reserve enough. */
  const scale = $derived(
    app.view === 'dash' && app.look === null && !small
      ? scaleToFit(nodes.length, clientNodes.length, width / stageUnit, height / stageUnit)
      : 1,
  );
  const unit = $derived(stageUnit * scale);
  const detailed = $derived(nodes.length <= DETAILED_MAX && !small);
  const radius = $derived(radiusOf(small ? Infinity : nodes.length) * unit);
  const plain = $derived(app.look?.plain === true);
  const replicas = $derived.by(() => {
    void throttle.stamp;
    const all = replicasOf(app.timeline.state, !asking);
    if (!plain) return all;
    return all.map((one) => {
      const label = ['follower', 'candidate'].includes(one.state)
        ? ''
        : one.state === 'stale'
          ? termName('leader')
          : one.label;
      return { ...one, label, ballot: undefined, ballotLabel: '', tally: undefined };
    });
  });
  const apiMark = $derived(
    (void throttle.stamp, apiServer === undefined ? '' : marksOf(app.timeline.state)(apiServer)),
  );
  const protocol = $derived((app.kind('run'), protocolOf(app.timeline.state)));

  /** The clients are along the top edge. If they do not all fit, the last box counts the rest. */
  const boxes = $derived.by(() => {
    const count = Math.min(
      clientNodes.length,
      Math.max(2, Math.floor(width / ((CLIENT.widthMin + 6) * unit))),
    );
    // Slightly narrower boxes may leave room for the top replica between them.
    const sideWidth = (width - 3.7 * radius) / 2;
    const [w, h] = [
      Math.min(
        CLIENT.width * unit,
        sideWidth >= CLIENT.widthMin * unit ? sideWidth : Infinity,
        (0.96 * width) / Math.max(2, count),
      ),
      CLIENT.height * unit,
    ];
    return Array.from({ length: count }, (_, index): Rect => ({
      x: (index * (width - w)) / Math.max(1, count - 1),
      y: 0,
      w,
      h,
    }));
  });
  const ring = $derived.by(() => {
    app.kind('partition');
    // A lesson may draw outlines around the nodes.
    const margin = app.look === null ? 0 : 10 * unit;
    const fitsBetween =
      boxes.length === 0 ||
      (boxes.length <= 2 && nodes.length <= 5 && width - 2 * boxes[0]!.w > 3.6 * radius);
    const top = 1.35 * radius + margin + (fitsBetween ? 0 : (CLIENT.height + 2) * unit);
    const bottom =
      radius +
      (detailed ? 44 * unit : 8 * unit + margin) +
      (app.look === null ? (detailed ? 26 : 24) * unit : 0);
    // With an odd number of nodes, none is at the bottom of the ring.
    const depth = 1 + (nodes.length % 2 === 1 && nodes.length > 1 ? Math.cos(Math.PI / nodes.length) : 1);
    const available = Math.max(0, (height - top - bottom) / depth);
    const rx = Math.max(
      0,
      Math.min(
        (small ? 3 : app.look === null ? 1.5 : 2) * available,
        width / 2 - (detailed ? 54 : 24) * unit - margin,
      ),
    );
    const ry = Math.min(available, 1.35 * rx);
    const sideOf = partitionSides(app.timeline.state);
    let placed = ringOf(nodes, sideOf, { x: width / 2, y: top + available, rx, ry });
    boxes.forEach((box, index) => {
      const side = sideOf(clientNodes[index]!);
      const replica = nodes.find((node) => side >= 0 && side !== placed.largest && sideOf(node) === side);
      if (replica) placed = withClientInside(placed, box, placed.places.get(replica)!, 1.3 * radius);
    });
    const centres = boxes.map(
      ({ x, w, h }, index) => [clientNodes[index]!, { x: x + w / 2, y: h / 2 }] as const,
    );
    return withClientsOutside(placed, new Map(centres), sideOf, 1.7 * radius);
  });
  const apiBox = $derived({
    x: width - API_SERVER.width * unit,
    y: height - API_SERVER.height * unit,
    w: API_SERVER.width * unit,
    h: API_SERVER.height * unit,
  });
  const ports = $derived({
    client(node: string) {
      // An intruder has no box. It sends from the Network button.
      if (!clientNodes.includes(node)) return { x: 40 * unit, y: apiBox.y };
      const { x = 0, w = 0, h = 0 } = boxes[clientNodes.indexOf(node)] ?? boxes.at(-1) ?? {};
      return { x: x + w / 2, y: h + 10 * unit };
    },
    kubernetes: { x: width - 20 * unit, y: apiBox.y },
  });
  const pairs = $derived(pairsOf(nodes));
  const places = $derived(
    new Map([
      ...ring.places,
      ...clientNodes
        .slice(0, boxes.length - Number(boxes.length < clientNodes.length))
        .map(
          (node, index) =>
            [node, { x: boxes[index]!.x + boxes[index]!.w / 2, y: boxes[index]!.h / 2 }] as const,
        ),
    ]),
  );
  const invites = $derived(app.canAct && !app.isTest && allows(app, 'put-key') && !isPicture(app));

  /** Each replica's disc with its timer, and below that its role. */
  const extents = $derived(
    new Map(
      [...ring.places].map(([node, { x, y }]) => {
        const around = (half: number): Rect => ({ x: x - half, y: y - half, w: 2 * half, h: 2 * half });
        const lines = replicas.some((one) => one.node === node && (one.state === 'stale' || one.tally))
          ? 2
          : 1;
        const isLong = replicas.some((one) => one.node === node && one.label.length > SHORT_LABEL_MAX);
        const side = (lines === 1 && !isLong ? 38 : 54) * unit;
        const role = { x: x - side, y: y + radius, w: 2 * side, h: (9 + 17 * lines) * unit };
        return [
          node,
          { boxes: detailed ? [around(1.3 * radius), role] : [around(1.3 * radius)], core: around(radius) },
        ];
      }),
    ),
  );
  const outlines = $derived(
    (app.look?.groups ?? []).map(({ machine }, index) => outlineOf(machine, extents, (3 + 5 * index) * unit)),
  );
  const room = $derived({
    width,
    height: height - (hasApiServer || app.look === null ? apiBox.h : 0),
    fontPx: 14 * unit,
    obstacles: [...[...extents.values()].flatMap((extent) => extent.boxes), ...boxes],
  });
  const regions = $derived((app.kind('run'), regionsOf(app.timeline.state, ring.places, radius, room)));
  const space = $derived({
    ...room,
    obstacles: [...room.obstacles, ...regions.flatMap(({ label }) => label ?? [])],
  });

  const timers = $derived.by(() => {
    void (reducedMotion.current ? throttle.stamp : app.tick);
    const { state, nowUs } = app.timeline;
    const inSteps = (left: number | undefined) => left && Math.ceil(TIMER_STEPS * left) / TIMER_STEPS;
    return new Map(nodes.map((node) => [node, inSteps(timerLeft(state, node, nowUs))]));
  });
  const clients = $derived.by(() => {
    void [throttle.stamp, app.historyLoaded];
    const { nowUs, state, cursorSeq } = app.timeline;
    const shown = clientNodes.slice(0, boxes.length - Number(boxes.length < clientNodes.length));
    const recent =
      shown.length === 0 || app.isTest
        ? []
        : app.timeline
            .between(nowUs - RESPONSE_US, nowUs)
            .filter(([seq, , , event]) => seq <= cursorSeq && shown.includes(event[1] as string));
    return shown.map((node) =>
      clientOf(state, node, recent, nowUs, (seq) => app.timeline.entry(seq), app.report.atCursor),
    );
  });
  /** Nodes keep their places, so a band joins each replica or client that is cut off to the others on its side. */
  const apart = $derived.by(() => {
    app.kind('partition');
    const { state } = app.timeline;
    const sideOf = partitionSides(state);
    const members = [...nodes, ...clientNodes.slice(0, boxes.length)].filter(
      (node) => sideOf(node) >= 0 && sideOf(node) !== ring.largest,
    );
    const bands = members.flatMap((node, index) => {
      const previous = members
        .slice(0, index)
        .filter((other) => sideOf(other) === sideOf(node) && ring.places.has(other));
      const from = ring.places.get(node) ?? ports.client(node);
      const nearest = previous
        .map((other) => ring.places.get(other)!)
        .sort((a, b) => distance(a, from) - distance(b, from))[0];
      const others = [...ring.places].flatMap(([other, at]) => (sideOf(other) === sideOf(node) ? [] : at));
      return nearest === undefined ? [] : routeBetween(from, nearest, others, 1.4 * radius);
    });
    return { members, bands };
  });
  const place = ({ x, y, w, h }: Rect): string => `left: ${x}px; top: ${y}px; width: ${w}px; height: ${h}px`;
</script>

<section class="layer replicas" aria-labelledby="cluster-consensus">
  <h2 id="cluster-consensus">
    {#if plain}{ui('cluster-consensus-plain')}
    {:else}{ui('cluster-consensus', { protocol: ui(`protocol-${protocol}`) })}{continued ? '…' : ''}{/if}
  </h2>
  <div
    class="drawing"
    bind:clientWidth={width}
    bind:clientHeight={height}
    style:--radius="{radius}px"
    style:font-size="{scale}em"
  >
    {#if height > 0}
      {#if regions.length > 0}<Regions {regions} />{/if}
      <Outlines {outlines} />
      <Traffic
        corner="bottom"
        {large}
        {places}
        {ring}
        {ports}
        {pairs}
        {space}
        {unit}
        {throttle}
        bands={apart.bands}
        inset={1.3 * radius}
      />
      {#each clients as { node, state, text, problem }, index (node)}
        {@const region = regionOf(app.timeline.state, node)}
        <div class="box" style={place(boxes[index]!)}>
          <NodeButton {node} description={`${termName('client')} ${text} ${problem}`.trim()}>
            <span
              class="client {state}"
              class:small
              class:apart={apart.members.includes(node)}
              class:highlighted={app.highlighted.has(node)}
              title="{ui('cluster-client', { node })} {text} {problem}"
              data-client={node}
              data-activity={state}
            >
              <b>{region ? `${node} · ${region}` : ui('cluster-client', { node })}</b>{#if text}<span>
                  {text}
                </span>{/if}{#if invites && problem === '' && (state === 'idle' || state === 'answered')}<span
                  class="invitation"
                >
                  {formatMessage('stage', 'invitation')}
                </span>{/if}{#if problem && !asking && !plain}<em>
                  {problem}
                </em>{/if}
            </span>
          </NodeButton>
        </div>
      {/each}
      {#if clients.length < boxes.length}
        <p class="box client" style={place(boxes.at(-1)!)}>
          <b>{ui('cluster-more-clients', { count: clientNodes.length - clients.length })}</b>
        </p>
      {/if}
      {#if apiServer !== undefined}
        <div class="box" style={place(apiBox)}>
          <NodeButton
            node={apiServer}
            description="{ui('cluster-api-server')} {apiMark && markText(apiMark)}"
          >
            <span class="port" class:impaired={apiMark !== ''} title={apiMark && markText(apiMark)}>
              {ui('cluster-api-server')}
            </span>
          </NodeButton>
        </div>
      {/if}
      {#each replicas as replica (replica.node)}
        {@const { node, label, ballotLabel } = replica}
        {@const at = ring.places.get(node)}
        {#if at}
          <Replica
            {replica}
            {small}
            {at}
            count={nodes.length}
            timer={plain ? undefined : timers.get(node)}
            apart={apart.members.includes(node)}
            highlighted={app.highlighted.has(node)}
            violated={violated.includes(node)}
          >
            {#snippet control(disc)}
              <NodeButton
                {node}
                description={`${label} ${ballotLabel} ${regionOf(app.timeline.state, node)}`.trimEnd()}
                children={disc}
              />
            {/snippet}
          </Replica>
        {/if}
      {/each}
    {/if}
  </div>
</section>

<style>
  h2 {
    margin-bottom: 0.35em;
  }
  .box {
    position: absolute;
  }
  .box > :global(.anchor),
  .box :global(.node) {
    width: 100%;
    height: 100%;
    border-radius: var(--r-3);
  }
  .client {
    height: 100%;
    display: grid;
    grid-auto-rows: min-content;
    align-content: center;
    padding: 0 0.3em;
    border: 1.5px solid var(--client);
    border-radius: var(--r-3);
    background: var(--surface);
    line-height: 1.22;
    text-align: center;
  }
  .client > * {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .client.small > :nth-child(3) {
    display: none;
  }
  .client b {
    color: var(--ink-3);
    font-weight: 400;
  }
  .client span {
    font-weight: 600;
  }
  .client em {
    color: var(--bad);
    font-style: normal;
  }
  .answered span {
    color: var(--client);
  }
  .client.waiting {
    border-color: var(--ink-3);
  }
  .client:is(.failed, .down) span {
    color: var(--bad);
  }
  .client.apart {
    border: 1.5px dashed var(--bad);
    background: var(--bad-soft);
  }
  .client .invitation {
    justify-self: center;
    padding: 0 0.45em;
    border-radius: var(--r-2);
    background: var(--client);
    color: var(--surface);
  }
  .port {
    display: grid;
    place-items: center;
    height: 100%;
    border: 1.5px solid var(--kube);
    border-radius: var(--r-3);
    background: var(--surface);
    line-height: 1;
    white-space: nowrap;
  }
  .port.impaired {
    border: 1.5px dashed var(--bad);
    color: var(--bad);
  }
</style>

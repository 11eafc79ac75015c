<!--
@component
The network of the consensus layer: messages in flight with their labels, dropped messages, blocked links and partition lines.
-->
<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import type { MessageEntity } from '../../contract/entities.gen';
  import { shortMessageLabel } from '../../i18n/message_labels';
  import { stepOf } from '../../model/message_styles';
  import { canReach } from '../../model/state';
  import type { Throttle } from '../../model/throttle.svelte';
  import { useApp } from '../../page/app.svelte';
  import MessageGlyph from '../../widgets/MessageGlyph.svelte';
  import { messageLabels, type Space } from './labels';
  import { firstCrossing, type Ring, type Segment } from './ring';
  import { dropsOf, packetsOf, type Packet, type Ports } from './traffic';

  interface Props {
    ring: Ring;
    ports: Ports;
    /** The pairs of nodes that exchange messages. */
    pairs: readonly (readonly [string, string])[];
    /** Shaded bands that join the machines on the smaller sides of a partition. */
    bands?: readonly Segment[];
    space: Space;
    unit: number;
    /** The distance from a node's centre at which its messages start and end. */
    inset: number;
    throttle: Throttle;
    describe?: (message: MessageEntity) => string;
  }

  let { ring, ports, pairs, bands = [], space, unit, inset, throttle, describe = ({ label }) => shortMessageLabel(label) }: Props = $props();
  /** Above this speed, messages are too fast to follow, so their links light up instead. */
  const SPEED_MAX = 5;
  const DROP_US = 400_000;
  const OPEN_LINKS_MAX = 21;

  const app = useApp();
  const reducedMotion = new MediaQuery('prefers-reduced-motion: reduce');

  /** Blocked links that no partition line explains and, if there are any, the links that still work. */
  const links = $derived.by(() => {
    for (const kind of ['cut', 'fault', 'partition']) app.kind(kind);
    const { state } = app.timeline;
    const all = pairs.filter(([a, b]) => ring.places.has(a) && ring.places.has(b)).map(([a, b]) => {
      const link: Segment = [ring.places.get(a)!, ring.places.get(b)!];
      return { link, open: canReach(state, a, b) && canReach(state, b, a), crosses: firstCrossing(link, ring.barriers) !== undefined };
    });
    const cuts = all.filter(({ open, crosses }) => !open && !crosses);
    const open = all.filter(({ open }) => open && cuts.length > 0 && all.length <= OPEN_LINKS_MAX);
    return { cuts: cuts.map(({ link }) => link), open: open.map(({ link }) => link) };
  });

  /** A lesson step labels only the message types that it names. */
  function textOf({ message, style }: Packet): string {
    const labelled = app.look === null ? animated && !style.faint && style.family !== 'kube' : app.look.messages.includes(message.kind);
    return labelled ? describe(message) : '';
  }

  const animated = $derived(!reducedMotion.current && (app.speed <= SPEED_MAX || !app.playing));
  const frame = $derived.by(() => {
    void (animated ? app.tick : throttle.stamp);
    const { state, nowUs } = app.timeline;
    const packets = packetsOf(state, ring, ports, nowUs, inset);
    // A log has many entries in flight, so only the oldest message of each type gets a label.
    const oldest = new Map(packets.toReversed().map((packet) => [packet.message.kind, packet.message.label.join()]));
    const isLabelled = ({ message }: Packet): boolean => app.look !== null || !stepOf(message.kind)?.startsWith('accept') || oldest.get(message.kind) === message.label.join();
    return { packets, labels: messageLabels(packets, (packet) => (isLabelled(packet) ? textOf(packet) : ''), space), drops: dropsOf(state, ring, app.timeline.recentDrops(nowUs, DROP_US)) };
  });
  /** Positions are whole pixels, so that a slow message does not change the DOM in every frame. */
  const glyphs = $derived(frame.packets.map(({ id, x, y, angle, style }) => {
    const rotation = style.shape === 'square' ? 0 : Math.round(angle);
    return { id, style, transform: `translate(${Math.round(x)} ${Math.round(y)}) scale(${unit.toFixed(2)}) rotate(${rotation}) translate(-10 -10)` };
  }));
  /** The routes in use, as one path per colour. Many messages share a route. */
  const routes = $derived.by(() => {
    const parts = new Map<string, Set<string>>();
    for (const { style, message, route } of frame.packets) {
      if (style.faint && !app.look?.messages.includes(message.kind)) continue;
      const own = parts.get(style.hue) ?? parts.set(style.hue, new Set()).get(style.hue)!;
      for (const [from, to] of route) own.add(`M${from.x | 0} ${from.y | 0}L${to.x | 0} ${to.y | 0}`);
    }
    return [...parts].map(([hue, own]) => [hue, [...own].sort().join('')] as const);
  });
</script>

{#snippet line([from, to]: Segment, kind: string)}
  <line class={kind} x1={from.x} y1={from.y} x2={to.x} y2={to.y} />
{/snippet}

<svg class="links" width={space.width} height={space.height} aria-hidden="true">
  <g stroke-width={0.7 * inset}>{#each bands as band, index (index)}{@render line(band, 'band')}{/each}</g>
  {#each routes as [hue, path] (hue)}<path class={animated ? 'link' : 'busy'} d={path} style:stroke={animated ? undefined : `var(--${hue})`} />{/each}
  {#each links.open as link, index (index)}{@render line(link, 'open')}{/each}
  {#each links.cuts as cut, index (index)}{@render line(cut, 'cut')}{/each}
  {#if ring.barriers.length > 0}<path class="barrier" d={ring.barriers.map(([from, to]) => `M${from.x} ${from.y}L${to.x} ${to.y}`).join('')} />{/if}
  {#each frame.drops as { id, x, y } (id)}<path class="drop" d="M-5 -5L5 5M5 -5L-5 5" transform="translate({x} {y}) scale({unit})" />{/each}
  {#if animated}
    {#each glyphs as { id, transform, style } (id)}
      <g class="packet" {transform}><MessageGlyph look={style} size={20} /></g>
    {/each}
  {/if}
  {#each frame.labels as { text, x, y, w, h, packet } (text)}
    <g class="message-label" class:packet={animated} transform="translate({x} {y})" style:color="var(--{packet.style.hue})">
      <rect width={w} height={h} rx={h / 2} /><text x={w / 2} y={h / 2} font-size={space.fontPx}>{text}</text>
    </g>
  {/each}
</svg>

<style>
  .links { position: absolute; inset: 0; contain: layout size; overflow: visible; }
  path { fill: none; }
  .link { stroke: var(--link); }
  .open { stroke: var(--ink-2); stroke-width: 3; }
  .band { stroke: var(--bad-soft); stroke-linecap: round; }
  .busy { stroke-width: 2; }
  .cut { stroke: var(--bad); stroke-width: 1; stroke-dasharray: 2 6; }
  .barrier { stroke: var(--bad); stroke-width: 3; stroke-dasharray: 10 7; }
  .drop { stroke: var(--bad); stroke-width: 2.5; stroke-linecap: round; }
  rect { fill: var(--surface); stroke: currentColor; }
  text { fill: currentColor; font-weight: 500; text-anchor: middle; dominant-baseline: central; }
</style>

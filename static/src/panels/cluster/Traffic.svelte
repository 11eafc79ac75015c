<!--
@component
The messages of the consensus layer: those in flight, with their direction and labels, and those that were dropped.
Its `Surface` makes them respond to the pointer.
-->
<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import type { MessageEntity } from '../../contract/entities.gen';
  import { inRect } from '../../geometry/plane';
  import { following } from '../../follow/following.svelte';
  import { shortMessageLabel } from '../../i18n/message_labels';
  import { entryLabel } from '../../model/entry_label';
  import { GLYPH_STROKE, glyphPath } from '../../model/message_shapes';
  import { stepOf } from '../../model/message_styles';
  import { stageStyle } from '../../model/routine_messages';
  import { canReach, isManual, list } from '../../model/state';
  import type { Throttle } from '../../model/throttle.svelte';
  import { useApp } from '../../page/app.svelte';
  import { isMoving } from '../actions/catch_message';
  import type { Places } from '../actions/gestures';
  import { stageView } from '../actions/stage_view.svelte';
  import Surface from '../actions/Surface.svelte';
  import { messageLabels, type Space } from './labels';
  import { arrowPath, linePath, routePath } from './network';
  import { firstCrossing, pointAlong, type Ring } from './ring';
  import { useSlide } from './subject';
  import { blockedShare, dropsOf, packetsOf, spread, type Packet, type Ports } from './traffic';

  interface Props {
    ring: Ring;
    ports: Ports;
    /** The centres of all drawn machines, if some are not on the ring. */
    places?: Places;
    corner: 'top' | 'bottom';
    large?: boolean;
    /** The pairs of nodes that exchange messages. */
    pairs: readonly (readonly [string, string])[];
    /** The part of the card's header that takes the Network button. */
    controls?: HTMLElement | undefined;
    space: Space;
    unit: number;
    /** The distance from a node's centre at which its messages start and end. */
    inset: number;
    throttle: Throttle;
    describe?: (message: MessageEntity) => string;
  }

  let {
    ring,
    ports,
    places,
    corner,
    large = false,
    pairs,
    controls,
    space,
    unit,
    inset,
    throttle,
    describe = ({ label }) => shortMessageLabel(label),
  }: Props = $props();
  /** Above this speed, messages are too fast to follow, so their links light up instead. */
  const SPEED_MAX = 5;
  const DROP_US = 400_000;
  const GLYPH_SCALE = 1.1;
  const GLYPH_GAP = 18;
  const ARROW = 8;

  const app = useApp();
  const slide = useSlide();
  const reducedMotion = new MediaQuery('prefers-reduced-motion: reduce');

  const isMuted = ({ id }: Packet): boolean => following.dims('message', id);

  /** A slide about some messages labels each of them, and draws others only on the way to its moment. */
  const subject = $derived(slide?.().messages ?? []);
  const isDrawn = ({ message, style }: Packet): boolean =>
    !slide ||
    subject.includes(message.kind) ||
    (style.family !== 'kube' && (subject.length > 0 ? moving && !style.faint : moving || !style.faint));

  /** Name the entry that the slide is about, instead of its slot. */
  function subjectLabel(message: MessageEntity): string {
    const [{ state }, { slot }] = [app.timeline, slide!()];
    const vote = message.label[1] === slot && state.get('vote', `${slot}/${message.src}`);
    return vote
      ? `${shortMessageLabel([message.label[0]])} ${entryLabel(state, list(vote.value))}`
      : describe(message);
  }

  /** A lesson step labels only the message types that it names. */
  function textOf(packet: Packet): string {
    const { message, style } = packet;
    if (isMuted(packet)) return '';
    if (subject.length > 0) return subjectLabel(message);
    const labelled =
      app.look === null
        ? animated && !style.faint && style.family !== 'kube'
        : app.look.messages.includes(message.kind);
    return labelled ? describe(message) : '';
  }

  const moving = $derived((void app.tick, isMoving(app.timeline)));
  const speed = $derived((void app.tick, app.live ? app.speed : app.timeline.replaySpeed));
  const animated = $derived(!moving || (!reducedMotion.current && speed <= SPEED_MAX));
  const frame = $derived.by(() => {
    void (animated ? app.tick : throttle.stamp);
    const { state, nowUs } = app.timeline;
    const exact = packetsOf(state, ring, ports, nowUs, inset, {
      hidden: stageView.hidden,
      // A lesson's text refers to routine messages, too.
      ...(app.look === null ? { styleOf: (message) => stageStyle(state, message, moving) } : {}),
    }).filter(isDrawn);
    const packets = moving && !isManual(state) ? exact : spread(exact, GLYPH_GAP * unit);
    // A log has many entries in flight, so only the oldest message of each type gets a label.
    const oldest = new Map(
      exact
        .filter((packet) => !packet.style.faint && !isMuted(packet))
        .reverse()
        .map((packet) => [packet.message.kind, packet.message.label.join()]),
    );
    const isLabelled = ({ message }: Packet): boolean =>
      app.look !== null ||
      !stepOf(message.kind)?.startsWith('accept') ||
      oldest.get(message.kind) === message.label.join();
    return {
      packets,
      drawn: animated ? packets : packets.filter(({ message }) => typeof message.held_us === 'number'),
      labels: messageLabels(
        packets,
        (packet) => (isLabelled(packet) ? textOf(packet) : ''),
        space,
        subject.length > 0,
      ),
      drops: dropsOf(state, ring, app.timeline.recentDrops(nowUs, DROP_US), inset),
    };
  });
  /** The messages, as one path per style. Positions are whole pixels, so that a slow message does not change it in every frame. */
  const glyphs = $derived.by(() => {
    const paths = new Map<string, { hue: string; hollow: boolean; muted: boolean; path: string }>();
    for (const packet of frame.drawn) {
      if (frame.labels.some((label) => label.packet === packet && inRect(packet, label, 3 * unit))) continue;
      const [{ style, x, y, angle }, muted] = [packet, isMuted(packet)];
      const scale = GLYPH_SCALE * unit * (!style.faint ? 1 : style.shape === 'square' ? style.size : 0.8);
      const key = `${!muted} ${style.hue} ${style.hollow}`;
      const own = paths.get(key) ?? { hue: `var(--${style.hue})`, hollow: style.hollow, muted, path: '' };
      own.path += glyphPath(style, Math.round(x), Math.round(y), angle, scale);
      paths.set(key, own);
    }
    return [...paths].sort(([a], [b]) => a.localeCompare(b));
  });
  /** The routes in use and their arrowheads, as two paths per colour. Many messages share a route. */
  const routes = $derived.by(() => {
    const parts = new Map<string, { lines: Set<string>; arrows: Set<string> }>();
    for (const packet of frame.packets) {
      const { style, message, route } = packet;
      if ((style.faint && !app.look?.messages.includes(message.kind)) || isMuted(packet)) continue;
      const own = parts.get(style.hue) ?? { lines: new Set(), arrows: new Set() };
      parts.set(style.hue, own);
      // A blocked message will not arrive, so its route ends where it will be dropped.
      if (!canReach(app.timeline.state, message.src, message.dst)) {
        own.lines.add(
          linePath([
            route[0]![0],
            pointAlong(route[0]!, blockedShare(1, firstCrossing(route[0]!, ring.barriers))),
          ]),
        );
        continue;
      }
      own.lines.add(routePath(route));
      if (animated) own.arrows.add(arrowPath(route.at(-1)!, ARROW * unit));
    }
    const join = (paths: Set<string>): string => [...paths].sort().join('');
    return [...parts].map(([hue, { lines, arrows }]) => ({ hue, lines: join(lines), arrows: join(arrows) }));
  });
</script>

<svg class="links" width={space.width} height={space.height} aria-hidden="true">
  {#each routes as { hue, lines, arrows } (hue)}
    <path class={animated ? 'link' : 'busy'} d={lines} style:stroke="var(--{hue})" />
    <path d={arrows} style:fill="var(--{hue})" />
  {/each}
</svg>
<Surface
  places={places ?? ring.places}
  links={pairs}
  barriers={ring.barriers}
  messages={frame.drawn}
  labels={frame.labels}
  {controls}
  {unit}
  {corner}
  {large}
/>
<svg class="links messages" width={space.width} height={space.height} aria-hidden="true">
  {#each frame.drops as { id, x, y, faint } (id)}<path
      class="drop"
      d="M-5 -5L5 5M5 -5L-5 5"
      transform="translate({x} {y}) scale({faint ? 0.6 * unit : unit})"
    />{/each}
  <g stroke-width={GLYPH_STROKE * GLYPH_SCALE * unit} stroke-linejoin="round">
    {#each glyphs as [key, { hue, hollow, muted, path }] (key)}
      <path
        class="packet"
        class:dimmed={muted}
        d={path}
        style:stroke={hue}
        style:fill={hollow ? undefined : hue}
      />
    {/each}
  </g>
  {#each frame.labels as { text, x, y, w, h, packet } (subject.length > 0 ? packet.id : text)}
    <g
      class="message-label"
      class:packet={animated}
      class:solid={!packet.style.hollow}
      transform="translate({Math.round(x)} {Math.round(y)})"
      style:color="var(--{packet.style.hue})"
    >
      <rect width={w} height={h} rx={h / 2} /><text x={w / 2} y={h / 2} font-size={space.fontPx}>{text}</text>
    </g>
  {/each}
</svg>

<style>
  .links {
    position: absolute;
    inset: 0;
    contain: layout size;
    overflow: visible;
    pointer-events: none;
  }
  .messages {
    z-index: 2;
  }
  path {
    fill: none;
  }
  .link {
    stroke-width: 0.1em;
  }
  .busy {
    stroke-width: 2;
  }
  .drop {
    stroke: var(--bad);
    stroke-width: 2;
    stroke-linecap: round;
  }
  rect {
    fill: var(--surface);
    stroke: currentColor;
  }
  text {
    fill: currentColor;
    font-weight: 600;
    text-anchor: middle;
    dominant-baseline: central;
  }
  .solid rect {
    fill: currentColor;
  }
  .solid text {
    fill: var(--surface);
  }
</style>

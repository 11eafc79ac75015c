<!--
@component
The cluster diagram on three canvas layers: static, animated and labels. Each machine also has a real button on top, for keyboard,
screen reader and touch access. Gestures: click, shift-click, drag to cut links, shift-drag to select, and right-click or the menu key
for a menu.
-->
<script lang="ts">
  import { ui } from '../../i18n';
  import { onMount, untrack } from 'svelte';
  import { rectAround, distance, type Point } from '../../geometry/plane';
  import type { Fields } from '../../history/types';
  import { useApp } from '../../page/app.svelte';
  import type { CommandResponse } from '../../wire/socket';
  import { cutStroke, strokeHint } from './actions';
  import { describeNode } from './cluster';
  import ContextMenu, { type MenuItem } from '../../widgets/ContextMenu.svelte';
  import { GONE, hold, messageMenu } from '../faults/menu';
  import { MessageCatcher, type CaughtMessage } from '../faults/message_catcher';
  import { fitCanvas, CanvasTheme, pixelRatio } from '../../widgets/canvas.svelte';
  import { crossedLinks, flightAt, nodesInLasso, linkAt, nodeAt, strokeOf } from './gestures';
  import { linkMenu, mapMenu, nodeMenu } from './menus';
  import { paintMoving, paintStroke } from './paint_moving';
  import { badgeRect, paintLabels, StaticPainter } from './paint_static';
  import type { Flight } from './scene';
  import Tooltip from './Tooltip.svelte';
  import type { MapView } from './view.svelte';

  interface Props {
    view: MapView;
  }

  let { view }: Props = $props();
  const app = useApp();
  const BUTTONS_MAX = 80;
  const DRAG_THRESHOLD_PX = 6;
  /** The estimated delay from the newest frame until the server accepts a command. */
  const REACTION_US = 40_000;
  const HOVER_GRACE_MS = 350;

  let root = $state<HTMLDivElement>();
  let staticCanvas = $state<HTMLCanvasElement>();
  let movingCanvas = $state<HTMLCanvasElement>();
  let labelCanvas = $state<HTMLCanvasElement>();
  const theme = new CanvasTheme(() => root, () => app.theme);
  const painter = new StaticPainter();
  let drag = $state.raw<{ from: Point; to: Point; lasso: boolean } | null>(null);
  let pressed: { at: Point; node: string | null; flight: Flight | null } | null = null;
  /** The open menu. Its items are rebuilt when their subject changes. */
  let menu = $state.raw<{ build: () => [title: string, items: MenuItem[]]; x: number; y: number } | null>(null);
  const menuContents = $derived(menu === null ? null : (app.kind('message'), app.canAct, menu.build()));
  let pointer = $state.raw<Point | null>(null);
  let flights: readonly Flight[] = [];

  const layout = $derived(view.layout);
  const overMessage = $derived(app.hover !== null && app.canAct && !layout.places.has(app.hover));
  const stroke = $derived(drag !== null && !drag.lasso ? strokeOf(layout, drag.from, drag.to) : null);
  const buttons = $derived(layout.places.size <= BUTTONS_MAX ? [...layout.places.values()] : []);
  const focusable = $derived(app.selection?.kind === 'node' && layout.places.has(app.selection.id) ? app.selection.id : buttons[0]?.id);

  onMount(() => {
    const motion = matchMedia('(prefers-reduced-motion: reduce)');
    const readMotion = () => (view.reducedMotion = motion.matches);
    readMotion();
    motion.addEventListener('change', readMotion);
    return () => motion.removeEventListener('change', readMotion);
  });

  const fit = (canvas: HTMLCanvasElement): CanvasRenderingContext2D | null => fitCanvas(canvas, layout.width, layout.height);

  $effect(() => {
    const { colours } = theme;
    if (!staticCanvas || !labelCanvas || colours === null || layout.width === 0) return;
    const [below, above] = [fit(staticCanvas), fit(labelCanvas)];
    if (below !== null) painter.paint(below, colours, view.staticScene, `${staticCanvas.width} ${staticCanvas.height} ${pixelRatio()} ${theme.version}`);
    if (above !== null) paintLabels(above, colours, view.staticScene);
  });

  $effect(() => {
    if (view.reducedMotion) void app.beat;
    else void app.tick;
    void app.hover;
    const { colours } = theme;
    if (!movingCanvas || colours === null || layout.width === 0) return;
    const g = fit(movingCanvas);
    if (g === null) return;
    const scene = view.moving();
    flights = scene.flights;
    paintMoving(g, colours, view.paths, scene);
    if (drag !== null && !drag.lasso) {
      const ends = crossedLinks(layout, drag.from, drag.to).map(({ a, b }): [Point, Point] => [layout.places.get(a)!, layout.places.get(b)!]);
      paintStroke(g, colours, drag.from, drag.to, ends);
    }
  });

  function local(event: MouseEvent): Point {
    const box = root!.getBoundingClientRect();
    const scale = box.width / root!.offsetWidth || 1;
    return { x: (event.clientX - box.left) / scale, y: (event.clientY - box.top) / scale };
  }

  let holdRequest: Promise<CommandResponse> | null = null;
  let lastHovered: { flight: Flight; message: Fields; atMs: number } | null = null;
  let catcher = $state.raw<MessageCatcher | null>(null);
  const messageAt = (p: Point): Flight | null => flightAt(flights, p, layout.unit, app.timeline.headUs + (app.playing ? REACTION_US * app.timeline.speed : 0));

  /** Return the message that was under the pointer when it stopped moving, which is the one that the user aimed at. */
  function recentlyHovered(): Flight | null {
    return lastHovered !== null && app.playing && performance.now() - lastHovered.atMs < HOVER_GRACE_MS ? lastHovered.flight : null;
  }

  /** Select a message. During playback, hold it at once, or it would arrive before the user could read the menu. */
  function grab(flight: Flight): void {
    app.select('message', flight.id);
    const message = app.timeline.state.get('message', flight.id) ?? (lastHovered?.flight.id === flight.id ? lastHovered.message : undefined);
    holdRequest = app.canAct && app.playing && !flight.held ? hold(app, flight.id, true, message) : null;
    catcher = null;
    const request = holdRequest;
    void request?.then((response) => {
      const late = !response.ok && response.refused.code === GONE && message !== undefined && holdRequest === request;
      if (late) catcher = new MessageCatcher(message, app.timeline.headSeq, app.timeline.headUs);
    });
  }

  /** If the clicked message had already arrived, hold the next one of its kind. */
  $effect(() => {
    void app.tick;
    if (catcher === null) return;
    const { headSeq, headUs, speed } = app.timeline;
    const caught = catcher.scan(headSeq, headUs, REACTION_US * speed, (seq) => app.timeline.entry(seq));
    if (caught === null) return;
    catcher = null;
    if (caught !== undefined) untrack(() => void catchNext(caught));
  });

  async function catchNext({ id, message }: CaughtMessage): Promise<void> {
    const response = await hold(app, id, true, message);
    if (!response.ok) return;
    app.select('message', id);
    const at = layout.places.get(String(message.src));
    const box = root?.getBoundingClientRect();
    if (at !== undefined && box !== undefined) menu = { build: () => messageMenu(app, id), x: box.left + at.x + 40, y: box.top + at.y + 30 };
  }

  function cutAt(p: Point) {
    const g = staticCanvas?.getContext('2d');
    const { colours } = theme;
    if (!g || colours === null) return undefined;
    return view.cuts.find(({ boundary, view: cut }) => {
      if (boundary === null) return false;
      const r = badgeRect(g, colours, layout, boundary, cut.title);
      return p.x >= r.x && p.x <= r.x + r.w && p.y >= r.y && p.y <= r.y + r.h;
    });
  }

  function onPointerDown(event: PointerEvent): void {
    if (event.button !== 0) return;
    const at = local(event);
    const node = nodeAt(layout, at)?.id ?? null;
    const flight = node === null && !event.shiftKey ? (messageAt(at) ?? recentlyHovered()) : null;
    pressed = { at, node, flight };
    root!.setPointerCapture(event.pointerId);
    if (flight !== null) grab(flight);
  }

  function onPointerMove(event: PointerEvent): void {
    const at = local(event);
    pointer = at;
    if (pressed !== null && pressed.node === null && (drag !== null || distance(pressed.at, at) > DRAG_THRESHOLD_PX)) {
      if (pressed.flight !== null) release(pressed.flight);
      pressed = { ...pressed, flight: null };
      drag = { from: pressed.at, to: at, lasso: drag?.lasso ?? event.shiftKey };
      return;
    }
    const node = nodeAt(layout, at);
    const flight = node === null ? messageAt(at) : null;
    const hit = node?.id ?? flight?.id ?? null;
    const message = flight === null ? undefined : app.timeline.state.get('message', flight.id);
    if (flight !== null && message !== undefined) lastHovered = { flight, message, atMs: performance.now() };
    if (app.hover !== hit) app.hover = hit;
  }

  /** Release a message that was held because a drag happened to start on it. */
  function release(flight: Flight): void {
    void holdRequest?.then((response) => {
      if (response.ok) void app.send({ type: 'release-message', message: Number(flight.id) }, { quiet: true, quietRefusal: true });
    });
    holdRequest = null;
  }

  async function onPointerUp(event: PointerEvent): Promise<void> {
    if (pressed === null) return;
    // Pointer capture keeps the click from the machine's button, so blur it or it would keep handling Space and Enter.
    if (document.activeElement instanceof HTMLElement && document.activeElement.dataset.node !== undefined) document.activeElement.blur();
    const { node, flight } = pressed;
    const done = drag;
    pressed = null;
    drag = null;
    if (done?.lasso) return app.selectAll(nodesInLasso(layout, rectAround(done.from, done.to)));
    if (done) return void cutStroke(app, layout, strokeOf(layout, done.from, done.to));
    const at = local(event);
    if (node !== null) return event.shiftKey ? app.toggleSelected(node) : app.select('node', node);
    if (flight !== null) {
      if (holdRequest === null || (await holdRequest).ok) menu = { build: () => messageMenu(app, flight.id), x: event.clientX, y: event.clientY };
      return;
    }
    const cut = cutAt(at);
    if (cut !== undefined) return openMenu(event, at);
    app.select(null);
  }

  function openMenu(event: MouseEvent, at = local(event)): void {
    const found = nodeAt(layout, at)?.id;
    const cut = cutAt(at);
    const link = linkAt(layout, at);
    if (found !== undefined && !app.group.has(found)) app.select('node', found);
    const flight = found === undefined ? messageAt(at) : null;
    if (flight !== null) grab(flight);
    const build = (): [string, MenuItem[]] => {
      if (found !== undefined) return nodeMenu(app, layout, view.nodes.get(found)!);
      if (flight !== null) return messageMenu(app, flight.id);
      return cut === undefined && link !== null ? linkMenu(app, link) : mapMenu(app, cut?.view);
    };
    // A menu opened from the keyboard has no pointer position.
    const box = (event.target as Element).getBoundingClientRect();
    menu = { build, x: event.clientX || box.right, y: event.clientY || box.top };
  }

  function onContextMenu(event: MouseEvent): void {
    event.preventDefault();
    const target = event.target instanceof HTMLElement ? event.target.dataset.node : undefined;
    const place = target === undefined ? undefined : layout.places.get(target);
    // The menu key reports no useful position, so use the focused machine's.
    openMenu(event, place && event.detail === 0 && event.clientX === 0 ? place : local(event));
  }

  function onKeydown(event: KeyboardEvent): void {
    if (event.key === 'Escape' && app.selection !== null) return app.select(null);
    const by = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    const at = buttons.findIndex((place) => place.id === (event.target as HTMLElement).dataset.node);
    const next = buttons[(at + by + buttons.length) % buttons.length];
    root?.querySelector<HTMLElement>(`[data-node="${next?.id}"]`)?.focus();
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<div class="map" data-drawn class:grab={overMessage} role="group" aria-label={ui('map-machines')} bind:this={root} bind:clientWidth={view.width} bind:clientHeight={view.height}
  onpointerdown={onPointerDown} onpointermove={onPointerMove} onpointerup={onPointerUp} onkeydown={onKeydown} oncontextmenu={onContextMenu}
  onpointercancel={() => ((pressed = null), (drag = null))}
  onpointerleave={() => ((app.hover = null), (pointer = null))}>
  <canvas bind:this={staticCanvas} aria-hidden="true"></canvas>
  <canvas class="flying" bind:this={movingCanvas} aria-hidden="true"></canvas>
  <canvas bind:this={labelCanvas} aria-hidden="true"></canvas>
  {#each buttons as place (place.id)}
    {@const node = view.nodes.get(place.id)}
    <button class="node {place.shape}" data-node={place.id} tabindex={place.id === focusable ? 0 : -1} aria-pressed={app.group.has(place.id)}
      aria-label={node ? describeNode(node) : place.id} style:left="{place.x}px" style:top="{place.y}px"
      style:width="{Math.max(28, place.w)}px" style:height="{Math.max(28, place.h)}px"
      onfocus={() => (app.hover = place.id)} onblur={() => (app.hover = null)}
      onclick={(event) => event.detail === 0 && (event.shiftKey ? app.toggleSelected(place.id) : app.select('node', place.id))}></button>
  {/each}
  {#if drag?.lasso}
    {@const area = rectAround(drag.from, drag.to)}
    <div class="lasso" style:left="{area.x}px" style:top="{area.y}px" style:width="{area.w}px" style:height="{area.h}px"></div>
  {:else if drag && stroke}
    <p class="hint" style:left="{Math.min(drag.to.x + 14, layout.width - 190)}px" style:top="{drag.to.y + 12}px">{strokeHint(stroke)}</p>
  {:else}
    <Tooltip {view} {pointer} flightOf={(id) => flights.find((flight) => flight.id === id)} />
  {/if}
</div>
{#if menu && menuContents}<ContextMenu title={menuContents[0]} items={menuContents[1]} x={menu.x} y={menu.y} onclose={() => (menu = null)} />{/if}

<style>
  .map { contain: content; position: relative; flex: 1; min-height: 0; min-width: 0; touch-action: none; overflow: hidden; user-select: none; }
  canvas { position: absolute; inset: 0; width: 100%; height: 100%; }
  .grab { cursor: grab; }
  .node { position: absolute; transform: translate(-50%, -50%); cursor: pointer; border-radius: 10px; }
  .node.disc, .node.pill { border-radius: 999px; }
  .lasso { position: absolute; border: 1.5px dashed var(--ink-2); background: color-mix(in srgb, var(--ink) 8%, transparent); pointer-events: none; }
  .hint { position: absolute; padding: 3px 8px; background: var(--bad); color: var(--on-bad); border-radius: var(--r-1); font-weight: 600; font-size: var(--t-12); pointer-events: none; white-space: nowrap; }
</style>

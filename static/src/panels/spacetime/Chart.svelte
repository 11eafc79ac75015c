<!--
@component
The diagram: lane names, three canvases (background, messages and highlights) and the tooltip. Drag pans, the wheel zooms, a click moves
the cursor, and hovering highlights an entry's causes and effects.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { wake } from '../../activity';
  import { TimeScale } from '../../geometry/time_scale';
  import { seconds } from '../../geometry/time_text';
  import { useApp } from '../../page/app.svelte';
  import { ui } from '../../i18n';
  import type { Family } from '../../model/message_styles';
  import { pixelRatio } from '../../widgets/canvas.svelte';
  import type { TimeAxis } from './axis.svelte';
  import { ChartModel, highlightOf, slotHighlight, seqOf, TOP, type Target } from './chart_model.svelte';
  import { coneOf, placeOf } from './causal';
  import type { Lanes } from '../../model/lanes';
  import { indexLoaderOf } from './index_loader.svelte';
  import { AXIS, paintBackground, ROW } from './paint_background';
  import { laneAt, paintOverlay } from './paint_overlay';
  import { flyingAt, hitAt, clampToFlight, type View } from './scene';
  import { nodeOfLane, slotSeqs, targetOf } from './links';
  import ChartFrame from './ChartFrame.svelte';
  import { ChartSurface } from './surface.svelte';
  import Tip from './Tip.svelte';
  import { CHUNK } from './entry_index';
  import { MessageLayer } from './message_layer';

  interface Props {
    axis: TimeAxis;
    hidden: ReadonlySet<Family>;
  }

  let { axis, hidden }: Props = $props();
  const app = useApp();
  const model = new ChartModel(app);
  const messageLayer = new MessageLayer();

  const surface = new ChartSurface(app, () => axis, { click, doubleClick });
  const { theme } = surface;
  let backgroundCanvas = $state<HTMLCanvasElement>();
  let messageCanvas = $state<HTMLCanvasElement>();
  let topCanvas = $state<HTMLCanvasElement>();
  let hovered = $state.raw<Target | null>(null);
  let retryCount = $state(0);
  let lanes = $state.raw<Lanes>({ lanes: [], indexOf: new Map(), laneHeight: 20 });
  let description = $state('');
  let view = $state.raw<View | null>(null);
  let frameRequest = 0;
  let backgroundKey = '';

  $effect(() => {
    void app.tick;
    void retryCount;
    const { width, height, pointer } = surface;
    const { colours, unit, version: themeVersion } = theme;
    if (!backgroundCanvas || !messageCanvas || !topCanvas || colours === null || width < 20 || height < 80) return;
    const { span } = axis;
    const loader = indexLoaderOf(app);
    // Index a long log over several frames, to keep the page responsive.
    if (loader.sync()) frameRequest ||= requestAnimationFrame(() => ((frameRequest = 0), wake(), retryCount++));
    loader.fetchMissing(span, performance.now());
    const { timeline } = app;
    const { index } = loader;
    const ratio = pixelRatio() * unit;
    const lanes = model.lanes(height);
    const view = model.view(index, span, width, lanes, hidden, ratio);
    untrack(() => show(lanes, view));
    const rest = `${themeVersion} ${width} ${height} ${ratio} ${lanes.lanes.length} ${lanes.laneHeight} ${[...hidden].join()}`;
    updateBackground(rest, ratio, loader, view);
    const messages = surface.fit(messageCanvas);
    if (messages !== null) {
      const untilUs = endUs();
      messageLayer.paint(index, view, { canvas: messageCanvas, g: messages, ratio, colours, top: TOP, key: rest, untilUs });
    }
    const g = surface.fit(topCanvas);
    if (g === null) return;
    const flying = messageLayer.dense ? [] : flyingAt(index, view, endUs(), timeline.live ? timeline.cursorSeq : timeline.headSeq);
    const selected = app.selection?.kind === 'slot' ? slotHighlight(index, view, seqsOfSlot) : target !== null ? highlightOf(index, view, target, false) : null;
    paintOverlay(g, colours, {
      view, top: TOP, height, flying, styles: index.styles, nowUs: timeline.nowUs, live: timeline.live,
      highlight: hovered === null ? null : highlightOf(index, view, hovered, true), selection: selected, hoverX: pointer?.x ?? null,
    });
  });

  // A paused run has no ticks that would continue the loading.
  $effect(() => {
    void app.beat;
    untrack(() => indexLoaderOf(app).unfinished && !app.playing && retryCount++);
  });

  const endUs = (): number => (app.timeline.live ? app.timeline.nowUs : app.timeline.headUs);

  function indexKey({ index }: ReturnType<typeof indexLoaderOf>): string {
    return index.covered().map(({ first }) => first).join();
  }

  function show(nextLanes: Lanes, nextView: View): void {
    lanes = nextLanes;
    view = nextView;
  }

  /** Repaint the background if the window has moved by a pixel or its contents have changed. */
  function updateBackground(rest: string, ratio: number, loader: ReturnType<typeof indexLoaderOf>, view: View): void {
    const { timeline } = app;
    const { span } = axis;
    const { lanes } = view;
    const { width, height, pointer } = surface;
    const usPerPx = (span.toUs - span.fromUs) / width;
    const nowPx = Math.round(endUs() / usPerPx);
    const pointerLane = pointer === null ? -1 : laneAt(lanes, pointer.y - TOP);
    const key = [rest, Math.round((view.scale.fromUs / usPerPx) * ratio), usPerPx.toPrecision(9), nowPx, timeline.landmarks.length, timeline.leaderChanges.length, pointerLane, messageLayer.dense,
      [...app.group].join(), app.hover, loader.missing.state, indexKey(loader), timeline.live ? 0 : timeline.cursorSeq].join();
    if (key === backgroundKey) return;
    const g = surface.fit(backgroundCanvas!);
    if (g === null) return;
    backgroundKey = key;
    const highlighted = new Set([...app.group].flatMap((node) => lanes.indexOf.get(node) ?? []));
    const over = app.hover === null ? pointerLane : (lanes.indexOf.get(app.hover) ?? pointerLane);
    const { scale } = view!;
    paintBackground(g, theme.colours!, {
      scale: new TimeScale(scale.fromUs, scale.toUs, width), untilUs: endUs(), lanes, top: TOP, height, bands: model.rows(span), leaderPeriods: model.leaderPeriods(lanes),
      blanks: model.blanks(loader, span), highlighted, hovered: over, dense: messageLayer.dense,
    });
  }

  // Highlight the page's selection here, scrolling it into view if necessary.
  let target = $state.raw<Target | null>(null);
  let seqsOfSlot = $state.raw<readonly number[]>([]);
  $effect(() => {
    const { selection } = app;
    const { index } = indexLoaderOf(app);
    const found = selection?.kind === 'message' ? targetOf(index, Number(selection.id)) : null;
    target = found;
    const slot = selection?.kind === 'slot' ? slotSeqs(app.timeline, Number(selection.id)) : [];
    seqsOfSlot = slot;
    const seq = found !== null ? seqOf(index, found) : slot[0];
    const place = seq === undefined ? null : placeOf(index, seq);
    if (place !== null) untrack(() => axis.reveal(place.us));
  });

  $effect(() => {
    void app.tick;
    const at = surface.pointer;
    const seen = view;
    untrack(() => updateHover(at, seen));
  });
  $effect(() => () => (app.hover = null));

  function updateHover(pointer: { x: number; y: number } | null, view: View | null): void {
    if (pointer === null || view === null || messageLayer.dense) return void (hovered = null);
    const { timeline } = app;
    const hit = hitAt(indexLoaderOf(app).index, view, pointer.x, pointer.y - TOP, endUs());
    if (JSON.stringify(hit) !== JSON.stringify(hovered)) hovered = hit;
    const id = hit !== null && 'message' in hit ? messageId(hit.message) : hit === null ? nodeOfLane(lanes, laneAt(lanes, pointer.y - TOP)) : null;
    if (app.hover !== id) app.hover = id;
  }

  function messageId(position: number): string {
    return String(indexLoaderOf(app).index.chunkOf(position)?.id[position % CHUNK] ?? '');
  }

  function click(x: number, y: number): void {
    if (view === null) return;
    const { timeline } = app;
    const { index } = indexLoaderOf(app);
    const hit = messageLayer.dense ? null : hitAt(index, view, x, y - TOP, endUs());
    if (hit === null) {
      if (y > TOP + lanes.laneHeight * lanes.lanes.length + AXIS) return;
      const us = Math.round(view.scale.usAt(x));
      return void app.seek(() => timeline.seekUs(us));
    }
    if ('message' in hit) {
      const us = clampToFlight(index, hit.message, view.scale.usAt(x));
      const id = messageId(hit.message);
      return void app.seek(() => timeline.seekUs(us)).then(() => app.select('message', id));
    }
    const place = placeOf(index, hit.seq);
    const seq = hit.seq;
    void app.seek(() => timeline.seekSeq(seq)).then(() => {
      if (place !== null) app.select('node', index.names[place.node]);
    });
  }

  /** Zoom to the causal past of the item under the pointer, or to the whole run if there is none. */
  function doubleClick(x: number, y: number): void {
    if (view === null) return;
    const { index } = indexLoaderOf(app);
    const hit = messageLayer.dense ? null : hitAt(index, view, x, y - TOP, app.timeline.headUs);
    if (hit === null) return axis.showAll();
    const seq = seqOf(index, hit);
    const themeVersion = [seq, ...coneOf(index, seq).past].flatMap((one) => placeOf(index, one)?.us ?? []);
    if (themeVersion.length > 0) axis.fit(Math.min(...themeVersion), Math.max(...themeVersion));
  }

  $effect(() => {
    void app.beat;
    const { span } = axis;
    description = ui('diagram-summary', { from: seconds(Math.max(0, span.fromUs)), to: seconds(Math.max(0, span.toUs)), messages: messageLayer.count, lanes: lanes.lanes.length });
  });
</script>

<ChartFrame {surface} label={ui('diagram-lanes')} {description}>
  {#snippet names()}
    {#each lanes.lanes as lane, at (lane.id)}
      <button title={lane.label} style:top="{(TOP + at * lanes.laneHeight) * theme.unit}px" style:height="{lanes.laneHeight * theme.unit}px" class:on={lane.nodes.length === 1 && app.group.has(lane.id)} class:many={lane.nodes.length > 1} disabled={lane.nodes.length > 1}
        aria-pressed={lane.nodes.length === 1 ? app.group.has(lane.id) : undefined} class:lead={app.timeline && app.nowUs >= 0 && model.isLeader(lane.id)}
        onclick={(event) => (event.shiftKey ? app.toggleSelected(lane.id) : app.select('node', lane.id))}>{lane.label}</button>
    {/each}
  {/snippet}
  <canvas bind:this={backgroundCanvas} aria-hidden="true"></canvas>
  <canvas bind:this={messageCanvas} aria-hidden="true"></canvas>
  <canvas bind:this={topCanvas} aria-hidden="true"></canvas>
  {#if surface.pointer !== null}
    {@const { pointer } = surface}
    <Tip pointer={{ x: pointer.x * theme.unit, y: pointer.y * theme.unit }} width={surface.widthPx} height={surface.heightPx} unit={theme.unit} target={hovered} {view}
      band={pointer.y < TOP ? model.bandAt(axis.span, pointer.x / surface.width, Math.floor(pointer.y / ROW)) : null} />
  {/if}
</ChartFrame>

<style>
  .many { font-family: var(--font-ui); color: var(--ink-3); letter-spacing: -.02em; padding-left: 2px; }
  .lead { color: var(--accent-ink); font-weight: 700; }
</style>

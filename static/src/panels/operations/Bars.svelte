<!--
@component
The operations chart: client names and two canvases, one for the faults and axis and one for the operations.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { TimeScale } from '../../geometry/time_scale';
  import { seconds } from '../../geometry/time_text';
  import { useApp } from '../../page/app.svelte';
  import { ui } from '../../i18n';
  import { pixelRatio } from '../../widgets/canvas.svelte';
  import { ChartModel, TOP } from '../spacetime/chart_model.svelte';
  import type { TimeAxis } from '../spacetime/axis.svelte';
  import { indexLoaderOf } from '../spacetime/index_loader.svelte';
  import { AXIS, paintBackground } from '../spacetime/paint_background';
  import ChartFrame from '../spacetime/ChartFrame.svelte';
  import { ChartSurface } from '../spacetime/surface.svelte';
  import type { Operation } from './history';
  import { paintOperations } from './paint';
  import { responseText, requestText, latencyText } from './format';
  import { barAt, barsOf, pointsOf, type Bar, type CheckResult, type Row } from './scene';

  interface Props {
    axis: TimeAxis;
    operations: readonly Operation[];
    rows: readonly Row[];
    revision: number;
    checked: CheckResult | null;
    selected: number | null;
    onchoose: (operation: Operation | null) => void;
  }

  let { axis, operations, rows, revision, checked, selected, onchoose }: Props = $props();
  const app = useApp();
  const model = new ChartModel(app);

  const surface = new ChartSurface(app, () => axis, {
    click: (x, y) => {
      const bar = barAt(bars, x, rowAt(y));
      onchoose(bar?.operation ?? null);
      const us = Math.round(axis.span.fromUs + (x / surface.width) * (axis.span.toUs - axis.span.fromUs));
      if (bar === null) return void app.seek(() => app.timeline.seekUs(us));
      app.select('node', bar.operation.client);
      void app.seek(() => app.timeline.seekSeq(bar.operation.seq));
    },
    doubleClick: (x, y) => {
      const bar = barAt(bars, x, rowAt(y));
      if (bar === null) axis.showAll();
      else axis.fit(bar.operation.invokedUs, bar.operation.endedUs ?? app.timeline.nowUs);
    },
  });
  const { theme } = surface;

  let backgroundCanvas = $state<HTMLCanvasElement>();
  let barCanvas = $state<HTMLCanvasElement>();
  let hovered = $state.raw<Bar | null>(null);
  let bars: readonly Bar[] = [];
  let backgroundKey = '';
  let painted = '';
  let paintedResult: CheckResult | null = null;
  const WIDE = 100_000;

  const rowHeight = $derived(rows.length === 0 ? 24 : Math.max(7, Math.min(26, (surface.height - TOP - AXIS) / rows.length)));
  const clients = $derived(rows.flatMap((row, at) => (row.first ? [{ client: row.client, at, count: rows.filter((one) => one.client === row.client).length }] : [])));
  const bySeq = $derived((void revision, new Map(operations.map((operation) => [operation.seq, operation]))));
  const points = $derived(checked === null ? [] : pointsOf(checked.order, bySeq));
  const minimal = $derived(new Set(checked?.minimal ?? []));

  const rowAt = (y: number): number => Math.floor((y - TOP) / rowHeight);

  $effect(() => {
    void app.tick;
    void revision;
    const { width, height, pointer } = surface;
    const { colours, unit, version: themeVersion } = theme;
    if (!backgroundCanvas || !barCanvas || colours === null || width < 20 || height < 80) return;
    const { span } = axis;
    const { timeline } = app;
    const scale = new TimeScale(span.fromUs, span.toUs, width);
    const lanes = { lanes: clients.map(({ client }) => ({ id: client, label: client, role: 'client', nodes: [client] })), indexOf: new Map<string, number>(), laneHeight: 0 };
    const background = [Math.round(span.fromUs / ((span.toUs - span.fromUs) / width)), span.toUs - span.fromUs, Math.round(timeline.nowUs / ((span.toUs - span.fromUs) / width)), width, height, timeline.landmarks.length, timeline.leaderChanges.length,
      indexLoaderOf(app).missing.state, indexLoaderOf(app).index.covered().map(({ first }) => first), themeVersion, pixelRatio()].join();
    const below = background === backgroundKey ? null : surface.fit(backgroundCanvas);
    if (below !== null) {
      backgroundKey = background;
      // Draw the faults and the axis without machine lanes, which belong to the space-time diagram.
      paintBackground(below, colours, {
        scale, untilUs: timeline.live ? timeline.nowUs : timeline.headUs, lanes: { ...lanes, lanes: [{ id: '', label: '', role: '', nodes: [] }], laneHeight: height - TOP - AXIS }, top: TOP, height,
        bands: model.rows(span), leaderPeriods: [], blanks: model.blanks(indexLoaderOf(app), span), highlighted: new Set(), hovered: -1,
      });
    }
    // When zoomed out, repaint only when the change would be visible.
    const usPerPx = (span.toUs - span.fromUs) / width;
    const wide = usPerPx > WIDE;
    const state = [background, Math.round((timeline.nowUs / usPerPx) * 2), timeline.live, wide ? 0 : revision, operations.length >> (wide ? 8 : 0), rows.length, rowHeight, pointer?.x, pointer?.y, selected, unit].join();
    if (state === painted && checked === paintedResult) return;
    [painted, paintedResult] = [state, checked];
    const g = surface.fit(barCanvas);
    if (g === null) return;
    const nowUs = timeline.nowUs;
    const found = barsOf(operations, rows, scale, timeline.live ? nowUs : timeline.headUs);
    bars = found;
    const rowOf = new Map(found.map((bar) => [bar.operation.seq, bar.row]));
    const hit = pointer === null ? null : barAt(found, pointer.x, rowAt(pointer.y));
    untrack(() => hit?.operation !== hovered?.operation && (hovered = hit));
    paintOperations(g, colours, {
      width, top: TOP, rowHeight, rows, bars: found, joined: checked !== null, stuck: checked?.stuck ?? null, minimal,
      points: points.flatMap((point) => (rowOf.has(point.seq) ? [{ ...point, x: scale.toX(point.us), row: rowOf.get(point.seq)! }] : [])),
      hovered: hit?.operation.seq ?? null, selected, textsOf: ({ operation, outcome }) => [`${requestText(operation)} → ${responseText(operation, outcome)}`, requestText(operation), `${String(operation.op[0])} ${operation.key}`, operation.key],
      nowX: scale.toX(nowUs), live: timeline.live, bottom: height - AXIS,
    }, height);
  });
</script>

<ChartFrame {surface} label={ui('operations-clients')} description={ui('operations-summary', { count: operations.length, clients: clients.length })}>
  {#snippet names()}
    {#each clients as { client, at, count } (client)}
      <button class="client" title={client} class:on={app.group.has(client)} aria-pressed={app.group.has(client)} style:top="{(TOP + at * rowHeight) * theme.unit}px" style:height="{count * rowHeight * theme.unit}px"
        onclick={() => app.select('node', client)}>{client}</button>
    {/each}
  {/snippet}
  <canvas bind:this={backgroundCanvas} aria-hidden="true"></canvas>
  <canvas bind:this={barCanvas} aria-hidden="true"></canvas>
  {#if rows.length === 0}<p class="none">{ui('operations-none')}</p>{/if}
  {#if hovered !== null && surface.pointer !== null}
    {@const [x, y] = [surface.pointer.x * theme.unit, surface.pointer.y * theme.unit]}
    <div class="tip" role="tooltip" style:left="{x > surface.widthPx - 280 * surface.theme.unit ? x - 266 * surface.theme.unit : x + 14}px"
      style:top={y > surface.heightPx / 2 ? undefined : `${y + 16}px`} style:bottom={y > surface.heightPx / 2 ? `${surface.heightPx - y + 12}px` : undefined}>
      <p><b>{requestText(hovered.operation)}</b> → {responseText(hovered.operation, hovered.outcome)}</p>
      <p>{ui('op-from', { session: hovered.operation.session, at: seconds(hovered.operation.invokedUs), took: latencyText(hovered.operation) })}</p>
    </div>
  {/if}
</ChartFrame>

<style>
  .client { border-top: 1px solid var(--line); }
  .none { position: absolute; top: 45%; left: 0; right: 0; text-align: center; color: var(--ink-3); }
  .tip { position: absolute; width: 252px; padding: 6px 10px; background: var(--raise); border-radius: var(--r-1); box-shadow: var(--shadow); font-size: var(--t-12); line-height: 17px; color: var(--ink-2); pointer-events: none; z-index: 3; overflow-wrap: anywhere; }
  .tip b { color: var(--ink); }
</style>

<!--
@component
The time bar. Drag to seek into the past while the run continues, and use the wheel or the buttons to zoom. It spans the user's
actions, and acts as a slider for keyboards and screen readers.
-->
<script lang="ts">
  import { duration, seconds } from '../../geometry/time_text';
  import { TimeScale } from '../../geometry/time_scale';
  import { UNKNOWN_LEADER } from '../../history/timeline';
  import type { LeaderChange } from '../../history/types';
  import { useApp } from '../../page/app.svelte';
  import { ui } from '../../i18n';
  import { fitCanvas, CanvasTheme, pixelRatio } from '../../widgets/canvas.svelte';
  import { hasLeaders } from '../../model/state';
  import { isCounterexample } from '../../page/counterexamples';
  import { RemovedHistory } from '../events/removed.svelte';
  import { markLabel } from './mark_label';
  import { bandsOf, FaultSpanCache } from './bands';
  import Icon from '../../widgets/Icon.svelte';
  import NotePins from './NotePins.svelte';
  import { BAR_HEIGHT, barFont, paintBar } from './paint';
  import { barScene, episodesAt } from './scene';
  import { isRecorded, step } from '../../page/steps';
  import {
    actionsWindow,
    firstActionUs,
    stableWindow,
    liveWindow,
    spanUs,
    zoomWindow,
    type Window,
  } from './window';
  import { episodeText } from '../../model/report/text';

  interface Props {
    /** Fit the whole run into the bar. */
    whole?: boolean;
    /** Show the zoom buttons. */
    zoomable?: boolean;
    /** Underline the time during which each fault was active, and mark minor events too. */
    faults?: boolean;
    /** Show exactly this part of the run, and keep the cursor inside it. */
    range?: Window;
    /** Called with the time at which a drag ends, or to which a key moves within `range`. */
    onchoose?: (us: number, byKey: boolean) => void;
  }

  let { whole = false, zoomable = false, faults = true, range, onchoose }: Props = $props();
  const ZOOMS = [
    { icon: 'zoomOut', label: 'time-zoom-out', factor: 0.5 },
    { icon: 'zoomIn', label: 'time-zoom-in', factor: 2 },
  ] as const;
  const app = useApp();

  let root = $state<HTMLDivElement>();
  let bar = $state<HTMLCanvasElement>();
  let width = $state(0);
  let zoom = $state(1);
  let hover = $state<number | null>(null);
  const theme = new CanvasTheme(
    () => root,
    () => app.theme,
  );
  const unit = $derived(theme.unit);
  let window: Window = { fromUs: 0, toUs: 40_000_000 };
  const removed = new RemovedHistory(app);
  let removedWidth = $state(0);
  let noteScale = $state.raw<TimeScale>();
  let dragging = $state(false);
  let draggedUs = 0;
  let tooltip = $state('');
  let valueText = $state('');
  let valueMs = $state(0);
  let headMs = $state(0);

  $effect(() => {
    void app.beat;
    const { nowUs, headUs, live } = app.timeline;
    valueText = ui(live ? 'time-live' : 'time-past', { at: seconds(nowUs), span: duration(headUs - nowUs) });
    valueMs = Math.round(nowUs / 1000);
    headMs = Math.round(headUs / 1000);
  });

  let painted = '';
  let paintedMs = 0;
  /** Key events and the log's end can change in every frame, so repaint for them at most ten times a second. */
  const FOLLOW_MS = 100;
  /** How far an arrow key moves within a fixed range, where a step to the next message could leave it. */
  const RANGE_STEP_US = 100_000;
  const SPAN_MIN_US = 5_000;

  /** Return whether the bar has visibly changed. At 1x it moves only a quarter of a pixel per frame. */
  function needsRepaint(span: number): boolean {
    const { nowUs, headUs, live, playing, landmarks, leaderChanges } = app.timeline;
    const steps = live
      ? Math.round(nowUs / (span / width / 2))
      : `${nowUs} ${Math.round(headUs / (span / width))}`;
    // The loaded history can be as long as its placeholder, so compare its first entry too.
    const history = `${landmarks.length} ${leaderChanges.length} ${leaderChanges[0]?.seq} ${app.timeline.latestState.version('outage')} ${app.timeline.state.version('episode')}`;
    const due = live && playing && performance.now() - paintedMs < FOLLOW_MS ? '' : `${steps} ${history}`;
    const state = [
      live,
      Math.round(width * Math.log(span)),
      zoom,
      whole,
      faults,
      width,
      unit,
      !app.onLessonRecording,
      hover,
      dragging,
      showsCounterexample(),
      app.testEnded,
      theme.version,
      pixelRatio(),
      range?.toUs,
      removed.untilUs,
      app.report.loaded?.seq,
      app.notes.all.length,
    ].join();
    if (state === painted.slice(0, state.length) && (due === '' || painted === `${state}|${due}`))
      return false;
    painted = `${state}|${due}`;
    paintedMs = performance.now();
    return true;
  }

  const spans = new FaultSpanCache();

  const showsCounterexample = () => app.onLessonRecording && isCounterexample(app.lesson?.model.id);
  const fitsRun = () => whole || showsCounterexample() || app.testEnded;
  const showsWholeRun = () => fitsRun() && zoom === 1;

  /** A live run forgets older actions, so that new ones stay legible. */
  const REMEMBERED_US = 1_800_000_000;
  const firstUs = $derived.by(() => {
    void [app.beat, app.historyLoaded];
    const { landmarks, headUs } = app.timeline;
    return firstActionUs(
      landmarks,
      app.report.forTimeline.outages,
      isRecorded(app) ? 0 : headUs - REMEMBERED_US,
    );
  });

  const endUs = (): number => (isRecorded(app) ? app.timeline.headUs : Infinity);

  /** Return the window that spans the user's actions. Lessons, talks and slow motion keep to the present. */
  function actions(): Window | undefined {
    const { headUs, speed } = app.timeline;
    if (app.onLessonRecording || app.talkStep || speed < 1 || fitsRun()) return undefined;
    return actionsWindow(firstUs, headUs, spanUs(speed, 1, endUs()));
  }

  /** Return the bar's time span. The whole of a story or a finished test fits the bar, however short it is. */
  function spanOf(): number {
    if (range !== undefined) return Math.max(1, range.toUs - range.fromUs);
    const spanned = actions();
    if (spanned) return (spanned.toUs - spanned.fromUs) / zoom;
    return fitsRun()
      ? Math.max(50_000, app.timeline.headUs * 1.06) / zoom
      : spanUs(app.talkStep && !app.live ? 1 : app.timeline.speed, zoom, endUs());
  }

  /** During a lesson, hide what comes after the cursor, because the lesson asks the reader to predict it. */
  const visibleUntilUs = () => (!app.onLessonRecording ? app.timeline.headUs : app.timeline.nowUs);
  const visibleOnly = <T extends { atUs: number }>(all: readonly T[]) =>
    !app.onLessonRecording ? all : all.filter(({ atUs }) => atUs <= visibleUntilUs());

  /** Return the leadership changes. A leaderless protocol shows no leadership gaps. */
  function visibleLeaderChanges(): readonly LeaderChange[] {
    const { timeline } = app;
    return hasLeaders(timeline.state) || app.reportsRaft
      ? visibleOnly(timeline.leaderChanges)
      : [{ seq: -1, atUs: 0, leader: UNKNOWN_LEADER }];
  }

  $effect(() => {
    void app.tick;
    const { colours } = theme;
    if (!bar || colours === null || width === 0) return;
    const g = fitCanvas(bar, width, BAR_HEIGHT * unit);
    if (g === null) return;
    const { timeline } = app;
    const span = spanOf();
    if (!needsRepaint(span)) return;
    const spanned = zoom === 1 ? actions() : undefined;
    if (range !== undefined) window = { fromUs: range.fromUs, toUs: range.fromUs + span };
    else if ((whole || app.testEnded) && zoom === 1) window = { fromUs: 0, toUs: span };
    else if (spanned && !dragging && timeline.nowUs >= spanned.fromUs) window = spanned;
    else if (timeline.live && !(spanned && dragging)) window = liveWindow(timeline.nowUs, span);
    else if (!dragging)
      window = showsWholeRun() ? { fromUs: 0, toUs: span } : stableWindow(window, timeline.nowUs, span);
    const scale = new TimeScale(window.fromUs, window.toUs, width);
    removedWidth = removed.untilUs && Math.min(width, scale.toX(removed.untilUs));
    noteScale = app.notes.all.length > 0 ? scale : undefined;
    g.font = barFont(colours, unit, 600);
    const scene = barScene({
      report: app.onLessonRecording ? app.report.atCursor : app.report.forTimeline,
      scale,
      nowUs: timeline.nowUs,
      headUs: Math.max(timeline.nowUs, timeline.live ? timeline.nowUs : visibleUntilUs()),
      live: timeline.live,
      leaderChanges: visibleLeaderChanges(),
      landmarks: visibleOnly(timeline.landmarks),
      name: (mark) => markLabel(mark, faults || app.onLessonRecording),
      measure: (text) => g.measureText(text).width,
    });
    const bands = !faults
      ? []
      : bandsOf(
          spans.of(visibleOnly(timeline.landmarks)),
          scale,
          timeline.live ? timeline.nowUs : visibleUntilUs(),
        );
    const hovered = hover === null || dragging ? [] : episodesAt(scene, hover);
    tooltip = hovered.map((episode) => episodeText(episode, visibleUntilUs())).join('\n');
    paintBar(g, colours, scene, { width, unit, hover: dragging ? null : hover, bands, detailed: faults });
  });

  $effect(() => {
    if (whole) zoom = 1;
  });

  function usAt(event: PointerEvent | WheelEvent): number {
    const box = bar!.getBoundingClientRect();
    const x = ((event.clientX - box.left) / box.width) * width;
    return new TimeScale(window.fromUs, window.toUs, width).usAt(x);
  }

  function start(event: PointerEvent): void {
    if (event.button !== 0) return;
    dragging = true;
    (event.currentTarget as HTMLElement).setPointerCapture(event.pointerId);
    seek(event);
  }

  function move(event: PointerEvent): void {
    if (dragging) return seek(event);
    const box = bar?.getBoundingClientRect();
    hover = box ? ((event.clientX - box.left) / box.width) * width : null;
    app.tick++;
  }

  /** Seek to the pointer. The window is fixed during a drag, so that the cursor stays under the pointer. */
  function seek(event: PointerEvent): void {
    draggedUs = seekTo(usAt(event));
  }

  function seekTo(us: number): number {
    const clamped = Math.min(range?.toUs ?? Infinity, Math.max(range?.fromUs ?? 0, us));
    void app.seek(
      () => app.timeline.seekUs(clamped),
      () => dragging,
    );
    return clamped;
  }

  function drop(): void {
    if (!dragging) return;
    app.jumps++;
    dragging = false;
    onchoose?.(draggedUs, false);
  }

  function onWheel(event: WheelEvent): void {
    if (range !== undefined) return;
    event.preventDefault();
    zoomBy(1.0015 ** -event.deltaY, app.timeline.live ? app.timeline.nowUs : usAt(event));
  }

  function zoomBy(factor: number, about = app.timeline.nowUs): void {
    const wanted = Math.min((zoom * spanOf()) / SPAN_MIN_US, Math.max(0.02, zoom * factor));
    // Stop at the automatic scale on the way past it.
    zoom = (zoom - 1) * (wanted - 1) < 0 ? 1 : wanted;
    window = zoomWindow(window, about, spanOf());
    app.tick++;
  }

  function onKey(event: KeyboardEvent): void {
    // The slide keys keep controlling a talk after a click on the bar. With Shift, they move the cursor.
    if (app.talkStep && !event.shiftKey && (!app.draftStep || event.key.startsWith('Page'))) return;
    const moves: Record<string, () => void> = {
      ArrowLeft: () => step(app, -1, app.stepUnit),
      ArrowRight: () => step(app, 1, app.stepUnit),
      PageUp: () => step(app, -1, 'landmark'),
      PageDown: () => step(app, 1, 'landmark'),
      Home: () => void app.seek(() => app.timeline.seekUs(0)),
      End: () => void app.seek(() => app.timeline.goLive()),
    };
    const byUs = {
      ArrowLeft: -RANGE_STEP_US,
      ArrowRight: RANGE_STEP_US,
      PageUp: -10 * RANGE_STEP_US,
      PageDown: 10 * RANGE_STEP_US,
      Home: -Infinity,
      End: Infinity,
    }[event.key];
    const nudge = (): void => {
      const us = seekTo(app.nowUs + byUs!);
      onchoose?.(us, true);
    };
    const found = range !== undefined && byUs !== undefined ? nudge : moves[event.key];
    if (found === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    found();
  }
</script>

<div class="timebar" bind:this={root} bind:clientWidth={width}>
  <div
    class="slider"
    role="slider"
    tabindex="0"
    aria-label={ui('time')}
    aria-valuemin={(range?.fromUs ?? 0) / 1000}
    aria-valuemax={range === undefined ? Math.max(valueMs, headMs) : range.toUs / 1000}
    aria-valuenow={valueMs}
    aria-valuetext={valueText}
    title={tooltip || undefined}
    onkeydown={onKey}
    onpointerdown={start}
    onpointermove={move}
    onpointerup={drop}
    onpointercancel={drop}
    onpointerleave={() => (hover = null)}
    onwheel={onWheel}
  >
    <canvas bind:this={bar} style:height="{BAR_HEIGHT * unit}px" aria-hidden="true"></canvas>
    {#if removedWidth > 0}
      <span class="removed" style:width="{removedWidth}px" title={removed.text}>{removed.text}</span>
    {/if}
  </div>
  {#if noteScale && zoomable}<NotePins scale={noteScale} />{/if}
</div>
{#if zoomable}
  <div class="zoom">
    {#each ZOOMS as { icon, label, factor } (icon)}
      <button
        class="button small quiet"
        aria-label={ui(label)}
        title={ui(label)}
        data-repeats
        onclick={() => zoomBy(factor)}
      >
        <Icon name={icon} />
      </button>
    {/each}
  </div>
{/if}

<style>
  .zoom {
    display: flex;
  }
  button {
    padding: 0 0.4em;
  }
  .timebar {
    contain: content;
    flex: 1;
    min-width: 0;
    display: flex;
    flex-direction: column;
    touch-action: none;
  }
  .slider {
    outline-offset: -2px;
    cursor: pointer;
    border-radius: var(--r-1);
  }
  .removed {
    position: absolute;
    top: 34%;
    left: 0;
    overflow: hidden;
    background: var(--surface-2);
    color: var(--ink-2);
    font-size: var(--t-12);
    text-align: center;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  canvas {
    display: block;
    width: 100%;
  }
</style>

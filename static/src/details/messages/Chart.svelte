<!--
@component
The sequence diagram. Dragging pans, the wheel zooms, and a click selects a message or an operation, or moves the cursor. Pointing at a
message highlights its causes and effects. Without `diagram`, it is only a picture.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import { textWidth } from '../../geometry/label_width';
  import type { Point } from '../../geometry/plane';
  import { seconds } from '../../geometry/time_text';
  import { ui } from '../../i18n';
  import { useApp } from '../../page/app.svelte';
  import type { Content } from './content';
  import type { Diagram } from './diagram.svelte';
  import Drawing from './Drawing.svelte';
  import { attachNavigation } from './navigate';
  import { itemAt, sceneOf } from './scene';
  import { messageSentence } from './sentences';

  const { content, diagram }: { content: Content; diagram?: Diagram } = $props();
  const app = useApp();
  const NAME_FONT = 14;

  let paper: HTMLElement;
  let [width, height, fontPx] = $state([0, 0, NAME_FONT]);
  let pointer = $state.raw<Point>();
  const unit = $derived(fontPx / NAME_FONT || 1);
  const size = $derived({ width: Math.max(1, width / unit), height: Math.max(100, height / unit) });
  const scene = $derived(sceneOf(content, diagram?.order ?? [], size));
  const pointed = $derived(pointer && itemAt(scene, pointer));
  const pointedMessage = $derived(pointed && 'message' in pointed ? pointed.message : undefined);
  const namesEm = $derived(Math.min(8, Math.max(2, ...scene.lanes.map(({ label }) => textWidth(label, 1)))));
  const cursorX = $derived(app.live || !diagram ? undefined : scene.scale.toX(diagram.nowUs));
  const description = $derived(
    ui('diagram-summary', {
      from: seconds(Math.max(0, scene.scale.fromUs)),
      to: seconds(scene.scale.toUs),
      messages: scene.arrows.length,
      lanes: scene.lanes.length,
    }),
  );

  function click(diagram: Diagram, point: Point): void {
    const item = itemAt(scene, point);
    if (item && 'message' in item) return void diagram.selectMessage(item.message);
    if (item?.activity.operation) return diagram.selectOperation(item.activity.operation);
    const us = scene.scale.usAt(point.x);
    diagram.axis.pan(0);
    void app.seek(() => app.timeline.seekUs(us));
  }

  onMount(
    () =>
      diagram &&
      attachNavigation(paper, diagram.axis, {
        hover: (x, y) => (pointer = x === null ? undefined : { x: x / unit, y: y / unit }),
        click: (x, y) => click(diagram, { x: x / unit, y: y / unit }),
      }),
  );
</script>

<figure data-drawn>
  <div class="names" role="group" aria-label={ui('diagram-lanes')} style:width="{namesEm + 1.7}em">
    <span class="em" bind:offsetWidth={null, (px) => (fontPx = (px ?? 0) / 10)}></span>
    {#each scene.lanes as { id, label, nodes, y } (id)}
      <button
        class={{ down: scene.faults.some((fault) => fault.y === y && fault.style === 'hatched') }}
        style:top="{y * unit}px"
        style:height="{Math.min(28, scene.laneHeight) * unit}px"
        style:font-size={scene.laneHeight < 20 ? '0.857em' : undefined}
        title={label}
        disabled={nodes.length > 1 || !diagram}
        aria-pressed={nodes.length === 1 && diagram ? app.group.has(id) : undefined}
        onclick={(event) => (event.shiftKey ? app.toggleSelected(id) : app.select('node', id))}
      >
        {label}
      </button>
    {/each}
  </div>
  <div
    class={['paper', { pointing: pointed }]}
    role="img"
    aria-label={description}
    bind:this={paper}
    bind:clientWidth={width}
    bind:clientHeight={height}
  >
    {#if width > 0}
      <Drawing
        {scene}
        {size}
        {cursorX}
        message={pointedMessage ?? diagram?.message}
        operation={diagram?.operation}
      />
    {/if}
    {#if pointer && pointed}
      <p
        role="tooltip"
        style:left="{pointer.x * unit}px"
        style:top="{pointer.y * unit}px"
        style:translate="{pointer.x > size.width / 2 ? '-105%' : '5%'}
        {pointer.y > size.height / 2 ? '-130%' : '50%'}"
      >
        {'message' in pointed
          ? messageSentence(pointed.message)
          : `${pointed.activity.text} ${pointed.activity.result}`}
      </p>
    {/if}
  </div>
</figure>

<style>
  figure {
    flex: 1;
    display: flex;
    min-height: 14em;
    padding: 0.3em 1.2em 0 0.4em;
  }
  .names {
    position: relative;
    flex: none;
    overflow: hidden;
  }
  .em {
    position: absolute;
    width: 10em;
  }
  button {
    position: absolute;
    inset-inline: 2px 0.4em;
    margin-top: -1px;
    overflow: hidden;
    border-radius: var(--r-1);
    font-weight: 600;
    line-height: 1;
    text-align: center;
    text-overflow: ellipsis;
    white-space: nowrap;
    transform: translateY(-50%);
    outline-offset: -2px;
  }
  button:is(:hover:enabled, [aria-pressed='true']) {
    background: var(--surface-3);
  }
  .down {
    color: var(--bad);
  }
  .paper {
    position: relative;
    flex: 1;
    min-width: 0;
    overflow: hidden;
    touch-action: pan-y;
    user-select: none;
  }
  .pointing {
    cursor: pointer;
  }
  p {
    position: absolute;
    width: max-content;
    max-width: min(22em, 48%);
    padding: 0.4em 0.7em;
    border-radius: var(--r-1);
    background: var(--raise);
    box-shadow: var(--shadow);
    font-size: var(--t-minor);
    overflow-wrap: anywhere;
    pointer-events: none;
  }
</style>

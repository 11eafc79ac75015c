<!--
@component
The pointer's layer over one plot. It shows the shared crosshair and the range that is being dragged.
-->
<script lang="ts" module>
  /** What the charts of a view share. */
  export interface Pointer {
    hoverUs: number | undefined;
    /** Where a drag began. */
    anchorUs: number | undefined;
  }
</script>

<script lang="ts">
  interface Props {
    pointer: Pointer;
    fromUs: number;
    toUs: number;
    /** Without one, the view follows the run. */
    cursorUs: number | undefined;
    left: (at: number) => string;
    onseek: (us: number) => void;
    onzoom: (oneUs: number, otherUs: number) => void;
  }

  let { pointer = $bindable(), fromUs, toUs, cursorUs, left, onseek, onzoom }: Props = $props();
  const DRAG_MIN_PX = 6;
  let press: { x: number; us: number } | undefined;

  function timeAt({ clientX, currentTarget }: PointerEvent): number {
    const box = (currentTarget as Element).getBoundingClientRect();
    return Math.round(fromUs + Math.max(0, Math.min(1, (clientX - box.left) / box.width)) * (toUs - fromUs));
  }

  function down(event: PointerEvent): void {
    if (event.button !== 0) return;
    press = { x: event.clientX, us: timeAt(event) };
    (event.currentTarget as Element).setPointerCapture(event.pointerId);
  }

  function move(event: PointerEvent): void {
    const isDrag = press !== undefined && Math.abs(event.clientX - press.x) >= DRAG_MIN_PX;
    pointer = { hoverUs: timeAt(event), anchorUs: isDrag ? press!.us : undefined };
  }

  function up(event: PointerEvent): void {
    if (press === undefined) return;
    if (pointer.anchorUs === undefined) onseek(timeAt(event));
    else onzoom(pointer.anchorUs, timeAt(event));
    leave();
  }

  function leave(): void {
    press = undefined;
    pointer = { hoverUs: undefined, anchorUs: undefined };
  }
</script>

<div
  role="presentation"
  data-crosshair
  onpointerdown={down}
  onpointermove={move}
  onpointerup={up}
  onpointerleave={leave}
  onpointercancel={leave}
>
  {#if cursorUs !== undefined && cursorUs >= fromUs && cursorUs <= toUs}<i style:left={left(cursorUs)}
    ></i>{/if}
  {#if pointer.hoverUs !== undefined}
    {const ends = $derived([pointer.hoverUs, pointer.anchorUs ?? pointer.hoverUs])}
    <i class="hover" style:left={left(Math.min(...ends))} style:right="calc(100% - {left(Math.max(...ends))})"
    ></i>
  {/if}
</div>

<style>
  div {
    position: absolute;
    inset: 0;
    cursor: crosshair;
    touch-action: pan-y;
  }
  i {
    position: absolute;
    top: 0;
    bottom: 0;
    border-left: 1px solid var(--ink);
  }
  .hover {
    border-color: var(--line-strong);
    background: color-mix(in srgb, var(--highlight) 18%, transparent);
  }
</style>

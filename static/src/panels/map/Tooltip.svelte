<!--
@component
The tooltip for the item under the pointer, shown after 300 ms without movement.
-->
<script lang="ts">
  import { ui } from '../../i18n';
  import { messageLabel } from '../../i18n/message_labels';
  import { duration } from '../../geometry/time_text';
  import type { Point } from '../../geometry/plane';
  import { useApp } from '../../page/app.svelte';
  import { describeNode } from './cluster';
  import type { Flight } from './scene';
  import type { MapView } from './view.svelte';

  interface Props {
    view: MapView;
    pointer: Point | null;
    flightOf: (id: string) => Flight | undefined;
  }

  let { view, pointer, flightOf }: Props = $props();
  const app = useApp();
  const AFTER_MS = 300;
  let shown = $state<string | null>(null);

  $effect(() => {
    const id = pointer === null ? null : app.hover;
    shown = null;
    if (id === null) return;
    const timer = setTimeout(() => (shown = id), AFTER_MS);
    return () => clearTimeout(timer);
  });

  const text = $derived.by(() => {
    if (shown === null) return null;
    const node = view.nodes.get(shown);
    if (node !== undefined) return describeNode(node);
    void app.tick;
    const message = app.timeline.state.get<{ arrives_us: number }>('message', shown);
    const flight = flightOf(shown);
    if (message === undefined || flight === undefined) return null;
    return ui('flight', { label: messageLabel(flight.label), src: flight.src, dst: flight.dst, span: duration(Math.max(0, message.arrives_us - app.timeline.nowUs)) });
  });
  const left = $derived(Math.min((pointer?.x ?? 0) + 16, Math.max(8, view.width - 270)));
</script>

{#if text !== null && pointer !== null}
  <p role="tooltip" style:left="{left}px" style:top="{pointer.y > view.height - 70 ? pointer.y - 54 : pointer.y + 18}px">{text}</p>
{/if}

<style>
  p { position: absolute; max-width: 260px; padding: 5px 9px; background: var(--raise); border-radius: var(--r-1); box-shadow: var(--shadow); font-size: var(--t-12); color: var(--ink); pointer-events: none; z-index: 3; }
</style>

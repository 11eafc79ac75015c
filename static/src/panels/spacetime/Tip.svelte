<!--
@component
The tooltip for an entry, a message and its outcome, or a fault.
-->
<script lang="ts">
  import { pageZoom } from '../../page/zoom';
  import { duration, seconds } from '../../geometry/time_text';
  import { toNamedEntry } from '../../history/entry';
  import type { WireEntry } from '../../history/types';
  import { useApp } from '../../page/app.svelte';
  import { ui } from '../../i18n';
  import { messageLabel } from '../../i18n/message_labels';
  import Sentence from '../../i18n/Sentence.svelte';
  import { entryParts } from '../events/scene';
  import type { Band } from './bands';
  import { coneOf } from './causal';
  import { seqOf, type Target } from './chart_model.svelte';
  import { indexLoaderOf } from './index_loader.svelte';
  import type { View } from './scene';
  import { CHUNK, State } from './entry_index';

  interface Props {
    pointer: { x: number; y: number };
    width: number;
    height: number;
    unit?: number;
    target: Target | null;
    view: View | null;
    band: Band | null;
  }

  let { pointer, width, height, unit = 1, target, view, band }: Props = $props();
  const app = useApp();

  // The index outlives the entries in memory, so old entries are fetched from the server.
  let fetched = $state.raw<WireEntry | undefined>(undefined);
  const seq = $derived(target === null ? -1 : seqOf(indexLoaderOf(app).index, target));
  const entry = $derived(seq < 0 ? undefined : (app.timeline.entry(seq) ?? (fetched?.[0] === seq ? fetched : undefined)));
  $effect(() => {
    const requestedSeq = seq;
    if (requestedSeq < 0 || app.timeline.entry(requestedSeq) !== undefined) return;
    void app.timeline.fetchEntry(requestedSeq).then((found) => (fetched = found)).catch(() => undefined);
  });
  const outcome = $derived.by(() => {
    if (target === null || !('message' in target)) return '';
    const chunk = indexLoaderOf(app).index.chunkOf(target.message);
    const i = target.message % CHUNK;
    if (chunk === undefined) return '';
    const span = duration(chunk.endUs[i]! - chunk.sentUs[i]!);
    const code = { [State.Flying]: 'flying', [State.Delivered]: 'delivered', [State.Dropped]: 'dropped', [State.Held]: 'held' }[chunk.state[i]!];
    const end = app.timeline.entry(chunk.endSeq[i]!)?.[3];
    return ui(`diagram-${code}`, { span, reason: end?.[0] === 'message-dropped' ? end[5] : '' });
  });
  const label = $derived.by(() => {
    const event = entry?.[3];
    if (event === undefined || event[0] !== 'message-sent' || !Array.isArray(event[7])) return '';
    return messageLabel(event[7]);
  });
  const cone = $derived(target === null ? null : coneOf(indexLoaderOf(app).index, seq));
  const us = $derived(view === null ? 0 : view.scale.usAt(pointer.x / unit));
  const digits = $derived(view === null ? 3 : Math.min(6, Math.max(2, Math.ceil(-Math.log10((view.scale.toUs - view.scale.fromUs) / view.scale.width / 1e6)))));
  const left = $derived(pointer.x > width - 290 * pageZoom() ? pointer.x - 276 * pageZoom() : pointer.x + 14);
  const above = $derived(pointer.y > height / 2);
</script>

{#if target !== null && entry !== undefined}
  <div class="tip" role="tooltip" style:left="{left}px" style:top={above ? undefined : `${pointer.y + 16}px`} style:bottom={above ? `${height - pointer.y + 12}px` : undefined}>
    <p><time>{seconds(entry[1], Math.max(3, digits))}</time> <Sentence of={entryParts(toNamedEntry(entry))} quiet /></p>
    {#if label !== ''}<p class="m">{label}</p>{/if}
    {#if outcome !== ''}<p>{outcome}</p>{/if}
    {#if cone !== null}<p class="cone">{ui('diagram-cone', { past: cone.past.length + (cone.older ? '+' : ''), future: cone.future.length + (cone.more ? '+' : '') })}</p>{/if}
  </div>
{:else if band !== null}
  <div class="tip" role="tooltip" style:left="{left}px" style:top="{pointer.y + 16}px">
    <p><b>{band.title}</b></p>
    <p>{ui('band-lasted', { from: seconds(band.fromUs), span: duration(Math.min(band.toUs, app.timeline.headUs) - band.fromUs), open: band.toUs === Infinity ? 'yes' : '' })}</p>
    {#if band.outside && !app.isNeutral}<p>{ui('band-outside')}</p>{/if}
  </div>
{:else}
  <time class="at" style:left="{Math.min(Math.max(pointer.x, 40), width - 40)}px">{seconds(us, digits)}</time>
{/if}

<style>
  .tip { position: absolute; width: 262px; padding: 6px 10px; background: var(--raise); border-radius: var(--r-1); box-shadow: var(--shadow); font-size: var(--t-12); line-height: 17px; color: var(--ink-2); pointer-events: none; z-index: 3; overflow-wrap: anywhere; }
  .tip :global(b) { color: var(--ink); }
  time { font: 500 var(--t-12) var(--font-data); color: var(--ink-3); }
  .cone { color: var(--ink-3); }
  .at { position: absolute; bottom: 1px; transform: translateX(-50%); background: var(--surface-3); color: var(--ink); padding: 2px 6px; border-radius: 3px; pointer-events: none; }
</style>

<!--
@component
The time axis controls: zoom in, zoom out, show the whole run, follow live, and switch to the table.
-->
<script lang="ts">
  import { duration } from '../../geometry/time_text';
  import { useApp } from '../../page/app.svelte';
  import Icon from '../../widgets/Icon.svelte';
  import { ui } from '../../i18n';
  import type { TimeAxis } from './axis.svelte';
  import { widthOf } from './window';

  interface Props {
    axis: TimeAxis;
    asList?: boolean;
  }

  let { axis, asList = $bindable(false) }: Props = $props();
  const app = useApp();
  const width = $derived(duration(widthOf(axis.span)));
</script>

<div class="axis" role="group" aria-label={ui('diagram-axis')}>
  <output class="m" aria-label={ui('diagram-width')}>{width}</output>
  <button class="button quiet icon" title="{ui('zoom-out')} (−)" aria-label={ui('zoom-out')} onclick={() => axis.zoom(1 / 1.6)}><svg class="i" width="16" height="16" viewBox="0 0 16 16" stroke="currentColor" stroke-width="1.8" stroke-linecap="round" aria-hidden="true"><path d="M3 8h10" /></svg></button>
  <button class="button quiet icon" title="{ui('zoom-in')} (+)" aria-label={ui('zoom-in')} onclick={() => axis.zoom(1.6)}><Icon name="plus" /></button>
  <button class="button small" title="{ui('zoom-all-long')} (0)" onclick={() => axis.showAll()}>{ui('zoom-all')}</button>
  <button class="button small" aria-pressed={axis.follow && app.live} disabled={axis.follow && app.live}
    onclick={() => ((axis.follow = true), app.seek(() => app.timeline.goLive()))}>{ui('follow-live')}</button>
  <button class="button quiet icon" aria-pressed={asList} title="{ui('as-list')} (M)" aria-label={ui('as-list')} onclick={() => (asList = !asList)}><Icon name="list" /></button>
</div>

<style>
  .axis { margin-left: auto; display: flex; align-items: center; gap: 4px; min-width: 0; }
  output { color: var(--ink-3); font-size: var(--t-12); min-width: 62px; text-align: right; margin-right: 4px; white-space: nowrap; }
</style>

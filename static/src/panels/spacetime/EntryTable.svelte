<!--
@component
The table equivalent of the diagram: the visible entries, each with its cause and a link to its moment.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { seconds } from '../../geometry/time_text';
  import { toNamedEntry } from '../../history/entry';
  import { useApp } from '../../page/app.svelte';
  import { countText, ui } from '../../i18n';
  import Sentence from '../../i18n/Sentence.svelte';
  import { entryParts } from '../events/scene';
  import { isTestCommand } from '../../model/test_run';
  import { Throttle } from '../../model/throttle.svelte';
  import type { TimeAxis } from './axis.svelte';
  import { indexLoaderOf } from './index_loader.svelte';

  interface Props {
    axis: TimeAxis;
  }

  let { axis }: Props = $props();
  const app = useApp();
  const throttle = new Throttle(app, 300);
  const ROWS_MAX = 200;

  $effect(() => {
    void throttle.stamp;
    untrack(() => axis.tick());
    indexLoaderOf(app).sync();
    indexLoaderOf(app).fetchMissing(axis.span, performance.now());
  });

  const found = $derived.by(() => {
    void throttle.stamp;
    const { timeline } = app;
    const toUs = Math.min(axis.span.toUs, timeline.nowUs);
    const all = timeline.between(axis.span.fromUs, toUs).filter(([, , , event]) => event[0] !== 'command-taken' || !isTestCommand(event[2]));
    return { total: all.length, rows: all.slice(-ROWS_MAX).map(toNamedEntry).reverse() };
  });
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="scroll twin" tabindex="0" role="group" aria-label={ui('diagram-table')}>
  <table>
    <caption>{ui('diagram-table-of', { from: seconds(Math.max(0, axis.span.fromUs)), to: seconds(axis.span.toUs), entries: countText(found.total), shown: found.total > ROWS_MAX ? ROWS_MAX : '' })}</caption>
    <thead><tr><th scope="col">{ui('time')}</th><th scope="col">{ui('entry')}</th><th scope="col">{ui('because')}</th></tr></thead>
    <tbody>
      {#each found.rows as row (row.seq)}
        <tr>
          <td><button class="m" onclick={() => app.seek(() => app.timeline.seekSeq(row.seq))}>{seconds(row.atUs, 6)}</button></td>
          <td><Sentence of={entryParts(row)} quiet /></td>
          <td>{#if row.cause !== null}<button class="m" onclick={() => app.seek(() => app.timeline.seekSeq(row.cause!))}>#{countText(row.cause)}</button>{/if}</td>
        </tr>
      {:else}
        <tr><td colspan="3">{ui('diagram-empty')}</td></tr>
      {/each}
    </tbody>
  </table>
</div>


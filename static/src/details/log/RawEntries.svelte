<!--
@component
A virtualised list of all log entries up to the cursor, newest first.
-->
<script lang="ts">
  import { pageZoom } from '../../page/zoom';
  import { untrack } from 'svelte';
  import { useApp } from '../../page/app.svelte';
  import { countText, instantText, ui } from '../../i18n';
  import { Throttle } from '../../model/throttle.svelte';
  import { RawPages } from './raw.svelte';
  import { nodeOf, rawShort, rawText } from '../../stage/events/scene';
  import { visibleRange } from './window';
  import { EntrySearch, FOUND_MAX } from './entry_search.svelte';

  interface Props {
    filter: string;
  }

  const rowPx = $derived(20 * pageZoom());
  const SCAN = 20_000;

  let { filter }: Props = $props();
  const app = useApp();
  const throttle = new Throttle(app, 200);

  let scrollPx = $state(0);
  let viewPx = $state(300);
  const pages = $derived((void app.meta?.run, new RawPages(app.timeline)));
  const cursor = $derived((void throttle.stamp, app.timeline.cursorSeq));
  // Keep the rows in place once the user has scrolled away from the newest entry.
  let frozenSeq = $state<number | null>(null);
  const top = $derived(frozenSeq ?? cursor);

  const run = $derived(app.meta?.run);
  // A long live run is searched again before new entries leave the scanned range.
  const period = $derived(Math.floor(top / SCAN));
  const isAllScanned = $derived(top <= SCAN && app.timeline.entry(0) !== undefined);
  let search = $state.raw<EntrySearch>();
  $effect(() => {
    void period;
    if (run === undefined || filter.trim() === '' || isAllScanned) return void (search = undefined);
    const started = (search = new EntrySearch());
    void started.start(run, filter);
    return () => started.stop();
  });

  const matches = $derived.by(() => {
    if (filter.trim() === '') return null;
    const needle = filter.toLowerCase();
    const seqs: number[] = [];
    for (let seq = top; seq >= Math.max(0, top - SCAN) && seqs.length < FOUND_MAX; seq -= 1) {
      const entry = app.timeline.entry(seq);
      if (entry === undefined) break;
      if (JSON.stringify(entry[3]).toLowerCase().includes(needle)) seqs.push(seq);
    }
    const oldest = seqs.at(-1) ?? top + 1;
    return [...seqs, ...(search?.seqs ?? []).filter((seq) => seq < oldest).reverse()];
  });
  const count = $derived(matches === null ? top + 1 : matches.length);
  const range = $derived(visibleRange(count, rowPx, scrollPx, viewPx));
  const shown = $derived(
    Array.from({ length: Math.max(0, range.last - range.first) }, (_, at) => {
      const index = range.first + at;
      return matches === null ? top - index : (matches[index] ?? -1);
    }),
  );

  function onScroll(event: Event & { currentTarget: HTMLElement }): void {
    scrollPx = event.currentTarget.scrollTop;
    if (scrollPx < rowPx) frozenSeq = null;
    else frozenSeq ??= untrack(() => cursor);
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="raw" tabindex="0" role="group" aria-label={ui('raw-entries')} onscroll={onScroll} bind:clientHeight={viewPx}>
  <ol style:height="{range.heightPx}px">
    {#each shown as seq, at (seq)}
      {const entry = $derived(pages.get(seq))}
      <li style:top="{range.offsetPx + at * rowPx}px" class={{ cur: seq === app.timeline.cursorSeq && !app.live }}>
        {#if entry === undefined}
          <span class="quiet">#{countText(seq)}</span>
        {:else}
          <button title={rawText(entry)} onclick={() => { const node = nodeOf(entry.fields); if (node !== '') app.select('node', node); void app.seek(() => app.timeline.seekSeq(seq)); }}>
            <span class="quiet">#{countText(seq)}</span><time>{instantText(entry.atUs)}</time><b>{entry.tag}</b><span class="rest">{rawShort(entry)}</span><span class="quiet">{entry.cause === null ? '' : `← ${countText(entry.cause)}`}</span>
          </button>
        {/if}
      </li>
    {/each}
  </ol>
  {#if search?.status === 'searching'}<p class="quiet none">{ui('searching-record')}</p>
  {:else if search?.status === 'failed'}<p class="quiet none">{ui('raw-only-loaded')}</p>
  {:else if matches?.length === 0}<p class="quiet none">{ui('raw-nothing')}</p>
  {:else if matches !== null && matches.length >= FOUND_MAX}<p class="quiet none">{ui('raw-too-many')}</p>{/if}
</div>

<style>
  .raw { flex: 1; min-height: 0; overflow: auto; scrollbar-width: thin; scrollbar-color: var(--line-strong) transparent; font: 500 var(--t-12)/20px var(--font-data); }
  .raw:focus-visible { outline-offset: -2px; }
  ol { position: relative; }
  li { position: absolute; left: 0; right: 0; height: 20px; padding: 0 var(--s-4); white-space: nowrap; }
  li button { display: flex; gap: 8px; width: 100%; text-align: left; overflow: hidden; font: inherit; border-radius: 2px; }
  li button:hover, .cur { background: var(--surface-2); }
  time, .quiet, .rest { color: var(--ink-3); }
  .quiet { flex: none; }
  b { font-weight: 600; color: var(--ink); }
  .rest { flex: 1; overflow: hidden; text-overflow: ellipsis; }
  .none { padding: 12px var(--s-4); }
</style>

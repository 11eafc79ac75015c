<!--
@component
The incidents and the other lines of a run's summary, in order of time. Each is a link to its moment.
-->
<script lang="ts">
  import type { RunSummary } from '../contract/rest.gen';
  import { instantText, ui } from '../i18n';
  import { commandOf, sentText, type Sent } from '../model/senders';
  import { viewSearch } from '../page/view';
  import WhatIfButton from '../widgets/WhatIfButton.svelte';
  import { runUrl } from '../wire/root';
  import { fetchSenders } from '../wire/senders';
  import { rowsOf } from './outline';

  interface Props {
    run: string;
    summary: RunSummary;
    onopen: (event: MouseEvent, run: string, seq: number) => void;
  }

  let { run, summary, onopen }: Props = $props();
  const omitted = $derived(summary.omitted + summary.omitted_episodes);
  const rows = $derived(rowsOf(summary));
  let sent = $state.raw<Sent>([]);

  $effect(() => void fetchSenders(run).then((found) => (sent = found)));
</script>

<ol aria-label={ui('runs-summary')}>
  {#each rows as { seq, at_us, kind, text, episode }, at (at)}
    {const command = $derived(kind === 'action' && commandOf(sent, seq, at_us))}
    <li data-kind={kind}>
      <a href={runUrl(run, viewSearch({ at: { seq } }))} onclick={(event) => onopen(event, run, seq)}>
        <time>{instantText(at_us)} s</time><i></i><span>{text}</span>
      </a>
      {#if command}<small>{sentText(command)}</small>{/if}
      {#if episode}<WhatIfButton {run} {episode} small />{/if}
    </li>
  {:else}
    <li>{ui('runs-summary-empty')}</li>
  {/each}
  {#if omitted}<li>{ui('runs-summary-omitted', { count: omitted })}</li>{/if}
</ol>

<style>
  ol {
    max-height: 320px;
    overflow-y: auto;
  }
  li {
    display: flex;
    align-items: center;
    gap: 10px;
  }
  [data-kind='action'] {
    flex-wrap: wrap;
    row-gap: 0;
  }
  small {
    color: var(--ink-3);
  }
  a {
    display: flex;
    align-items: baseline;
    gap: 10px;
    min-height: 24px;
    padding: 2px 0;
    color: var(--ink);
    text-decoration: none;
    overflow-wrap: anywhere;
  }
  a:hover span {
    text-decoration: underline;
  }
  time {
    flex: none;
    min-width: 10ch;
    color: var(--ink-3);
    text-align: right;
    white-space: nowrap;
  }
  i {
    flex: none;
    width: 8px;
    height: 8px;
    border-radius: 50%;
    background: var(--ink-3);
  }
  [data-kind='action'] span {
    font-weight: 600;
  }
  [data-kind='leader'] i {
    background: var(--accent);
  }
  [data-kind='incident'] i {
    border-radius: 0;
    background: var(--bad);
    rotate: 45deg;
  }
  :is([data-kind='outage'], [data-kind='violation'], [data-kind='requests']) i {
    border-radius: 0;
    background: var(--bad);
  }
</style>

<!--
@component
The key to every mark on the stage: the replicas and their messages, the log, and the compute nodes.
-->
<script lang="ts">
  import { formatMessage, ui } from '../../i18n';
  import { usesTerms } from '../../model/test_run';
  import { useApp } from '../../page/app.svelte';
  import TaskMark from './TaskMark.svelte';
  import { hasComputeNodes } from './tasks';

  interface Props {
    /** The log shows its commit markers. */
    detailed: boolean;
  }

  let { detailed }: Props = $props();
  const RING = 'leader ballot timer votes stale request response background dropped cut side'.split(' ');
  const CELLS = ['committed', 'stored', 'lost', 'learned', 'snapshot', 'hole'];
  const TASKS = ['running', 'pending', 'picked', 'terminating', 'failing', 'guarded'] as const;
  const app = useApp();
  const samples: Record<string, string> = $derived({
    ballot: usesTerms(app.state) ? '2' : '2.s4',
    votes: '●●○',
    dropped: '✕',
    gap: '⋯',
    score: '474',
  });
</script>

{#snippet mark(name: string, text = formatMessage('grid', `key-${name}`))}
  <li><i class={name} aria-hidden="true">{samples[name]}</i>{text}</li>
{/snippet}

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div role="group" tabindex="0" aria-label={ui('cluster-key')}>
  <section>
    <h3>{ui('cluster-storage')}</h3>
    <ul>
      {#each RING.filter((name) => name !== 'timer' || !app.isTest) as name (name)}{@render mark(name)}{/each}
    </ul>
  </section>
  <section>
    <h3>{ui('cluster-log')}</h3>
    <ul>
      {#each ['bar', 'open-bar'] as name (name)}{@render mark(name)}{/each}
      {#each CELLS as name (name)}{@render mark(name, ui(`grid-${name}`))}{/each}
      {#each ['gap', 'violated', ...(detailed ? ['marker'] : [])] as name (name)}{@render mark(name)}{/each}
    </ul>
  </section>
  {#if hasComputeNodes(app.state)}<section>
      <h3>{ui('cluster-compute')}</h3>
      <ul>
        {#each ['cpu', 'other-task', 'score'] as name (name)}{@render mark(name)}{/each}
        {#each TASKS as shape (shape)}
          <li>
            <i class="sample"><TaskMark {shape} /></i>
            {shape === 'guarded' ? ui('cluster-key-guarded') : formatMessage('grid', `key-${shape}`)}
          </li>
        {/each}
      </ul>
    </section>
  {/if}
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: 0 1.5em;
    max-height: min(44em, 70dvh);
    font-size: var(--t-12);
    line-height: 1.25;
    overflow: auto;
  }
  h3 {
    font-size: 1em;
  }
  section {
    flex: 1 1 15em;
    max-width: 22em;
  }
  li {
    margin-block: 0.5em;
    display: flex;
    align-items: center;
    gap: 0.5em;
  }
  i {
    --hue: var(--task);
    flex: none;
    display: grid;
    place-content: center;
    width: 28px;
    height: 14px;
    border-radius: 3px;
    color: var(--term-2);
    font-style: normal;
  }
  .sample {
    place-content: stretch;
  }
  .leader,
  .stale,
  .timer {
    width: 18px;
    height: 18px;
    margin-inline: 5px;
    border-radius: 50%;
  }
  .leader {
    background: var(--accent);
  }
  .stale {
    border: 3px dashed var(--accent);
  }
  .timer {
    border: 2px solid var(--link);
    border-left-color: transparent;
  }
  .request,
  .response,
  .learned,
  .open-bar {
    border: 1px solid;
  }
  .request,
  .response {
    border-radius: 7px;
  }
  .request {
    background: currentColor;
  }
  .background {
    background: radial-gradient(circle, var(--link) 2.5px, transparent 3px);
  }
  .dropped {
    color: var(--bad);
  }
  .cut {
    height: 0;
    border-top: 2px dotted var(--bad);
  }
  .side,
  .lost {
    border: 1px dashed var(--bad);
    background: var(--bad-soft);
  }
  .bar,
  .open-bar {
    width: 6px;
    margin-inline: 11px;
  }
  .bar {
    background: color-mix(in srgb, currentColor 45%, var(--surface));
  }
  .committed {
    background: color-mix(in srgb, currentColor 13%, var(--surface));
  }
  .stored {
    border: 1px dashed;
  }
  .snapshot,
  .other-task {
    background: var(--surface-3);
  }
  .cpu,
  .other-task {
    border: 1px solid var(--zone-line);
  }
  .hole {
    border: 1.5px dotted var(--line-strong);
  }
  .marker {
    background: linear-gradient(var(--ink) 0 0) center / 2px 100% no-repeat;
  }
  .violated {
    border: 2px solid var(--bad);
  }
  .gap,
  .score {
    color: var(--ink-3);
  }
</style>

<!--
@component
The foot of a card: the steps of one write, election or task with a sentence about the current one, or an invitation to start one.
`line/layout.ts` has its widths.
-->
<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import type { Timeline } from '../../history/timeline';
  import { stable } from '../../model/stable.svelte';
  import { nodesOf } from '../../model/state';
  import { usesTerms } from '../../model/test_run';
  import { useApp } from '../../page/app.svelte';
  import { useStage } from '../../page/stage.svelte';
  import { hasEnclosedRun } from '../../wire/offline';
  import { backfill } from './backfill.svelte';
  import { following } from './following.svelte';
  import { consensusLine } from './line/consensus';
  import { decreeLine } from './line/decree';
  import { layOut, roomOf, sentenceBox } from './line/layout';
  import { lineText, type Line } from './line/line';
  import { taskLine } from './line/task';
  import { slowMotion } from './slow_motion.svelte';
  import { follow } from './wording';

  type Kind = 'consensus' | 'task' | 'decree';
  const LINES: Record<Kind, (timeline: Timeline, pod: string) => Line | null> = {
    consensus: (timeline) => consensusLine(timeline, app.report.outcomes),
    task: (timeline, pod) => taskLine(timeline, pod, app.report.outcomes),
    decree: decreeLine,
  };

  interface Props {
    of: Kind;
    /** The selected pod, which a line of tasks follows instead of the latest submission. */
    pod?: string;
    /** Show only the steps. A lesson has its own text and buttons. */
    isBare?: boolean;
    /** Follow nothing. */
    isIdle?: boolean;
  }

  let { of, pod = '', isBare = false, isIdle = false }: Props = $props();
  const ROW_EM = 2.4;
  /** A screen reader is not told of a sentence that passes more quickly. */
  const ANNOUNCE_MS = 700;
  const app = useApp();
  const stage = useStage();
  const throttled = stage.throttled();

  let previous: Line | null = null;
  const latest = stable(() => {
    void (slowMotion.isAlert ? stage.history : throttled).nowUs;
    if (backfill.isPending(app)) return previous;
    return (previous = LINES[of](app.timeline, pod));
  });
  const line = $derived(isIdle ? null : latest.current);
  const family = $derived(of === 'task' ? 'kubernetes' : usesTerms(stage.state) ? 'raft' : 'paxos');

  let size = $state<readonly ResizeObserverSize[]>();
  const { inlineSize, blockSize } = $derived(size?.[0] ?? { inlineSize: 512, blockSize: 14 * ROW_EM });
  const room = $derived(roomOf(inlineSize, blockSize / ROW_EM));
  const { title, badges } = $derived(layOut(line ?? { title: '', family, done: 0, status: 'skipped' }, room));
  const box = $derived(sentenceBox(room, stage.mode === 'presenter'));

  const hasClients = $derived(nodesOf(stage.state, 'client').length > 0);
  const mayAct = $derived(
    app.canAct && app.allowedCommands === undefined && (hasClients || of !== 'consensus'),
  );
  const invitation = $derived.by(() => {
    const code = mayAct ? 'invite' : 'empty';
    return of === 'decree' ? follow(`decree-${code}`) : lineText(`${code}-${of}`);
  });
  const sentence = $derived(line?.sentence ?? invitation);
  const words = $derived(sentence.split(/([\w.-]*\w)/));

  let root = $state<HTMLElement>();
  let slowedCommand = $state<number>();
  let announced = $state('');
  const news = $derived(line === null || line.isSecondary ? '' : line.sentence);
  $effect(() => {
    const text = news;
    const timer = setTimeout(() => (announced = text), ANNOUNCE_MS);
    return () => clearTimeout(timer);
  });
  $effect(() => {
    void [app.tick, app.accepted, app.loaded, line];
    untrack(() => {
      backfill.request(app);
      if (slowMotion.show(app, of, line)) slowedCommand = line?.command;
    });
  });
  // On a phone, the card that the run is slowed for may be out of view.
  $effect(() => {
    if (slowedCommand !== undefined) root?.scrollIntoView({ block: 'nearest' });
  });
  // When the line is destroyed, its parent may already have another subject, or none.
  const card = untrack(() => of);
  onDestroy(() => void slowMotion.show(app, card, null));
</script>

<div class="step-line" data-step-line={of} bind:this={root}>
  <div class="row" style:height="{ROW_EM}em" bind:borderBoxSize={size}>
    {#if line}<b class={{ sr: title === '' }}>{line.title}</b>{/if}
    <ol style:--colour="var(--{line?.colour ?? 'ink'})">
      {#each badges as { state, mark, name, text } (name)}
        <li
          class={text === '' ? 'sr' : `badge ${state}`}
          aria-current={state === 'current' || state === 'stuck' ? 'step' : undefined}
          title={name}
        >
          {#if !text.startsWith(mark)}<span class="sr">
              {mark}&nbsp;
            </span>{/if}{text}{#if !text.endsWith(name)}<span class="sr">&nbsp;{name}</span>{/if}
        </li>
      {/each}
    </ol>
    {#if line && !isBare && !hasEnclosedRun()}
      <button
        class="button small"
        data-off-slides
        title={lineText('step-about', { subject: line.title })}
        onclick={() => following.start(app, line.subject)}
      >
        {lineText('step')}
      </button>
    {/if}
  </div>
  {#if !isBare}<p class={{ quiet: news === '' }} style:font-size="{box.size}em" style:--rows={box.rows}>
      {#each words as word, index (index)}{#if index % 2 === 1 && stage.state.get('node', word)}<strong>
            {word}
          </strong>{:else}{word}{/if}{/each}
    </p>
    <span class="sr" role="status" data-off-slides>{announced}</span>{/if}
</div>

<style>
  .step-line {
    position: relative;
    flex: none;
    contain: inline-size;
    margin: auto -0.86em -0.57em;
    padding: 0.2em 0 0.35em;
    border-top: 1px solid var(--line);
  }
  .row,
  ol {
    display: flex;
    align-items: center;
    gap: 0.25em;
    white-space: nowrap;
  }
  .row {
    padding: 0 0.57em 0 0.86em;
  }
  b {
    margin-right: 0.25em;
    font-variant-numeric: tabular-nums;
  }
  b,
  strong {
    font-weight: 600;
  }
  .badge {
    padding-inline: 0.45em;
  }
  .ahead {
    color: var(--ink-3);
    font-weight: 450;
  }
  .current {
    background: var(--colour);
    color: var(--surface);
  }
  .stuck,
  .failed {
    background: var(--bad-soft);
    color: var(--bad);
  }
  p {
    min-height: calc(var(--rows) * 1.35em);
    padding: 0 0.57em 0 0.86em;
    line-height: 1.35;
    overflow-wrap: anywhere;
  }
  p.quiet {
    color: var(--ink-3);
  }
  button {
    margin-left: auto;
  }
</style>

<!--
@component
The prepared actions of a live slide, and what has happened since the latest action. Where nothing can run, it only lists them.
-->
<script lang="ts">
  import type { TalkStep } from '../contract/rest.gen';
  import { ui } from '../i18n';
  import { useApp } from '../page/app.svelte';
  import QuickActions from '../stage/actions/QuickActions.svelte';
  import { actionLabel } from '../talks/actions';
  import { actionsOf, liveSlide } from '../talks/player/live.svelte';
  import { slideText } from '../talks/slide';
  import LiveOutcome from './LiveOutcome.svelte';

  /** `hasLeft`: the run on screen is a detour from the slide's moment. */
  let { step, mayAct, hasLeft }: { step: TalkStep; mayAct: boolean; hasLeft: boolean } = $props();
  const MARKS = { done: '✓', rejected: '✗' };
  const app = useApp();
  const actions = $derived(actionsOf(step));
  const next = $derived(liveSlide.next(app, step));
  let showsOthers = $state(false);

  $effect(() => {
    liveSlide.isOffered = mayAct;
    return () => (liveSlide.isOffered = false);
  });

  /** A button that has the focus would take the clicker's Space. */
  function perform({ currentTarget, detail }: MouseEvent, index: number): void {
    if (detail > 0) (currentTarget as HTMLElement).blur();
    void liveSlide.perform(app, step, index);
  }
</script>

<div class={['live', { many: actions.length > 4 }]} data-live-actions>
  <ol aria-label={slideText('actions')}>
    {#each actions as action, index (index)}
      {const result = $derived(mayAct ? liveSlide.results[index] : undefined)}
      <li>
        {#if mayAct}
          <button
            class={['action', result, { next: index === next }]}
            aria-current={index === next && 'step'}
            onclick={(event) => perform(event, index)}
          >
            {#if result}<span role="img" aria-label={slideText(`action-${result}`)}>
                {MARKS[result]}
              </span>{/if}
            {actionLabel(action)}
          </button>
        {:else}<span class="action listed"><span>{index + 1}.</span> {actionLabel(action)}</span>{/if}
      </li>
    {/each}
  </ol>
  <div class="outcome" role="status">
    {#if hasLeft}<LiveOutcome sinceUs={step.at_us} />{/if}
  </div>
  {#if mayAct}
    <div class="others" data-off-slides>
      <button class="button quiet" aria-expanded={showsOthers} onclick={() => (showsOthers = !showsOthers)}>
        {slideText('other-actions')}
      </button>
      {#if hasLeft}
        <button class="button quiet" onclick={() => app.pace({ playing: !app.playing })}>
          {ui(app.playing ? 'pause' : 'play')}
        </button>
      {/if}
      {#if showsOthers}<QuickActions submits />{/if}
    </div>
  {/if}
</div>

<style>
  .live {
    flex: 0 0 30%;
    display: flex;
    flex-direction: column;
    justify-content: safe center;
    gap: 0.9em;
    min-width: 0;
    padding: 3px;
    overflow: hidden auto;
    overflow-wrap: anywhere;
  }
  ol {
    display: flex;
    flex-direction: column;
    gap: 0.6em;
    font-size: 1.2em;
  }
  .many ol {
    gap: 0.3em;
    font-size: 1em;
  }
  .action {
    display: inline-block;
    padding: 0.55em 0.9em;
    border: 1px solid var(--line-strong);
    border-radius: 0.4em;
    font-weight: 500;
    line-height: 1.25;
    text-align: left;
  }
  .many .action {
    padding-block: 0.35em;
  }
  button.action:hover {
    border-color: var(--ink);
  }
  .next {
    border-color: var(--ink);
    background: var(--ink);
    color: var(--surface);
  }
  .done,
  .rejected,
  .listed {
    border-color: transparent;
  }
  .done,
  .listed span {
    color: var(--ink-2);
  }
  .rejected {
    color: var(--bad);
  }
  /* The buttons keep their places when sentences appear. */
  .outcome {
    flex: 0 1 7.4em;
    overflow: hidden;
    color: var(--ink-2);
    line-height: 1.3;
  }
  .others {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s-1);
    font-size: var(--t-13);
  }
  @media (max-width: 700px) {
    .live {
      flex: none;
      gap: 0.4em;
    }
    ol {
      flex-flow: row wrap;
    }
    button.action {
      min-height: var(--hit);
    }
    .outcome {
      flex-basis: 4em;
    }
  }
</style>

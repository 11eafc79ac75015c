<!--
@component
A challenge's goal, remaining time and progress. With `children`, its actions, it fills the column of the challenge view.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { seconds } from '../geometry/time_text';
  import { useApp } from '../page/app.svelte';
  import { ui } from '../i18n';
  import { downloadLink } from '../page/download';
  import { PrivateChoice } from '../page/private_choice.svelte';
  import IncludePrivate from '../widgets/IncludePrivate.svelte';
  import { attempt } from './attempt.svelte';

  let { children }: { children?: Snippet } = $props();
  const app = useApp();
  const { challenge, score } = $derived(attempt);
  const isOver = $derived(score !== null && score.state !== 'playing');
  const won = $derived(score?.state === 'won');
  const wonRun = $derived(won ? (app.meta?.run ?? '') : '');
  const choice = $derived(wonRun ? new PrivateChoice([wonRun]) : undefined);
  let hintShownFor = $state('');
  let busy = $state(false);

  async function restart(id: string): Promise<void> {
    busy = true;
    await attempt.start(app, id);
    busy = false;
  }
</script>

{#if challenge !== null}
  <section class={['attempt', { column: children }]} aria-label={ui('challenge', { title: challenge.title })}>
    <div class="bar">
      <h2>{challenge.title}</h2>
      <span class="left">{#if !isOver}{ui(challenge.most > 0 ? 'challenge-left' : 'challenge-time-left', { left: `${seconds(attempt.remainingUs(app.nowUs), 0)} s`, used: score?.used ?? 0, most: challenge.most })}{/if}</span>
    </div>
    <p class="goal">{won ? challenge.explanation : challenge.goal}</p>
    {#if !won && hintShownFor === challenge.id}<p class="hint">{challenge.hint}</p>{/if}
    <p class={['score', { won }]} role="status">{isOver || app.playing || !app.driver ? (score?.sentence ?? '') : ui('challenge-begin')}</p>
    {#if choice}<IncludePrivate {choice} />{/if}
    <div class="buttons">
      {#if choice}
        <a class="button" {...downloadLink(app, choice.fileLink(wonRun))}>{ui('challenge-save')}</a>
        {#if challenge.next !== ''}<button class="button" disabled={busy || !app.canCreate} onclick={() => restart(challenge.next)}>{ui('challenge-next')}</button>{/if}
      {:else}
        <button class="button" aria-expanded={hintShownFor === challenge.id} onclick={() => (hintShownFor = hintShownFor === challenge.id ? '' : challenge.id)}>{ui('challenge-hint')}</button>
      {/if}
      <button class="button" disabled={busy || !app.canCreate} onclick={() => restart(challenge.id)}>{ui('challenge-again')}</button>
    </div>
    {#if !isOver}{@render children?.()}{/if}
  </section>
{/if}

<style>
  .attempt { flex: none; padding: var(--s-2) calc(20px * var(--zoom)); display: flex; flex-direction: column; gap: var(--s-2); }
  .bar, .buttons { display: flex; flex-wrap: wrap; gap: 0 var(--s-2); align-items: baseline; }
  h2 { font-size: var(--t-16); }
  .left { color: var(--ink-3); margin-right: auto; font-variant-numeric: tabular-nums; }
  .goal { font-size: var(--t-14); line-height: 1.45; }
  .hint { color: var(--ink-2); }
  .score { font-weight: 600; min-height: 18px; }
  .won { color: var(--client); }
  .column { padding: 0; gap: .6em; font-size: max(14px, .86em); }
  .column h2 { width: 100%; font-size: 1.5em; line-height: 1.2; }
  .column .goal { font-size: 1.08em; }
  /* The actions keep their place when the score changes. */
  .column .score { min-height: 2lh; }
  /* Below the panels of Details, the attempt is a band with its buttons beside the title. */
  @container (min-width: 64em) {
    .attempt { display: grid; grid-template-columns: minmax(0, 1fr) auto; gap: 0 var(--s-4); padding-block: var(--s-1); }
    .buttons { grid-area: 1 / 2; }
    p { grid-column: 1 / -1; }
  }
  @media (max-width: 700px) { .attempt:not(.column) { padding: 6px 12px 10px; } .column .buttons { order: 1; } }
</style>

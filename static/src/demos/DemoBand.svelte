<!--
@component
The current demo's title, progress, controls and full caption. If the demo fails, presenters can retry or dismiss it;
presenter mode (`big`) hides the failure from the audience.
-->
<script lang="ts">
  import { inLanguage } from '../model/questions';
  import { useApp } from '../page/app.svelte';
  import { ui } from '../i18n';
  import Sentence from '../i18n/Sentence.svelte';
  import { canPresent, demoPlayer } from './player.svelte';
  import UpNext from './UpNext.svelte';

  interface Props {
    /** Use large type for a projector. */
    big?: boolean;
  }

  let { big = false }: Props = $props();
  const app = useApp();
  const { status } = $derived(demoPlayer);
  const source = $derived(demoPlayer.find(status?.id)?.source);
  // The last caption of a demo stays for a while after the demo has ended.
  const title = $derived(status === null ? demoPlayer.currentCaption?.title || undefined : demoPlayer.running ? inLanguage(status.title) : undefined);
</script>

<div class="demo" class:big role="group" aria-label={title === undefined ? ui('demo-ended') : ui('demo-plays', { title })}>
  {#if title !== undefined}
    <div class="bar">
      <b>{title}</b>
      {#if status !== null}<progress max="1" value={status.progress} aria-label={ui('demo-progress')}></progress>{/if}
      {#if status !== null && canPresent(app)}
        <button class="btn" onclick={() => demoPlayer.control(app, 'next')}>{ui('demo-next')}{#if !big}<kbd>Space</kbd>{/if}</button>
        {#if !big}
          <button class="btn auto" aria-pressed={status.auto} onclick={() => demoPlayer.toggleAuto(app)}>{ui('demo-auto')} <kbd>A</kbd></button>
        {/if}
        <button class="btn" onclick={() => demoPlayer.control(app, 'stop')}>{ui('demo-stop')}</button>
      {/if}
    </div>
  {/if}
  {#if status?.state === 'failed' && !big}
    <div class="bar">
      <span>{ui('demo-failed', { title: inLanguage(status.title) })}</span>
      <button class="btn" title={inLanguage(status.error ?? '')} onclick={() => demoPlayer.play(app, status.id)}>{ui('demo-again')}</button>
      <button class="btn" onclick={() => demoPlayer.control(app, 'stop')}>{ui('demo-leave')}</button>
    </div>
  {:else}
    <p class="caption" aria-live="polite">{#if demoPlayer.caption}<Sentence of={demoPlayer.caption} />{/if}</p>
    {#if source}<p class="source">{ui('demo-source', { source })}</p>{/if}
    {#if !big}<UpNext />{/if}
    {#if !big && status?.quote}
      <details><summary>{ui('demo-quote')}</summary><q>{status.quote}</q></details>
    {/if}
  {/if}
</div>

<style>
  .demo { flex: none; padding: 2px 16px 6px; border-top: 1px solid var(--line); }
  .bar { display: flex; gap: 8px; align-items: center; min-height: 32px; }
  .bar b { font-size: var(--t-13); }
  .bar .btn { height: 26px; }
  /* Reserve two lines, so that the layout does not shift with each caption. */
  .caption { font-size: var(--t-14); line-height: calc(17px * var(--zoom)); min-height: calc(34px * var(--zoom)); overflow-wrap: anywhere; }
  .caption :global(b) { font-weight: 600; }
  .source { font-size: var(--t-12); color: var(--ink-2); }
  details { font-size: var(--t-12); color: var(--ink-3); }
  summary { cursor: pointer; width: fit-content; }
  q { color: var(--ink-2); overflow-wrap: anywhere; }
  progress { flex: 0 1 160px; height: 4px; appearance: none; border: 0; background: var(--surface-3); border-radius: 2px; overflow: hidden; }
  progress::-webkit-progress-bar { background: var(--surface-3); }
  progress::-webkit-progress-value { background: var(--ink-2); }
  progress::-moz-progress-bar { background: var(--ink-2); }
  /* On a phone the buttons need the whole row, so the progress bar moves to the top edge. */
  @media (max-width: 599px) {
    .demo { position: relative; padding-inline: 0; }
    .bar b { flex: 1; min-width: 0; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
    kbd, .source, .auto { display: none; }
    .bar .btn { flex: none; padding: 0 8px; white-space: nowrap; }
    progress { position: absolute; inset: -1px 0 auto; width: 100%; height: 2px; border-radius: 0; }
  }
  .big { border-top: 0; padding: 0; }
  .big .bar { min-height: calc(28px * var(--zoom)); }
  .big .bar b { color: var(--ink-2); }
  .big .btn { height: calc(24px * var(--zoom)); }
  .big .caption { font-size: var(--t-20); line-height: 1.25; min-height: 2.5em; font-weight: 600; letter-spacing: -.01em; }
  /* A phone does not need projector-sized type. */
  @media (max-width: 700px) { .big .caption { font-size: var(--t-14); } }
</style>

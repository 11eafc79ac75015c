<!--
@component
One sentence about the worst problem. It opens the list of all problems, an explanation and the latest events.
-->
<script lang="ts">
  import { attempt } from '../../challenges/attempt.svelte';
  import { seconds } from '../../geometry/time_text';
  import { formatMessage, ui } from '../../i18n';
  import { currentNodeFailures, currentStatus } from '../../model/shared.svelte';
  import { useApp } from '../../page/app.svelte';
  import { isRecorded } from '../../page/steps';
  import Popover from '../../widgets/Popover.svelte';
  import { captionOf } from '../caption/latest';
  import Problems from './Problems.svelte';
  import { recentCauses, statusOf } from './status';
  import { servicesOf } from '../../model/services';

  const app = useApp();
  let open = $state(false);
  const services = $derived((app.kind('traffic').size > 0 && void app.beat, servicesOf(app.timeline.state, app.timeline.nowUs)));
  const isPuzzle = $derived(Boolean(attempt.challenge?.objects.length));
  const isExercise = $derived(Boolean(app.lesson?.model.steps[app.lesson.step]?.check));
  const status = $derived(statusOf(app.timeline.state, currentStatus(app).report, app.timeline.nowUs, currentNodeFailures(app), services, isPuzzle));
  const count = $derived(status.problems.length);
  const label = $derived(count > 0 ? formatMessage('episode', 'problems', { count }) : ui('why-short'));
  const causes = $derived((void app.beat, void app.jumps, recentCauses(app.timeline.landmarks, app.timeline.cursorSeq)));
  const paused = $derived(app.live && !app.playing && !isRecorded(app));

  // On a scrolled page, there may be too little room above the headline.
  let root = $state<HTMLElement>();
  $effect(() => {
    if (open) root?.querySelector('.card')?.scrollIntoView?.({ block: 'nearest' });
  });
</script>

<div class="status" data-status bind:this={root}>
  {#if paused}<b class="paused" data-paused>{ui('overview-paused')}</b>{/if}
  <p><b class:alarming={status.alarming}>{status.headline}</b>{status.detail}</p>
  <Popover bind:open {label} placement="above">
    {#snippet trigger()}<span class="why">{label}</span>{/snippet}
    {#if count > 0}<Problems problems={status.problems} offersRepairs={!isPuzzle && !isExercise} />{/if}
    <p class="explanation">{status.explanation}</p>
    {#if causes.length > 0}
      <h3>{ui('overview-causes')}</h3>
      <ol>
        {#each causes as cause (cause.seq)}
          <li><button title={ui('go-to-moment', { at: seconds(cause.atUs, 1) })} onclick={() => app.seek(() => app.timeline.seekSeq(cause.seq))}>
            <time>{seconds(cause.atUs, 1)} s</time><span>{captionOf(cause).map(({ text }) => text).join('')}</span></button></li>
        {/each}
      </ol>
    {/if}
  </Popover>
</div>

<style>
  .status { position: relative; display: flex; align-items: center; gap: var(--s-3); min-height: 2.25em; font-size: var(--t-16); line-height: 1.125; }
  .paused { flex: none; max-width: min-content; padding: 1px var(--s-2); border-radius: var(--r-2); background: var(--ink); color: var(--surface); font-size: var(--t-14); text-align: center; word-break: keep-all; }
  .alarming { color: var(--bad); }
  .why { color: var(--ink-2); text-decoration: underline; text-underline-offset: 3px; white-space: nowrap; }
  /* The whole headline is the button's target. */
  .why::after { content: ''; position: absolute; inset: 0; }
  .status :global(section.card) { left: 0; width: min(100%, 60em); max-height: 55dvh; overflow-y: auto; overscroll-behavior: contain; }
  h3 { margin: var(--s-3) 0 var(--s-1); color: var(--ink-3); }
  li button { display: flex; gap: var(--s-3); width: 100%; padding: 3px 0; text-align: left; }
  li button:hover span { text-decoration: underline; }
  time { flex: none; min-width: 3.6em; color: var(--ink-3); text-align: right; }
  @media (max-width: 1023px) { .status { min-height: 3.75em; font-size: var(--t-14); } }
</style>

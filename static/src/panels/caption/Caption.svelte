<!--
@component
The status line: any outage and its cause, then the latest key event, with keyboard hints. A demo or lesson replaces it.
-->
<script lang="ts">
  import DemoBand from '../../demos/DemoBand.svelte';
  import { demoPlayer } from '../../demos/player.svelte';
  import { attempt } from '../../challenges/attempt.svelte';
  import AttemptBand from '../../challenges/AttemptBand.svelte';
  import { course } from '../../lessons/course.svelte';
  import LessonBar from '../../lessons/LessonBar.svelte';
  import { story } from '../bugs/story.svelte';
  import StoryBar from '../bugs/StoryBar.svelte';
  import { currentStatus } from '../../model/shared.svelte';
  import { useApp } from '../../page/app.svelte';
  import { currentView } from '../../page/views.svelte';
  import { termName, ui } from '../../i18n';
  import { punctuation } from '../../i18n/language';
  import Sentence from '../../i18n/Sentence.svelte';
  import { seconds } from '../../geometry/time_text';
  import { captionOf, latestLandmark } from './latest';
  import { reasonOfMark } from './reason';
  import StoryReason from './StoryReason.svelte';

  const app = useApp();
  const separator = punctuation('between-sentences');
  const mark = $derived.by(() => {
    void app.tick;
    return latestLandmark(app.timeline.landmarks, app.timeline.nowUs);
  });
  const captionParts = $derived(mark === undefined ? [] : captionOf(mark));
  const status = $derived(currentStatus(app).line);
  const reason = $derived(status === undefined && !app.isNeutral ? reasonOfMark(mark) : '');
</script>

{#if course.lesson !== null && !demoPlayer.running}
  <LessonBar />
{:else if demoPlayer.running || demoPlayer.failed || (demoPlayer.caption !== null && !story.open)}
  <DemoBand />
{:else if attempt.challenge !== null}
  <AttemptBand />
{:else if story.open && story.run === app.meta?.run}
  <StoryBar />
  <StoryReason />
{:else}
<div class="band">
  {#if status}<p class="health" class:outage={status.outage} title="{status.state} {status.cause}"><b>{status.state}</b> {status.cause}</p>{/if}
  <p class="caption" hidden={status?.outage} title={mark ? `${seconds(mark.atUs)} s: ${captionParts.map(({ text }) => text).join('')}${reason && separator + reason}` : undefined}>
    {#if mark}<time>{seconds(mark.atUs, 2)}</time><span class="said"><Sentence of={captionParts} />{#if reason !== ''}<span class="why">{separator}{reason}</span>{/if}</span>{/if}
  </p>
  <ul class="hints" hidden={status !== undefined} aria-label={ui('hints')}>
    {#if !app.stored && !app.testEnded}<li><kbd>K</kbd>{termName('kill')}</li>
    <li><kbd>R</kbd>{termName('restart')}</li>{/if}
    {#if !app.stored && !app.testEnded && currentView(app, 'panel').id === 'map'}<li class="wide"><kbd>{termName('drag')}</kbd>{termName('cut-links')}</li>{/if}
    <li class="wide"><kbd>?</kbd>{termName('all-keys')}</li>
  </ul>
</div>
{/if}

<style>
  .band { flex: none; height: 36px; display: flex; align-items: center; gap: 16px; padding: 0 16px; }
  .caption { flex: 1; min-width: 0; font-size: var(--t-14); color: var(--ink-2); display: flex; gap: 10px; align-items: baseline; }
  .caption[hidden], .hints[hidden] { display: none; }
  .health { min-width: 0; font-size: var(--t-14); color: var(--ink-2); overflow: hidden; display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 2; line-clamp: 2; line-height: 17px; max-width: 50%; }
  .health b { color: var(--ink); font-weight: 600; }
  .outage { flex: 1; max-width: none; }
  .outage b { color: var(--bad); }
  time { font: 500 var(--t-12) var(--font-data); color: var(--ink-3); flex: none; }
  .said { overflow: hidden; display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 2; line-clamp: 2; line-height: 17px; }
  .said :global(b) { color: var(--ink); font-weight: 600; }
  .why { color: var(--ink-3); }
  .hints { display: flex; gap: 12px; color: var(--ink-3); font-size: var(--t-12); flex: none; }
  li { display: flex; gap: 5px; align-items: center; }
  @media (max-width: 1279px) { .wide { display: none; } }
</style>

<!--
@component
The timeline: play or pause, a menu with speeds and steps, the time bar and a button back to live.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import { duration, HOUR_US, seconds, speedText } from '../../geometry/time_text';
  import { termName, ui } from '../../i18n';
  import { useApp } from '../../page/app.svelte';
  import { branchHere } from '../../page/branch';
  import { keys } from '../../page/keys.svelte';
  import { restart } from '../../page/new_run';
  import { isRecorded, paceLock, playOrPause } from '../../page/steps';
  import Icon from '../../widgets/Icon.svelte';
  import { transportKeys } from './keys';
  import More from './More.svelte';
  import TimeBar from './TimeBar.svelte';
  import type { Window } from './window';

  interface Props {
    /** Show the faults on the bar, and the time in milliseconds. */
    detailed?: boolean;
    /** For an embed: the part of the run that can be played, and its own way to play or pause. */
    excerpt?: Window & { onplay: () => void };
    /** More items for the menu. */
    commands?: readonly { label: string; run: () => void }[];
  }

  /** From 1,000 s, a time with milliseconds needs a wider clock. */
  const FOUR_DIGITS_US = 1e9;

  let { detailed = false, excerpt, commands = [] }: Props = $props();
  const app = useApp();
  const locked = $derived(paceLock(app));
  const playing = $derived(
    (void app.tick, app.timeline.live ? app.timeline.playing : app.timeline.replaying),
  );
  const isLong = $derived((void app.tick, app.timeline.headUs >= (detailed ? FOUR_DIGITS_US : HOUR_US)));
  const position = $derived.by(() => {
    if (app.live)
      return ui(
        isRecorded(app)
          ? 'recorded'
          : app.connection === 'lost'
            ? 'connection-lost'
            : app.stallReason !== ''
              ? 'run-stalled'
              : 'live',
      );
    const { loading, headUs, nowUs } = (void [app.tick, app.beat], app.timeline);
    return loading ? ui('loading') : ui('ago', { span: duration(Math.max(0, headUs - nowUs)) });
  });
  /** The actual speed, if the server cannot keep up. */
  const actualSpeed = $derived.by(() => {
    const { live, playing, speed, trueSpeed, slowMotion } = (void app.beat, app.timeline);
    return live && playing && slowMotion === 0 && trueSpeed < speed * 0.9 ? trueSpeed : 0;
  });
  let whole = $state(false);
  const fit = $derived({
    label: ui(whole ? 'time-show-recent' : 'time-show-whole'),
    run: () => (whole = !whole),
  });
  const branchCommands = $derived([
    ...(app.offers.branches
      ? [
          { label: ui('branch-here'), run: () => void branchHere(app) },
          { label: ui('restart-same-seed'), run: () => void restart(app) },
        ]
      : []),
    ...commands,
  ]);
  onMount(() => keys.add(transportKeys(app)));

  $effect(() => app.notes.follow());
</script>

<div class="playback">
  <button
    class="button play"
    title={locked}
    disabled={locked !== undefined}
    onclick={excerpt?.onplay ?? (() => playOrPause(app))}
  >
    <Icon name={playing ? 'pause' : 'play'} size={14} /><span>{ui(playing ? 'pause' : 'play')}</span>
  </button>
  {#if excerpt === undefined}<More
      extraItems={[fit, ...(app.connection === 'none' ? [] : branchCommands)]}
    />{/if}
  <TimeBar faults={detailed} range={excerpt} {whole} zoomable={excerpt === undefined} />
  <div class={['now', { long: isLong }]}>
    <b><span class="clock">{seconds(app.nowUs, detailed ? 3 : 1)}</span> s</b>
    {#if detailed && actualSpeed > 0}<small title={ui('speed-behind')}>
        {termName('really')}
        {speedText(actualSpeed)}
      </small>
    {:else if detailed}<small class="extra">{position}</small>{/if}
    {#if !app.live && excerpt === undefined && !(app.talkStep && app.onLessonRecording)}<button
        class="link"
        onclick={() => app.seek(() => app.timeline.goLive())}
      >
        {ui(isRecorded(app) ? 'overview-to-end' : 'overview-to-live')}
      </button>{/if}
  </div>
</div>

<style>
  .playback {
    display: flex;
    align-items: center;
    gap: var(--s-2);
    height: 100%;
    padding: 0 var(--s-4);
  }
  .play {
    min-width: 6.3em;
  }
  .now {
    contain: layout style;
    flex: none;
    display: grid;
    justify-items: end;
    width: 5.2em;
    white-space: nowrap;
  }
  .now small {
    color: var(--ink-2);
  }
  .link {
    min-height: 24px;
    font-size: var(--t-12);
    font-weight: 600;
  }
  .long {
    width: 10.5em;
  }
  @media (max-width: 1023px) {
    .extra {
      display: none;
    }
  }
  @media (max-width: 700px) {
    .playback {
      gap: 2px;
      padding: 0 8px;
    }
    .play {
      min-width: var(--hit);
      padding: 0 8px;
    }
    .play span {
      position: absolute;
      opacity: 0;
    }
    .long {
      width: 6.4em;
      text-align: right;
      white-space: normal;
    }
  }
</style>

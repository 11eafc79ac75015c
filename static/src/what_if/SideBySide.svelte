<!--
@component
Two runs on one clock: an iframe for each, a shared time bar, and the verdict on their difference.
-->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { animate, wake } from '../activity';
  import ShareComparison from '../dialogs/ShareComparison.svelte';
  import { preferences, sideBySideLink, storeUrlOption } from '../page/address';
  import { type AppState, provideApp } from '../page/app.svelte';
  import { curves } from '../page/curves.svelte';
  import { Lockstep, type FrameStatus } from '../page/lockstep';
  import Navigation from '../panels/header/Navigation.svelte';
  import { rememberOwnRun } from '../page/own_runs';
  import { compareText, returnRun } from '../page/repeat';
  import { retryWithBackoff } from '../wire/retry';
  import { errorText } from '../wire/request_error';
  import { branchRun, playRun, postJson, runPath } from '../wire/rest';
  import { formatMessage, ui } from '../i18n';
  import ChangeDialog from '../dialogs/ChangeDialog.svelte';
  import ClockBar from './ClockBar.svelte';
  import { Comparison } from './comparison.svelte';
  import Lanes, { type Period } from './Lanes.svelte';
  import Verdict from './Verdict.svelte';
  import { navigate, pageUrl, routePath, runUrl } from '../wire/root';

  interface Props {
    app: AppState;
  }

  let { app }: Props = $props();
  // svelte-ignore state_referenced_locally
  provideApp(app);
  type Status = FrameStatus & {
    seq: number;
    canCreate: boolean;
    spans: readonly Period[];
    curves?: readonly string[];
  };
  const SPEEDS = [0.1, 0.2, 0.5, 1, 2, 5, 10, 20];
  /** Start this long before the divergence, so that the viewer sees it happen. */
  const LEAD_IN_US = 1_000_000;
  const comparison = new Comparison(routePath().split('/').slice(2, 4).map(decodeURIComponent));
  const { result, difference, options, watched } = $derived(comparison);
  const runs = $derived(watched?.runs ?? comparison.runs);
  const theme = preferences.theme();
  const curveQuery = curves.selected.map((curve) => `&curve=${encodeURIComponent(curve)}`).join('');
  const link = new URL(sideBySideLink(comparison.runs[0]!, comparison.runs[1]!), location.href).href;
  // svelte-ignore state_referenced_locally
  app.theme = theme;
  $effect(() => {
    document.documentElement.dataset.theme = app.theme;
    for (const frame of frames) frame?.contentWindow?.postMessage({ theme: app.theme }, location.origin);
  });

  const frames: (HTMLIFrameElement | undefined)[] = $state([undefined, undefined]);
  let clock = new Lockstep();
  let us = $state(0);
  let endUs = $state(0);
  let playing = $state(false);
  let speed = $state(1);
  let spans = $state.raw<readonly (readonly Period[])[]>([[], []]);
  let dialog = $state<'share' | 'change'>();
  let canAct = $state(false);
  let isShown = $state(false);
  const seqs = [0, 0];
  const names = $derived(result?.names ?? difference?.names ?? runs);
  const home = $derived(returnRun() ?? result?.source ?? runs[0]!);
  const suggestedTopic = $derived(result?.has_pods ? 'pods' : 'votes');
  let topic = $derived(suggestedTopic);
  const openingUs = $derived(
    (watched ?? result)?.parts_us ?? (difference && Math.max(0, difference.at_us - LEAD_IN_US)),
  );
  const isCurrent = (change: object): boolean =>
    JSON.stringify(change) === JSON.stringify({ ...result?.change, pin: undefined });
  const showError = (error: unknown): void => void (comparison.problem = errorText(error));

  $effect(() => {
    void runs;
    untrack(() => {
      clock = new Lockstep();
      clock.speed = speed;
    });
  });
  $effect(() => {
    // Playing a repetition must not continue its original.
    clock.limitUs = result?.change || watched ? result!.until_us : undefined;
    if (runs && openingUs !== undefined) clock.propose(openingUs);
    wake();
  });
  $effect(() => frames.forEach((_, side) => sendTime(side)));

  let linkedSeed = Number(new URLSearchParams(location.search).get('seed'));
  $effect(() => storeUrlOption('seed', String(watched?.seed ?? ''), ''));
  $effect(() => {
    if (!canAct || !result || !linkedSeed) return;
    void comparison.watch(linkedSeed);
    linkedSeed = 0;
  });

  // The seeds would compete with the stages for the CPU.
  const wantsSeeds = $derived(isShown && canAct && Boolean(result?.inputs.length));
  $effect(() => {
    if (wantsSeeds)
      untrack(() => result!.state === 'done' || result!.state === 'running' || comparison.startSeeds());
  });

  async function continueSide(side: number): Promise<void> {
    const { run } = await branchRun(runs[side]!, seqs[side]!);
    rememberOwnRun(run);
    await playRun(run);
    navigate(runUrl(run));
  }

  onMount(() => () => comparison.close());
  onMount(() => {
    void comparison.load();
    let lastMs = Infinity;
    return animate({
      draw(ms) {
        clock.advance(Math.max(0, ms - lastMs));
        lastMs = ms;
        sync();
        return clock.playing ? 'playing' : 'still';
      },
      rest: () => void (lastMs = Infinity),
    });
  });

  let reportedUs = -1;
  function sync(): void {
    const ended = playing && !clock.playing;
    [us, endUs, playing] = [clock.us, clock.endUs, clock.playing];
    if (us !== reportedUs) frames.forEach((_, side) => sendTime(side));
    reportedUs = us;
    runs.forEach((run, side) => {
      const running = clock.playbackChange(side);
      if (running !== undefined)
        pendingPlayback[side] = setPlayback(
          run,
          side,
          running ? { playing: true, speed } : { playing: false },
          pendingPlayback[side],
        );
    });
    if (ended) refreshComparison();
  }

  /** Playback requests are serialised and retried. A lost one would leave a run playing, or stall the clock forever. */
  const pendingPlayback: (Promise<void> | undefined)[] = [];
  const requests: object[] = [];
  async function setPlayback(
    run: string,
    side: number,
    params: object,
    previous?: Promise<void>,
  ): Promise<void> {
    requests[side] = params;
    await previous;
    const isWanted = () => requests[side] === params;
    if (isWanted())
      await retryWithBackoff(() => postJson(`${runPath(run)}/pace`, params), isWanted).catch(showError);
  }

  const sendTime = (side: number): void =>
    frames[side]?.contentWindow?.postMessage({ us: clock.us, topic }, location.origin);

  function onMessage({ origin, source, data }: MessageEvent<Status>): void {
    const side = frames.findIndex((frame) => frame?.contentWindow === source);
    if (origin !== location.origin || side < 0) return;
    if (data.curves !== undefined) return syncCurves(data.curves);
    const known = clock.statuses[side];
    if (known?.us !== data.us || known.headUs !== data.headUs || known.live !== data.live) wake();
    clock.statuses[side] = data;
    // Comparing long logs is slow, so show the latest common time meanwhile.
    if (openingUs === undefined && clock.us === 0) clock.propose();
    [seqs[side], canAct] = [data.seq, data.canCreate];
    isShown ||= clock.settled;
    spans = spans.map((current, at) => (at === side ? data.spans : current));
    // An iframe that has just loaded or reloaded has not been given a time yet.
    if (data.us < 0) sendTime(side);
  }

  /** Apply one side's chart selection to both. */
  function syncCurves(selected: readonly string[]): void {
    if (selected.join() === curves.selected.join()) return;
    curves.select(selected);
    for (const frame of frames) frame?.contentWindow?.postMessage({ curves: [...selected] }, location.origin);
  }

  function seek(to: number): void {
    clock.seek(to);
    sync();
  }

  /** Pause, seek, and wait until both sides show that time. */
  async function show(to: number): Promise<void> {
    clock.play(false);
    seek(to);
    while (!clock.settled) await new Promise(requestAnimationFrame);
  }

  function play(): void {
    clock.play(!clock.playing);
    if (!clock.playing) refreshComparison();
    sync();
  }

  /** Compare again if the runs have advanced, because they may have diverged since. */
  function refreshComparison(): void {
    if (difference && !watched && clock.endUs > difference.until_us) void comparison.load();
  }

  function onSpeedChange(event: Event & { currentTarget: HTMLSelectElement }): void {
    speed = clock.speed = Number(event.currentTarget.value);
  }
</script>

<svelte:window onmessage={onMessage} />

<div class="beside">
  <div class="screen">
    <Navigation current="runs" {home}>
      <select class="button" aria-label={compareText('emphasis')} bind:value={topic}>
        <option value="votes">{formatMessage('work', 'focus-consensus')}</option>
        <option value="pods">{formatMessage('work', 'focus-kubernetes')}</option>
      </select>
      <button class="button" onclick={() => (dialog = 'share')}>{ui('nav-share')}</button>
    </Navigation>
    <fieldset disabled={!canAct || !options || comparison.busy} aria-label={compareText('title')}>
      <b>{compareText('title')}</b>
      {#each options?.suggestions ?? [] as { text, change } (text)}
        <button
          class="button"
          title={text}
          aria-pressed={isCurrent(change)}
          onclick={() => isCurrent(change) || comparison.ask(change)}
        >
          {text}
        </button>
      {/each}
      <button class="button" onclick={() => (dialog = 'change')}>{compareText('other')}</button>
      <a href={runUrl(home)}>{ui('close')}</a>
    </fieldset>
    <main aria-label={ui('side-by-side-title')}>
      {#each runs as run, side (side)}
        <section aria-label={names[side]}>
          <header>
            <h2 title={names[side]}>
              {side ? '●' : '○'} <a href={runUrl(run)}>{names[side]}</a>
              <small>
                {watched
                  ? compareText('seed', { seed: watched.seed })
                  : result?.change
                    ? compareText(side ? 'changed' : 'original')
                    : difference?.names[side]}
              </small>
            </h2>
            {#if canAct && result}<button class="btn" onclick={() => continueSide(side).catch(showError)}>
                {compareText('continue')}
              </button>{/if}
          </header>
          {#key runs}<iframe
              bind:this={frames[side]}
              title={names[side]}
              src={pageUrl(
                `/embed/${encodeURIComponent(run)}`,
                `?follows&theme=${untrack(() => app.theme)}${curveQuery}`,
              )}
            ></iframe>{/key}
        </section>
      {/each}
    </main>
    <ClockBar {us} toUs={endUs} {playing} onplay={play} onseek={seek}>
      <Lanes
        {endUs}
        {spans}
        actions={(watched ?? result)?.actions ?? []}
        onaction={canAct ? () => (dialog = 'change') : undefined}
      />
      {#snippet more()}
        <select class="button" aria-label={ui('side-by-side-speed')} value={speed} onchange={onSpeedChange}>
          {#each SPEEDS as one (one)}<option value={one}>{one}×</option>{/each}
        </select>
      {/snippet}
    </ClockBar>
  </div>
  <footer><Verdict {comparison} {names} {canAct} /></footer>
</div>
{#if dialog === 'share'}
  <ShareComparison
    {link}
    {runs}
    frames={frames.filter((frame) => frame !== undefined)}
    {us}
    {endUs}
    {show}
    onclose={() => (dialog = undefined)}
  />
{:else if dialog === 'change' && result}
  {@const { source, source_until_us: untilUs, change } = untrack(() => result)}
  <ChangeDialog
    run={source}
    {untilUs}
    current={change ?? undefined}
    beforeAsking={() => comparison.release()}
    onclose={() => (dialog = undefined)}
  />
{/if}

<style>
  .beside {
    height: 100dvh;
    overflow-y: auto;
    background: var(--surface);
    font-size: var(--t-14);
  }
  /* The stages keep their size while the verdict grows below them. */
  .screen {
    display: flex;
    flex-direction: column;
    height: max(490px, 100dvh - max(150px, 23dvh));
  }
  fieldset {
    display: flex;
    align-items: center;
    gap: var(--s-2);
    min-width: 0;
    margin: 0;
    padding: var(--s-1) var(--s-4);
    border: 0;
    border-bottom: 1px solid var(--line);
    white-space: nowrap;
  }
  fieldset button {
    max-width: 100%;
    height: auto;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  fieldset button[aria-pressed='true'],
  fieldset button[aria-pressed='true']:hover {
    background: var(--ink);
    color: var(--surface);
  }
  fieldset a {
    margin-left: auto;
  }
  main {
    flex: 1;
    min-height: 0;
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: 1px;
    background: var(--line);
  }
  section {
    display: flex;
    flex-direction: column;
    min-height: 0;
    background: var(--surface);
  }
  header {
    display: flex;
    align-items: center;
    gap: var(--s-2);
    min-height: 28px;
    padding: 0 var(--s-4);
    white-space: nowrap;
  }
  h2 {
    flex: 1;
    font: 600 var(--t-14) var(--font-ui);
    overflow: hidden;
    text-overflow: ellipsis;
  }
  h2 small {
    font: 400 var(--t-12) var(--font-ui);
    color: var(--ink-3);
    margin-left: 6px;
  }
  a {
    color: var(--ink);
  }
  iframe {
    flex: 1;
    min-height: 0;
    width: 100%;
    border: 0;
    display: block;
  }
  select {
    padding: 0 var(--s-1);
    color: var(--ink);
  }
  /* On narrow screens, the verdict comes first, the runs are stacked, and the time bar stays visible. */
  @media (max-width: 799px) {
    .beside {
      display: grid;
      grid-template-columns: minmax(0, 1fr);
      height: auto;
      overflow: visible;
    }
    .screen {
      display: contents;
    }
    fieldset {
      flex-wrap: wrap;
    }
    main {
      order: 1;
      grid-template-columns: minmax(0, 1fr);
    }
    iframe {
      flex: none;
      height: 590px;
    }
    .btn {
      min-height: var(--hit);
    }
    .screen > :global(.bar) {
      order: 2;
      position: sticky;
      bottom: 0;
      z-index: 1;
    }
  }
</style>

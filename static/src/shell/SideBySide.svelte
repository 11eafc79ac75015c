<!--
@component
Two runs on one clock: an iframe for each, a shared time bar, and a summary of where and why they diverge, and with what result.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import { animate, wake } from '../activity';
  import type { Difference } from '../contract/rest.gen';
  import ShareComparison from '../dialogs/ShareComparison.svelte';
  import { UNKNOWN_LEADER } from '../history/marks';
  import type { RunMeta } from '../history/types';
  import { preferences, sideBySideLink } from '../page/address';
  import { type AppState, provideApp } from '../page/app.svelte';
  import { curves } from '../page/curves.svelte';
  import { Lockstep, type FrameStatus } from '../page/lockstep';
  import Navigation from '../panels/header/Navigation.svelte';
  import { isStartup, type Span } from '../panels/playback/scene';
  import { retryWithBackoff } from '../wire/retry';
  import { errorText } from '../wire/request_error';
  import { fetchRun, getJson, postJson, runPath } from '../wire/rest';
  import { scenarioName, spanText, ui } from '../i18n';
  import ClockBar from './ClockBar.svelte';
  import { pageUrl, routePath, runUrl } from '../wire/root';

  interface Props {
    app: AppState;
  }

  let { app }: Props = $props();
  // svelte-ignore state_referenced_locally
  provideApp(app);
  type Period = Span & { colour: string };
  const SPEEDS = [0.1, 0.2, 0.5, 1, 2, 5, 10, 20];
  /** Start this long before the divergence, so that the viewer sees it happen. */
  const LEAD_IN_US = 1_000_000;
  const runs = routePath().split('/').slice(2, 4).map(decodeURIComponent);
  const theme = preferences.theme();
  const curveQuery = curves.selected.map((curve) => `&curve=${encodeURIComponent(curve)}`).join('');
  const link = new URL(sideBySideLink(runs[0]!, runs[1]!), location.href).href;
  // svelte-ignore state_referenced_locally
  app.theme = theme;
  $effect(() => {
    document.documentElement.dataset.theme = app.theme;
    for (const frame of frames) frame?.contentWindow?.postMessage({ theme: app.theme }, location.origin);
  });

  const frames: (HTMLIFrameElement | undefined)[] = $state([undefined, undefined]);
  const clock = new Lockstep();
  let us = $state(0);
  let endUs = $state(0);
  let playing = $state(false);
  let speed = $state(1);
  let spans = $state.raw<readonly (readonly Period[])[]>([[], []]);
  let metas = $state.raw<readonly RunMeta[]>([]);
  let difference = $state.raw<Difference | null>(null);
  let problem = $state('');
  let sharing = $state(false);
  const names = $derived(difference?.names ?? runs.map((run, side) => metas[side]?.name || scenarioName(metas[side]?.scenario ?? run)));

  const showError = (error: unknown): void => void (problem = errorText(error));

  async function compare(): Promise<void> {
    difference = await retryWithBackoff(() => getJson<Difference>(`${runPath(runs[0]!)}/difference/${encodeURIComponent(runs[1]!)}?default_names=true`));
  }

  onMount(() => {
    Promise.all(runs.map((run) => retryWithBackoff(() => fetchRun(run)))).then((fetched) => (metas = fetched)).catch(showError);
    compare().then(() => clock.propose(Math.max(0, difference!.at_us - LEAD_IN_US))).catch(showError);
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
      if (running !== undefined) pendingPlayback[side] = setPlayback(run, side, running ? { playing: true, speed } : { playing: false }, pendingPlayback[side]);
    });
    if (ended) refreshComparison();
  }

  /** Playback requests are serialised and retried. A lost one would leave a run playing, or stall the clock forever. */
  const pendingPlayback: (Promise<void> | undefined)[] = [];
  const requests: object[] = [];
  async function setPlayback(run: string, side: number, params: object, previous?: Promise<void>): Promise<void> {
    requests[side] = params;
    await previous;
    const isWanted = () => requests[side] === params;
    if (isWanted()) await retryWithBackoff(() => postJson(`${runPath(run)}/pace`, params), isWanted).catch(showError);
  }

  const sendTime = (side: number): void => frames[side]?.contentWindow?.postMessage({ us: clock.us }, location.origin);

  function onMessage({ origin, source, data }: MessageEvent<FrameStatus & { spans: readonly Period[]; curves?: readonly string[] }>): void {
    const side = frames.findIndex((frame) => frame?.contentWindow === source);
    if (origin !== location.origin || side < 0) return;
    if (data.curves !== undefined) return syncCurves(data.curves);
    const known = clock.statuses[side];
    if (known?.us !== data.us || known.headUs !== data.headUs || known.live !== data.live) wake();
    clock.statuses[side] = data;
    // Comparing long logs is slow, so show the latest common time meanwhile.
    if (difference === null && clock.us === 0) clock.propose();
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
    if (difference !== null && clock.endUs > difference.until_us) compare().catch(showError);
  }

  function onSpeedChange(event: Event & { currentTarget: HTMLSelectElement }): void {
    speed = clock.speed = Number(event.currentTarget.value);
  }

  const percentOf = (at: number): string => `${(100 * Math.min(at, endUs)) / Math.max(1, endUs)}%`;
</script>

<svelte:window onmessage={onMessage} />

<div class="beside">
  <Navigation current="runs" home={runs[0]!}>
    <button class="big-button" onclick={() => (sharing = true)}>{ui('nav-share')}</button>
  </Navigation>
  <main aria-label={ui('side-by-side-title')}>
    {#each runs as run, side (side)}
      <section aria-label={names[side]}>
        <h2><span class="number">{side + 1}</span> <a href={runUrl(run)}>{names[side]}</a> <small>{metas[side]?.origin || run}</small></h2>
        <iframe bind:this={frames[side]} title={names[side]} src={pageUrl(`/embed/${encodeURIComponent(run)}`, `?follows&theme=${theme}${curveQuery}`)}></iframe>
      </section>
    {/each}
  </main>
  <footer>
    <ClockBar {us} toUs={endUs} {playing} onplay={play} onseek={seek}>
      <div class="lanes" aria-hidden="true">
        {#each spans as lane, side (side)}
          <div class="lane">
            {#each lane.filter((span) => span.leader !== UNKNOWN_LEADER && !isStartup(span)) as span (span.fromUs)}<i style:background="var(--{span.leader === '' ? 'bad' : span.colour})" style:left={percentOf(span.fromUs)} style:right="calc(100% - {percentOf(span.toUs)})"></i>{/each}
            {#if difference !== null && !difference.same}<b style:left={percentOf(difference.at_us)}></b>{/if}
          </div>
        {/each}
      </div>
      {#snippet more()}
        <select class="big-button" aria-label={ui('side-by-side-speed')} value={speed} onchange={onSpeedChange}>{#each SPEEDS as one (one)}<option value={one}>{one}×</option>{/each}</select>
      {/snippet}
    </ClockBar>
    <div class="found" role="status">
      {#if problem !== ''}<p class="problem">{problem}</p>
      {:else if difference === null}<p>{ui('side-by-side-comparing')}</p>
      {:else}
        <p>{difference.sentence}</p>
        {#if !difference.same}
          <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
          <table tabindex="0">
            <thead><tr><th scope="col">{ui('side-by-side-changed', { until: spanText(difference.until_us) })}</th>{#each difference.sides as side, at (side.run)}<th scope="col" class="r">{names[at]}</th>{/each}</tr></thead>
            <tbody>
              {#each difference.changed as figure (figure.name)}
                <tr><th scope="row">{figure.label}</th>{#each figure.texts as text, side (side)}<td class="r">{text}</td>{/each}</tr>
              {/each}
              {#if difference.placed > 0}<tr><th scope="row">{ui('side-by-side-elsewhere')}</th><td class="r" colspan="2">{ui('side-by-side-of', { elsewhere: difference.elsewhere, placed: difference.placed })}</td></tr>{/if}
            </tbody>
          </table>
        {/if}
      {/if}
    </div>
  </footer>
</div>
{#if sharing}
  <ShareComparison {link} {runs} frames={frames.filter((frame) => frame !== undefined)} {us} {endUs} {show} onclose={() => (sharing = false)} />
{/if}

<style>
  .beside { min-height: 100dvh; height: 100dvh; display: flex; flex-direction: column; background: var(--surface); font-size: var(--t-14); }
  main { flex: 1; min-height: 0; display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: 1px; background: var(--line); }
  section { display: flex; flex-direction: column; min-height: 0; background: var(--surface); }
  h2 { padding: 6px var(--s-4); font: 600 var(--t-14) var(--font-ui); white-space: nowrap; overflow: hidden; text-overflow: ellipsis; }
  h2 small { font: 400 var(--t-12) var(--font-ui); color: var(--ink-3); margin-left: 6px; }
  .number { display: inline-block; width: 16px; font: 600 11px/14px var(--font-ui); text-align: center; border: 1px solid var(--line-strong); border-radius: 3px; color: var(--ink-2); }
  iframe { flex: 1; min-height: 0; width: 100%; border: 0; display: block; }
  /* The slider's thumb is inset by half its width at both ends. */
  .lanes { display: grid; gap: 4px; margin: 0 8px; }
  .lane { position: relative; height: 7px; background: var(--surface-3); border-radius: 2px; }
  .lane i { position: absolute; top: 0; bottom: 0; }
  .lane b { position: absolute; top: -2px; bottom: -2px; width: 2px; background: var(--ink); }
  select { padding: 0 var(--s-1); }
  .found { display: flex; flex-wrap: wrap; gap: 8px 32px; align-items: flex-start; padding: 8px var(--s-4) 12px; background: var(--surface); }
  .found p { flex: 1 1 320px; font-size: var(--t-14); line-height: 20px; overflow-wrap: anywhere; }
  .problem { color: var(--bad); }
  table { display: block; max-height: 118px; overflow-y: auto; padding-right: 8px; border-collapse: collapse; font-size: var(--t-12); line-height: 18px; font-variant-numeric: tabular-nums; }
  th, td { text-align: left; padding: 0 0 0 16px; font-weight: 400; }
  thead th, th:first-child { color: var(--ink-3); }
  th:first-child { padding-left: 0; }
  .r { text-align: right; }
  /* On narrow screens, stack the runs and keep the time bar visible. */
  @media (max-width: 799px) {
    .beside { height: auto; }
    main { grid-template-columns: minmax(0, 1fr); }
    iframe { flex: none; height: max(380px, 56dvh); }
    footer { display: contents; }
    footer > :global(.bar) { position: sticky; bottom: 0; z-index: 1; }
  }
</style>

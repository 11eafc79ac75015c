<!--
@component
Two runs on one clock: an iframe for each, a shared time bar, and the verdict on their difference.
-->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { animate, wake } from '../activity';
  import ShareComparison from '../dialogs/ShareComparison.svelte';
  import { preferences, sideBySideLink } from '../page/address';
  import { type AppState, provideApp } from '../page/app.svelte';
  import { curves } from '../page/curves.svelte';
  import { keepAddress } from '../page/keep_address.svelte';
  import { parseView, viewSearch, wholeNumber, type ViewDescription } from '../page/view';
  import { Lockstep, type FrameStatus } from '../page/lockstep';
  import Navigation from '../header/Navigation.svelte';
  import { rememberOwnRun } from '../page/own_runs';
  import { compareText, remediesUrl, repeatRun, returnRun } from '../page/repeat';
  import { errorText } from '../wire/request_error';
  import { branchRun, playRun } from '../wire/rest';
  import type { Timeline } from '../history/timeline';
  import { formatMessage, spanText, ui } from '../i18n';
  import ChangeDialog from '../dialogs/ChangeDialog.svelte';
  import { chartRequest } from '../talks/comparison';
  import BothSides from './BothSides.svelte';
  import ClockBar from './ClockBar.svelte';
  import { Comparison } from './comparison.svelte';
  import Endings from './Endings.svelte';
  import { clockUs, runUs, type Gaps } from '../geometry/gaps';
  import { rememberTried } from './remedy_list.svelte';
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
    moment: Timeline['instant'];
    canCreate: boolean;
    spans: readonly Period[];
    curves?: readonly string[];
  };
  const SPEEDS = [0.1, 0.2, 0.5, 1, 2, 5, 10, 20];
  /** Start this long before the divergence, so that the viewer sees it happen. */
  const LEAD_IN_US = 1_000_000;
  const comparison = new Comparison(routePath().split('/').slice(2, 4).map(decodeURIComponent));
  const { result, difference, rebuilt, watched } = $derived(comparison);
  const runs = $derived((watched ?? rebuilt)?.runs ?? comparison.runs);
  const shown = $derived(watched ?? rebuilt ?? result);
  const hasRuns = $derived(shown !== result || result?.has_runs !== false);
  const question = $derived(
    result && { run: result.source, untilUs: result.source_until_us, episode: result.episode ?? undefined },
  );
  const theme = preferences.theme();
  const linked = parseView(location.search);
  /** The command of a write whose two endings are compared. */
  const write = wholeNumber(linked.options.outcome);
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
  let isContinuing = $state(false);
  /** Where each side's log ends. The shorter one stands still while the other plays on. */
  let endsUs = $state.raw<readonly (number | undefined)[]>([]);
  const moments: Status['moment'][] = [];
  const names = $derived(result?.names ?? difference?.names ?? runs);
  const home = $derived(returnRun() ?? (result?.has_source ? result.source : runs[0]!));
  const suggestedTopic = $derived(result?.has_pods ? 'pods' : 'votes');
  let focus = $state(linked.focus === 'both' ? undefined : linked.focus);
  const topic = $derived(focus ? (focus === 'kubernetes' ? 'pods' : 'votes') : suggestedTopic);
  let choseChart = $state(
    linked.options.chart ? true : linked.focus && linked.focus !== 'both' ? false : undefined,
  );
  const showsChart = $derived(
    result !== undefined && hasRuns && (choseChart ?? (result.looks_alike && !write)),
  );
  const openingUs = $derived(shown?.parts_us ?? (difference && Math.max(0, difference.at_us - LEAD_IN_US)));
  /** The bar leaves out the idle minutes before the first action. */
  const fromUs = $derived.by(() => {
    const firstUs = Math.min(
      openingUs ?? 0,
      ...(shown?.actions.map((side) => side[0]?.at_us ?? Infinity) ?? []),
    );
    const hasActions = result?.change && shown!.actions.flat().length > 0;
    return hasActions && firstUs > 60_000_000 ? firstUs - 10 * LEAD_IN_US : 0;
  });
  const gapsOf = (side: number): Gaps => shown?.gaps[side] ?? [];

  $effect(() => {
    void runs;
    untrack(() => {
      clock = new Lockstep();
      clock.speed = speed;
    });
  });
  $effect(() => {
    // The original of a repetition may be longer than the part that is compared.
    clock.limitUs =
      result?.change || shown !== result || result?.gaps.flat().length ? result!.until_us : undefined;
    if (runs && openingUs !== undefined) clock.propose(openingUs);
    wake();
  });
  $effect(() => frames.forEach((_, side) => sendTime(side)));

  $effect(() => void (result?.change && rememberTried(question!, [result.change])));

  /** What the link names, until its seed has been opened. That may fail, and then the comparison says why. */
  let linkedSeed = $state(wholeNumber(linked.options.seed));
  let linkedUs = $state(linked.at && 'us' in linked.at ? linked.at.us : undefined);
  const canWatch = $derived(canAct && result !== undefined);
  $effect(() => {
    if (canWatch && linkedSeed)
      untrack(() => void comparison.watch(linkedSeed!).then(() => (linkedSeed = undefined)));
  });
  $effect(() => {
    void runs;
    if (linkedUs === undefined) return;
    untrack(() => seek(linkedUs!));
    if (!linkedSeed && (shown ?? difference)) linkedUs = undefined;
  });

  const describe = (atUs: number | undefined): ViewDescription => ({
    at: atUs === undefined ? undefined : { us: atUs },
    curves: curves.selected,
    focus,
    options: {
      seed: String(watched?.seed ?? linkedSeed ?? ''),
      outcome: String(write ?? ''),
      chart: choseChart ? '1' : '',
    },
  });
  keepAddress(() => describe(linkedUs ?? (playing || (void us, !clock.userChoseTime) ? undefined : us)));

  /** Describe one side as a run of its own. */
  const sideView = (side: number): ViewDescription => ({
    at: moments[side],
    curves: curves.selected,
    focus: topic === 'pods' ? 'kubernetes' : 'consensus',
  });

  // The seeds would compete with the stages for the CPU.
  const wantsSeeds = $derived(isShown && canAct && !write && Boolean(result?.inputs.length));
  $effect(() => {
    if (wantsSeeds) untrack(() => result!.state === 'running' || comparison.startSeeds());
  });

  /** Open a branch of one side. The buttons stay disabled while its page loads. */
  async function continueSide(side: number): Promise<void> {
    if (isContinuing) return;
    isContinuing = true;
    try {
      const { run } = await branchRun(runs[side]!, moments[side]!);
      rememberOwnRun(run);
      await playRun(run);
      navigate(runUrl(run));
    } catch (error) {
      [comparison.problem, isContinuing] = [errorText(error), false];
    }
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
    [us, endUs, playing] = [clock.us, clock.endUs, clock.playing];
    if (us !== reportedUs) frames.forEach((_, side) => sendTime(side));
    reportedUs = us;
  }

  const sendTime = (side: number): void =>
    frames[side]?.contentWindow?.postMessage({ us: runUs(gapsOf(side), clock.us), topic }, location.origin);

  function onMessage({ origin, source, data }: MessageEvent<Status>): void {
    const side = frames.findIndex((frame) => frame?.contentWindow === source);
    if (origin !== location.origin || side < 0) return;
    if (data.curves !== undefined) return syncCurves(data.curves);
    const [known, gaps] = [clock.statuses[side], gapsOf(side)];
    const status = { ...data, us: data.us === runUs(gaps, clock.us) ? clock.us : clockUs(gaps, data.us) };
    if (known?.us !== status.us || known.headUs !== data.headUs) wake();
    clock.statuses[side] = status;
    if (known?.headUs !== data.headUs) endsUs = clock.statuses.map((one) => one?.headUs);
    // Comparing long logs is slow, so show the latest common time meanwhile.
    if (openingUs === undefined && clock.us === 0) clock.propose();
    [moments[side], canAct] = [data.moment, data.canCreate];
    isShown ||= clock.settled;
    const own = data.spans.map((one) => ({
      ...one,
      fromUs: clockUs(gaps, one.fromUs),
      toUs: clockUs(gaps, one.toUs),
    }));
    spans = spans.map((current, at) => (at === side ? own : current));
    // An iframe that has just loaded or reloaded has not been given a time yet.
    if (data.us < 0) sendTime(side);
  }

  /** Apply one side's chart selection to both. */
  function syncCurves(selected: readonly string[]): void {
    if (selected.join() === curves.selected.join()) return;
    curves.select(selected);
    for (const frame of frames) frame?.contentWindow?.postMessage({ curves: [...selected] }, location.origin);
  }

  function choose(view: string): void {
    choseChart = view === 'chart';
    focus = choseChart ? undefined : view === 'pods' ? 'kubernetes' : 'consensus';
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
    if (clock.us < fromUs) clock.seek(fromUs);
    sync();
  }

  function onSpeedChange(event: Event & { currentTarget: HTMLSelectElement }): void {
    speed = clock.speed = Number(event.currentTarget.value);
  }
</script>

<svelte:window
  onmessage={onMessage}
  onpagehide={() => comparison.close()}
  onpageshow={() => (isContinuing = false)}
/>

<svelte:head><title>{ui('side-by-side-title')} - {names.join(' / ')} - Synod</title></svelte:head>

<div class="beside">
  <div class="screen">
    <Navigation current={result?.change ? 'explore' : 'runs'} {home}>
      {#if canAct && question && result?.has_source}<a class="button" href={remediesUrl(question)}>
          {compareText('all')}
        </a>{/if}
      <select
        class="button"
        aria-label={compareText('emphasis')}
        bind:value={() => (showsChart ? 'chart' : topic), choose}
      >
        <option value="votes">{formatMessage('work', 'focus-consensus')}</option>
        <option value="pods">{formatMessage('work', 'focus-kubernetes')}</option>
        {#if result}<option value="chart">{compareText('chart')}</option>{/if}
      </select>
      <button class="button" onclick={() => (dialog = 'share')}>{ui('nav-share')}</button>
      <a class="button quiet" href={runUrl(home)}>{ui('close')}</a>
    </Navigation>
    <main class={{ charted: showsChart }} aria-label={ui('side-by-side-title')}>
      {#each runs as run, side (side)}
        <section aria-label={names[side]}>
          <header>
            <h2 title={names[side]}>
              {side ? '●' : '○'} <a href={runUrl(run)}>{names[side]}</a>
              <small>
                {watched
                  ? compareText('seed', { seed: watched.seed })
                  : result?.change
                    ? compareText(side ? 'changed' : shown?.shows_original ? 'original' : 'repeated')
                    : difference?.names[side]}
                {shown && `· ${shown.shown[side]}`}
              </small>
            </h2>
            {#if runUs(gapsOf(side), us) > (endsUs[side] ?? Infinity)}
              <span class="end" role="status">
                {ui('side-by-side-ended', { time: spanText(endsUs[side]!) })}
              </span>
            {/if}
            {#if canAct && result}<button
                class="button small"
                disabled={isContinuing}
                onclick={() => continueSide(side)}
              >
                {compareText('continue')}
              </button>{/if}
          </header>
          {#key runs}{#if hasRuns}<iframe
                bind:this={frames[side]}
                title={names[side]}
                src={pageUrl(
                  `/embed/${encodeURIComponent(run)}`,
                  untrack(() => viewSearch({ curves: curves.selected }, `follows&theme=${app.theme}`)),
                )}
              ></iframe>{/if}{/key}
        </section>
      {/each}
      {#if showsChart}<BothSides
          request={chartRequest(result!, runs, shown)}
          verdict={result!.verdict}
          {us}
        />{/if}
    </main>
    <ClockBar {us} {fromUs} toUs={endUs} {playing} onplay={play} onseek={seek}>
      <Lanes
        {fromUs}
        {endUs}
        {spans}
        problems={shown?.periods ?? []}
        actions={shown?.actions ?? []}
        onaction={canAct && result?.has_source ? () => (dialog = 'change') : undefined}
      />
      {#snippet more()}
        <select class="button" aria-label={ui('side-by-side-speed')} value={speed} onchange={onSpeedChange}>
          {#each SPEEDS as one (one)}<option value={one}>{one}×</option>{/each}
        </select>
      {/snippet}
    </ClockBar>
  </div>
  <footer>
    {#if write}<Endings {runs} seq={write} />{:else}<Verdict {comparison} {names} {canAct} />{/if}
  </footer>
</div>
{#if dialog === 'share'}
  <ShareComparison
    link={new URL(
      sideBySideLink(comparison.runs[0]!, comparison.runs[1]!, viewSearch(describe(us))),
      location.href,
    ).href}
    views={[sideView(0), sideView(1)]}
    {runs}
    frames={frames.filter((frame) => frame !== undefined)}
    {us}
    {endUs}
    {show}
    onclose={() => (dialog = undefined)}
  />
{:else if dialog === 'change' && question}
  <ChangeDialog
    {question}
    current={result?.change ?? undefined}
    onchoose={(change) => repeatRun(question, change)}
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
  main {
    flex: 1;
    min-height: 0;
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: 1px;
    background: var(--line);
  }
  /* The frames stay loaded, because they drive the clock. */
  .charted {
    position: relative;
    grid-template-rows: auto minmax(0, 1fr);
    background: none;
  }
  .charted iframe {
    position: absolute;
    width: 50%;
    height: 100%;
    visibility: hidden;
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
    min-height: 42px;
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
    display: block;
    white-space: normal;
  }
  .end {
    color: var(--ink-2);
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
    main {
      order: 1;
      grid-template-columns: minmax(0, 1fr);
    }
    iframe {
      flex: none;
      height: 590px;
    }
    .screen > :global(.bar) {
      order: 2;
      position: sticky;
      bottom: 0;
      z-index: 1;
    }
  }
</style>

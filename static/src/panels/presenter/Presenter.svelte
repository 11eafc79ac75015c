<!--
@component
Presenter mode, for a projector: the main view, the leader, one caption and a minimal time bar. It shows either pods on their nodes or
machines and their votes (see topic.ts). No text is under 18 px at 1920 x 1080. A clicker's PageUp and PageDown step through a
demo's captions and the queued demos, or else between key events. Esc exits.
-->
<script lang="ts">
  import { onMount, tick } from 'svelte';
  import { fade } from 'svelte/transition';
  import AudienceBoard from '../../audience/Board.svelte';
  import { host } from '../../audience/host.svelte';
  import { seconds, speedText } from '../../geometry/time_text';
  import DemoBand from '../../demos/DemoBand.svelte';
  import type { Demo } from '../../demos/demo';
  import { canPresent, demoPlayer } from '../../demos/player.svelte';
  import UpNext from '../../demos/UpNext.svelte';
  import { course } from '../../lessons/course.svelte';
  import LessonText from '../../lessons/LessonText.svelte';
  import { useApp } from '../../page/app.svelte';
  import { dialogs } from '../../page/dialogs.svelte';
  import { keys } from '../../page/keys.svelte';
  import { setPresenterMode } from '../../page/present';
  import { currentView, showView } from '../../page/views.svelte';
  import LazyView from '../../widgets/LazyView.svelte';
  import { termName, ui, formatMessage } from '../../i18n';
  import { punctuation } from '../../i18n/language';
  import Term from '../../i18n/Term.svelte';
  import { story } from '../bugs/story.svelte';
  import StoryBar from '../bugs/StoryBar.svelte';
  import { captionOf, latestLandmark } from '../caption/latest';
  import { reasonOfMark } from '../caption/reason';
  import StoryReason from '../caption/StoryReason.svelte';
  import Cluster from '../cluster/Cluster.svelte';
  import { headerMetrics } from '../header/metrics';
  import { logScene } from '../log/scene';
  import { mapKeys } from '../map/keys';
  import { currentLoad, currentStatus } from '../../model/shared.svelte';
  import { HEALTH_KINDS } from '../../model/health';
  import { quorumText } from '../../model/health/text';
  import { Throttle } from '../../model/throttle.svelte';
  import { progressText } from '../../model/roles';
  import MapCanvas from '../map/MapCanvas.svelte';
  import { MapView } from '../map/view.svelte';
  import Properties from '../properties/Properties.svelte';
  import { transportKeys } from '../playback/keys';
  import { boardOf, workOf } from './board';
  import Board from './Board.svelte';
  import Ownership from '../../classroom/Ownership.svelte';
  import DemoPicker from './DemoPicker.svelte';
  import { podHeadline } from './headline';
  import { drawingOf, type Topic } from './topic';
  import Votes from './Votes.svelte';
  import Work from './Work.svelte';
  import { paceLock, playOrPause, shownSpeed } from '../../page/steps';
  import Icon from '../../widgets/Icon.svelte';
  import More from '../playback/More.svelte';
  import TimeBar from '../playback/TimeBar.svelte';

  const app = useApp();
  const locked = $derived(paceLock(app));
  const view = new MapView(app, true, new Throttle(app, 250));
  const IDLE_MS = 2000;
  const SLOTS = 4;
  const throttle = new Throttle(app, 200);
  let idle = $state(false);
  let width = $state(1920);
  let picking = $state(false);

  /** The topic that the presenter selected, which overrides the default. */
  let selectedTopic = $state<Topic>();
  const playing = $derived(demoPlayer.find(demoPlayer.status?.id));
  /** The last demo played, so that its run keeps the same topic after it ends. The overview layout returns to both layers instead. */
  let last = $state.raw<{ run: string | undefined; demo: Demo } | null>(null);
  $effect(() => {
    if (playing !== undefined) last = { run: app.meta?.run, demo: playing };
  });
  const drawing = $derived.by(() => {
    void throttle.stamp;
    if (course.lesson !== null && playing === undefined && selectedTopic === undefined) return [app.look?.view, app.look?.panel].includes('map') ? 'map' : 'cluster';
    const simple = app.layout === 'overview';
    return drawingOf(app.timeline.state, playing ?? (!simple && last?.run === app.meta?.run ? last?.demo : undefined), selectedTopic, simple);
  });
  const podView = $derived.by(() => {
    void throttle.stamp;
    if (drawing !== 'board') return null;
    const { state } = app.timeline;
    return { board: boardOf(state), work: workOf(state), headline: podHeadline(state) };
  });

  const metrics = $derived.by(() => {
    for (const kind of HEALTH_KINDS) app.kind(kind);
    return headerMetrics(app.timeline.state, currentLoad(app));
  });
  const log = $derived.by(() => {
    app.kind('vote');
    app.kind('message');
    app.kind('memory');
    return logScene(app.timeline.state, { rows: SLOTS, hideRenewals: true });
  });
  const mark = $derived.by(() => {
    void app.tick;
    return latestLandmark(app.timeline.landmarks, app.timeline.nowUs);
  });
  /** Views other than the map are shown unchanged, scaled up until their smallest text is legible from a distance. */
  const shown = $derived(currentView(app, 'panel'));
  const SMALLEST_PX = 12;
  /** The zoom that very wide screens already apply. */
  const pageZoom = $derived((void width, Number(getComputedStyle(document.documentElement).getPropertyValue('--zoom')) || 1));
  const zoom = $derived(Math.max(1.1, (width / 1920 / pageZoom) * (18 / SMALLEST_PX)));
  const hasUpNext = $derived(demoPlayer.upNext(app) !== undefined || demoPlayer.comparisonLink(app) !== undefined);
  const storyOpen = $derived(story.open && story.run === app.meta?.run);
  const status = $derived(currentStatus(app).line);
  const latest = $derived(mark === undefined ? '' : captionOf(mark).map(({ text }) => text).join('') + punctuation('stop'));
  const headline = $derived(status?.outage ? status.state : latest);
  const subtitle = $derived(status?.outage ? status.cause : status === undefined ? reasonOfMark(mark) : `${status.state} ${status.cause}`);
  /** A caption longer than this needs more than two lines at the largest font size. */
  const LONG = 60;
  const toast = $derived(app.toasts.list.at(-1));
  const speed = $derived.by(() => {
    void app.tick;
    return shownSpeed(app);
  });
  const isPlaying = $derived((void app.tick, app.timeline.live ? app.timeline.playing : app.timeline.replaying));

  async function playDemo(demo: string): Promise<void> {
    [picking, selectedTopic] = [false, undefined];
    await tick();
    // The dialog has returned the focus to its button, where Space would reopen it instead of advancing the demo.
    (document.activeElement as HTMLElement | null)?.blur();
    // A demo's captions describe the cluster, not whichever view was open before.
    showView(app, 'panel', 'map');
    await demoPlayer.play(app, demo);
  }

  onMount(() => {
    const toggleTopic = () => (selectedTopic = drawing === 'board' ? 'votes' : 'pods');
    const disposers = [
      keys.add(mapKeys(app, view, () => undefined).filter((binding) => binding.key !== 'Escape')),
      keys.add(transportKeys(app)),
      keys.add([{ key: 'v', label: 'key-topic', group: 'view', run: toggleTopic }]),
    ];
    let timer = setTimeout(() => (idle = true), IDLE_MS);
    const wake = () => {
      idle = false;
      clearTimeout(timer);
      timer = setTimeout(() => (idle = true), IDLE_MS);
    };
    addEventListener('pointermove', wake);
    return () => {
      for (const dispose of disposers) dispose();
      clearTimeout(timer);
      removeEventListener('pointermove', wake);
    };
  });
</script>

<div class="present" class:idle class:captioned={demoPlayer.caption !== null || hasUpNext || course.lesson !== null || storyOpen} bind:clientWidth={width}>
  {#if shown.id === 'map'}<main class="pmap" aria-label={ui('keys-cluster')}>{#if podView}<Board of={podView.board} />
    {:else if drawing === 'map'}<MapCanvas {view} />{:else}<Cluster topic={drawing === 'consensus' ? 'votes' : undefined} minFontPx={Math.min(18, (18 * width) / 1920)} />{/if}</main>
  {:else}<main class="pmap" aria-label={shown.label}><div class="enlarged" style:zoom><LazyView of={shown.component} /></div></main>{/if}
  <aside>
    <div class="lead" data-stat={metrics.leaderless ? 'decision' : 'leader'}>
      {#if podView && metrics.leader?.idle === ''}
        <div class="pods" data-headline><b class:none={podView.headline.bad}>{podView.headline.title}</b><small>{podView.headline.detail}</small></div>
      {:else if metrics.leader && metrics.leader.idle === ''}
        <svg width="60" height="46" viewBox="-12 -9.5 24 17" aria-hidden="true"><path d="M-9 5 L-10.5 -5 L-5 -1 L0 -7.5 L5 -1 L10.5 -5 L9 5 Z" fill="var(--accent-ink)" stroke="var(--accent-ink)" stroke-linejoin="round" /></svg>
        <div><b>{ui('leads', { node: metrics.leader.node })}</b><small>{termName('ballot')} <span class="m">{metrics.leader.ballot}</span></small></div>
      {:else if metrics.leaderless}
        <div><b class:open={metrics.leaderless.decided === ''}>{metrics.leaderless.decided === '' ? ui('present-undecided') : ui('present-decided', { value: metrics.leaderless.decided })}</b>
          {#each metrics.leaderless.attempts as one (one.node)}<small class="attempt">{one.node} {#if one.ballot[0] > 0}<span class="m">{one.ballot.join('.')}</span>{/if} {progressText(one)}</small>{/each}</div>
      {:else}<div><b class="none">{ui(metrics.health.status === 'down' ? 'no-quorum' : 'no-leader')}</b><small>{metrics.leader && metrics.health.status !== 'down' ? `${metrics.leader.node} ${ui(`leader-${metrics.leader.idle}`)}` : quorumText(metrics.health)}</small></div>{/if}
    </div>
    <AudienceBoard />
    {#if host.session?.asked}<!-- While a question is open, show only the audience's answers. -->
    {:else if course.lesson !== null && course.step?.look.panel === 'properties'}<div class="measured" style:zoom><Properties /></div>
    {:else if podView}<Work of={podView.work} />
    {:else}
      {#if metrics.compute.all > 0}<p class="balance" data-stat="balance"><Term code="tasks-over-nodes">{ui('stat-balance')}</Term> <span>{metrics.balance.jain === '–' ? ui('present-no-tasks') : ui('present-balance', metrics.balance)}</span></p>{/if}
      <Votes {log} limit={SLOTS} />
    {/if}
  </aside>
  <section class="cap" aria-live="polite">
    {#if course.lesson !== null && !demoPlayer.running}<LessonText big />
    {:else if demoPlayer.running || demoPlayer.caption !== null}<DemoBand big />
    {:else if storyOpen}<div style:zoom={zoom * 1.25}><StoryBar /><StoryReason /></div>
    {:else}{#key status?.outage || mark?.seq}<h1 class:long={headline.length > LONG} title={headline} in:fade={{ duration: 160 }}>{headline}</h1>{/key}{/if}
    {#if app.connection === 'lost'}<p class="bad">{ui('connection-lost-frozen', { at: seconds(app.nowUs) })}</p>
    {:else if app.stallReason !== ''}<p class="bad">{app.stallReason}</p>
    {:else if toast && demoPlayer.caption === null}<p>{toast.text}</p>
    {:else if app.failure}<p class="bad">{app.failure}</p>
    {:else if !storyOpen && course.lesson === null && demoPlayer.caption === null && !demoPlayer.running && subtitle !== ''}<p>{subtitle}</p>{/if}
    <UpNext />
  </section>
  <footer>
    <span class="figure dim">{speedText(speed)}</span>
    <button class="ib play" aria-label={ui(isPlaying ? 'pause' : 'play')} title={locked} disabled={locked !== undefined} onclick={() => playOrPause(app)}><Icon name={isPlaying ? 'pause' : 'play'} /></button>
    <More />
    <TimeBar unit={Math.max(1.2, width / 1240)} overview={false} />
    <span class="figure" class:past={!app.live}>{seconds(app.nowUs)} s</span>
    {#if app.access?.whose === 'student' || app.access?.projected}<Ownership />{/if}
    {#if canPresent(app) && !app.stored}<button class="btn demos" onclick={() => (picking = true)}>{ui('demos')}</button>{/if}
    {#if app.operator && !app.stored}<button class="ib leave" title="Q" onclick={() => dialogs.open('invite')}>{formatMessage('audience', 'invite')}</button>{/if}
    <button class="ib leave" aria-label={ui('leave-present')} title="Esc" onclick={() => setPresenterMode(app, false)}>Esc</button>
  </footer>
  {#if picking}<DemoPicker onplay={playDemo} onclose={() => (picking = false)} />{/if}
</div>

<style>
  .present { --u: min(1vw, 1.78vh); --w: 1vw; height: 100dvh; background: var(--surface); display: grid; font-size: calc(1vw * 18 / 19.2);
    grid-template-columns: 69.3% 1fr; grid-template-rows: minmax(0, 75.5%) minmax(0, 1fr) minmax(84px, 10%); overflow: hidden; }
  /* Never clip a demo's caption. The view above shrinks instead. */
  .captioned { grid-template-rows: minmax(0, 1fr) minmax(14.5%, auto) minmax(84px, 10%); }
  .captioned .cap { padding-block: 8px; }
  .idle { cursor: none; }
  .pmap { grid-area: 1/1; display: flex; min-height: 0; }
  .enlarged { flex: 1; min-width: 0; min-height: 0; display: flex; flex-direction: column; font-size: var(--t-13); }
  /* The property tiles, shown when a lesson refers to them. */
  .measured { margin-top: 12px; }
  .measured :global(.props) { grid-template-columns: 1fr 1fr; height: auto; gap: 8px 0; }
  .measured :global(.props li) { border: 0; }
  .measured :global(.p) { padding: 0; }
  .measured :global(.at) { display: none; }
  .balance { font-size: calc(1.15 * var(--w)); color: var(--ink-3); margin-top: calc(1.2 * var(--w)); }
  .balance span { display: block; color: var(--ink); font-size: calc(1.46 * var(--w)); font-weight: 600; }
  aside { grid-area: 1/2/3/3; padding: 1.7vw 2.5vw 0 .8vw; min-height: 0; overflow: hidden; }
  .lead { display: flex; gap: calc(1 * var(--w)); align-items: center; }
  .lead svg { width: calc(3.1 * var(--w)); height: calc(2.4 * var(--w)); flex: none; }
  .lead b { display: block; font-size: calc(2.9 * var(--w)); line-height: 1.1; letter-spacing: -.02em; color: var(--accent-ink); }
  .lead .pods b { font-size: calc(2.6 * var(--w)); color: var(--ink); overflow-wrap: anywhere; }
  .lead .none, .lead .pods .none { color: var(--bad); }
  .lead small { font-size: calc(1.45 * var(--w)); color: var(--ink-2); }
  .lead .open { color: var(--ink); }
  .attempt { display: block; }
  .cap { grid-area: 2/1; padding: 0 2.5vw; display: flex; flex-direction: column; justify-content: center; min-height: 0; overflow: hidden; }
  h1 { font-size: min(3.75vw, 6.2vh); line-height: 1.1; letter-spacing: -.025em; font-weight: 700; overflow: hidden; display: -webkit-box; -webkit-line-clamp: 2; line-clamp: 2; -webkit-box-orient: vertical; }
  .cap h1.long { font-size: min(2.4vw, 4.2vh); overflow-wrap: anywhere; }
  .cap p { font-size: min(1.77vw, 3.4vh); line-height: 1.25; color: var(--ink-2); }
  .cap:has(> p) h1 { font-size: min(2.4vw, 4.2vh); }
  .cap .bad { color: var(--bad); }
  footer { grid-area: 3/1/4/3; display: flex; align-items: center; gap: 1.7vw; padding: 0 2.5vw; border-top: 1px solid var(--line); }
  .figure { font: 700 max(18px, 1.67vw) var(--font-data); white-space: nowrap; min-width: 8.2vw; text-align: right; font-variant-numeric: tabular-nums; }
  .figure.dim { color: var(--ink-2); min-width: 5vw; text-align: left; }
  .figure.past { color: var(--ink-2); text-decoration: underline dotted; text-underline-offset: 6px; }
  .play { flex: none; }
  .demos { flex: none; font-size: max(18px, .94vw); height: auto; padding: .3em .7em; }
  .leave { font-size: max(18px, .94vw); opacity: 1; transition: opacity var(--d-quick); }
  @media (hover: hover) { .idle .leave:not(:focus-visible) { opacity: 0; } }
  /* On phones: one scrolling column, with the caption and time bar always visible. */
  @media (max-width: 700px) {
    .present { --u: 2.9vw; --w: 2.9vw; height: auto; min-height: 100dvh; grid-template-columns: minmax(0, 1fr); grid-template-rows: auto 1fr auto auto; overflow: visible; font-size: var(--t-14); }
    .pmap, aside, .cap, footer { grid-area: auto; }
    .pmap:not(:has(> :global(.board))) { height: 56dvh; }
    aside { padding: 12px 16px; overflow: visible; }
    .cap { position: sticky; bottom: 68px; z-index: 2; padding: 8px 16px; background: var(--surface); border-top: 1px solid var(--line); }
    .cap h1, .cap h1.long, .cap:has(> p) h1 { font-size: var(--t-16); line-height: 1.25; display: block; }
    .cap p { font-size: var(--t-13); }
    footer { position: sticky; bottom: 0; z-index: 2; height: 68px; padding: 0 12px; gap: 8px; background: var(--surface); }
    .figure { font-size: var(--t-14); min-width: 0; }
    .figure.dim { display: none; }
    .play { display: grid; place-items: center; flex: none; border-radius: 50%; background: var(--ink); color: var(--bg); }
    .leave, .demos { font-size: var(--t-14); }
  }
</style>

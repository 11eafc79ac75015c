<!--
@component
The header: the leader, health, rates and pending tasks, with the connection status and controls on the right.
-->
<script lang="ts">
  import { switchLanguage } from '../../page/address';
  import { dialogs } from '../../page/dialogs.svelte';
  import { useApp } from '../../page/app.svelte';
  import Icon from '../../widgets/Icon.svelte';
  import { setPresenterMode, toggleTheme } from '../../page/present';
  import { formatMessage, LANGUAGES, termName, ui } from '../../i18n';
  import Term from '../../i18n/Term.svelte';
  import { Throttle } from '../../model/throttle.svelte';
  import { headerMetrics, testMetrics } from './metrics';
  import { progressText } from '../../model/roles';
  import { currentLoad, currentRates } from '../../model/shared.svelte';
  import { chooseLayout } from '../../page/layout';
  import { openClass } from '../../classroom/open';
  import Ownership from '../../classroom/Ownership.svelte';
  import RunMenu from './RunMenu.svelte';

  const app = useApp();
  const throttle = new Throttle(app, 250);
  const otherLanguage = document.documentElement.lang === 'zh' ? 'en' : 'zh';

  const offline = $derived(app.connection === 'none');
  const metrics = $derived((void throttle.stamp, headerMetrics(app.timeline.state, currentLoad(app))));
  const test = $derived((void throttle.stamp, testMetrics(app.timeline.state)));
  const rates = $derived(currentRates(app));
  const viewers = $derived.by(() => {
    void app.beat;
    return app.timeline.viewers;
  });
</script>

<div class="top">
  <a class="logo" href={app.connection === 'none' ? undefined : '/'} aria-label="Synod">
    <svg width="24" height="24" viewBox="-12 -12 24 24" aria-hidden="true"><circle cy="-8.4" r="3.4" fill="var(--accent)" /><g fill="var(--ink-3)"><circle cx="8" cy="-2.6" r="2.6" /><circle cx="4.9" cy="6.8" r="2.6" /><circle cx="-4.9" cy="6.8" r="2.6" /><circle cx="-8" cy="-2.6" r="2.6" /></g></svg><span>Synod</span></a>
  <RunMenu />
  <Ownership />
  {#if app.loaded && app.isTest}<dl class="stats">
    <div data-stat="phase"><dt>{formatMessage('program', 'phase')}</dt><dd>{formatMessage('program', `phase-${test.phase}`)}</dd></div>
    {#if test.mode !== 'unknown'}<div data-stat="mode" title={formatMessage('program', `mode-${test.mode}-about`)}><dt>{formatMessage('program', 'mode')}</dt><dd>{formatMessage('program', `mode-${test.mode}`)}</dd></div>{/if}
    <div data-stat="nodes"><dt>{formatMessage('program', 'nodes-up')}</dt><dd>{test.up}<i>/{test.all}</i></dd></div>
    <div data-stat="workload"><dt>{formatMessage('program', 'workload')}</dt><dd>{test.workload}</dd></div>
  </dl>{:else if app.loaded && app.isNeutral}<dl class="stats">
    <div data-stat="nodes"><dt>{formatMessage('program', 'nodes-up')}</dt><dd>{test.up}<i>/{test.all}</i></dd></div>
  </dl>{:else if app.loaded}<dl class="stats">
    {#if metrics.leaderless}
      <div data-stat="decision"><dt>{ui('stat-decision')}</dt><dd>{metrics.leaderless.decided || ui('stat-undecided')}</dd></div>
      {#each metrics.leaderless.attempts as one (one.node)}<div class="attempt" data-stat="attempt-{one.node}"><dt>{one.node} {#if one.ballot[0] > 0}<span class="m">{one.ballot.join('.')}</span>{/if}</dt><dd>{progressText(one)}</dd></div>{/each}
    {:else}<div class="lead" class:idle={metrics.leader?.idle} data-stat="leader"><dt>{ui('stat-leader')}</dt>
      <dd>{#if metrics.leader}<svg class="i" width="20" height="16" viewBox="-12 -9.5 24 17" aria-hidden="true"><path d="M-9 5 L-10.5 -5 L-5 -1 L0 -7.5 L5 -1 L10.5 -5 L9 5 Z" fill={metrics.leader.idle ? 'none' : 'currentColor'} stroke="currentColor" stroke-width="1.4" stroke-linejoin="round" /></svg>{metrics.leader.node} <span class="m">{ui('stat-ballot', { ballot: metrics.leader.ballot })}</span>{#if metrics.leader.idle}<small>{ui(`leader-${metrics.leader.idle}`)}</small>{/if}{:else}<span class="none">{termName('none')}</span>{/if}</dd></div>{/if}
    <div class:warn={metrics.health.status === 'down'} data-stat="storage"><dt>{ui('stat-voters')}</dt>
      <dd>{metrics.health.voters.length}<i>/{metrics.health.members.length}</i>{#if metrics.health.status === 'down'}<small>{ui('stat-needed', { needed: metrics.health.needed })}</small>{/if}</dd></div>
    {#if metrics.compute.all > 0}<div data-stat="compute"><dt>{ui('stat-compute')}</dt><dd>{metrics.compute.up}<i>/{metrics.compute.all}</i>{#if metrics.compute.cutOff > 0}<small>{metrics.compute.cutOff} {termName('cut-off')}</small>{/if}</dd></div>{/if}
    {#if !metrics.leaderless}<div data-stat="commits"><dt>{ui('stat-commits')}</dt><dd>{rates.perSecond}{#if rates.previous !== null}<small>{termName('was')} {rates.previous}</small>{/if}</dd></div>
    <div class="hide-s" data-stat="latency"><dt title={ui('stat-latency-why')}>p50 / p99</dt><dd>{rates.p50} / {rates.p99}<i>{rates.unit}</i></dd></div>{/if}
    {#if metrics.compute.all > 0}<div data-stat="tasks"><dt>{ui('tasks-title')}</dt><dd>{metrics.tasks.running}<i>{termName('run')}</i> {metrics.tasks.waiting}<i>{termName('wait')}</i></dd></div>
    <div data-stat="balance"><dt><Term code="tasks-over-nodes">{ui('stat-balance')}</Term></dt><dd>{#if metrics.balance.jain === '–'}–{:else}<span>{metrics.balance.maxMean}<i class="unit">{ui('unit-balance')}</i></span><i class="dot">·</i><span>{metrics.balance.jain}<i class="unit">Jain</i></span>{/if}</dd></div>{/if}
  </dl>{:else}<div class="stats"></div>{/if}
  <div class="tools">
    {#if app.loaded || app.failure === null}<span class="conn" class:off={app.connection === 'lost' || app.connection === 'refused'} role="status" data-connection={app.connection} title={ui(`connection-${app.connection}`)}><i></i><span class:sr={app.connection === 'connected'}>{ui(`connection-${app.connection}`)}</span>
      {#if app.connection === 'connected'}<small title={ui('viewers')}><Icon name="people" /><span aria-hidden="true">{viewers}</span><span class="sr">{viewers} {termName('watching')}</span></small>{/if}</span>{/if}
    {#if metrics.compute.all > 0}<button class="ib hide-s" aria-label={ui('submit-work')} title="{ui('submit-work')} (N)" onclick={() => dialogs.open('submit')}><Icon name="plus" /></button>{/if}
    <nav>
      <button class="ib hide-xs" disabled={offline} title="{ui('lessons')} (E)" onclick={() => dialogs.open('lessons')}>{ui('nav-learn')}</button>
      {#if !app.isNeutral}<button class="ib hide-xs" title="{ui('present')} (F)" onclick={() => setPresenterMode(app, true)}>{ui('present')}</button>{/if}
      <button class="ib hide-xs" disabled={offline} title="{ui('runs')} (G)" onclick={() => dialogs.open('runs')}>{ui('runs')}</button>
      {#if app.access?.in_class}<button class="ib hide-xs" onclick={() => openClass(app)}>{ui('class')}</button>{/if}
      {#if !app.isNeutral}<button class="ib labelled" onclick={() => chooseLayout(app, 'overview')}>{ui('nav-overview')}</button>{/if}
      <button class="ib labelled hide-xs" disabled={offline} title={ui('share')} onclick={() => dialogs.open('share')}>{ui('nav-share')}</button>
    </nav>
    {#if !app.isNeutral}<button class="ib only-xs" aria-label={ui('present')} onclick={() => setPresenterMode(app, true)}><Icon name="present" /></button>{/if}
    <button class="ib" aria-label={ui(app.theme === 'dark' ? 'theme-light' : 'theme-dark')} title="{ui(app.theme === 'dark' ? 'theme-light' : 'theme-dark')} (T)" onclick={() => toggleTheme(app)}><Icon name="theme" /></button>
    <button class="ib" lang={otherLanguage} aria-label={LANGUAGES[otherLanguage]} title={LANGUAGES[otherLanguage]} onclick={() => switchLanguage(otherLanguage)}>{otherLanguage === 'en' ? 'EN' : LANGUAGES[otherLanguage]}</button>
    <button class="ib" aria-label={ui('keys')} title="{ui('keys')} (?)" onclick={() => dialogs.open('keys')}>?</button>
  </div>
</div>

<style>
  .top { height: 100%; display: flex; align-items: center; gap: var(--s-4); padding: 0 var(--s-4); }
  .logo { display: flex; align-items: center; gap: var(--s-2); font-weight: 700; font-size: var(--t-16); text-decoration: none; letter-spacing: -.01em; }
  /* Metrics that do not fit are clipped, latencies first, so that they do not overlap the controls. */
  .stats { contain: content; display: flex; flex: 1; flex-wrap: wrap; row-gap: 12px; max-height: calc(36px * var(--zoom)); overflow: clip; overflow-clip-margin: 4px; margin-left: var(--s-2); min-width: 0; }
  [data-stat='latency'] { order: 1; }
  .stats > div { padding: 0 14px; border-left: 1px solid var(--line); }
  dt { font-size: var(--t-12); color: var(--ink-3); line-height: calc(16px * var(--zoom)); white-space: nowrap; }
  dd { font-size: var(--t-16); font-weight: 600; line-height: calc(20px * var(--zoom)); white-space: nowrap; display: flex; align-items: baseline; gap: 5px; font-variant-numeric: tabular-nums; }
  dd i { font-style: normal; font-weight: 500; color: var(--ink-3); font-size: var(--t-13); margin-left: -2px; }
  dd small { font-weight: 500; color: var(--ink-3); }
  dd .i { align-self: center; }
  .warn dd small { color: var(--bad); font-weight: 600; }
  .lead dd { color: var(--accent-ink); min-width: 6.2em; }
  .idle dd { color: var(--ink-2); }
  .idle dd small { color: var(--bad); font-weight: 600; }
  .unit { margin-left: 4px; display: none; }
  @media (min-width: 1600px) { .unit { display: inline; } .dot { display: none; } }
  .attempt dt .m { color: var(--ink-2); }
  .attempt dd { min-width: 7em; }
  .none { color: var(--bad); }
  nav .ib { padding: 0 6px; white-space: nowrap; }
  nav .labelled { padding: 0 8px; border: 1px solid var(--line-strong); color: var(--ink); }
  .only-xs { display: none; }
  .tools, nav { display: flex; align-items: center; gap: var(--s-1); }
  .conn { display: flex; align-items: center; gap: 6px; font-weight: 600; margin-right: var(--s-2); white-space: nowrap; }
  .conn > i { width: 8px; height: 8px; border-radius: 50%; background: var(--client); }
  .conn[data-connection="connecting"] > i { background: var(--ink-3); }
  .conn small { color: var(--ink-3); display: flex; align-items: center; gap: 4px; font-weight: 500; margin-left: 4px; font-variant-numeric: tabular-nums; }
  .off { color: var(--bad); }
  .off > i { background: none; border: 2px solid var(--bad); }
  @media (max-width: 1399px) { [data-stat='latency'] { display: none; } }
  @media (max-width: 1439px) { .stats { margin-left: 0; } .stats > div { padding: 0 8px; } .top { gap: 10px; } }
  @media (max-width: 1279px) { [data-stat='commits'] { order: 1; } .top { padding: 0 12px; } .hide-s, .conn small { display: none !important; } .stats { margin-left: 0; } }
  @media (max-width: 1023px) { .top { flex-wrap: wrap; padding: 8px 12px; } .stats { order: 9; flex-basis: 100%; row-gap: 4px; max-height: none; overflow: visible; } .tools { margin-left: auto; } }
  /* On phones: one row for navigation and one for status. Metrics that do not fit are hidden entirely. */
  @media (max-width: 700px) {
    .top { height: 96px; align-content: space-between; gap: 0 8px; }
    .logo span, .hide-xs { display: none; }
    .only-xs { display: grid; }
    .stats { max-height: 38px; overflow: clip; row-gap: 12px; }
    .stats > div { padding: 0 8px; }
    .stats > div:first-child { border: 0; padding-left: 0; }
    .lead dd { min-width: 0; }
    .conn { font-size: 0; margin-right: 0; padding: 0 4px; }
  }
  /* With a mouse the controls fit the first row, so the owner moves to the second. Touch-sized controls take the second row themselves. */
  @media (max-width: 700px) and (not (pointer: coarse)) {
    .top > :global(.ownership) { order: 8; max-width: 45%; min-height: 38px; padding: 0; }
    .stats { flex-basis: 50%; }
  }
</style>

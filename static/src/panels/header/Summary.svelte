<!--
@component
A run's key figures: the leader, the nodes that are up, rates and tasks, or a test's phase. Those that do not fit are left out.
-->
<script lang="ts">
  import { formatMessage, termName, ui } from '../../i18n';
  import Term from '../../i18n/Term.svelte';
  import { progressText } from '../../model/roles';
  import { currentLoad, currentRates } from '../../model/shared.svelte';
  import { Throttle } from '../../model/throttle.svelte';
  import { useApp } from '../../page/app.svelte';
  import { headerMetrics, testMetrics } from './metrics';

  const app = useApp();
  const throttle = new Throttle(app, 250);
  const metrics = $derived((void throttle.stamp, headerMetrics(app.timeline.state, currentLoad(app))));
  const test = $derived((void throttle.stamp, testMetrics(app.timeline.state)));
  const rates = $derived(currentRates(app));
</script>

{#if app.isTest}<dl class="stats">
    <div data-stat="phase">
      <dt>{formatMessage('program', 'phase')}</dt>
      <dd>{formatMessage('program', `phase-${test.phase}`)}</dd>
    </div>
    {#if test.mode !== 'unknown'}<div
        data-stat="mode"
        title={formatMessage('program', `mode-${test.mode}-about`)}
      >
        <dt>{formatMessage('program', 'mode')}</dt>
        <dd>{formatMessage('program', `mode-${test.mode}`)}</dd>
      </div>{/if}
    <div data-stat="nodes">
      <dt>{formatMessage('program', 'nodes-up')}</dt>
      <dd>{test.up}<i>/{test.all}</i></dd>
    </div>
    <div data-stat="workload">
      <dt>{formatMessage('program', 'workload')}</dt>
      <dd>{test.workload}</dd>
    </div>
  </dl>{:else if app.isNeutral}<dl class="stats">
    <div data-stat="nodes">
      <dt>{formatMessage('program', 'nodes-up')}</dt>
      <dd>{test.up}<i>/{test.all}</i></dd>
    </div>
  </dl>{:else}<dl class="stats">
    {#if metrics.leaderless}
      <div data-stat="decision">
        <dt>{ui('stat-decision')}</dt>
        <dd>{metrics.leaderless.decided || ui('stat-undecided')}</dd>
      </div>
      {#each metrics.leaderless.attempts as one (one.node)}<div
          class="attempt"
          data-stat="attempt-{one.node}"
        >
          <dt>
            {one.node}
            {#if one.ballot[0] > 0}<span class="m">{one.ballot.join('.')}</span>{/if}
          </dt>
          <dd>{progressText(one)}</dd>
        </div>{/each}
    {:else}<div class="lead" class:idle={metrics.leader?.idle} data-stat="leader">
        <dt>{ui('stat-leader')}</dt>
        <dd>
          {#if metrics.leader}{metrics.leader.node}
            <span class="m">
              {ui('stat-ballot', { ballot: metrics.leader.ballot })}
            </span>{#if metrics.leader.idle}<small>
                {ui(`leader-${metrics.leader.idle}`)}
              </small>{/if}{:else}<span class="none">{termName('none')}</span>{/if}
        </dd>
      </div>{/if}
    <div class:warn={metrics.health.status === 'down'} data-stat="storage">
      <dt>{ui('stat-voters')}</dt>
      <dd>
        {metrics.health.voters.length}<i>
          /{metrics.health.members.length}
        </i>{#if metrics.health.status === 'down'}<small>
            {ui('stat-needed', { needed: metrics.health.needed })}
          </small>{/if}
      </dd>
    </div>
    {#if metrics.compute.all > 0}<div data-stat="compute">
        <dt>{ui('stat-compute')}</dt>
        <dd>
          {metrics.compute.up}<i>/{metrics.compute.all}</i>{#if metrics.compute.cutOff > 0}<small>
              {metrics.compute.cutOff}
              {termName('cut-off')}
            </small>{/if}
        </dd>
      </div>{/if}
    {#if !metrics.leaderless}<div data-stat="commits">
        <dt>{ui('stat-commits')}</dt>
        <dd>
          {rates.perSecond}{#if rates.previous !== null}<small>{termName('was')} {rates.previous}</small>{/if}
        </dd>
      </div>
      <div data-stat="latency">
        <dt title={ui('stat-latency-why')}>p50 / p99</dt>
        <dd>{rates.p50} / {rates.p99}<i>{rates.unit}</i></dd>
      </div>{/if}
    {#if metrics.compute.all > 0}<div data-stat="tasks">
        <dt>{ui('tasks-title')}</dt>
        <dd>
          {metrics.tasks.running}<i>{termName('run')}</i>
          {metrics.tasks.waiting}<i>{termName('wait')}</i>
        </dd>
      </div>
      <div data-stat="balance">
        <dt><Term code="tasks-over-nodes">{ui('stat-balance')}</Term></dt>
        <dd>
          {#if metrics.balance.jain === '–'}–{:else}<span>
              {metrics.balance.maxMean} <i>{ui('unit-balance')}</i>
            </span><span>{metrics.balance.jain} <i>Jain</i></span>{/if}
        </dd>
      </div>{/if}
  </dl>{/if}

<style>
  .stats {
    contain: content;
    display: flex;
    flex-wrap: wrap;
    row-gap: 12px;
    max-height: calc(34px * var(--zoom));
    overflow: clip;
    min-width: 0;
  }
  .stats > div {
    padding: 0 var(--s-2);
  }
  /* The properties repeat these, so they are the first to be left out. */
  [data-stat='commits'],
  [data-stat='latency'],
  [data-stat='balance'] {
    order: 1;
  }
  dt {
    font-size: var(--t-12);
    color: var(--ink-3);
    line-height: calc(16px * var(--zoom));
    white-space: nowrap;
  }
  dd {
    font-size: var(--t-14);
    font-weight: 600;
    line-height: calc(18px * var(--zoom));
    white-space: nowrap;
    display: flex;
    align-items: baseline;
    gap: 3px;
  }
  dd :is(i, small) {
    font-style: normal;
    font-weight: 500;
    color: var(--ink-3);
    font-size: var(--t-12);
  }
  .lead dd {
    color: var(--accent-ink);
  }
  .idle dd,
  .attempt dt .m {
    color: var(--ink-2);
  }
  :is(.warn, .idle) dd small,
  .none {
    color: var(--bad);
    font-weight: 600;
  }
</style>

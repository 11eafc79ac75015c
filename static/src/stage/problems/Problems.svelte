<!--
@component
What is wrong at the cursor: one row for each incident, with its worst effect and one repair that this viewer may make.
Pods that wait for a lost node can also be released. An explanation follows.
-->
<script lang="ts">
  import { seconds } from '../../geometry/time_text';
  import { formatMessage } from '../../i18n';
  import { useApp } from '../../page/app.svelte';
  import Icon from '../../widgets/Icon.svelte';
  import { iconOf } from '../../widgets/icons';
  import WhatIfButton from '../../widgets/WhatIfButton.svelte';
  import type { Command } from '../../wire/socket';
  import { effectOf, labelOf } from './causes';
  import ChartButton from './ChartButton.svelte';
  import { problemChart } from './charts';
  import type { CurrentStatus } from './current.svelte';
  import { pointsAt } from '../events/pointing';
  import type { Repair } from './status';

  const ROWS_MAX = 40;
  const RELEASES = ['out-of-service', 'shut-down'];

  let { current }: { current: CurrentStatus } = $props();
  const app = useApp();
  const isOffered = ({ commands }: Repair): boolean =>
    current.offersRepairs &&
    app.canAct &&
    commands.every(({ type }) => app.allowedCommands?.includes(String(type)) ?? true);

  const repair = ({ commands }: Repair) => app.sendAll(commands as Command[]);
</script>

<div>
  <ul>
    {#each current.causes.slice(0, ROWS_MAX) as cause (cause.key)}
      {const { key, title, atUs, problems, blame, details, repairs, alarming } = $derived(cause)}
      {const [lead] = $derived(problems)}
      {const offered = $derived(repairs.find(isOffered))}
      {const release = $derived(
        repairs.find((one) => one !== offered && RELEASES.includes(one.name) && isOffered(one)),
      )}
      {const episode = $derived(problems.find((one) => one.episode)?.episode)}
      {const icon = $derived(iconOf(lead!.nodes && lead!.cause?.code))}
      <li
        data-problem={key}
        {@attach pointsAt(app, () => problems.flatMap((one) => one.nodes ?? one.episode?.affected ?? []))}
      >
        <span class={['sign', { alarming: alarming || lead!.nodes }]}>
          <Icon name={icon === 'check' ? 'warning' : icon} />
        </span>
        <p>
          <b>{title.replace(/[.。]$/, '')}</b>
          <small>
            {atUs === undefined ? lead!.facts : formatMessage('stream', 'at', { time: seconds(atUs, 1) })}
          </small>
          <ChartButton
            link={() => problemChart(cause, app.report.atCursor, app.live ? undefined : app.nowUs)}
          />
        </p>
        <p class="effect">{effectOf(problems)} <small>{blame}</small></p>
        {#if details.length > 0}
          <details class="effect">
            <summary>{formatMessage('episode', 'problem-details')}</summary>
            {#each details as text (text)}<p>{text}</p>{/each}
          </details>
        {/if}
        <div class="buttons">
          {#if offered}
            <button class="button small" data-repair onclick={() => repair(offered)}>
              {labelOf(offered)}
            </button>
          {/if}
          {#if release}
            <button class="button small" data-release onclick={() => repair(release)}>
              {labelOf(release)}
            </button>
          {/if}
          {#if episode}<WhatIfButton episode={episode.number} small />{/if}
        </div>
      </li>
    {/each}
  </ul>
  {#if current.causes.length > ROWS_MAX}
    <p>{formatMessage('episode', 'problems-omitted', { count: current.causes.length - ROWS_MAX })}</p>
  {:else if current.causes.length === 0 && !current.status.isUnknown}
    <p><b>{formatMessage('stream', 'no-problems')}</b></p>
  {/if}
  <p class="explanation">{current.status.explanation}</p>
</div>

<style>
  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-items: center;
    gap: 0 0.5em;
    margin-bottom: 0.4em;
    padding-bottom: 0.4em;
    border-bottom: 1px solid var(--line);
  }
  .sign {
    display: flex;
    color: var(--ink-3);
  }
  .alarming {
    color: var(--bad);
  }
  p {
    line-height: 1.35;
    overflow-wrap: anywhere;
  }
  b {
    font-weight: 600;
  }
  small {
    color: var(--ink-3);
    font-size: var(--t-minor);
  }
  .effect {
    grid-column: 2 / -1;
    color: var(--ink-2);
  }
  summary {
    width: fit-content;
    color: var(--ink-3);
    font-size: var(--t-minor);
    cursor: pointer;
  }
  .effect small {
    display: block;
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    grid-column: 2 / -1;
    gap: 0.3em;
    margin-top: 0.2em;
  }
  /* A single button fits beside the title. */
  .buttons:not(:has(> :global(:nth-child(2)))) {
    grid-area: 1 / 3;
    margin: 0;
  }
  .explanation {
    color: var(--ink-2);
  }
</style>

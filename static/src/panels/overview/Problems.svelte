<!--
@component
What is wrong at the cursor, each with its cause and the repairs that this viewer may make.
-->
<script lang="ts">
  import { formatMessage } from '../../i18n';
  import { causeText } from '../../model/report/text';
  import { useApp } from '../../page/app.svelte';
  import { singleClick } from '../../page/single_click';
  import WhatIfButton from '../../widgets/WhatIfButton.svelte';
  import type { Command } from '../../wire/socket';
  import { sentences, type Problem, type Repair } from './status';

  const [ROWS_MAX, NAMED_MAX] = [40, 3];

  let { problems, offersRepairs }: { problems: Problem[]; offersRepairs: boolean } = $props();
  const app = useApp();
  const isOffered = ({ commands }: Repair): boolean =>
    offersRepairs &&
    app.canAct &&
    commands.every(({ type }) => app.allowedCommands?.includes(String(type)) ?? true);

  function labelOf({ name, commands }: Repair): string {
    const nodes = commands.length > NAMED_MAX ? '' : commands.map(({ node }) => node).join(', ');
    return formatMessage('episode', `repair-${name}`, { ...commands[0], nodes });
  }
</script>

<ul>
  {#each problems.slice(0, ROWS_MAX) as { key, title, note, caveat, facts, cause, sustained_by, repairs, alarming, episode } (key)}
    <li data-problem={key}>
      <p>
        <b class:alarming>{sentences(title)}</b>
        {sentences(note, caveat)}
        <small>
          {[cause !== undefined && causeText({ cause, sustained_by }), facts].filter(Boolean).join(' · ')}
        </small>
      </p>
      {#each repairs.filter(isOffered) as repair, index (index)}
        <button
          class="button"
          data-repair
          onclick={singleClick(() => app.sendAll(repair.commands as Command[]))}
        >
          {labelOf(repair)}
        </button>
      {/each}
      {#if episode}<WhatIfButton episode={episode.number} />{/if}
    </li>
  {/each}
  {#if problems.length > ROWS_MAX}
    <li>{formatMessage('episode', 'problems-omitted', { count: problems.length - ROWS_MAX })}</li>
  {/if}
</ul>

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s-1) var(--s-2);
    margin-bottom: var(--s-2);
    padding-bottom: var(--s-2);
    border-bottom: 1px solid var(--line-strong);
  }
  p {
    flex: 1 1 20em;
    overflow-wrap: anywhere;
  }
  small {
    display: block;
    color: var(--ink-2);
    font-size: inherit;
  }
  .alarming {
    color: var(--bad);
  }
</style>

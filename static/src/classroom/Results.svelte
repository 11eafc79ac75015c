<!--
@component
A table of the students: who is online, their finished lessons and their best attempt at each challenge.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { ChallengeList, ChallengeModel, ChallengeResult, StudentRow } from '../contract/rest.gen';
  import { ui } from '../i18n';
  import { useApp } from '../page/app.svelte';
  import { deleteJson, getJson } from '../wire/rest';
  import { retryWithBackoff } from '../wire/retry';
  import Jobs from './Jobs.svelte';
  import { project, show } from './projector';

  interface Props {
    students: readonly StudentRow[];
    onclose: () => void;
  }

  let { students, onclose }: Props = $props();
  const app = useApp();
  let challenges = $state.raw<readonly ChallengeModel[]>([]);
  let query = $state('');
  const matching = $derived(students.filter(({ name }) => name.toLowerCase().includes(query.trim().toLowerCase())));

  onMount(() => void retryWithBackoff(() => getJson<ChallengeList>('/challenges')).then((list) => (challenges = list.challenges), (error: unknown) => app.toasts.failed(error)));

  function open(event: MouseEvent, run: string): void {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    void show(app, run);
    onclose();
  }

  function putOnProjector(run: string): void {
    void project(app, run);
    onclose();
  }

  const stop = (job: string): void => void deleteJson(`/class/jobs/${job}`).catch((error: unknown) => app.toasts.failed(error));
  const resultText = ({ state, commands, elapsed_us }: ChallengeResult): string => ui(`class-result-${state}`, { count: commands, seconds: Math.floor(elapsed_us / 1e6) });
</script>

<div class="tools">
  <input type="search" aria-label={ui('class-search')} placeholder={ui('class-search')} bind:value={query} />
  <a class="big-button" href="/api/v1/class/results.csv" download>{ui('class-export')}</a>
</div>
{#if students.length === 0}<p>{ui('class-empty')}</p>
{:else}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="table" tabindex="0" role="group" aria-label={ui('class-results')}>
    <table>
      <thead>
        <tr><th scope="col">{ui('class-student')}</th><th scope="col">{ui('class-lessons-finished')}</th>
          {#each challenges as { id, title } (id)}<th scope="col">{title}</th>{/each}
          {#if app.operator}<th scope="col"><span class="sr">{ui('owner-action-project')}</span></th>{/if}</tr>
      </thead>
      <tbody>
        {#each matching as { student, number, name, online, run, finished_lessons, challenges: results, jobs } (student)}
          <tr>
            <th scope="row">{#if run === ''}{name}{:else}<a href="/r/{run}" onclick={(event) => open(event, run)}>{name}</a>{/if}
              <small class:online>#{number} · {ui(online ? 'class-online' : 'class-offline')}</small>
              <Jobs {jobs} onstop={app.operator ? stop : undefined} /></th>
            <td>{finished_lessons.length}</td>
            {#each challenges as { id } (id)}
              {@const result = results[id]}
              <td>{#if result === undefined}–{:else}<a class:won={result.state === 'won'} href="/r/{result.run}" onclick={(event) => open(event, result.run)}>{resultText(result)}</a>{/if}</td>
            {/each}
            {#if app.operator}
              {@const projected = run !== '' && run === app.access?.projected}
              <td class="action"><button class="btn" disabled={run === ''} onclick={() => putOnProjector(projected ? '' : run)}>{ui(projected ? 'owner-action-unproject' : 'owner-action-project')}</button></td>
            {/if}
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
{/if}

<style>
  .tools { display: flex; justify-content: space-between; gap: var(--s-2); margin-bottom: var(--s-2); }
  .tools a { display: flex; align-items: center; text-decoration: none; }
  input { flex: 0 1 260px; min-width: 0; padding: 0 8px; border: 1px solid var(--line-strong); border-radius: var(--r-1); background: var(--surface); }
  .table { position: relative; overflow: auto; }
  table { width: 100%; border-collapse: collapse; }
  th, td { padding: 6px 12px 6px 0; border-bottom: 1px solid var(--line); text-align: left; }
  thead th { position: sticky; top: 0; min-width: 6em; background: var(--raise); color: var(--ink-2); font-size: var(--t-12); font-weight: 500; vertical-align: bottom; }
  tbody th { min-width: 9em; font-weight: 600; overflow-wrap: anywhere; }
  small { display: block; font-weight: 400; }
  p, td, small { color: var(--ink-2); }
  .online, .won { color: var(--accent-ink); font-weight: 600; }
  .action { padding-right: 0; text-align: right; white-space: nowrap; }
</style>

<!--
@component
Asks for confirmation, and then deletes runs.
-->
<script lang="ts">
  import type { ListedRun } from '../contract/rest.gen';
  import { ui } from '../i18n';
  import { useApp } from '../page/app.svelte';
  import { compareText } from '../page/repeat';
  import Dialog from '../widgets/Dialog.svelte';
  import { deleteJson, RequestError, runPath } from '../wire/rest';
  import { forgetRun } from '../wire/saved_runs';

  interface Props {
    runs: readonly ListedRun[];
    nameOf: (run: ListedRun) => string;
    onclose: () => void;
  }

  let { runs, nameOf, onclose }: Props = $props();
  const app = useApp();
  const talks = $derived(runs.filter((run) => run.is_talk));
  const noteCount = $derived(runs.reduce((sum, run) => sum + (run.note_count ?? 0), 0));
  let busy = $state(false);
  let problem = $state('');

  async function deleteAll(): Promise<void> {
    const ids = runs.map(({ run }) => run);
    const includesOpenRun = ids.includes(app.meta?.run ?? '');
    busy = true;
    try {
      for (const run of ids) {
        await deleteJson(runPath(run)).catch((error: unknown) => {
          if (!(error instanceof RequestError && error.status === 404)) throw error;
        });
        forgetRun(run);
      }
      if (includesOpenRun) location.reload();
      else onclose();
    } catch (error) {
      [busy, problem] = [false, (error as Error).message];
    }
  }
</script>

<Dialog title={ui('runs-delete-count', { count: runs.length })} {onclose}>
  <p>{ui('runs-delete-warning')}</p>
  <p>{compareText('links-outlast')}</p>
  {#if talks.length > 0}<p><b>{ui('talk-delete-warning', { count: talks.length })}</b></p>{/if}
  {#if noteCount > 0}<p><b>{ui('runs-delete-notes', { count: noteCount })}</b></p>{/if}
  <div>
    <button class="button delete" disabled={busy} onclick={deleteAll}>{ui('runs-delete')}</button>
    <button class="button" disabled={busy} onclick={onclose}>{ui('cancel')}</button>
  </div>
  {#if problem}<p role="alert">{problem}</p>{/if}
  <ul>
    {#each new Set([...talks, ...runs]) as run (run.run)}<li>
        {#if run.is_talk}<b>{ui('talk-label')} · {run.default_name}</b>{:else}{nameOf(run)}{/if}
        <small>{run.run}</small>
        {#if run.note_count}<b>{ui('private-notes', { count: run.note_count })}</b>{/if}
      </li>{/each}
  </ul>
</Dialog>

<style>
  div {
    display: flex;
    gap: 8px;
    margin: 12px 0;
  }
  .delete:enabled {
    background: var(--bad);
    color: var(--surface);
  }
  li {
    overflow-wrap: anywhere;
  }
  small {
    color: var(--ink-2);
    font: var(--t-12) var(--font-data);
  }
  [role='alert'] {
    color: var(--bad);
  }
</style>

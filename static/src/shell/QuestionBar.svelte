<!--
@component
Above the stage of a run that starts from an entered state: its question, a check of the answer, and a way to start again.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { RunQuestions } from '../contract/rest.gen';
  import { formatMessage, ui } from '../i18n';
  import { at, text } from '../model/state';
  import { useApp } from '../page/app.svelte';
  import { openNewRun } from '../page/new_run';
  import Dialog from '../widgets/Dialog.svelte';
  import { getJson, runPath } from '../wire/rest';

  const app = useApp();
  const question = $derived(text(at(app.entity('run', 'run'), 'constants', 'question')));
  const say = (code: string): string => formatMessage('stage', `state-${code}`);
  let checking = $state(false);
  let index = $state(0);

  const load = (): Promise<RunQuestions> => getJson(`${runPath(app.meta!.run)}/practice`);

  async function startAgain(): Promise<void> {
    try {
      await openNewRun(app, { scenario_yaml: (await load()).scenario_yaml });
    } catch (error) {
      app.toasts.failed(error);
    }
  }
</script>

<div class="bar">
  <p data-question>{question || say('entered')}</p>
  {#if app.canCreate}
    <button class="button small" onclick={() => ([checking, index] = [true, 0])} data-off-slides>
      {formatMessage('learn', 'check')}
    </button>
    <button class="button small" onclick={startAgain} data-off-slides>{ui('exercise-again')}</button>
  {/if}
</div>
{#if checking}
  <Dialog title={say('questions')} onclose={() => (checking = false)} wide>
    {#await Promise.all([untrack(load), import('../learn/Question.svelte')])}
      <p role="status">{ui('loading')}</p>
    {:then [{ questions }, { default: Question }]}
      {#each questions.slice(index, index + 1) as one (one)}
        <Question question={one} onnext={index + 1 < questions.length ? () => index++ : undefined} />
      {:else}<p>{say('no-questions')}</p>{/each}
    {:catch error}
      <p role="alert">{error.message}</p>
    {/await}
  </Dialog>
{/if}

<style>
  .bar {
    order: -2;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0.2em 0.6em;
    padding: 0.2em 1.4em;
    background: var(--highlight-soft);
  }
  .bar p {
    flex: 1 1 20em;
    font-size: 1.15em;
    font-weight: 600;
    overflow-wrap: anywhere;
  }
</style>

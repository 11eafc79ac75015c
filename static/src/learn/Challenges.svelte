<!--
@component
Lists the challenges, easiest first. A click starts one in a new run.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { ChallengeModel } from '../contract/rest.gen';
  import { formatMessage, ui } from '../i18n';
  import { useApp } from '../page/app.svelte';
  import { engine } from '../wire/worker.svelte';
  import Card from './Card.svelte';
  import { challengeCard, fetchChallenges } from './cards';
  import Section from './Section.svelte';

  let { onloaded }: { onloaded: () => void } = $props();
  const app = useApp();
  let challenges = $state.raw<readonly ChallengeModel[]>([]);
  let problem = $state('');

  onMount(() => {
    fetchChallenges()
      .then((fetched) => (challenges = fetched))
      .then(onloaded, (error: Error) => (problem = error.message));
  });
</script>

<Section id="challenges" title={ui('challenges')} note={ui('challenges-about')}>
  {#each challenges as challenge (challenge.id)}<Card {...challengeCard(app, challenge)} />{/each}
</Section>
{#if engine.starting}<p role="status">{formatMessage('site', 'engine-starting')}</p>{/if}
{#if problem !== ''}<p class="problem" role="alert">{problem}</p>{/if}

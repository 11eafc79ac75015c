<!--
@component
The challenge view: the part of the stage that the challenge is about, beside its goal and the actions that it allows.
-->
<script lang="ts">
  import { attempt } from '../challenges/attempt.svelte';
  import AttemptBand from '../challenges/AttemptBand.svelte';
  import { ui } from '../i18n';
  import { useApp } from '../page/app.svelte';
  import Cluster from '../panels/cluster/Cluster.svelte';
  import Navigation from '../panels/header/Navigation.svelte';
  import { challengeButtons } from '../panels/overview/challenge_actions';
  import RepairActions from '../panels/overview/RepairActions.svelte';
  import Status from '../panels/overview/Status.svelte';
  import Playback from '../panels/playback/Playback.svelte';
  import CommandButtons from '../widgets/CommandButtons.svelte';
  import GuidedLayout from './GuidedLayout.svelte';
  import Waiting from './Waiting.svelte';

  const app = useApp();
</script>

<GuidedLayout label={ui('keys-cluster')} page={app.meta?.run}>
  {#snippet header()}<Navigation current="learn" />{/snippet}
  {#snippet stage()}
    {#if app.loaded}<Cluster topic={attempt.topic} focused />{:else}<Waiting />{/if}
  {/snippet}
  {#snippet below()}<div class="playback"><Playback /></div>{/snippet}
  {#snippet reading()}
    <AttemptBand>
      {#if app.loaded}
        {#if app.disabledReason}<p>{app.disabledReason}</p>
        {:else if attempt.challenge?.objects.length}<RepairActions objects={attempt.challenge.objects} />
        {:else}<CommandButtons
            buttonsOf={(state) => challengeButtons(state, attempt.challenge?.may ?? [])}
          />{/if}
        {#if attempt.topic === 'votes'}<Status />{/if}
      {/if}
    </AttemptBand>
  {/snippet}
</GuidedLayout>

<style>
  .playback {
    border-top: 1px solid var(--line);
    background: var(--surface);
  }
  @media (max-width: 860px) {
    .playback {
      order: 1;
      position: sticky;
      bottom: 0;
      z-index: 6;
    }
  }
</style>

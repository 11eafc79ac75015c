<!--
@component
The text below the presenter's stage: a lesson's step, a demo's caption, a counterexample, or else the status sentence. Notices follow it.
-->
<script lang="ts">
  import DemoBand from '../../demos/DemoBand.svelte';
  import { demoPlayer } from '../../demos/player.svelte';
  import UpNext from '../../demos/UpNext.svelte';
  import { seconds } from '../../geometry/time_text';
  import { ui } from '../../i18n';
  import LessonText from '../../lessons/LessonText.svelte';
  import { useApp } from '../../page/app.svelte';
  import StoryBar from '../bugs/StoryBar.svelte';
  import { guideOf } from '../caption/guide';
  import StoryReason from '../caption/StoryReason.svelte';
  import Status from '../overview/Status.svelte';

  const app = useApp();
  const guide = $derived(guideOf(app));
  /** The audience does not see that a demo has failed. */
  const captioned = $derived(guide === 'demo' && !demoPlayer.failed);
  const toast = $derived(app.toasts.list.at(-1));
  const problem = $derived(
    app.connection === 'lost'
      ? ui('connection-lost-frozen', { at: seconds(app.nowUs) })
      : app.stallReason || app.failure,
  );
</script>

<div class="narration">
  {#if guide === 'lesson'}<LessonText big />
  {:else if captioned}<DemoBand big />
  {:else if guide === 'counterexample'}<StoryBar /><StoryReason />
  {:else}<Status />{/if}
  <div aria-live="polite">
    {#if problem}<p class="bad">{problem}</p>{:else if toast && !captioned}<p>{toast.text}</p>{/if}
  </div>
  <UpNext />
</div>

<style>
  /* Room for a demo's controls and two lines, so that the stage keeps its size between captions. */
  .narration {
    display: flex;
    flex-direction: column;
    justify-content: center;
    min-height: calc(98px * var(--zoom));
  }
  .narration :global(.status) {
    height: auto;
    min-height: 0;
    font-size: var(--t-20);
  }
  /* These buttons take the place of the demo's controls. */
  .narration :global(.up-next) {
    order: -1;
    align-items: center;
    min-height: calc(28px * var(--zoom));
    padding: 0;
    font-size: var(--t-12);
  }
  p {
    color: var(--ink-2);
  }
  .bad {
    color: var(--bad);
  }
  @media (max-width: 700px) {
    .narration :global(.status) {
      font-size: var(--t-14);
    }
  }
</style>

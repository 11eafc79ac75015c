<!--
@component
Explore: one status sentence with the main actions, the stage with its events, the seven properties and the timeline. It fits 1366 x 650 without scrolling.
Details takes the place of the stage, and shows a challenge's goal below it.
-->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { attempt } from '../challenges/attempt.svelte';
  import AttemptBand from '../challenges/AttemptBand.svelte';
  import { following } from '../stage/steps/following.svelte';
  import FollowStrip from '../stage/steps/FollowStrip.svelte';
  import { ui } from '../i18n';
  import { useApp } from '../page/app.svelte';
  import { curves } from '../page/curves.svelte';
  import { keys } from '../page/keys.svelte';
  import { openView, restoreView } from '../page/views.svelte';
  import { ADDED_CHARTS } from './views';
  import Caption from '../talks/player/Caption.svelte';
  import { guideOf } from '../talks/player/guide';
  import Violation from '../stage/violation/Violation.svelte';
  import TalkStage from '../talks/player/TalkStage.svelte';
  import Navigation from '../header/Navigation.svelte';
  import Summary from '../header/Summary.svelte';
  import Activity from '../stage/events/Activity.svelte';
  import { CurrentStatus } from '../stage/problems/current.svelte';
  import QuickActions from '../stage/actions/QuickActions.svelte';
  import Status from '../stage/problems/Status.svelte';
  import { demoCommands } from '../talks/editor.svelte';
  import Playback from '../stage/timeline/Playback.svelte';
  import Statistics from '../details/program/Statistics.svelte';
  import Verdict from '../details/program/Verdict.svelte';
  import TrialButton from '../stage/problems/TrialButton.svelte';
  import Properties from '../stage/tiles/Properties.svelte';
  import Details from '../widgets/Details.svelte';
  import LazyView from '../widgets/LazyView.svelte';
  import Connection from './Connection.svelte';
  import Disconnected from './Disconnected.svelte';
  import QuestionBar from './QuestionBar.svelte';
  import Recording from './Recording.svelte';
  import { stageKeys } from './stage_keys';
  import Toasts from './Toasts.svelte';
  import Waiting from './Waiting.svelte';

  const app = useApp();
  const lost = $derived(app.connection === 'lost');
  const view = $derived(openView(app));
  const roomy = new MediaQuery('min-width: 1280px');
  /** In a class, the run's owner can take so much of the header that a notice would become a narrow column. */
  const NOTICE_MIN_PX = 300;
  let headerRoom = $state(Infinity);
  const noticesInHeader = $derived(roomy.current && (!app.access?.in_class || headerRoom >= NOTICE_MIN_PX));
  const current = new CurrentStatus(app);
  /** A step's rule can need the room of the events. */
  const hasActivity = $derived(
    view === undefined && app.offers.consensus && !following.stepping && !app.talkStep?.comparison,
  );

  onMount(() => keys.add(stageKeys(app)));

  // `panel=log` means another view in a test, and that the run is one is known only once it has loaded.
  $effect(() => {
    if (app.offers.programs) untrack(() => restoreView(app));
  });
</script>

{#snippet notices()}<Toasts inline />{/snippet}
{#snippet activity()}<Activity {current} />{/snippet}

<div class={['overview', { lost }]}>
  <Navigation notices={noticesInHeader ? notices : undefined} onroom={(width) => (headerRoom = width)} />
  <div class="banner">
    {#if lost}<Disconnected />{:else if app.stallReason !== ''}<p role="status">
        {app.stallReason}
      </p>{:else if app.stored && app.loaded && !app.talkStep}<Recording />{/if}
  </div>
  <main>
    <div class={['controls', { guided: guideOf(app) !== undefined, stepping: following.stepping }]}>
      {#if app.loaded}
        {#if app.offers.programs}<div class="verdict"><Verdict /></div>{/if}
        <div class="narration" data-narration>
          {#if !following.active}
            {#if !app.offers.consensus || guideOf(app) !== undefined}<Caption />{:else}<Status
                shared={hasActivity ? current : undefined}
                introduces={attempt.challenge === null && !app.stored && !app.lesson}
              />{/if}
          {/if}
          <FollowStrip />
        </div>
        {#if !following.stepping}{#if app.offers.consensus}<QuickActions submits />{:else}<Summary
            />{/if}{/if}
      {/if}
      {#if !noticesInHeader}<Toasts inline />{/if}
    </div>
    {#if view && app.failure === null}<div class="view">
        <Details {view}><Connection /></Details>
        {#if app.loaded && !app.offers.programs}<Violation />{/if}
      </div>
    {:else}
      <section class="stage" aria-label={ui('keys-cluster')} data-stage>
        {#if !app.loaded}<Waiting />
        {:else}<TalkStage
            topic={app.guide.rules?.topic}
            {QuestionBar}
            activity={hasActivity ? activity : undefined}
            submits={!app.offers.consensus}
          />{#if curves.visible && app.offers.consensus}<LazyView of={ADDED_CHARTS} />{/if}{/if}
      </section>
    {/if}
    {#if app.loaded && attempt.challenge !== null}<div class="goal"><AttemptBand /></div>{/if}
    {#if app.offers.checks}
      <section class="card properties" aria-label={ui('properties-title')}>
        {#if app.loaded}{#if app.offers.programs}<Statistics />{:else}<Properties>
              {#snippet trial(property, onsent)}<TrialButton {property} {onsent} />{/snippet}
            </Properties>{/if}{/if}
      </section>
    {/if}
  </main>
  <footer>
    {#if app.loaded}<Playback
        commands={demoCommands(app)}
        detailed={view !== undefined || !app.offers.consensus}
      />{/if}
  </footer>
</div>

<style>
  .overview {
    display: grid;
    grid-template: auto auto minmax(0, 1fr) calc(60px * var(--zoom)) / minmax(0, 1fr);
    height: 100dvh;
    min-height: 600px;
    background: var(--bg);
    font-size: var(--t-14);
  }
  .banner > p {
    padding: var(--s-2);
    background: var(--raise);
    font-weight: 600;
    text-align: center;
  }
  main {
    display: grid;
    grid-template: 'controls' auto 'stage' minmax(0, 1fr) 'goal' auto 'properties' auto / minmax(0, 1fr);
  }
  .stage {
    grid-area: stage;
    position: relative;
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
  .goal {
    grid-area: goal;
    container-type: inline-size;
    background: var(--surface);
    overflow-y: auto;
  }
  .controls {
    grid-area: controls;
    position: relative;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s-4);
    min-height: calc(56px * var(--zoom));
    padding: 0 var(--s-4);
  }
  .narration {
    flex: 1 1 17em;
    min-width: 0;
  }
  .verdict,
  .guided > .narration {
    flex: 1 1 100%;
    min-width: 0;
  }
  .guided {
    padding-bottom: var(--s-2);
  }
  .verdict {
    margin: 0 calc(-1 * var(--s-4));
  }
  .stage :global(.layers) {
    padding-top: 0;
  }
  .view {
    grid-area: stage;
    display: flex;
    flex-direction: column;
    min-height: 0;
    margin-inline: var(--s-4);
  }
  .narration > :global(.band) {
    padding: 0;
  }
  .controls > :global(.stats) {
    flex: 1 1 30em;
  }
  .controls > :global(.toasts) {
    flex: 1 1 26em;
  }
  /* An empty live region must stay in the page, but needs no room. */
  .controls > :global(.toasts:not(:has(*))) {
    position: absolute;
  }
  .stepping.controls {
    padding-block: var(--s-1);
  }
  /* A notice must not move Next and Back. */
  .stepping > :global(.toasts) {
    flex-basis: 100%;
  }
  .properties {
    grid-area: properties;
    min-height: calc(48px * var(--zoom));
    margin: var(--s-2) var(--s-4) 0;
  }
  footer {
    background: var(--bg);
  }
  .lost :is(main, footer) {
    filter: grayscale(1) opacity(0.72);
    pointer-events: none;
  }
  @media (min-width: 1024px) {
    /* A challenge's text has a fixed share of the page, so that the stage keeps its size when the text changes. */
    .goal {
      margin-top: var(--s-2);
      height: calc(96px * var(--zoom));
      border-bottom: 1px solid var(--line);
    }
  }
  /* Beside the sentence, the buttons are aligned to the right, so Restart appears on their left. */
  @media (min-width: 1280px) {
    .controls:not(.guided) :global(.restart) {
      order: -1;
    }
  }
  /* Above Details, the link to the problems takes the room that the sentence would need. */
  @media (min-width: 1280px) and (max-width: 1365px) {
    .controls:has(+ .view) {
      padding-bottom: var(--s-2);
    }
    .controls:has(+ .view) > .narration {
      flex-basis: 100%;
    }
    .controls.controls:has(+ .view) :global(.restart) {
      order: 1;
    }
  }
  /* The sentence needs a row of its own. */
  @media (max-width: 1279px) {
    .narration {
      flex-basis: 100%;
    }
    .controls {
      padding-bottom: var(--s-2);
    }
  }
  /* Narrow windows scroll. The status, the buttons and the timeline stay in view. */
  @media (max-width: 1023px) {
    .overview {
      --footer: 76px;
      display: block;
      height: auto;
    }
    main {
      display: flex;
      flex-direction: column;
    }
    main :global(*) {
      scroll-margin-block: 130px 90px;
    }
    .stage {
      min-height: 460px;
    }
    .view {
      flex: none;
      height: max(460px, 100dvh - 290px);
      margin-inline: 10px;
    }
    .goal {
      order: -1;
      border-bottom: 1px solid var(--line);
    }
    .controls {
      position: sticky;
      top: 0;
      z-index: 6;
      order: -2;
      min-height: 0;
      padding: 0 10px 8px;
      background: var(--bg);
    }
    .controls > :global(.actions) {
      flex-basis: 100%;
    }
    .properties {
      margin-inline: 10px;
    }
    .verdict {
      margin: 0 -10px;
    }
    .controls > :global(.toasts) {
      margin-top: var(--s-1);
    }
    footer {
      position: sticky;
      bottom: 0;
      z-index: 6;
      height: var(--footer);
    }
  }
  @media (max-width: 700px) {
    .overview {
      --footer: 66px;
    }
    /* During a demo, the whole stage fits above the caption. */
    main:has(:global(.demo)) .stage {
      zoom: 0.82;
    }
    .controls:has(:global(.demo)) > :global(.actions) {
      display: none;
    }
  }
</style>

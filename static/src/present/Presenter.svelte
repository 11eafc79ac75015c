<!--
@component
Presenter mode: a talk's slide, or else the header, stage and timeline of Explore, scaled for a projector, with one caption. An open poll appears beside
the stage. No text is under 18 px at 1920 x 1080.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import { innerHeight, innerWidth } from 'svelte/reactivity/window';
  import AudienceBoard from '../class/audience/Board.svelte';
  import { host } from '../class/audience/host.svelte';
  import LessonPoll from '../class/audience/LessonPoll.svelte';
  import { follower } from '../class/follower.svelte';
  import Ownership from '../class/Ownership.svelte';
  import { following } from '../stage/steps/following.svelte';
  import FollowStrip from '../stage/steps/FollowStrip.svelte';
  import { formatMessage, ui } from '../i18n';
  import { course } from '../talks/player/course.svelte';
  import { useApp } from '../page/app.svelte';
  import { dialogs } from '../page/dialogs.svelte';
  import { keys } from '../page/keys.svelte';
  import { showPage } from '../page/pages';
  import { viewOnStage } from '../page/views.svelte';
  import Details from '../widgets/Details.svelte';
  import LazyView from '../widgets/LazyView.svelte';
  import StepBar from '../widgets/StepBar.svelte';
  import { guideOf } from '../talks/player/guide';
  import TalkStage from '../talks/player/TalkStage.svelte';
  import Navigation from '../header/Navigation.svelte';
  import { machineKeys } from '../stage/actions/keys';
  import { demoCommands } from '../talks/editor.svelte';
  import { hasStage } from '../talks/slide';
  import Playback from '../stage/timeline/Playback.svelte';
  import Properties from '../stage/tiles/Properties.svelte';
  import QuickActions from '../stage/actions/QuickActions.svelte';
  import Player from './Player.svelte';
  import { Pointer } from './pointer.svelte';
  import ViewMenu from '../header/ViewMenu.svelte';
  import Narration from './Narration.svelte';
  import { FOCUSES, stageFocus } from '../page/focus.svelte';

  /** The window size up to which text has its normal size. 12 px become 18 px at a width of 1920. */
  const UNSCALED = { width: 1280, height: 600 };

  const app = useApp();
  const pointer = new Pointer();
  const zoom = $derived(
    Math.max(
      1,
      Math.min((innerWidth.current ?? 0) / UNSCALED.width, (innerHeight.current ?? 0) / UNSCALED.height),
    ),
  );

  const view = $derived(viewOnStage(app));
  const isSlide = $derived(course.showsSlide(app) && !following.stepping);
  /** In a class, the header says who is following. */
  const hasHeader = $derived(!isSlide || app.access?.in_class === true);
  const mayAct = $derived(app.canCreate && !follower.active && !following.stepping);
  const hasActions = $derived(mayAct && !isSlide && guideOf(app) !== 'lesson' && guideOf(app) !== 'caption');
  const endsOnStage = $derived(
    course.step === course.lesson?.steps.at(-1) &&
      !!app.talkStep &&
      hasStage(app.talkStep) &&
      !app.talkStep.actions,
  );
  const polling = $derived(Boolean(host.session?.asked));

  function nextTopic(): void {
    stageFocus.choose(FOCUSES[(FOCUSES.indexOf(stageFocus.current) + 1) % FOCUSES.length]!);
  }

  onMount(() =>
    keys.add([
      ...machineKeys(app).filter(({ key }) => key !== 'Escape'),
      { key: 'v', label: 'key-topic', group: 'view', run: nextTopic },
    ]),
  );
</script>

{#snippet invite()}
  {#if app.canInvite && !(app.access?.in_class && app.onLessonRecording)}<button
      class="button"
      title="Q"
      onclick={() => dialogs.open('invite')}
    >
      {formatMessage('audience', app.access?.in_class ? 'ask-class' : 'invite')}
    </button>{/if}
{/snippet}

<div class={['present zoomed', { idle: pointer.isIdle, following: follower.active }]} style:--zoom={zoom}>
  <div class="top">
    {#if hasHeader}
      <Navigation current="present">
        <div class="actions">
          {#if !polling}{#if app.access?.in_class}<AudienceBoard />{/if}<LessonPoll />{/if}
          {#if (follower.active && course.lesson === null) || app.access?.whose === 'student' || app.access?.projected}<Ownership
            />{/if}
          {#if app.driver && app.offers.controls}<button
              class="button"
              onclick={() => showPage(app, 'demos')}
            >
              {ui('demos')}
            </button>{/if}
          {@render invite()}
          {#if guideOf(app) === 'lesson' && !follower.active && !following.stepping}<StepBar
              steps={course}
            />{/if}
        </div>
      </Navigation>{/if}
  </div>
  <main class={{ columns: follower.active && course.lesson !== null && !course.talk }}>
    <div class="figure">
      {#if isSlide}
        <Player controls={!follower.active}>
          {#snippet tools()}{#if !hasHeader}{@render invite()}<ViewMenu
                hasEmphasis={false}
                hasHelp
              />{/if}{/snippet}
          {#if mayAct && endsOnStage}<QuickActions submits />{/if}
        </Player>
      {:else}
        <section class="stage" aria-label={view?.label ?? ui('keys-cluster')} data-stage>
          {#if view}<div class="enlarged zoomed" style:zoom>
              {#if view.id === 'messages' || app.look?.view}<LazyView of={view.component} />
              {:else}<Details {view} />{/if}
            </div>
          {:else}<TalkStage
              topic={app.guide.rules?.topic}
              unitMin={Math.max(1, (12 / 14) * zoom)}
              submits={!hasActions}
            />{/if}
        </section>{/if}
      {#if polling}<aside><AudienceBoard /><LessonPoll /></aside>{/if}
    </div>
    <FollowStrip padded />
    {#if course.step?.look.panel === 'properties'}<Properties />{/if}
    <div
      class={['text', { bare: isSlide, stepping: following.stepping, asked: host.poll?.state === 'open' }]}
    >
      <Narration {isSlide} />
      {#if hasActions}<QuickActions submits />{/if}
      {#if !polling && !app.access?.in_class}<AudienceBoard />{/if}
    </div>
  </main>
  <!-- A lesson's timeline would let a student seek ahead of the lecturer. -->
  {#if !isSlide && (!follower.active || course.lesson === null)}<footer>
      <Playback commands={demoCommands(app)} />
    </footer>{/if}
</div>

<style>
  .present {
    --w: var(--t-13);
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    height: 100dvh;
    background: var(--surface);
    font-size: var(--t-14);
  }
  .actions {
    display: flex;
    align-items: center;
    gap: var(--s-3);
  }
  main,
  .stage,
  .enlarged {
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
  .figure {
    flex: 1;
    display: flex;
    min-height: 0;
  }
  .stage {
    flex: 1;
    position: relative;
  }
  /* A panel has fixed sizes, so it is magnified as a whole. */
  .enlarged {
    --zoom: 1;
    flex: 1;
    overflow: hidden;
    font-size: var(--t-13);
  }
  aside {
    flex: 0 0 22%;
    padding: var(--s-3) calc(20px * var(--zoom));
    border-left: 1px solid var(--line);
    overflow: hidden auto;
  }
  .text {
    padding: var(--s-1) calc(20px * var(--zoom));
  }
  .bare {
    padding-block: 0;
  }
  .text:has(> :global(.actions)) > :global(.narration) {
    min-height: calc(60px * var(--zoom));
  }
  .following .top :global(nav > *) {
    display: none;
  }
  /* The followed step's sentence takes the place of the caption. */
  main .text.stepping {
    display: none;
  }
  main :global(.follow .sentence) {
    min-height: 2.6em;
    font-size: 1.35em;
  }
  footer {
    padding-bottom: var(--s-1);
    border-top: 1px solid var(--line);
  }
  /* The poll already shows the question. */
  .text.asked :global(:is(.ask, .answers)) {
    display: none;
  }
  /* A student's poll takes height from the stage, so their lesson text goes beside it. */
  @media (min-width: 861px) {
    .columns {
      display: grid;
      grid-template: minmax(0, 1fr) auto / minmax(0, 1fr) 30%;
    }
    .columns > .text {
      grid-area: 1 / 2 / 3;
      padding-block: var(--s-3);
      border-left: 1px solid var(--line);
      overflow-y: auto;
    }
    .columns > .text :global(.lesson) {
      font-size: var(--t-16);
      line-height: 1.4;
    }
  }
  @media (hover: hover) {
    .idle {
      cursor: none;
    }
    .top :global(header :is(nav, .button)) {
      transition: opacity var(--d-calm);
    }
    .idle .top:not(:hover, :has(:global(:focus-visible))) :global(header :is(nav, .button):not(.poll *)) {
      opacity: 0;
    }
  }
  @media (max-width: 860px) {
    .following .top :global(nav) {
      display: none;
    }
    .actions {
      order: 2;
      flex-wrap: wrap;
      gap: var(--s-2);
    }
  }
  /* On phones the stage scrolls by itself, so that the caption never covers it. */
  @media (max-width: 700px) {
    .figure {
      flex-direction: column;
    }
    .stage > :global(.cluster) {
      zoom: 0.85;
    }
    aside {
      flex: 0 1 auto;
      max-height: 45%;
      border: 0;
      border-top: 1px solid var(--line);
    }
    .text {
      padding-inline: 10px;
      border-top: 1px solid var(--line);
    }
  }
</style>

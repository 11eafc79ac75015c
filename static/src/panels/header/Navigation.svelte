<!--
@component
The header of every view: the destinations, the current run, and the switches for Details, sharing, theme and language.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { attempt } from '../../challenges/attempt.svelte';
  import { openClass } from '../../classroom/open';
  import Ownership from '../../classroom/Ownership.svelte';
  import { formatMessage, ui } from '../../i18n';
  import { course } from '../../lessons/course.svelte';
  import { speaker } from '../../lessons/speaker.svelte';
  import { showsRun } from '../../page/address';
  import { useApp } from '../../page/app.svelte';
  import { dialogs } from '../../page/dialogs.svelte';
  import { showPage } from '../../page/pages';
  import { setPresenterMode } from '../../page/present';
  import { closeView, showView } from '../../page/views.svelte';
  import RunMenu from './RunMenu.svelte';
  import { can } from '../../wire/backend';
  import { pageUrl, runUrl } from '../../wire/root';
  import { hasLeaders, nodesOf } from '../../model/state';
  import ViewMenu from './ViewMenu.svelte';

  interface Props {
    current?: 'explore' | 'learn' | 'present' | 'measure' | 'runs';
    /** Replaces the controls for the run. */
    children?: Snippet;
    /** Shown in the free middle of the header. */
    notices?: Snippet | undefined;
    /** The run that the links open, on a page that shows no run. */
    home?: string;
  }

  let { current = 'explore', children, notices, home }: Props = $props();
  /** Five replicas, the first of which leads. */
  const LOGO = [
    [11, 3.5],
    [18.5, 9],
    [15.6, 18],
    [6.4, 18],
    [3.5, 9],
  ];
  const app = useApp();
  const offline = !can('simulation');
  /** A site of recordings has its contents in place of the destinations. */
  const hasContents = offline && can('course');

  const hasBothHalves = $derived(
    (app.kind('node'),
    current === 'explore' &&
      app.look === null &&
      hasLeaders(app.timeline.state) &&
      nodesOf(app.timeline.state, 'compute').length > 0),
  );

  function explore(): void {
    if (current === 'learn' && (showsRun(app.view) || course.lesson !== null)) void course.exit(app);
    else {
      setPresenterMode(app, false);
      if (course.talk && !offline) void speaker.exit(app);
    }
  }

  /** Open the demos, unless a lesson, a challenge or an exported run is what the user wants to show. */
  function present(): void {
    const isGuided =
      (course.lesson !== null && !(course.talk && app.view === 'present')) || attempt.challenge !== null;
    if (offline || (isGuided && showsRun(app.view))) setPresenterMode(app, true);
    else showPage(app, 'demos');
  }
</script>

<header>
  <h1>
    <svg viewBox="0 0 22 22" aria-hidden="true">
      {#each LOGO as [cx, cy], index (index)}<circle {cx} {cy} r="3.2" class:leader={index === 0} />{/each}
    </svg>
    {#if app.layout === 'panels' && !offline}<a href={pageUrl('/')}>Synod</a>{:else}Synod{/if}
  </h1>
  <nav>
    {#if hasContents}
      {#if current === 'learn'}<button class="button quiet" onclick={explore}>
          {formatMessage('site', 'contents')}
        </button>{/if}
    {:else if home !== undefined}
      <a class="button quiet" href={runUrl(home)} aria-current={current === 'explore' && 'page'}>
        {ui('nav-explore')}
      </a>
      <a class="button quiet" href={pageUrl('/learn')}>{ui('nav-learn')}</a>
      <a class="button quiet" href={runUrl(home, '?view=demos')}>{ui('present')}</a>
      <a class="button quiet" href={pageUrl('/measure')}>{ui('nav-measure')}</a>
      <a class="button quiet" href={pageUrl('/runs')} aria-current={current === 'runs' && 'page'}>
        {ui('runs')}
      </a>
    {:else}
      {#if current === 'explore'}<span class="button quiet" aria-current="page">{ui('nav-explore')}</span>
      {:else}<button class="button quiet" onclick={explore}>{ui('nav-explore')}</button>{/if}
      <button
        class="button quiet"
        aria-current={current === 'learn' && 'page'}
        disabled={offline}
        onclick={() => showPage(app, 'learn')}
      >
        {ui('nav-learn')}
      </button>
      {#if !app.isNeutral}<button
          class="button quiet"
          aria-current={current === 'present' && 'page'}
          onclick={present}
        >
          {ui('present')}
        </button>{/if}
      <button
        class="button quiet"
        aria-current={current === 'measure' && 'page'}
        disabled={offline}
        onclick={() => showPage(app, 'measure')}
      >
        {ui('nav-measure')}
      </button>
      <button
        class="button quiet"
        aria-current={current === 'runs' && 'page'}
        disabled={offline}
        onclick={() => showPage(app, 'runs')}
      >
        {ui('runs')}
      </button>
      {#if app.access?.in_class}<button class="button quiet" onclick={() => openClass(app)}>
          {ui('class')}
        </button>{/if}
    {/if}
  </nav>
  <div class="notices">{@render notices?.()}</div>
  {#if children}{@render children()}{:else if !hasContents}
    <div class="run-menu">
      <Ownership acts={app.access?.in_class === true} /><RunMenu />
    </div>
    <button
      class="button quiet"
      aria-expanded={app.layout === 'panels'}
      data-details
      onclick={() => (app.layout === 'panels' ? closeView(app) : showView(app))}
    >
      {ui('nav-details')}
    </button>
    <button
      class="button quiet"
      disabled={offline || app.meta === null}
      onclick={() => dialogs.open('share')}
    >
      {ui('nav-share')}
    </button>
  {/if}
  <ViewMenu hasEmphasis={hasBothHalves && !children && !hasContents} />
</header>

<style>
  header {
    display: flex;
    align-items: center;
    gap: var(--s-1);
    min-height: calc(44px * var(--zoom));
    padding: 0 var(--s-2) 0 var(--s-4);
    border-bottom: 1px solid var(--line);
    background: var(--surface);
    font-size: var(--t-14);
    white-space: nowrap;
  }
  h1 {
    display: flex;
    align-items: center;
    gap: var(--s-2);
    margin-right: var(--s-4);
    font-size: var(--t-16);
    font-weight: 600;
  }
  h1 a {
    text-decoration: none;
  }
  h1 svg {
    width: 1.4em;
    fill: currentColor;
  }
  .leader {
    fill: var(--accent);
  }
  nav {
    display: flex;
    align-items: center;
    gap: var(--s-1);
  }
  .notices {
    flex: 1;
    min-width: 0;
    padding: 2px var(--s-2);
    white-space: normal;
  }
  .run-menu {
    display: flex;
    align-items: center;
  }
  .run-menu :global(.ownership) {
    font-size: var(--t-14);
    line-height: 1.2;
  }
  .run-menu :global(p.ownership) {
    padding: 0;
    color: var(--ink-2);
  }
  .run-menu :global(p.ownership b) {
    font-weight: 550;
  }
  @media (max-width: 1023px) {
    header {
      flex-wrap: wrap;
      gap: 0 var(--s-2);
      padding: 6px 10px 0;
    }
    h1 {
      margin-right: auto;
    }
    nav {
      order: 1;
      flex: 1 0 60%;
      min-height: 40px;
      gap: 0;
    }
    .notices {
      display: none;
    }
    .run-menu {
      order: 2;
      flex: auto;
    }
    .run-menu > :global(:last-child) {
      margin-left: auto;
    }
  }
</style>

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
  import { chooseLayout } from '../../page/layout';
  import { setPresenterMode } from '../../page/present';
  import RunMenu from './RunMenu.svelte';
  import { can } from '../../wire/backend';
  import { pageUrl, runUrl } from '../../wire/root';
  import { hasLeaders, nodesOf } from '../../model/state';
  import ViewMenu from './ViewMenu.svelte';

  interface Props {
    current?: 'explore' | 'learn' | 'present' | 'measure' | 'runs';
    /** Replaces the controls for the run. */
    children?: Snippet;
    /** The run that the links open, on a page that shows no run. */
    home?: string;
  }

  let { current = 'explore', children, home }: Props = $props();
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
    if (
      offline ||
      (course.lesson !== null && !(course.talk && app.view === 'present')) ||
      attempt.challenge !== null
    )
      setPresenterMode(app, true);
    else showPage(app, 'demos');
  }
</script>

<header>
  <h1>
    {#if app.layout === 'panels' && !offline}<a href={pageUrl('/')}>Synod</a>{:else}Synod{/if}
  </h1>
  <nav>
    {#if hasContents}
      {#if current === 'learn'}<button onclick={explore}>{formatMessage('site', 'contents')}</button>{/if}
    {:else if home !== undefined}
      <a href={runUrl(home)}>{ui('nav-explore')}</a>
      <a href={pageUrl('/learn')}>{ui('nav-learn')}</a>
      <a href={runUrl(home, '?view=demos')}>{ui('present')}</a>
      <a href={pageUrl('/measure')}>{ui('nav-measure')}</a>
      <a href={pageUrl('/runs')} aria-current={current === 'runs' && 'page'}>{ui('runs')}</a>
    {:else}
      {#if current === 'explore'}<span aria-current="page">{ui('nav-explore')}</span>
      {:else}<button onclick={explore}>{ui('nav-explore')}</button>{/if}
      <button
        aria-current={current === 'learn' && 'page'}
        disabled={offline}
        onclick={() => showPage(app, 'learn')}
      >
        {ui('nav-learn')}
      </button>
      {#if !app.isNeutral}<button aria-current={current === 'present' && 'page'} onclick={present}>
          {ui('present')}
        </button>{/if}
      <button
        aria-current={current === 'measure' && 'page'}
        disabled={offline}
        onclick={() => showPage(app, 'measure')}
      >
        {ui('nav-measure')}
      </button>
      <button
        aria-current={current === 'runs' && 'page'}
        disabled={offline}
        onclick={() => showPage(app, 'runs')}
      >
        {ui('runs')}
      </button>
      {#if app.access?.in_class}<button onclick={() => openClass(app)}>{ui('class')}</button>{/if}
    {/if}
  </nav>
  {#if children}{@render children()}{:else if !hasContents}
    <div class="run-menu">
      <Ownership acts={app.access?.in_class === true} /><RunMenu />
    </div>
    <button
      class="button"
      aria-expanded={app.layout === 'panels'}
      onclick={() => chooseLayout(app, app.layout === 'panels' ? 'overview' : 'panels')}
    >
      {ui('nav-details')}
    </button>
    <button class="button" disabled={offline || app.meta === null} onclick={() => dialogs.open('share')}>
      {ui('nav-share')}
    </button>
  {/if}
  <ViewMenu hasEmphasis={hasBothHalves && !children && !hasContents} />
</header>

<style>
  header {
    display: flex;
    align-items: center;
    gap: var(--s-3);
    height: calc(48px * var(--zoom));
    padding: 0 calc(20px * var(--zoom));
    border-bottom: 1px solid var(--line);
    white-space: nowrap;
  }
  h1 {
    font-size: var(--t-20);
    letter-spacing: -0.01em;
  }
  h1 a {
    text-decoration: none;
  }
  nav {
    display: flex;
    align-self: stretch;
    margin-right: auto;
  }
  nav > * {
    display: flex;
    align-items: center;
    text-decoration: none;
    padding: 0 var(--s-3);
    border-block: 2px solid transparent;
    color: var(--ink-2);
    font-size: var(--t-16);
  }
  nav > :hover:not(:disabled) {
    color: var(--ink);
  }
  nav button:disabled {
    color: var(--ink-3);
  }
  nav [aria-current='page'] {
    border-bottom-color: var(--ink);
    color: var(--ink);
  }
  .run-menu {
    display: flex;
    align-items: center;
    gap: var(--s-2);
  }
  .run-menu :global(.ownership) {
    font-size: var(--t-14);
    line-height: 1.2;
  }
  .run-menu :global(.panel) {
    left: auto;
    right: 0;
    white-space: normal;
  }
  .button[aria-expanded='true'] {
    border-color: var(--ink);
    background: var(--surface-3);
    box-shadow: inset 0 0 0 1px var(--ink);
  }
  header:has(> [aria-expanded='false']) :global(.run small) {
    display: none;
  }
  @media (max-width: 1279px) {
    header {
      gap: var(--s-2);
    }
    nav > * {
      padding: 0 var(--s-2);
    }
  }
  @media (max-width: 1023px) {
    header {
      flex-wrap: wrap;
      height: auto;
      gap: 0 var(--s-2);
      padding: 6px 10px 0;
    }
    h1 {
      margin-right: auto;
    }
    nav {
      order: 1;
      flex: 1 0 60%;
      height: 40px;
    }
    nav > * {
      padding: 0 7px;
      font-size: var(--t-14);
    }
    .run-menu {
      order: 2;
      flex: auto;
    }
    .run-menu > :global(:last-child) {
      margin-left: auto;
    }
    .run-menu :global(.panel) {
      width: calc(100vw - 20px);
    }
    .button {
      padding: 0 8px;
    }
  }
</style>

<!--
@component
The header of every view: the destinations, the current run, and the switches for Details, sharing, theme and language.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { attempt } from '../challenges/attempt.svelte';
  import { openClass } from '../class/open';
  import Ownership from '../class/Ownership.svelte';
  import { ui } from '../i18n';
  import { course } from '../talks/player/course.svelte';
  import { showsRun } from '../page/address';
  import { useApp } from '../page/app.svelte';
  import { dialogs } from '../page/dialogs.svelte';
  import { ownCluster } from '../page/own_cluster.svelte';
  import { leaveIfNavigated, runPath, showPage } from '../page/pages';
  import { presentFullScreen, setPresenterMode } from '../page/present';
  import { closeView, showView } from '../page/views.svelte';
  import RunMenu from './RunMenu.svelte';
  import { can } from '../wire/backend';
  import { pageUrl } from '../wire/root';
  import { hasLeaders, nodesOf } from '../model/state';
  import ViewMenu from './ViewMenu.svelte';

  interface Props {
    current?: 'explore' | 'learn' | 'present' | 'measure' | 'runs';
    /** Replaces the controls for the run. */
    children?: Snippet;
    /** Shown in the free middle of the header. */
    notices?: Snippet | undefined;
    /** Called with the width of that free middle. */
    onroom?: (width: number) => void;
    /** On a page outside the dashboard, the run from which the user came. Its links load their pages. */
    home?: string;
  }

  let { current = 'explore', children, notices, onroom, home }: Props = $props();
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

  const hasBothHalves = $derived(
    (app.kind('node'),
    current === 'explore' &&
      app.look === null &&
      hasLeaders(app.timeline.state) &&
      nodesOf(app.timeline.state, 'compute').length > 0),
  );

  const isAway = $derived(current === 'explore' && home === undefined && !offline && ownCluster.isAway(app));
  function isOffered(destination: string): boolean {
    if (destination === 'present') return app.offers.slides;
    if (destination === 'explore') return can('explore');
    return can(destination === 'learn' ? 'course' : 'simulation');
  }
  const destinations = $derived(
    [
      { id: 'explore', label: ui('nav-explore'), href: ownCluster.url, open: explore },
      { id: 'learn', label: ui('nav-learn'), href: pageUrl('/learn'), open: () => showPage(app, 'learn') },
      {
        id: 'present',
        label: ui('present'),
        href: runPath(home ?? app.meta?.run, '?view=demos'),
        open: present,
      },
      {
        id: 'measure',
        label: ui('nav-measure'),
        href: pageUrl('/measure'),
        open: () => showPage(app, 'measure'),
      },
      { id: 'runs', label: ui('runs'), href: pageUrl('/runs'), open: () => showPage(app, 'runs') },
    ].filter(({ id }) => isOffered(id)),
  );

  /** Return a link's click handler. It changes the view without a page load, unless the click is meant for another tab. */
  function inPlace(open: () => void): (event: MouseEvent) => void {
    return (event) => {
      if (home !== undefined || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
      event.preventDefault();
      open();
    };
  }

  function explore(): void {
    const isShown = app.meta?.run === ownCluster.run && course.lesson === null;
    if (isShown || offline) {
      setPresenterMode(app, false);
      if (current === 'explore') closeView(app);
      return;
    }
    if (course.talk) course.pauseBranch(app);
    if (app.view === 'present') setPresenterMode(app, false);
    void course.exit(app);
    leaveIfNavigated(app);
  }

  /** Open the demos, unless a lesson, a challenge or an exported run is what the user wants to show. */
  function present(): void {
    const isGuided =
      (course.lesson !== null && !(course.talk && app.view === 'present')) || attempt.challenge !== null;
    if (!can('course') || (isGuided && showsRun(app.view))) presentFullScreen(app);
    else showPage(app, 'demos');
  }
</script>

<header>
  <h1>
    <svg viewBox="0 0 22 22" aria-hidden="true">
      {#each LOGO as [cx, cy], index (index)}<circle
          {cx}
          {cy}
          r="3.2"
          class={{ leader: index === 0 }}
        />{/each}
    </svg>
    {#if offline}Synod{:else}<a href={ownCluster.url} onclick={inPlace(explore)}>Synod</a>{/if}
  </h1>
  <nav>
    {#each destinations as { id, label, href, open } (id)}
      <a
        class="button quiet"
        {href}
        aria-current={id === current && !isAway && 'page'}
        onclick={inPlace(open)}
      >
        {label}
      </a>
    {/each}
    {#if app.access?.in_class && app.access.role !== 'watch' && home === undefined}<button
        class="button quiet"
        onclick={() => openClass(app)}
      >
        {ui('class')}
      </button>{/if}
  </nav>
  <div class="notices" bind:clientWidth={null, (width) => onroom?.(width ?? 0)}>{@render notices?.()}</div>
  {#if children}{@render children()}{:else}
    <div class="run-menu">
      {#if isAway}<a class="button small" href={ownCluster.url} onclick={inPlace(explore)}>
          {ui('nav-back')}
        </a>{/if}
      {#if !isAway || app.access?.in_class}<Ownership acts={app.access?.in_class === true} />{/if}<RunMenu
        {isAway}
      />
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
  <ViewMenu hasEmphasis={hasBothHalves && !children} hasHelp={home === undefined} />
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
  .run-menu a + :global(p.ownership) {
    margin-left: var(--s-2);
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

<!--
@component
The planted bugs, each of which opens its counterexample as a lesson. The list is fetched when it scrolls into view, and shows a few
well-known bugs until the reader asks for all.
-->
<script lang="ts">
  import type { SwitchRow } from '../contract/rest.gen';
  import { formatMessage, ui } from '../i18n';
  import { useApp } from '../page/app.svelte';
  import Card from './Card.svelte';
  import { bugCard, fetchBugs } from './cards';
  import Section from './Section.svelte';

  const FEATURED = [
    'forgets-promise-on-restart',
    'ignores-accepted-values',
    'raft-commits-older-terms',
    'raft-votes-without-comparing-logs',
  ];
  const app = useApp();
  let bugs = $state.raw<readonly SwitchRow[]>([]);
  let problem = $state('');
  let showsAll = $state(false);
  const featured = $derived(bugs.filter(({ id }) => FEATURED.includes(id)));
  const others = $derived(bugs.filter(({ id }) => !FEATURED.includes(id)));

  function loadInView(element: Element): () => void {
    const observer = new IntersectionObserver((entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
      observer.disconnect();
      fetchBugs().then(
        (fetched) => (bugs = fetched),
        (error: Error) => (problem = error.message),
      );
    });
    observer.observe(element);
    return () => observer.disconnect();
  }
</script>

<div {@attach loadInView}>
  <Section id="bugs" title={ui('bugs')} note={formatMessage('learn', 'bugs-about')}>
    {#each showsAll ? [...featured, ...others] : featured as bug (bug.id)}
      <Card {...bugCard(app, bug)} />
    {/each}
  </Section>
  {#if others.length > 0}
    <button class="button" aria-expanded={showsAll} onclick={() => (showsAll = !showsAll)}>
      {formatMessage('learn', showsAll ? 'bugs-fewer' : 'bugs-all', { count: bugs.length })}
    </button>
  {/if}
  {#if problem !== ''}<p class="problem" role="alert">{problem}</p>{/if}
</div>

<style>
  /* The page can scroll to the section before its cards have loaded. */
  div {
    min-height: 18em;
  }
  button {
    margin-top: var(--s-3);
  }
</style>

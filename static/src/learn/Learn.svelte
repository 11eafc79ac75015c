<!--
@component
The page at /learn: the lessons by track, practice questions, challenges and planted bugs.
-->
<script lang="ts">
  import { onMount, tick, type Snippet } from 'svelte';
  import { formatMessage, ui } from '../i18n';
  import { course } from '../talks/player/course.svelte';
  import { useApp } from '../page/app.svelte';
  import { dialogs } from '../page/dialogs.svelte';
  import { showPage } from '../page/pages';
  import Frame from '../header/Frame.svelte';
  import { can } from '../wire/backend';
  import { pageUrl } from '../wire/root';
  import Card from './Card.svelte';
  import Challenges from './Challenges.svelte';
  import Counterexamples from './Counterexamples.svelte';
  import Lessons from './Lessons.svelte';
  import Licenses from './Licenses.svelte';
  import { KINDS, queryOf, scoreOf } from './practice';
  import { search } from './search_state.svelte';
  import Section from './Section.svelte';

  /** `children` are the page's notices. */
  let { children }: { children?: Snippet } = $props();
  const app = useApp();
  let problem = $state('');

  onMount(() => {
    scrollTo(0, 0);
    course.load().catch((error: Error) => (problem = error.message));
  });

  const scrollToSection = (id: string): void => document.getElementById(id)?.scrollIntoView();
</script>

<Frame current="learn" label={formatMessage('site', 'title')} notices={children}>
  <Lessons>
    {#if can('simulation')}
      <button class="button" disabled={search.isActive} onclick={() => scrollToSection('practice')}>
        {formatMessage('learn', 'practice')}
      </button>
      <button class="button" disabled={search.isActive} onclick={() => scrollToSection('challenges')}>
        {ui('challenges')}
      </button>
      <button class="button" disabled={search.isActive} onclick={() => scrollToSection('bugs')}>
        {ui('bugs')}
      </button>
    {/if}
  </Lessons>
  {#each [problem, ...course.problems].filter(Boolean) as message (message)}
    <p class="problem" role="alert">{message}</p>
  {/each}
  <!-- The lessons would otherwise push this down, from under the pointer. -->
  {#if can('simulation') && !search.isActive && (course.lessons.length > 0 || problem !== '')}
    <Section
      id="practice"
      title={formatMessage('learn', 'practice')}
      note={formatMessage('learn', 'practice-about')}
    >
      {#each KINDS as kind (kind)}
        {const score = $derived(scoreOf(kind))}
        <Card
          title={formatMessage('learn', `kind-${kind}`)}
          about={formatMessage('learn', `kind-${kind}-about`)}
          note={score.asked > 0 ? formatMessage('learn', 'score', score) : ''}
          href={pageUrl('/practice', queryOf(kind))}
          onopen={() => showPage(app, 'practice', queryOf(kind))}
        />
      {/each}
      <Card
        title={formatMessage('learn', 'own')}
        about={formatMessage('learn', 'own-about')}
        onopen={() => dialogs.open('state')}
      />
    </Section>
    <Challenges onloaded={() => tick().then(() => scrollToSection(location.hash.slice(1)))} />
    <Counterexamples />
  {/if}
  <Licenses />
</Frame>

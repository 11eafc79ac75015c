<!--
@component
The search field and its results, or else the common questions on request. Nothing is fetched until one of them is used.
-->
<script lang="ts">
  import type { ChallengeModel, LearnIndex, SwitchRow } from '../contract/rest.gen';
  import { formatMessage, ui } from '../i18n';
  import { useApp } from '../page/app.svelte';
  import { course } from '../talks/player/course.svelte';
  import { can } from '../wire/backend';
  import { errorText } from '../wire/request_error';
  import { getJson } from '../wire/rest';
  import Card from './Card.svelte';
  import { fetchBugs, fetchChallenges } from './cards';
  import { bestMatches } from './search';
  import { bugItem, challengeItem, lessonItem, questionItem } from './search_items';
  import { search } from './search_state.svelte';
  import Section from './Section.svelte';

  const app = useApp();
  let index = $state.raw<LearnIndex>({ questions: [], terms: [] });
  let challenges = $state.raw<readonly ChallengeModel[]>([]);
  let bugs = $state.raw<readonly SwitchRow[]>([]);
  let isLoading = $state(false);
  let problem = $state('');
  let isRequested = false;

  const titles = $derived({
    questions: formatMessage('learn', 'questions'),
    lessons: formatMessage('learn', 'lessons'),
    challenges: ui('challenges'),
    bugs: ui('bugs'),
  });
  const questions = $derived(index.questions.map((question) => questionItem(app, question)));
  const found = $derived.by(() => {
    if (!search.isActive) return search.showsQuestions ? questions : [];
    return bestMatches(search.query, [
      ...questions,
      ...course.lessons.map((lesson) => lessonItem(app, lesson, index.terms, search.query)),
      ...challenges.map((challenge) => challengeItem(app, challenge)),
      ...bugs.map((bug) => bugItem(app, bug)),
    ]);
  });

  /** Each list appears as it arrives, because a site has challenges and bugs only once its simulator has started. */
  async function load(): Promise<void> {
    if (isRequested) return;
    [isRequested, isLoading, problem] = [true, true, ''];
    try {
      index = await getJson<LearnIndex>('/learn-index');
      if (can('simulation')) [challenges, bugs] = await Promise.all([fetchChallenges(), fetchBugs()]);
    } catch (error) {
      [isRequested, problem] = [false, errorText(error)];
    }
    isLoading = false;
  }

  $effect(() => {
    if (search.query !== '' || search.showsQuestions) void load();
  });

  function toggleQuestions(): void {
    search.showsQuestions = search.isActive || !search.showsQuestions;
    search.query = '';
  }
</script>

<div role="search">
  <input
    type="search"
    maxlength="200"
    aria-label={formatMessage('learn', 'search')}
    placeholder={formatMessage('learn', 'search')}
    bind:value={search.query}
  />
  <button
    class="button opens"
    aria-expanded={search.showsQuestions && !search.isActive}
    onclick={toggleQuestions}
  >
    {titles.questions}
  </button>
  <p role="status">
    {#if search.isActive && isLoading}
      {formatMessage('learn', 'searching')}
    {:else if search.isActive && problem === ''}
      {formatMessage('learn', 'found', { count: found.length, query: search.query.trim() })}
    {/if}
  </p>
</div>
{#if problem !== ''}<p class="problem" role="alert">{problem}</p>{/if}
{#each Object.entries(titles) as [name, title] (name)}
  {const items = $derived(found.filter(({ section }) => section === name))}
  {#if items.length > 0}
    <Section id="found-{name}" {title}>
      {#each items as { card, text } (card.href ?? text)}<Card {...card} />{/each}
    </Section>
  {/if}
{/each}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s-2);
  }
  input {
    flex: 1 1 18em;
    max-width: 32em;
  }
  [role='status'] {
    color: var(--ink-2);
    overflow-wrap: anywhere;
  }
</style>

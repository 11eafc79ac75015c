<!--
@component
Where to continue, the search, and the lessons by track with the reader's progress.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { formatMessage, ui } from '../i18n';
  import { course, localize } from '../talks/player/course.svelte';
  import { useApp } from '../page/app.svelte';
  import { manualUrl } from '../wire/manual';
  import { resumePosition } from './bookmark';
  import Card from './Card.svelte';
  import { cardOf, hrefOf, openLesson } from './cards';
  import { onPlainClick } from './links';
  import Search from './Search.svelte';
  import { search } from './search_state.svelte';
  import Section from './Section.svelte';
  import { tracksOf } from './tracks';

  /** `children` precede the link to continue. */
  let { children }: { children?: Snippet } = $props();
  const app = useApp();
  const manual = manualUrl();
  const { lessons, completed } = $derived(course);
  const done = $derived(lessons.filter(({ id }) => completed.includes(id)).length);
  const resume = $derived(resumePosition(lessons, completed));
</script>

<div class="page-head">
  <h2>{formatMessage('site', 'title')}</h2>
  {#if manual}<a class="button quiet" href={manual} target="_blank">{ui('manual')}</a>{/if}
  {@render children?.()}
  {#if resume !== undefined}
    {const { lesson, stepIndex } = $derived(resume)}
    <a
      class="button primary"
      href={hrefOf(lesson.id, stepIndex)}
      onclick={onPlainClick(() => openLesson(app, lesson.id, stepIndex))}
    >
      {formatMessage('learn', lesson === lessons[0] && stepIndex === 0 ? 'start' : 'continue', {
        title: localize(lesson.title),
      })}
    </a>
  {/if}
  <p>
    {ui('lessons-about')}
    {#if lessons.length > 0}
      {formatMessage('learn', app.isStudent ? 'progress-in-class' : 'progress', {
        done,
        total: lessons.length,
      })}
    {/if}
  </p>
</div>
<Search />
{#each search.isActive ? [] : tracksOf(lessons, completed) as track (track.name)}
  <Section
    id={track.name}
    title={formatMessage('learn', `track-${track.name}`)}
    note={track.lessons.length === 1
      ? ''
      : formatMessage('learn', 'track-progress', {
          done: track.done,
          total: track.lessons.length,
          minutes: track.minutes,
        })}
  >
    {#each track.lessons as { lesson, number } (lesson.id)}
      <Card
        {...cardOf(app, lesson)}
        title="{number}. {localize(lesson.title)}"
        note={formatMessage('learn', 'minutes', { minutes: lesson.minutes ?? 0 })}
        done={completed.includes(lesson.id)}
      />
    {/each}
  </Section>
{/each}

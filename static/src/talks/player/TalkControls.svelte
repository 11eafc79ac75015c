<!--
@component
The open talk's controls: the list of its steps, its tools, and Back and Next.
-->
<script lang="ts">
  import { editor } from '../editor.svelte';
  import { playlist } from '../playlist.svelte';
  import { prepareSlides } from '../printing';
  import { slideText, stepName } from '../slide';
  import { runOfDemo } from '../talk';
  import { ui } from '../../i18n';
  import { sideBySideLink } from '../../page/address';
  import { shorten } from '../../model/program_log';
  import { useApp } from '../../page/app.svelte';
  import { dialogs } from '../../page/dialogs.svelte';
  import { canFillScreen } from '../../page/full_screen';
  import { presentFullScreen } from '../../page/present';
  import StepBar from '../../widgets/StepBar.svelte';
  import { can } from '../../wire/backend';
  import { findRecording } from '../../wire/catalog';
  import { hasEnclosedRun } from '../../wire/offline';
  import { routePath } from '../../wire/root';
  import { twinOf } from '../../wire/worker.svelte';
  import { course } from './course.svelte';
  import { speaker } from './speaker.svelte';

  const NAME_MAX = 80;
  const app = useApp();
  const { lesson, talk, at } = $derived(course);
  const phase = $derived(course.phase(app));
  const isAway = $derived(course.isAway(app) && !course.isLive(app));
  const hasEnded = $derived(phase === 'step' && at + 1 === talk?.steps.length);
  const upNext = $derived(hasEnded ? playlist.after(lesson?.id) : undefined);
  const isDashboard = $derived(can('simulation') && !routePath().startsWith('/embed'));
  const hasNotes = $derived(isDashboard ? app.driver : talk?.steps.some(({ notes }) => notes !== ''));
  const isOwn = $derived(app.driver && runOfDemo(lesson?.id) !== undefined);
  const firstPart = $derived(
    hasEnded && playlist.find(course.previous?.id)?.then === lesson?.id ? course.previous : undefined,
  );

  let isFullScreen = $state(Boolean(document.fullscreenElement));

  /** The list would keep the clicker's keys. */
  function jump(list: HTMLSelectElement): void {
    list.blur();
    void course.goToStep(app, Number(list.value));
  }

  /** On the site, only the simulator's runs can be compared. Without them there is no link. */
  function comparisonLink(...runs: string[]): Promise<string> {
    return Promise.all(runs.map(async (run) => (findRecording(run) ? twinOf(run) : run))).then(
      ([one, other]) => sideBySideLink(one!, other!, '?view=overview'),
      () => '',
    );
  }
</script>

<svelte:document onfullscreenchange={() => (isFullScreen = Boolean(document.fullscreenElement))} />

{#if lesson && talk}
  {#if phase !== 'branch'}
    <span class="counter button quiet opens">
      {ui('lesson-step', { step: at + 1, steps: talk.steps.length })}
      <select
        aria-label={slideText('go-to')}
        value={at}
        onchange={({ currentTarget }) => jump(currentTarget)}
      >
        {#each talk.steps.keys() as index (index)}<option value={index}>
            {shorten(stepName(talk, index), NAME_MAX)}
          </option>{/each}
      </select>
    </span>
  {/if}
  {#if upNext}<b>{ui('demo-up-next', { title: upNext.title })}</b>{/if}
  <div class="tools">
    {#if firstPart && can('simulation')}{#await comparisonLink(firstPart.run, lesson.run) then href}{#if href}<a
            {href}
            target="_blank"
          >
            {ui('demo-compare-parts')}
          </a>{/if}{/await}{/if}
    <button
      class="wide"
      title="A"
      aria-pressed={course.pace !== 'off'}
      onclick={() => course.toggleAutoplay()}
    >
      {ui('demo-auto')}
    </button>
    {#if canFillScreen() && !isFullScreen && app.view === 'present'}<button
        class="wide"
        title="F"
        onclick={() => presentFullScreen(app)}
      >
        {ui('full-screen')}
      </button>{/if}
    {#if hasNotes}<button class="wide" onclick={() => speaker.openNotes(app)}>
        {ui('demo-notes')}
      </button>{/if}
    {#if isDashboard && app.canCreate && phase !== 'branch'}<button
        class={{ wide: !isOwn }}
        disabled={editor.busy}
        onclick={() => editor.edit(app, lesson.id, at, !isOwn)}
      >
        {ui(isOwn ? 'demo-edit' : 'talk-copy')}
      </button>{/if}
    {#if isDashboard && app.view === 'present' && app.onLessonRecording}<button
        class="wide"
        onclick={() => dialogs.open('share')}
      >
        {ui('nav-share')}
      </button>{/if}
    {#if hasEnclosedRun()}<button class="wide" onclick={() => prepareSlides().then(print)}>
        {ui('demo-print')}
      </button>{/if}
    {#if isDashboard || !can('explore')}<button onclick={() => speaker.exit(app)}>
        {ui('demo-leave')}
      </button>{/if}
  </div>
  <StepBar
    steps={course}
    hasBack={!isAway}
    nextText={isAway ? ui('lesson-return', { step: at + 1 }) : ui('lesson-next')}
  />
{/if}

<style>
  select {
    position: absolute;
    inset: 0;
    width: 100%;
    background: var(--surface);
    opacity: 0;
    cursor: pointer;
  }
  .counter:focus-within {
    outline: 2px solid var(--ink);
  }
  .tools {
    display: flex;
    flex-wrap: wrap;
  }
  .tools > * {
    display: flex;
    align-items: center;
    min-height: max(var(--hit), 2.1em);
    padding: 0 0.7em;
    border-radius: var(--r-2);
    color: var(--ink-2);
  }
  .tools > :hover {
    background: var(--surface-3);
    color: var(--ink);
  }
  .tools > [aria-pressed='true'] {
    background: var(--ink);
    color: var(--surface);
  }
  @media (max-width: 700px) {
    .tools > .wide {
      display: none;
    }
  }
</style>

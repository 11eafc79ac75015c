<!--
@component
The open demo's caption and controls. Away from the step, on a detour or at another moment, `status` replaces the caption.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import CaptionBand from '../demos/CaptionBand.svelte';
  import { editor } from '../demos/editor.svelte';
  import { playlist } from '../demos/playlist.svelte';
  import { prepareSlides } from '../demos/printing';
  import { changeText, runOfDemo, textOf } from '../demos/talk';
  import { ui } from '../i18n';
  import { sideBySideLink } from '../page/address';
  import { useApp } from '../page/app.svelte';
  import { dialogs } from '../page/dialogs.svelte';
  import StepBar from '../widgets/StepBar.svelte';
  import { can } from '../wire/backend';
  import { findRecording } from '../wire/catalog';
  import { hasEnclosedRun } from '../wire/offline';
  import { routePath } from '../wire/root';
  import { twinOf } from '../wire/worker.svelte';
  import { course } from './course.svelte';
  import { speaker } from './speaker.svelte';

  interface Props {
    /** Use large type for a projector. */
    big?: boolean;
    /** A student who follows the lecturer has none. */
    controls?: boolean;
    status?: Snippet;
  }

  let { big = false, controls = true, status }: Props = $props();
  const app = useApp();
  const { lesson, talk, at } = $derived(course);
  const phase = $derived(course.phase(app));
  const isAway = $derived(phase === 'branch' || phase === 'elsewhere');
  const hasEnded = $derived(phase === 'step' && at + 1 === talk?.steps.length);
  const upNext = $derived(hasEnded ? playlist.after(lesson?.id) : undefined);
  const isDashboard = $derived(can('simulation') && !routePath().startsWith('/embed'));
  const hasNotes = $derived(isDashboard ? app.driver : talk?.steps.some(({ notes }) => notes !== ''));
  const isOwn = $derived(app.driver && runOfDemo(lesson?.id) !== undefined);
  const warning = $derived(
    talk && !isAway && (changeText(talk.steps[at]!) || (talk.outdated && ui('demo-outdated'))),
  );
  const firstPart = $derived(
    hasEnded && playlist.find(course.previous?.id)?.then === lesson?.id ? course.previous : undefined,
  );

  /** On the site, only the simulator's runs can be compared. Without them there is no link. */
  function comparisonLink(...runs: string[]): Promise<string> {
    return Promise.all(runs.map(async (run) => (findRecording(run) ? twinOf(run) : run))).then(
      ([one, other]) => sideBySideLink(one!, other!, '?view=overview'),
      () => '',
    );
  }
</script>

{#if lesson && talk}
  <CaptionBand
    title={textOf(talk.title)}
    position={phase === 'branch'
      ? ui('demo-detour', { step: at + 1 })
      : ui('lesson-step', { step: at + 1, steps: talk.steps.length })}
    caption={isAway ? ui('lesson-other-moment') : textOf(talk.steps[at]!.caption)}
    source={textOf(talk.source)}
    instead={isAway ? status : undefined}
    {big}
  >
    {#if controls}
      {#if upNext}<b>{ui('demo-up-next', { title: upNext.title })}</b>{/if}
      <div class="tools">
        {#if firstPart}{#await comparisonLink(firstPart.run, lesson.run) then href}{#if href}<a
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
        {#if hasNotes}<button class="wide" onclick={() => speaker.openNotes(app)}>
            {ui('demo-notes')}
          </button>{/if}
        {#if isDashboard && app.canCreate && phase !== 'branch'}<button
            class:wide={!isOwn}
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
        {#if isDashboard}<button onclick={() => speaker.exit(app)}>{ui('demo-leave')}</button>{/if}
      </div>
      <StepBar
        steps={course}
        hasBack={!isAway}
        nextText={isAway ? ui('lesson-return', { step: at + 1 }) : ui('lesson-next')}
      />
    {/if}
    {#if warning}<p class="warning" role="note">{warning}</p>{/if}
  </CaptionBand>
{/if}

<style>
  .warning {
    color: var(--bad);
    flex-basis: 100%;
  }
  .tools {
    display: flex;
    flex-wrap: wrap;
    transition: opacity var(--d-calm);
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
  @media (hover: hover) {
    :global(.idle) .tools:not(:hover, :focus-within) {
      opacity: 0;
    }
  }
  @media (max-width: 700px) {
    .tools > .wide {
      display: none;
    }
  }
</style>

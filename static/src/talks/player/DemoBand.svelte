<!--
@component
The open talk's caption and controls beside the whole stage. Away from the step, or on the way to it, `status` replaces the caption.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import CaptionBand from '../CaptionBand.svelte';
  import { textOf } from '../talk';
  import { ui } from '../../i18n';
  import { useApp } from '../../page/app.svelte';
  import { course } from './course.svelte';
  import TalkControls from './TalkControls.svelte';

  interface Props {
    /** Use large type for a projector. */
    big?: boolean;
    /** A student who follows the lecturer has none. */
    controls?: boolean;
    status?: Snippet;
  }

  let { big = false, controls = true, status }: Props = $props();
  const app = useApp();
  const { talk, at } = $derived(course);
  const phase = $derived(course.phase(app));
  const isAway = $derived(course.isAway(app));
</script>

{#if talk}
  <CaptionBand
    title={textOf(talk.steps[at]!.heading ?? '') || textOf(talk.title)}
    position={phase === 'branch'
      ? ui('demo-detour', { step: at + 1 })
      : controls
        ? ''
        : ui('lesson-step', { step: at + 1, steps: talk.steps.length })}
    caption={isAway ? ui('lesson-other-moment') : talk.steps[at]!}
    source={textOf(talk.source)}
    instead={phase === 'step' ? undefined : status}
    {big}
  >
    {#if controls}<TalkControls />{/if}
  </CaptionBand>
{/if}

<!--
@component
Draws each step of an offline page's demo as a slide for printing. It runs in a hidden frame (`demos/printing.ts`).
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { Talk } from '../contract/rest.gen';
  import CaptionBand from '../demos/CaptionBand.svelte';
  import { deliverSlides } from '../demos/printing';
  import { changeText, fetchTalk, textOf } from '../demos/talk';
  import { ui } from '../i18n';
  import { startAnimationLoop } from '../page/animation_loop.svelte';
  import { type AppState, provideApp } from '../page/app.svelte';
  import Cluster from '../panels/cluster/Cluster.svelte';
  import { nextFrame } from '../widgets/export/image';
  import { copyOf } from '../widgets/export/snapshot';

  let { app }: { app: AppState } = $props();
  // svelte-ignore state_referenced_locally
  provideApp(app);
  let talk = $state.raw<Talk>();
  let number = $state(0);
  let slide: HTMLElement;

  onMount(() => {
    [app.embedded, app.theme, document.documentElement.dataset.theme] = [true, 'light', 'light'];
    void draw().then(deliverSlides);
    return startAnimationLoop(app);
  });

  async function draw(): Promise<Element[]> {
    await app.navigate({ history: 'keep' });
    talk = (await fetchTalk(app.meta!.run)).talk!;
    const slides = [];
    for (const step of talk.steps) {
      [app.draftStep, number] = [step, number + 1];
      await app.seek(() => app.timeline.seekUs(step.at_us));
      do await nextFrame();
      while (document.documentElement.dataset.pageState !== 'settled');
      slides.push(copyOf(slide));
    }
    return slides;
  }
</script>

<div class="slide" bind:this={slide}>
  {#if talk && app.draftStep}
    <section data-stage><Cluster /></section>
    <CaptionBand
      title={textOf(talk.title)}
      position="{ui('lesson-step', { step: number, steps: talk.steps.length })} · {(
        app.draftStep.at_us / 1e6
      ).toFixed(1)} s"
      caption={textOf(app.draftStep.caption)}
      source={textOf(talk.source)}
      big
    >
      {changeText(app.draftStep) || (talk.outdated ? ui('demo-outdated') : '')}
    </CaptionBand>
  {/if}
</div>

<style>
  .slide,
  section {
    position: relative;
    display: flex;
    flex-direction: column;
  }
  .slide {
    height: 100vh;
    padding: var(--s-4);
    background: var(--surface);
    font-size: var(--t-14);
  }
  section {
    flex: 1;
    min-height: 0;
  }
</style>

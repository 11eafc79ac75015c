<!--
@component
The timeline of the demo editor: a numbered pin for each step, which can be selected or dragged, and a bar for the time that it plays.
-->
<script lang="ts">
  import { spread } from '../../demos/draft';
  import type { DraftTalk } from '../../demos/draft_talk.svelte';
  import { AHEAD_US, lastMomentUs } from '../../demos/editor.svelte';
  import { changeText, startOf, textOf } from '../../demos/talk';
  import { ui } from '../../i18n';
  import { useApp } from '../../page/app.svelte';
  import TimeBar from '../playback/TimeBar.svelte';

  const PIN_GAP = 32;
  const DRAG_MIN = 5;

  let { draft, onselect }: { draft: DraftTalk; onselect: (index: number) => void } = $props();
  const app = useApp();
  let width = $state(0);
  let pressedX: number | undefined;
  let draggedUs = $state<number>();
  const { steps } = $derived(draft.talk);
  const fromUs = $derived(draft.startUs);
  const toUs = $derived(
    (void app.beat, Math.max(fromUs + 1, Math.min(lastMomentUs(app), steps.at(-1)!.at_us + AHEAD_US))),
  );
  const xOf = (us: number): number => ((us - fromUs) / (toUs - fromUs)) * width;
  const resting = $derived(
    spread(
      steps.map(({ at_us }) => xOf(at_us)),
      width,
      PIN_GAP,
    ),
  );
  const pins = $derived(draggedUs === undefined ? resting : resting.with(draft.at, xOf(draggedUs)));

  const isMarking = ({ shiftKey, ctrlKey, metaKey }: MouseEvent): boolean => shiftKey || ctrlKey || metaKey;

  function click(event: MouseEvent, index: number): void {
    if (isMarking(event)) draft.mark(index, event.shiftKey);
    else if (event.detail === 0) onselect(index);
  }

  function press(event: PointerEvent & { currentTarget: HTMLElement }, index: number): void {
    if (event.button !== 0 || isMarking(event)) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    pressedX = event.clientX;
    onselect(index);
  }

  function drag({ clientX }: PointerEvent): void {
    if (pressedX === undefined || (draggedUs === undefined && Math.abs(clientX - pressedX) < DRAG_MIN))
      return;
    const us = Math.max(
      fromUs,
      Math.min(toUs, Math.round(draft.step.at_us + ((clientX - pressedX) / width) * (toUs - fromUs))),
    );
    draggedUs = us;
    void app.seek(() => app.timeline.seekUs(us));
  }

  function drop(): void {
    if (draggedUs !== undefined) draft.changeStep({ at_us: draggedUs });
    pressedX = draggedUs = undefined;
  }
</script>

<div class="scroll">
  <div class="track" style:min-width="{steps.length * PIN_GAP}px" bind:clientWidth={width}>
    <svg aria-hidden="true">
      {#each steps as { at_us }, index (index)}
        <g class:selected={index === draft.at}>
          <path d="M{pins[index]} 26L{xOf(at_us)} 36" />
          <path class="played" d="M{xOf(startOf(draft.talk, index)) - 1} 37H{xOf(at_us) + 1}" />
        </g>
      {/each}
    </svg>
    {#each steps as step, index (index)}
      <button
        style:left="{pins[index]}px"
        class:changed={step.changed?.length}
        title={changeText(step) || textOf(step.caption)}
        aria-label={ui('lesson-step', { step: index + 1, steps: steps.length })}
        aria-current={index === draft.at ? 'step' : undefined}
        aria-pressed={index === draft.at || draft.marked.includes(index)}
        onpointerdown={(event) => press(event, index)}
        onpointermove={drag}
        onlostpointercapture={drop}
        onclick={(event) => click(event, index)}
      >
        {index + 1}
      </button>
    {/each}
    <TimeBar faults={false} range={{ fromUs, toUs }} />
  </div>
</div>

<style>
  .scroll {
    flex: 1 1 20em;
    min-width: 0;
    overflow: auto hidden;
  }
  .track {
    position: relative;
  }
  svg {
    display: block;
    width: 100%;
    height: 40px;
    stroke: var(--ink-3);
  }
  .played {
    stroke-width: 4;
  }
  .selected {
    stroke: var(--accent-ink);
  }
  button {
    position: absolute;
    top: 0;
    width: 28px;
    height: 28px;
    translate: -50%;
    border: 1px solid var(--line-strong);
    border-radius: 50%;
    background: var(--surface-2);
    font-size: 13px;
    font-weight: 600;
    outline-offset: -2px;
    cursor: grab;
    touch-action: none;
  }
  button[aria-pressed='true'] {
    border-color: var(--accent-ink);
    background: var(--accent);
    color: var(--on-accent);
  }
  button.changed {
    border: 2px dashed var(--bad);
  }
</style>

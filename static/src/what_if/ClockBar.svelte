<!--
@component
The timeline of a comparison, whose one clock drives two runs. It is laid out like `Playback.svelte`.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { seconds } from '../geometry/time_text';
  import { ui } from '../i18n';

  interface Props {
    us: number;
    fromUs: number;
    toUs: number;
    playing: boolean;
    onplay: () => void;
    onseek: (us: number) => void;
    /** Drawn behind the slider, across its full width. */
    children?: Snippet;
    /** Rendered after the play button. */
    more?: Snippet;
  }

  let { us, fromUs, toUs, playing, onplay, onseek, children, more }: Props = $props();
  let slider = $state<HTMLInputElement>();

  // The browser clamps the slider's value, so set it again when the range changes.
  $effect(() => {
    void [fromUs, toUs];
    if (slider !== undefined) slider.value = String(us);
  });
</script>

<div class="bar">
  <button class="button" onclick={onplay}>{ui(playing ? 'pause' : 'play')}</button>
  {@render more?.()}
  <div class="track">
    {@render children?.()}
    <input
      type="range"
      min={fromUs}
      max={Math.max(1, toUs)}
      step="100000"
      bind:this={slider}
      aria-label={ui('time')}
      aria-valuetext="{seconds(us)} s"
      oninput={(event) => onseek(event.currentTarget.valueAsNumber)}
    />
  </div>
  <b><span class="clock">{seconds(us, 2)}</span> s</b>
</div>

<style>
  .bar {
    display: flex;
    align-items: center;
    gap: var(--s-3);
    padding: var(--s-1) calc(20px * var(--zoom));
    font-size: var(--t-14);
    background: var(--surface);
    border-top: 1px solid var(--line);
  }
  button {
    min-width: 5em;
  }
  .track {
    flex: 1;
    margin-left: 6px;
    min-width: 0;
  }
  input {
    display: block;
    width: 100%;
    margin: -22px 0 0;
    height: 24px;
    position: relative;
    appearance: none;
    background: none;
    --cursor: linear-gradient(var(--ink), var(--ink)) center / 3px 100% no-repeat;
    cursor: pointer;
  }
  input::-webkit-slider-thumb {
    appearance: none;
    width: 16px;
    height: 28px;
    background: var(--cursor);
  }
  input::-moz-range-thumb {
    width: 16px;
    height: 28px;
    border: 0;
    background: var(--cursor);
  }
  b {
    flex: none;
    min-width: 6.4em;
    text-align: right;
  }
  @media (max-width: 700px) {
    .bar {
      padding: 6px 8px;
      gap: 8px;
    }
    b,
    button {
      min-width: 0;
    }
  }
</style>

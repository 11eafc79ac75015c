<!--
@component
The playback speed slider: 0.05x to 100x on a log scale. It also shows the actual speed when the server cannot keep up.
-->
<script lang="ts">
  import { speedText } from '../../geometry/time_text';
  import { useApp } from '../../page/app.svelte';
  import { termName, ui } from '../../i18n';
  import { speedLock, stepSpeed, setSpeed, shownSpeed, SPEEDS } from '../../page/steps';

  const app = useApp();
  const locked = $derived(speedLock(app));
  const TRACK = { from: 4, to: 88 };
  let dragValue = $state<number | null>(null);
  let sentMs = 0;

  const requested = $derived.by(() => {
    void app.tick;
    return dragValue ?? shownSpeed(app);
  });
  const actualSpeed = $derived.by(() => {
    void app.beat;
    const { live, playing, speed, trueSpeed } = app.timeline;
    return live && playing && trueSpeed > 0 && trueSpeed < speed * 0.9 ? trueSpeed : null;
  });
  const x = $derived(TRACK.from + SPEEDS.toFraction(requested) * (TRACK.to - TRACK.from));

  function drag(event: PointerEvent): void {
    if (locked !== undefined) return;
    const box = (event.currentTarget as Element).getBoundingClientRect();
    const at = ((event.clientX - box.left) / box.width) * 92;
    const value = SPEEDS.toValue((at - TRACK.from) / (TRACK.to - TRACK.from));
    dragValue = Math.abs(Math.log10(value)) < 0.06 ? 1 : value;
    if (performance.now() - sentMs < 120) return;
    sentMs = performance.now();
    setSpeed(app, dragValue);
  }

  function key(event: KeyboardEvent): void {
    const by = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1 }[event.key] as 1 | -1 | undefined;
    if (by === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    stepSpeed(app, by);
  }
</script>

<div class="speed" title={locked}>
  <b>{speedText(requested)}</b>
  <svg
    width="92"
    height="20"
    viewBox="0 0 92 20"
    role="slider"
    aria-disabled={locked !== undefined}
    tabindex="0"
    aria-label={ui('side-by-side-speed')}
    aria-valuemin={0.05}
    aria-valuemax={100}
    aria-valuenow={Number(requested.toPrecision(2))}
    aria-valuetext="{speedText(requested)}{actualSpeed === null
      ? ''
      : `, ${termName('really')} ${speedText(actualSpeed)}`}"
    onkeydown={key}
    onpointerdown={(event) => (event.currentTarget.setPointerCapture(event.pointerId), drag(event))}
    onpointermove={(event) => dragValue !== null && drag(event)}
    onpointerup={() => (dragValue !== null && setSpeed(app, dragValue), (dragValue = null))}
    onpointercancel={() => (dragValue = null)}
  >
    <rect width="92" height="20" fill="transparent" />
    <path d="M4 10H88" stroke="var(--line-strong)" stroke-width="2" stroke-linecap="round" />
    <path d="M4 6v8M37.1 7v6M62.5 7v6M88 6v8" stroke="var(--line-strong)" stroke-width="1.6" />
    <circle cx={x} cy="10" r="6" fill="var(--ink)" />
  </svg>
  {#if actualSpeed !== null}<small class="true" title={ui('speed-behind')}>
      {termName('really')}
      {speedText(actualSpeed)}
    </small>
  {:else}<small aria-hidden="true"><span>0.05</span><span class="one">1</span><span>100×</span></small>{/if}
</div>

<style>
  .speed {
    width: 92px;
    flex: none;
    position: relative;
  }
  b {
    font: 700 var(--t-16) var(--font-data);
  }
  svg {
    touch-action: none;
    cursor: pointer;
    overflow: visible;
    border-radius: var(--r-1);
  }
  svg[aria-disabled='true'] {
    opacity: 0.5;
    cursor: default;
  }
  small {
    display: flex;
    justify-content: space-between;
    color: var(--ink-3);
    font-size: 11px;
    position: relative;
  }
  small.true {
    color: var(--ink);
    font-weight: 600;
    white-space: nowrap;
  }
  .one {
    position: absolute;
    left: 34px;
  }
</style>

<!--
@component
A step's What if comparison, which covers the stage: the verdict, and for each figure two bars with a mark for each seed.
-->
<script lang="ts">
  import type { StepComparison } from '../contract/rest.gen';
  import { formatMessage } from '../i18n';
  import { textOf } from './talk';

  let { comparison }: { comparison: StepComparison } = $props();
  const DRAWN_MAX = 4;
  const { names, sentence, seeds, figures, remarks, simulation_version: version } = $derived(comparison);
  const others = $derived(
    figures
      .slice(DRAWN_MAX)
      .map(({ label, texts }) => `${textOf(label)} ${textOf(texts[0]!)} → ${textOf(texts[1]!)}`),
  );
</script>

<div class="frame" data-comparison>
  <div class="comparison" class:few={figures.length <= 2}>
    <h2>{textOf(sentence)}</h2>
    <div class="figures">
      {#each figures.slice(0, DRAWN_MAX) as { label, texts, values, trend, remark }, row (row)}
        {@const highest = Math.max(1, ...values.flat().map(Number))}
        <section>
          <h3>{textOf(label)} <small>{textOf(remark)}</small></h3>
          {#each names as name, side (side)}
            {@const percents = values[side]!.flatMap((one) => (one === null ? [] : (100 * one) / highest))}
            <p class:best={trend === (side ? 'better' : 'worse')}>
              <span>{textOf(name)}</span><span>{textOf(texts[side]!)}</span>
            </p>
            <div class="track" class:second={side} aria-hidden="true">
              <div style:width="{percents.reduce((sum, one) => sum + one / percents.length, 0)}%"></div>
              {#each percents as percent, seed (seed)}<i style:left="{percent}%"></i>{/each}
            </div>
          {/each}
        </section>
      {/each}
    </div>
    <footer>
      {#if others.length > 0}<div>{others.join(' · ')}</div>{/if}
      {textOf(remarks)}
      {formatMessage('compare', 'slide-method', { seeds, version })}
    </footer>
  </div>
</div>

<style>
  .frame {
    flex: 1;
    min-height: 300px;
    overflow: auto;
    container-type: size;
  }
  .comparison {
    display: flex;
    flex-direction: column;
    justify-content: space-evenly;
    gap: 0.7em;
    min-height: 100%;
    padding: 0.5em 4%;
    font-size: max(14px, min(1.6cqw, 3.6cqh));
    line-height: 1.25;
    overflow-wrap: anywhere;
  }
  .few {
    font-size: max(14px, min(2cqw, 4.6cqh));
  }
  .few .track {
    height: 1.5em;
  }
  h2 {
    font-size: 1.35em;
    font-weight: 700;
  }
  .figures {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, max(20em, 40%)), 1fr));
    gap: 1.2em 3em;
  }
  h3 {
    font-size: 1em;
    font-weight: 600;
  }
  small,
  footer {
    color: var(--ink-2);
    font-size: max(var(--t-12), 0.78em);
    font-weight: 400;
  }
  p {
    display: flex;
    justify-content: space-between;
    gap: 1em;
    margin-top: 0.3em;
  }
  .best {
    font-weight: 700;
  }
  .track {
    position: relative;
    height: 0.85em;
    background: var(--bg);
  }
  .track div {
    height: 100%;
    background: var(--line-strong);
    opacity: 0.6;
  }
  .second div {
    background: var(--p1);
  }
  i {
    position: absolute;
    top: 20%;
    width: 2px;
    height: 60%;
    margin-left: -1px;
    background: var(--ink);
  }
</style>

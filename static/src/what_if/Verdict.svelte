<!--
@component
The result of a comparison: one sentence, the inputs and figures that differ, and a mark for each seed.
-->
<script lang="ts">
  import type { ComparedFigure } from '../contract/rest.gen';
  import { ui } from '../i18n';
  import { compareText, SEEDS } from '../page/repeat';
  import type { Comparison } from './comparison.svelte';
  import { retargetedActions } from './retargeted';
  import VerdictBadge from './VerdictBadge.svelte';

  let { comparison, names, canAct }: { comparison: Comparison; names: readonly string[]; canAct: boolean } =
    $props();
  const { result, difference, problem, watched, busy } = $derived(comparison);
  const INPUTS_INLINE_MAX = 3;
  const figures: readonly ComparedFigure[] = $derived(
    result?.figures ??
      difference?.changed.map((one) => ({ ...one, values: [], trend: null, remark: '' })) ??
      [],
  );
  const inputs = $derived(
    result?.inputs.map(({ label, values }) =>
      compareText('input', { label, old: values[0], new: values[1] }),
    ) ?? [],
  );

  function watch(seed: number): void {
    if (seed === 0) comparison.watched = undefined;
    else if (canAct && !busy) void comparison.watch(seed);
  }
  const RETARGETED_MAX = 4;
  const retargeted = $derived(
    retargetedActions((comparison.watched ?? comparison.rebuilt ?? result)?.actions ?? []),
  );
</script>

<div class="verdict">
  <div class="top">
    {#if result?.verdict && result.inputs.length > 0}<VerdictBadge
        verdict={result.verdict}
        label={result.label}
      />{/if}
    <p role="status" data-verdict={result?.verdict}>
      {result?.sentence ?? difference?.sentence ?? (problem ? '' : ui('side-by-side-comparing'))}
    </p>
    {#if result?.state === 'running'}
      <label>
        <progress value={result.done} max={result.seeds}></progress>
        {compareText('progress')}
      </label>
      {#if canAct}<button class="button small" onclick={() => comparison.cancel()}>
          {compareText('stop')}
        </button>{/if}
    {:else if result && result.done < SEEDS && canAct}
      <button class="button small" disabled={busy} onclick={() => comparison.startSeeds(SEEDS)}>
        {compareText('start', { total: SEEDS })}
      </button>
    {/if}
  </div>
  {#if problem || result?.error}<p class="problem" role="alert">{problem || result?.error}</p>{/if}
  {#if inputs.length > INPUTS_INLINE_MAX}
    <details>
      <summary>{compareText('input-count', { count: inputs.length + result!.omitted_inputs })}</summary>
      {#each inputs as text, index (index)}<p class="note">{text}</p>{/each}
    </details>
  {/if}
  {#if result}<p class="note">
      {#if result.done > 1}{compareText('means')}{/if}
      {#if result.price}<b>{compareText('price', { price: result.price })}</b>{/if}
      {#if inputs.length > 0 && inputs.length <= INPUTS_INLINE_MAX}{compareText('inputs', { inputs })}{/if}
      {result.notes.join(' ')}
      {#if retargeted.length > 0}{compareText('retargeted', {
          actions: retargeted.slice(0, RETARGETED_MAX),
        })}{/if}
    </p>{/if}
  {#if figures.length > 0}
    <table>
      <thead>
        <tr>
          <th scope="col">{compareText('figures', { seeds: result?.done ?? 0 })}</th>
          {#each names as name, side (side)}<th scope="col" class="name" title={name}>
              {side ? '●' : '○'}
              {name}
            </th>{/each}
          <td colspan="2" class="seeds">
            {#if result?.done && canAct}
              <select
                class="field"
                aria-label={compareText('watch')}
                disabled={busy}
                bind:value={() => watched?.seed ?? 0, watch}
              >
                <option value={0}>{compareText(watched ? 'own-seed' : 'watch')}</option>
                {#each { length: result.done }, index (index)}<option value={index + 1}>
                    {compareText('seed', { seed: index + 1 })}
                  </option>{/each}
              </select>
            {/if}
          </td>
        </tr>
      </thead>
      <tbody>
        {#each figures as { name, label, texts, values, trend, remark } (name)}
          {const highest = $derived(Math.max(1, ...values.flat().map(Number)))}
          <tr>
            <th scope="row">{label}</th>
            {#each texts as text, side (side)}<td class={{ best: trend === (side ? 'better' : 'worse') }}>
                {text}
              </td>{/each}
            <td class="marks">
              <!-- The list of seeds is the keyboard's equivalent. -->
              <svg aria-hidden="true">
                {#each result?.done ? values : [] as side, which (which)}
                  {#each side as value, index (index)}
                    {#if value !== null}
                      <circle
                        role="presentation"
                        class={{ second: which, watched: watched?.seed === index + 1 }}
                        cx="{3 + (94 * value) / highest}%"
                        cy={4 + 8 * which + (index % 5)}
                        r="3.5"
                        onclick={() => watch(index + 1)}
                      >
                        <title>{compareText('seed', { seed: index + 1 })}</title>
                      </circle>
                    {/if}
                  {/each}
                {/each}
              </svg>
            </td>
            <td class="remark">{remark}</td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
  {#if result}<p class="note">{result.rest} {difference?.sentence}</p>{/if}
</div>

<style>
  .verdict {
    padding: 6px var(--s-4) var(--s-2);
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  .top {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s-3);
    min-height: 24px;
  }
  .top p {
    flex: 1 1 20em;
    font-size: var(--t-16);
    font-weight: 600;
    line-height: 1.3;
  }
  .problem {
    color: var(--bad);
  }
  .note,
  summary,
  thead,
  label {
    color: var(--ink-2);
    font-size: var(--t-13);
  }
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: var(--t-13);
    font-variant-numeric: tabular-nums;
  }
  th,
  td {
    padding: 0 var(--s-3) 0 0;
    font-weight: 400;
    text-align: left;
  }
  .best {
    font-weight: 700;
  }
  .marks {
    width: 22%;
  }
  svg {
    display: block;
    width: 100%;
    height: 20px;
    background: linear-gradient(var(--line), var(--line)) center / 100% 1px no-repeat;
  }
  circle {
    fill: transparent;
    stroke: var(--ink-2);
    cursor: pointer;
  }
  .second {
    fill: var(--ink);
    fill-opacity: 0.6;
  }
  .watched,
  circle:hover {
    stroke: var(--highlight);
    stroke-width: 3;
  }
  @media (max-width: 799px) {
    tr {
      display: grid;
      grid-template-columns: 1fr 1fr;
      padding: var(--s-1) 0;
      border-top: 1px solid var(--line);
    }
    th:first-child,
    .seeds {
      grid-column: 1 / -1;
    }
    .marks {
      width: auto;
    }
    select {
      min-height: var(--hit);
    }
  }
</style>

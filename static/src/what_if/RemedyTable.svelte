<!--
@component
One row for each tested change: its figure, verdict and price. Rows keep their height as results arrive, and are sorted at the end.
-->
<script lang="ts">
  import type { RemedyList, RunChange } from '../contract/rest.gen';
  import { compareText } from '../page/repeat';
  import Icon from '../widgets/Icon.svelte';
  import { barOf, bestOf } from './remedy_rows';
  import VerdictBadge from './VerdictBadge.svelte';

  interface Props {
    list: RemedyList;
    isOpening: boolean;
    onwatch: (change: RunChange) => void;
    onremove: (change: RunChange) => void;
  }

  let { list, isOpening, onwatch, onremove }: Props = $props();
  const highest = $derived(Math.max(list.mean ?? 0, ...list.rows.map((row) => barOf(row, list.mean))) || 1);
  const best = $derived(bestOf(list));

  /** Return a figure without its remark in brackets. */
  const bare = (text: string): string => text.replace(/ ?[(（].*/, '');

  /** Return the first sentences that fit in two lines. The comparison has them all. */
  function brief(text: string): string {
    const [first = '', second = ''] = text.split(/(?<=\. |。)/);
    return (first + second).length <= (text.includes('。') ? 44 : 85) ? first + second : first;
  }
</script>

{#snippet figure(mean: number | null | undefined, text = '', tone: string | null = null)}
  <div class="figure" data-tone={tone}>
    {#if mean}<i style:width="{(50 * mean) / highest}%"></i>{/if}<b title={text}>
      {text.length > 26 ? bare(text) : text}
    </b>
  </div>
{/snippet}

<div class="card">
  <table>
    <thead>
      <tr>
        <th scope="col">{compareText('column-change')}</th>
        <th scope="col" class="value">{list.figure}</th>
        <th scope="col">{compareText('column-verdict')}</th>
        <th scope="col">{compareText('column-price')}</th>
        <td></td>
      </tr>
    </thead>
    <tbody>
      <tr class="original">
        <th scope="row">{compareText('as-it-was')}</th>
        <td class="value">{@render figure(list.mean, list.text)}</td>
      </tr>
      {#each list.rows as row, index (index)}
        {const { title, texts, verdict, fate, done, seeds } = $derived(row)}
        <tr class={{ best: row === best }}>
          <th scope="row"><span class="clamped" {title}>{title}</span></th>
          <td class="value">
            {#if texts[0] && texts[1] && row.subject}
              <!-- This is not the measure that the column's heading names. -->
              {const fields = $derived({
                subject: row.subject,
                changed: bare(texts[1]),
                value: bare(texts[0]),
              })}
              <small>{compareText('other-subject', fields)}</small>
            {:else}
              {@render figure(barOf(row, list.mean), texts[1], verdict === 'unclear' ? null : fate)}
              {#if done && texts[0] && texts[0] !== list.text}
                <!-- A row may have more seeds or a longer period than the first. -->
                <small>{compareText('against', { value: bare(texts[0]) })}</small>
              {/if}
            {/if}
          </td>
          <td class="verdict">
            {#if row.error}
              <small class="clamped problem" title={row.error}>{row.error}</small>
            {:else if verdict}
              <VerdictBadge {verdict} label={row.label} />
              <small class="clamped effects" title={row.effects}>{brief(row.effects)}</small>
            {:else}
              <label>
                <progress value={done} max={seeds}></progress>
                <small>{compareText('progress')}</small>
              </label>
            {/if}
          </td>
          <td class="price"><span class="clamped" title={row.price}>{row.price}</span></td>
          <td class="action">
            {#if row.is_own}
              {const label = $derived(compareText('remove-row', { title }))}
              <button
                class="button quiet icon"
                aria-label={label}
                title={label}
                onclick={() => onremove(row.change)}
              >
                <Icon name="cross" size={14} />
              </button>
            {/if}
            <button
              class={['button', { primary: row === best }]}
              disabled={isOpening || row.error !== ''}
              onclick={() => onwatch(row.change)}
            >
              {compareText('show')}
            </button>
          </td>
        </tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
  table {
    width: 100%;
    border-collapse: collapse;
    line-height: 1.35;
  }
  tr {
    display: grid;
    grid-template-columns: minmax(0, 10fr) minmax(0, 12fr) minmax(0, 14fr) minmax(0, 11fr) 7.5em;
    align-items: center;
    gap: 0 var(--s-4);
    padding: 0 var(--s-4);
  }
  thead tr {
    padding-block: var(--s-2);
  }
  tbody tr {
    height: 5em;
    border-top: 1px solid var(--line);
  }
  tbody .original {
    height: 4em;
  }
  th {
    font-weight: 400;
    text-align: left;
  }
  .best th,
  b {
    font-weight: 650;
  }
  thead th,
  small {
    font-size: var(--t-12);
  }
  thead th,
  small,
  .original th,
  .price {
    color: var(--ink-3);
  }
  .problem {
    color: var(--bad);
  }
  .clamped {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: var(--lines, 3);
    line-clamp: var(--lines, 3);
    overflow: hidden;
  }
  .effects:not(:empty) {
    --lines: 2;
    margin-top: 3px;
  }
  .figure,
  label {
    display: flex;
    align-items: center;
    gap: var(--s-2);
    font-variant-numeric: tabular-nums;
  }
  progress {
    width: 6em;
    accent-color: var(--ink-3);
  }
  i {
    flex: none;
    min-width: 2px;
    height: 0.86em;
    border-radius: 3px;
    background: var(--link);
  }
  [data-tone='shorter'] i {
    background: var(--good);
  }
  :is([data-tone='longer'], [data-tone='new']) i {
    background: var(--bad);
  }
  .action {
    display: flex;
    align-items: center;
    justify-content: end;
    gap: var(--s-1);
  }
  @media (max-width: 799px) {
    tr {
      grid-template-columns: minmax(0, 1fr) auto;
    }
    thead tr > :not(.value) {
      display: none;
    }
    tbody tr {
      grid-template-rows: 4.2em 2.8em 4.2em 3.4em;
      height: auto;
    }
    tbody .original {
      grid-template-rows: 2.4em 2.8em;
      height: auto;
    }
    td {
      --lines: 2;
      grid-column: 1 / -1;
    }
    .action {
      grid-area: 1 / 2;
    }
  }
</style>

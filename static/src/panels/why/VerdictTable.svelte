<!--
@component
A table of nodes by scheduler plugin: which were filtered out and why, the others' scores, and the winner.
-->
<script lang="ts">
  import { useApp } from '../../page/app.svelte';
  import Icon from '../../widgets/Icon.svelte';
  import { countText, ui } from '../../i18n';
  import { reasonsOf, sortRows, type Attempt } from '../../model/attempts';
  import { splitCamelCase } from './scene';

  interface Props {
    attempt: Attempt;
  }

  const ROWS = 200;

  let { attempt }: Props = $props();
  const app = useApp();
  let by = $state('total');
  let descending = $state(true);
  const rows = $derived(sortRows(attempt.rows, by, descending));
  const shown = $derived(rows.slice(0, ROWS));
  const reasons = $derived(reasonsOf(attempt));
  const plugins = $derived(attempt.plugins);

  function sortBy(next: string): void {
    descending = next === by ? !descending : next !== 'node';
    by = next;
  }
</script>

{#snippet head(name: string, label: string, left = false)}
  <th scope="col" class:l={left} aria-sort={by === name ? (descending ? 'descending' : 'ascending') : undefined}>
    <button onclick={() => sortBy(name)} title={ui('sort-by', { column: label })}>{label}{#if by === name}<span aria-hidden="true">{descending ? ' ↓' : ' ↑'}</span>{/if}</button>
  </th>
{/snippet}

{#if attempt.rows.length > 0}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="wide" tabindex="0" role="group" aria-label={ui('why-table')}>
    <table>
      <caption class="sr">{ui('why-table')}</caption>
      <thead><tr>{@render head('node', ui('field-node'), true)}{#if plugins.length > 0}{@render head('total', ui('total'))}{/if}<th scope="col" class="l">{ui('verdict')}</th>{#each plugins as plugin (plugin)}{@render head(plugin, splitCamelCase(plugin))}{/each}</tr></thead>
      <tbody>
        {#each shown as row (row.node)}
          <tr class:won={row.won} class:out={row.refusals.length > 0}>
            <th scope="row" class="l"><button class="node" title={row.node} onclick={() => app.select('node', row.node)}>{row.node}</button></th>
            {#if row.refusals.length > 0}
              <td class="l" colspan={plugins.length + 2}>{#each row.refusals as [plugin, messages] (plugin)}<span class="refusal"><b>{plugin}</b> {messages.join('; ')}</span>{/each}</td>
            {:else}
              <td class="total">{row.total === undefined ? '' : countText(row.total)}</td>
              <td class="l verdict">{#if row.won}<Icon name="check" size={13} /> {ui('bound-here')}{:else if row.tied}{ui('score-tied')}{:else}{ui('fits')}{/if}</td>
              {#each plugins as plugin (plugin)}
                {@const score = row.scores[plugin]}
                <td>{#if score}<span title={ui('score-parts', { ...score })}>{countText(score.weighted)}{#if score.raw !== score.weighted}<small>{countText(score.raw)}</small>{/if}</span>{/if}</td>
              {/each}
            {/if}
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
  {#if plugins.length > 0}<p class="quiet">{ui('score-legend')}</p>{/if}
  {#if rows.length > ROWS}<p class="quiet">{ui('why-more-rows', { count: countText(rows.length - ROWS) })}</p>{/if}
{/if}
{#if attempt.counts.length > 0}
  <h3>{ui('why-counts', { nodes: countText(attempt.nodes - attempt.feasible) })}</h3>
  <ul>{#each reasons as [reason, nodes] (reason)}<li><b>{countText(nodes)}</b> {reason}</li>{/each}</ul>
{/if}

<style>
  .wide { overflow-x: auto; scrollbar-width: thin; scrollbar-color: var(--line-strong) transparent; margin: 0 calc(-1 * var(--s-4)); padding: 0 var(--s-4); }
  table { border-collapse: collapse; font-size: var(--t-12); font-variant-numeric: tabular-nums; width: 100%; line-height: 18px; }
  th, td { text-align: right; padding: 2px 10px 2px 0; vertical-align: top; }
  .l { text-align: left; }
  thead th { color: var(--ink-3); font-weight: 500; border-bottom: 1px solid var(--line-strong); vertical-align: bottom; line-height: 14px; padding-bottom: 4px; }
  thead button { text-align: inherit; font-weight: inherit; color: inherit; }
  thead button:hover { color: var(--ink); }
  thead th[aria-sort] button { color: var(--ink); font-weight: 600; }
  tbody th { font-weight: 600; position: sticky; left: calc(-1 * var(--s-4)); background: var(--surface); }
  .node { font-weight: 600; max-width: 190px; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; display: block; text-align: left; }
  .node:hover { text-decoration: underline; }
  td { color: var(--ink-2); font-family: var(--font-data); }
  td.l { font-family: var(--font-ui); white-space: nowrap; }
  td small { color: var(--ink-3); margin-left: 4px; font-size: 11px; }
  tbody tr { border-bottom: 1px solid var(--line); }
  .out th .node, .out td { color: var(--ink-3); }
  .out td.l { white-space: normal; overflow-wrap: anywhere; }
  .refusal { margin-right: 14px; }
  .refusal b { font-weight: 500; color: var(--ink-2); }
  .won td, .won th { background: var(--surface-3); }
  .won td { color: var(--ink); }
  .won td small { color: var(--ink-2); }
  .total { color: var(--ink); font-weight: 600; }
  .verdict :global(svg) { display: inline-block; vertical-align: -2px; }
  .quiet { color: var(--ink-3); font-size: var(--t-12); line-height: 18px; margin-top: 6px; }
  h3 { font-size: var(--t-12); margin-top: 12px; color: var(--ink-2); }
  ul { font-size: var(--t-12); line-height: 19px; color: var(--ink-2); }
  li b { font-family: var(--font-data); display: inline-block; min-width: 4ch; text-align: right; margin-right: 6px; color: var(--ink); }
</style>

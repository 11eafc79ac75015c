<!--
@component
ResourceQuotas with their usage, and LimitRanges for containers, pods and claims.
-->
<script lang="ts">
  import type { Limits } from '../../model/limits';
  import Delete from './Delete.svelte';
  import { ui } from '../../i18n';

  interface Props {
    limits: readonly Limits[];
  }

  let { limits }: Props = $props();
</script>

<section aria-label={ui('limits')}>
  <h3>{ui('limits')}</h3>
  <ul>
    {#each limits as one (one.id)}
      <li>
        <h4><span>{one.kind}</span> {#if one.namespace !== 'default'}{one.namespace}/{/if}{one.name}</h4>
        {#each one.usages as { resource, used, hard, share } (resource)}
          <p class="usage"><span>{resource}</span><span class="bar" aria-hidden="true"><i class:full={share >= 1} style:width="{Math.min(1, share) * 100}%"></i></span><span class="m">{ui('quota-used', { used, hard })}</span></p>
        {/each}
        {#each one.rules as rule (rule)}<p>{rule}</p>{/each}
        <Delete workload={one} description={ui('delete-limits')} hasDependents={false} />
      </li>
    {/each}
  </ul>
</section>

<style>
  section { padding: 10px 8px 6px 28px; font-size: var(--t-12); line-height: 18px; color: var(--ink-2); }
  h3 { font-size: var(--t-12); color: var(--ink-3); font-weight: 500; }
  li { padding: 4px 0; }
  li > :global(.button) { margin-top: 4px; }
  h4 { font-size: var(--t-13); overflow-wrap: anywhere; color: var(--ink); }
  h4 span { color: var(--ink-3); font-weight: 400; font-size: var(--t-12); }
  p { overflow-wrap: anywhere; }
  .usage { display: grid; grid-template-columns: minmax(0, 180px) minmax(40px, 96px) max-content; gap: 10px; align-items: center; }
  .bar { height: 8px; background: var(--surface-3); border-radius: 2px; overflow: hidden; display: flex; }
  .bar i { background: var(--ink-2); }
  .bar .full { background: var(--bad); }
  @media (forced-colors: active) { .bar i { background: CanvasText; } .bar { border: 1px solid CanvasText; } }
</style>

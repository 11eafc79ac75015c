<!--
@component
The cluster button, and the form that designs and runs a cluster.
-->
<script lang="ts">
  import { useApp } from '../../page/app.svelte';
  import Ownership from '../../classroom/Ownership.svelte';
  import { float } from '../../widgets/floating';
  import Icon from '../../widgets/Icon.svelte';
  import { clusterTitle } from '../../design/design';
  import NewCluster from '../../design/NewCluster.svelte';
  import { Throttle } from '../../model/throttle.svelte';
  import { scenarioName, ui } from '../../i18n';

  const app = useApp();
  let open = $state(false);
  let root = $state<HTMLDivElement>();
  const throttle = new Throttle(app, 250);
  const cluster = $derived((void throttle.stamp, app.isTest ? '' : clusterTitle(app.timeline.state)));
  const scenarioTitle = $derived(cluster || scenarioName(app.meta?.scenario ?? 'Synod'));
  const title = $derived(app.meta?.name || (app.meta?.parent && !app.isTest ? ui('run-branch-of', { scenario: scenarioTitle }) : scenarioTitle));

  function close(): void {
    open = false;
  }
</script>

<svelte:window onpointerdown={(event) => open && !root?.contains(event.target as Node) && close()}
  onkeydown={(event) => open && event.key === 'Escape' && (event.preventDefault(), close())} />

<div class="root" bind:this={root}>
  <button class="button quiet run" aria-expanded={open} aria-haspopup="dialog" title={ui('design-title')} disabled={app.connection === 'none'} onclick={() => (open = !open)}>
    <span class="name" class:given={app.meta?.name}>{title}</span><Icon name="chevron" size={12} /></button>
  {#if open}
    <div class="menu panel" {@attach (panel) => float(panel, root!, 'bottom-end')} role="dialog" aria-label={ui('design-title')} data-own-keys>
      {#if !app.access?.in_class}<Ownership onaction={close} />{/if}
      <NewCluster onstarted={close} />
    </div>
  {/if}
</div>

<style>
  .panel > :global(.ownership) { display: flex; align-items: center; gap: var(--s-2); margin-inline: -6px; }
  .name::first-letter { text-transform: uppercase; }
  .name { display: inline-block; max-width: min(44ch, 45vw); overflow: hidden; text-overflow: ellipsis; }
  .given { max-width: min(20ch, 26vw); }
  .panel { width: min(330px, 100vw - 16px); max-height: min(100dvh - 110px, 620px); padding: 12px 16px; }
</style>

<!--
@component
The button that opens the chart of a tile or a problem.
-->
<script lang="ts">
  import { formatMessage } from '../../i18n';
  import { useApp } from '../../page/app.svelte';
  import { isEmbed } from '../../page/preview';
  import { showChart } from '../../page/views.svelte';
  import Icon from '../../widgets/Icon.svelte';
  import type { ChartLink } from './charts';

  interface Props {
    link: () => ChartLink;
    /** Show its name beside the icon. */
    labelled?: boolean;
    onopen?: () => void;
  }

  const { link, labelled = false, onopen }: Props = $props();
  const app = useApp();
  const label = $derived(formatMessage('chart', 'open'));

  function open(): void {
    showChart(app, ...link());
    onopen?.();
  }
</script>

{#if app.offers.tools && !isEmbed()}
  <button
    class={['button small quiet', { bare: !labelled }]}
    title={label}
    aria-label={label}
    data-off-slides
    onclick={open}
  >
    <Icon name="curve" size={14} />{#if labelled}{label}{/if}
  </button>
{/if}

<style>
  /* It is part of a line of text, whose height it keeps. */
  .bare {
    display: inline-flex;
    margin-block: calc(-1 * var(--s-2));
    vertical-align: middle;
  }
</style>

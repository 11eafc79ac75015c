<!--
@component
The menus of the Charts view: its range, a chart to add, and its exports.
-->
<script lang="ts">
  import { ui } from '../../i18n';
  import { useApp } from '../../page/app.svelte';
  import { PrivateChoice } from '../../page/private_choice.svelte';
  import ContextMenu, { type MenuItem } from '../../widgets/ContextMenu.svelte';
  import Icon from '../../widgets/Icon.svelte';
  import IncludePrivate from '../../widgets/IncludePrivate.svelte';
  import AddChart from './AddChart.svelte';
  import { chartText } from './catalog';
  import { rangeParameter, rangeText, WHOLE_RUN, type Range } from './range';

  interface Props {
    range: Range;
    onzoom: (factor: number) => void;
    onadd: (id: string) => void;
    onexport: (format: 'png' | 'svg' | 'csv', includesPrivate: boolean) => void;
  }

  let { range = $bindable(), onzoom, onadd, onexport }: Props = $props();
  const RANGES = [WHOLE_RUN, ...[60, 600, 3600].map((seconds) => ({ lastUs: seconds * 1e6 }))];
  const app = useApp();
  const choice = new PrivateChoice([]);
  const notes = $derived(app.notes.all.filter(({ at_us }) => at_us !== null).length);
  let open = $state.raw<{ menu: 'range' | 'add' | 'export'; anchor: Element }>();

  const opener = (menu: 'range' | 'add' | 'export') => ({
    class: 'button small',
    'aria-expanded': open?.menu === menu,
    'data-menu': menu,
    onclick: ({ currentTarget }: MouseEvent) =>
      (open = open?.menu === menu ? undefined : { menu, anchor: currentTarget as Element }),
  });
  const onclose = (): void => (open = undefined);

  // Like a dialog, the menu opens without private content.
  $effect(() => {
    if (open) choice.isIncluded = false;
  });

  const rangeItems = (): MenuItem[] => [
    ...RANGES.map((one) => ({
      label: rangeText(one),
      chosen: rangeParameter(one) === rangeParameter(range),
      run: () => (range = one),
    })),
    { label: ui('zoom-in'), key: '+', keepsOpen: true, run: () => onzoom(0.5) },
    { label: ui('zoom-out'), key: '-', keepsOpen: true, run: () => onzoom(2) },
  ];
  const exportItems = (): MenuItem[] => [
    { label: ui('share-image-save'), run: () => onexport('png', choice.isIncluded) },
    { label: ui('share-svg-save'), run: () => onexport('svg', choice.isIncluded) },
    ...(app.connection === 'none'
      ? []
      : [{ label: chartText('export-csv'), run: () => onexport('csv', choice.isIncluded) }]),
  ];
</script>

{#snippet include()}<IncludePrivate {choice} onScreen={{ notes }} />{/snippet}

<button {...opener('range')}>{rangeText(range)}<Icon name="chevron" size={14} /></button>
<button {...opener('add')}><Icon name="plus" size={14} />{chartText('add')}</button>
<button {...opener('export')}>{chartText('export')}<Icon name="chevron" size={14} /></button>
{#if open?.menu === 'add'}
  <ContextMenu title={chartText('add')} anchor={open.anchor} {onclose}>
    <AddChart onadd={(id) => (onclose(), onadd(id))} />
  </ContextMenu>
{:else if open}
  {const items = $derived(open.menu === 'range' ? rangeItems() : exportItems())}
  {const children = $derived(open.menu === 'export' && notes > 0 ? include : undefined)}
  <ContextMenu title={chartText(open.menu)} anchor={open.anchor} {items} {onclose} {children} />
{/if}

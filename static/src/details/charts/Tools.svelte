<!--
@component
The menus of the Charts view: its range, a chart to add, and its exports.
-->
<script lang="ts">
  import { ui } from '../../i18n';
  import { useApp } from '../../page/app.svelte';
  import ContextMenu, { type MenuItem } from '../../widgets/ContextMenu.svelte';
  import Icon from '../../widgets/Icon.svelte';
  import AddChart from './AddChart.svelte';
  import { chartText } from './catalog';
  import { rangeParameter, rangeText, WHOLE_RUN, type Range } from './range';

  interface Props {
    range: Range;
    onzoom: (factor: number) => void;
    onadd: (id: string) => void;
    onexport: (format: 'png' | 'svg' | 'csv') => void;
  }

  let { range = $bindable(), onzoom, onadd, onexport }: Props = $props();
  const RANGES = [WHOLE_RUN, ...[60, 600, 3600].map((seconds) => ({ lastUs: seconds * 1e6 }))];
  const app = useApp();
  let open = $state.raw<{ menu: 'range' | 'add' | 'export'; anchor: Element }>();

  const opener = (menu: 'range' | 'add' | 'export') => ({
    class: 'button small',
    'aria-expanded': open?.menu === menu,
    'data-menu': menu,
    onclick: ({ currentTarget }: MouseEvent) =>
      (open = open?.menu === menu ? undefined : { menu, anchor: currentTarget as Element }),
  });
  const onclose = (): void => (open = undefined);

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
    { label: ui('share-image-save'), run: () => onexport('png') },
    { label: ui('share-svg-save'), run: () => onexport('svg') },
    ...(app.connection === 'none' ? [] : [{ label: chartText('export-csv'), run: () => onexport('csv') }]),
  ];
</script>

<button {...opener('range')}>{rangeText(range)}<Icon name="chevron" size={14} /></button>
<button {...opener('add')}><Icon name="plus" size={14} />{chartText('add')}</button>
<button {...opener('export')}>{chartText('export')}<Icon name="chevron" size={14} /></button>
{#if open?.menu === 'add'}
  <ContextMenu title={chartText('add')} anchor={open.anchor} {onclose}>
    <AddChart onadd={(id) => (onclose(), onadd(id))} />
  </ContextMenu>
{:else if open}
  {const items = $derived(open.menu === 'range' ? rangeItems() : exportItems())}
  <ContextMenu title={chartText(open.menu)} anchor={open.anchor} {items} {onclose} />
{/if}

<!--
@component
On phones, shows the speed and a menu of the controls that do not fit.
-->
<script lang="ts">
  import { speedText } from '../../geometry/time_text';
  import { useApp } from '../../page/app.svelte';
  import { dialogs } from '../../page/dialogs.svelte';
  import { shownSpeed } from '../../page/steps';
  import ContextMenu, { type MenuItem } from '../../widgets/ContextMenu.svelte';
  import { ui } from '../../i18n';
  import { transportMenuItems } from './keys';

  interface Props {
    extraItems?: readonly MenuItem[];
  }

  let { extraItems = [] }: Props = $props();
  const app = useApp();
  let menu = $state.raw<{ x: number; y: number } | null>(null);
  const speed = $derived((void app.tick, shownSpeed(app)));
  const items = $derived([
    ...transportMenuItems(app),
    ...(app.isTest ? [] : [{ label: ui('until-title'), run: () => dialogs.open('until') }]),
    { label: ui('share'), run: () => dialogs.open('share') },
    ...extraItems,
  ]);
</script>

<button class="ib more" aria-haspopup="menu" aria-label={ui('transport-more')} onclick={({ clientX, clientY }) => (menu = { x: clientX, y: clientY })}>{speedText(speed)}</button>
{#if menu !== null}<ContextMenu title={ui('transport-more')} {items} x={menu.x} y={menu.y} onclose={() => (menu = null)} />{/if}

<style>
  .more { display: none; }
  @media (max-width: 700px) { .more { display: grid; flex: none; min-width: 44px; font: 700 var(--t-12) var(--font-data); border: 1px solid var(--line-strong); } }
</style>

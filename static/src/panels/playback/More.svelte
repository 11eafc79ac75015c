<!--
@component
Shows the speed, and opens a menu of speeds, steps and other playback commands.
-->
<script lang="ts">
  import { speedText } from '../../geometry/time_text';
  import { useApp } from '../../page/app.svelte';
  import { dialogs } from '../../page/dialogs.svelte';
  import { shownSpeed } from '../../page/steps';
  import ContextMenu, { type MenuItem } from '../../widgets/ContextMenu.svelte';
  import { ui } from '../../i18n';
  import { transportMenuItems } from './keys';
  import { trafficItems } from './traffic';

  interface Props {
    extraItems?: readonly MenuItem[];
  }

  let { extraItems = [] }: Props = $props();
  const app = useApp();
  let menu = $state.raw<DOMRect | null>(null);
  const speed = $derived((void app.tick, shownSpeed(app)));
  const items = $derived([
    ...transportMenuItems(app),
    ...(app.isTest ? [] : [{ label: ui('until-title'), run: () => dialogs.open('until') }]),
    { label: ui('share'), run: () => dialogs.open('share') },
    ...(menu === null ? [] : trafficItems(app)),
    ...extraItems,
  ]);
</script>

<button
  class="button quiet more"
  aria-haspopup="menu"
  aria-label="{speedText(speed)}: {ui('transport-more')}"
  onclick={({ currentTarget }) => (menu = currentTarget.getBoundingClientRect())}
>
  {speedText(speed)}
</button>
{#if menu !== null}<ContextMenu
    title={ui('transport-more')}
    {items}
    x={menu.x}
    y={menu.y}
    above
    onclose={() => (menu = null)}
  />{/if}

<style>
  .more {
    flex: none;
    min-width: 2.4em;
    padding: 0 var(--s-1);
  }
</style>

<!--
@component
The timeline's menus: the speeds and slow motion, and the steps and other playback commands.
-->
<script lang="ts">
  import { slowMotion } from '../steps/slow_motion.svelte';
  import { speedText } from '../../geometry/time_text';
  import { useApp } from '../../page/app.svelte';
  import { dialogs } from '../../page/dialogs.svelte';
  import { canWriteNotes, noteMoment } from '../../page/notes.svelte';
  import { setSpeed, shownSpeed, SPEED_STEPS } from '../../page/steps';
  import ContextMenu, { type MenuItem } from '../../widgets/ContextMenu.svelte';
  import Icon from '../../widgets/Icon.svelte';
  import { ui } from '../../i18n';
  import { transportMenuItems } from './keys';

  let { extraItems = [] }: { extraItems?: readonly MenuItem[] } = $props();
  const app = useApp();
  let menu = $state.raw<{ name: 'speed' | 'more'; anchor: Element }>();
  const speed = $derived((void app.tick, shownSpeed(app)));
  const isSlowed = $derived(
    (void app.tick, (app.live ? app.timeline.slowMotion : app.timeline.replayLimit) > 0),
  );
  const label = $derived(isSlowed ? ui('slow-motion') : speedText(speed));
  const speeds = $derived([
    ...SPEED_STEPS.map((step) => ({
      label: speedText(step),
      chosen: step === speed,
      run: () => setSpeed(app, step),
    })),
    ...(app.driver && app.offers.consensus
      ? [
          {
            label: ui(`slow-motion-${slowMotion.isEnabled ? 'off' : 'on'}`),
            run: () => slowMotion.toggle(app),
          },
        ]
      : []),
  ]);
  let speedButton = $state<HTMLElement>();
  const commands = $derived([
    ...transportMenuItems(app),
    ...(app.offers.programs ? [] : [{ label: ui('until-title'), run: () => dialogs.open('until') }]),
    ...(canWriteNotes(app)
      ? [
          { label: ui('note-add'), run: () => noteMoment(app) },
          { label: ui('note-run'), run: () => dialogs.open('note') },
        ]
      : []),
    { label: ui('share'), run: () => dialogs.open('share') },
    ...extraItems,
  ]);

  function skip({ detail: clicks }: MouseEvent): void {
    slowMotion.skip(app);
    // The button is about to go, and the keyboard must not lose its place.
    if (clicks === 0) speedButton?.focus();
  }

  function toggle(name: 'speed' | 'more', anchor: Element): void {
    menu = menu?.name === name ? undefined : { name, anchor };
  }
</script>

<div class={['menus', { steady: app.driver && !app.lesson && app.offers.consensus }]}>
  <button
    class="button quiet speed"
    aria-haspopup="menu"
    aria-label="{label}: {ui('transport-speed')}"
    bind:this={speedButton}
    onclick={({ currentTarget }) => toggle('speed', currentTarget)}
  >
    {label}
  </button>
  {#if isSlowed && (app.driver || !app.live)}
    <button class="button skip" title={ui('slow-motion-skip-about')} onclick={skip}>
      {ui('slow-motion-skip')}
    </button>
  {/if}
  <button
    class="button quiet icon"
    aria-haspopup="menu"
    aria-label={ui('transport-more')}
    title={ui('transport-more')}
    onclick={({ currentTarget }) => toggle('more', currentTarget)}
  >
    <Icon name="more" />
  </button>
</div>
{#if menu}
  <ContextMenu
    title={ui(menu.name === 'speed' ? 'transport-speed' : 'transport-more')}
    items={menu.name === 'speed' ? speeds : commands}
    anchor={menu.anchor}
    above
    onclose={() => (menu = undefined)}
  />
{/if}

<style>
  .menus {
    flex: none;
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s-1);
  }
  /* Keep room for slow motion's controls, so that the time bar stays in place. */
  @media (min-width: 1024px) {
    .steady {
      min-width: 13.2em;
    }
  }
  .speed {
    min-width: 2.4em;
    padding: 0 var(--s-1);
  }
  .icon {
    min-width: 2em;
  }
  @media (max-width: 700px) {
    .speed:has(+ .skip):not(:focus) {
      position: absolute;
      opacity: 0;
      pointer-events: none;
    }
  }
</style>

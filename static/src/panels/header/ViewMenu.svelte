<!--
@component
Chooses how the page looks: the language, the theme and, if the stage has both halves, its emphasis.
-->
<script lang="ts">
  import { following } from '../../follow/following.svelte';
  import { formatMessage, LANGUAGES, ui } from '../../i18n';
  import { switchLanguage } from '../../page/address';
  import { useApp } from '../../page/app.svelte';
  import { FOCUSES, stageFocus, type Focus } from '../../page/focus.svelte';
  import { toggleTheme } from '../../page/present';
  import ContextMenu from '../../widgets/ContextMenu.svelte';
  import Icon from '../../widgets/Icon.svelte';

  let { hasEmphasis }: { hasEmphasis: boolean } = $props();
  const app = useApp();
  let anchor = $state<HTMLElement>();
  const nameOf = (focus: Focus): string => formatMessage('work', `focus-${focus}`);
  const emphases = $derived(
    FOCUSES.map((focus) => ({
      label: nameOf(focus),
      chosen: focus === stageFocus.current,
      run: () => stageFocus.choose(focus),
    })),
  );
  const other = document.documentElement.lang === 'zh' ? 'en' : 'zh';
  const language = { label: LANGUAGES[other], run: () => (following.save(), switchLanguage(other)) };
  const theme = $derived({
    label: ui(app.theme === 'dark' ? 'theme-light' : 'theme-dark'),
    run: () => toggleTheme(app),
  });
</script>

<button class="button quiet" lang={other} aria-label={language.label} onclick={language.run}>
  {other === 'en' ? 'EN' : language.label}
</button>
{#if hasEmphasis}
  <button
    class="button quiet"
    aria-haspopup="menu"
    aria-label={ui('nav-view')}
    title={ui('nav-view-about')}
    data-view-menu={stageFocus.current}
    onclick={({ currentTarget }) => (anchor = anchor ? undefined : currentTarget)}
  >
    <Icon name="more" />
  </button>
  {#if anchor}
    <ContextMenu
      title={ui('nav-view-about')}
      {anchor}
      items={[...emphases, theme]}
      onclose={() => (anchor = undefined)}
    />
  {/if}
{:else}
  <button class="button quiet" aria-label={theme.label} onclick={theme.run}><Icon name="theme" /></button>
{/if}

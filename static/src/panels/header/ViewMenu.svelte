<!--
@component
Chooses how the page looks: the theme, the language and, if the stage has both halves, its emphasis. All three share one menu.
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
  const emphases = FOCUSES.map((focus) => ({ label: nameOf(focus), run: () => stageFocus.choose(focus) }));
  const other = document.documentElement.lang === 'zh' ? 'en' : 'zh';
  const language = { label: LANGUAGES[other], run: () => (following.save(), switchLanguage(other)) };
  const theme = $derived({
    label: ui(app.theme === 'dark' ? 'theme-light' : 'theme-dark'),
    run: () => toggleTheme(app),
  });
</script>

{#if hasEmphasis}
  <button
    class="button"
    aria-haspopup="menu"
    data-view-menu
    onclick={({ currentTarget }) => (anchor = anchor ? undefined : currentTarget)}
  >
    {ui('nav-view', { emphasis: nameOf(stageFocus.current) })}<Icon name="chevron" size={12} />
  </button>
  {#if anchor}
    <ContextMenu
      title={ui('nav-view-about')}
      {anchor}
      items={[...emphases, theme, language]}
      onclose={() => (anchor = undefined)}
    />
  {/if}
{:else}
  <button class="ib" aria-label={theme.label} onclick={theme.run}><Icon name="theme" /></button>
  <button class="ib" lang={other} aria-label={language.label} onclick={language.run}>
    {other === 'en' ? 'EN' : language.label}
  </button>
{/if}

<style>
  .button {
    display: flex;
    align-items: center;
    gap: var(--s-1);
    padding-inline: var(--s-2);
  }
</style>

<!--
@component
The context menu for the item under the pointer. It opens away from the ring; arrow keys move and Escape closes. Irreversible actions
ask for confirmation and describe what will be lost.
-->
<script lang="ts" module>
  export interface MenuItem {
    label: string;
    key?: string;
    disabled?: boolean;
    run: () => void;
    /** Returns the confirmation text when the item is chosen. If set, the item must be confirmed. */
    confirm?: () => string;
  }
</script>

<script lang="ts">
  import { useApp } from '../page/app.svelte';
  import { ui } from '../i18n';

  interface Props {
    title: string;
    items: readonly MenuItem[];
    x: number;
    y: number;
    /** End at `y` instead of starting there, for a button at the bottom of the window. */
    above?: boolean;
    onclose: () => void;
  }

  let { title, items, x, y, above = false, onclose }: Props = $props();
  const id = $props.id();
  const app = useApp();
  let menu = $state<HTMLDivElement>();
  let confirming = $state.raw<{ item: MenuItem; text: string } | null>(null);
  const position = $derived.by(() => {
    const height = Math.min(40 + items.length * 30, innerHeight - 16);
    return { left: Math.max(8, Math.min(above ? x : x + 6, innerWidth - 330)), top: Math.max(8, Math.min(y + 6, innerHeight - height - 8)) };
  });

  $effect(() => {
    const previousFocus = document.activeElement;
    menu?.querySelector<HTMLElement>('button:not(:disabled)')?.focus();
    return () => previousFocus instanceof HTMLElement && previousFocus.focus({ preventScroll: true });
  });

  function choose(item: MenuItem): void {
    if (item.confirm === undefined) return void (onclose(), item.run());
    confirming = { item, text: item.confirm() };
  }

  const focus = (button: HTMLButtonElement) => button.focus();

  function onKeyDown(event: KeyboardEvent): void {
    if (event.key === 'Escape' || event.key === 'Tab') return void (event.preventDefault(), onclose());
    const by = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0;
    const buttons = [...(menu?.querySelectorAll<HTMLElement>('button:not(:disabled)') ?? [])];
    if (by !== 0) {
      event.preventDefault();
      const at = buttons.indexOf(document.activeElement as HTMLElement);
      return buttons[(at + by + buttons.length) % buttons.length]?.focus();
    }
    const item = confirming === null ? items.find((candidate) => candidate.key?.toLowerCase() === event.key.toLowerCase() && !candidate.disabled) : undefined;
    if (item !== undefined) {
      event.preventDefault();
      event.stopPropagation();
      choose(item);
    }
  }
</script>

<svelte:window onpointerdown={(event) => !menu?.contains(event.target as Node) && onclose()} onblur={onclose} />

<div class="menu" role="menu" aria-label={title} tabindex="-1" bind:this={menu} style:left="{position.left}px" style:top={above ? undefined : `${position.top}px`} style:bottom={above ? `${innerHeight - y + 4}px` : undefined} onkeydown={onKeyDown} data-own-keys>
  {#if confirming !== null}{@const { item, text } = confirming}
    <p class="says" id="{id}-says">{text}</p>
    <button role="menuitem" class="bad" aria-describedby="{id}-says" disabled={item.disabled} onclick={() => (onclose(), item.run())}>{item.label}</button>
    <button role="menuitem" aria-describedby="{id}-says" {@attach focus} onclick={onclose}>{ui('menu-leave')}</button>
  {:else}
    <p>{title}{#if app.disabledReason !== '' && items.some((item) => item.disabled)}<span class="not">{app.disabledReason}</span>{/if}</p>
    {#each items as item (item.label)}
      <button role="menuitem" disabled={item.disabled} onclick={() => choose(item)}>{item.label}{#if item.key}<kbd>{item.key}</kbd>{/if}</button>
    {/each}
  {/if}
</div>

<style>
  .menu { max-height: calc(100vh - 16px); overflow-y: auto; }
  p { padding: 4px 10px 6px; color: var(--ink-3); font-size: var(--t-12); max-width: 300px; overflow-wrap: anywhere; }
  .not { display: block; max-width: 220px; color: var(--ink-2); line-height: 16px; padding-top: 3px; }
  .says { color: var(--ink); line-height: 17px; border-left: 3px solid var(--bad); margin: 4px 0 4px 4px; }
  .bad:not(:disabled) { color: var(--bad); font-weight: 600; }
</style>

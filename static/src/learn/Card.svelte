<!--
@component
A lesson, demo, challenge or kind of question in a list. With `href` it is a link, and a plain click calls `onopen`.
-->
<script lang="ts">
  import { ui } from '../i18n';
  import Icon from '../widgets/Icon.svelte';
  import { onPlainClick } from './links';

  interface Props {
    title: string;
    about: string;
    note?: string;
    picture?: string | undefined;
    done?: boolean;
    href?: string | undefined;
    disabled?: boolean;
    onopen: () => void;
  }

  let { title, about, note = '', picture, done = false, href, disabled = false, onopen }: Props = $props();
</script>

{#snippet content()}
  {#if picture}<img src={picture} alt="" loading="lazy" />{/if}
  <span class="text">
    <b>{title}</b>
    <span>{about}</span>
    <small>
      {note}
      {#if done}<span class="badge good"><Icon name="check" size={12} /> {ui('lesson-done')}</span>{/if}
    </small>
  </span>
{/snippet}

<li>
  {#if href === undefined}
    <button class="card" {disabled} onclick={onopen}>{@render content()}</button>
  {:else}
    <a class="card" {href} onclick={onPlainClick(onopen)}>{@render content()}</a>
  {/if}
</li>

<style>
  li > * {
    display: flex;
    align-items: start;
    gap: 0.7em;
    width: 100%;
    height: 100%;
    padding: var(--s-3);
    line-height: 1.3;
    text-align: left;
    text-decoration: none;
  }
  button:disabled {
    color: var(--ink-3);
  }
  img {
    flex: none;
    align-self: center;
    width: 38%;
    aspect-ratio: 2;
  }
  .text {
    display: grid;
    gap: 0.2em;
  }
  .text > span,
  small {
    color: var(--ink-2);
    font-size: 0.93em;
  }
</style>

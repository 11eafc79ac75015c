<!--
@component
The checkbox that puts private content into what a dialog saves. It names that content, and appears only if there is any.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { PrivateContent } from '../contract/rest.gen';
  import { listText, ui } from '../i18n';
  import type { PrivateChoice } from '../page/private_choice.svelte';

  interface Props {
    choice: PrivateChoice;
    /** What a picture of the screen would show, besides the content of the choice's runs. */
    onScreen?: { notes?: number; hasNames?: boolean };
    /** Lays out the checkbox, which it gets as a snippet. */
    frame?: Snippet<[Snippet]>;
  }

  let { choice, onScreen = {}, frame }: Props = $props();
  const SECRETS_SHOWN = 3;
  const contents = $derived(Object.values(choice.contents));
  const total = (count: (content: PrivateContent) => number): number =>
    contents.reduce((sum, content) => sum + count(content), 0);
  const items = $derived.by(() => {
    const notes = total((one) => one.notes) + (onScreen.notes ?? 0);
    const secrets = [...new Set(contents.flatMap((one) => one.secrets))];
    const names = secrets.map((name) => name.replace(/^default\//, '')).join(', ');
    return [
      notes > 0 && ui('private-notes', { count: notes }),
      total((one) => one.speaker_notes) > 0 && ui('private-speaker-notes'),
      onScreen.hasNames && ui('private-names'),
      secrets.length > SECRETS_SHOWN
        ? ui('private-secrets-many', { count: secrets.length })
        : secrets.length > 0 && ui('private-secrets', { names }),
    ].filter((item) => typeof item === 'string');
  });
</script>

{#snippet checkbox()}
  {#if items.length > 0}
    <label data-private-choice>
      <input type="checkbox" bind:checked={() => choice.isIncluded, (value) => (choice.isIncluded = value)} />
      {ui('private-include', { items: listText(items) })}
    </label>
  {/if}
  {#if choice.problem}<p role="alert">{choice.problem}</p>{/if}
{/snippet}

{#if items.length > 0 || choice.problem}{#if frame}{@render frame(
      checkbox,
    )}{:else}{@render checkbox()}{/if}{/if}

<style>
  label {
    display: flex;
    align-items: center;
    gap: var(--s-2);
    min-height: 24px;
    overflow-wrap: anywhere;
  }
  input {
    flex: none;
  }
  p {
    color: var(--bad);
  }
  @media (pointer: coarse) {
    label {
      min-height: 44px;
    }
  }
</style>

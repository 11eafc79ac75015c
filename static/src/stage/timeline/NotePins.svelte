<!--
@component
A pin on the time bar for each note. It goes to the note's moment, and opens it.
-->
<script lang="ts">
  import type { TimeScale } from '../../geometry/time_scale';
  import { ui } from '../../i18n';
  import { useApp } from '../../page/app.svelte';
  import { openNote } from '../../page/notes.svelte';
  import Icon from '../../widgets/Icon.svelte';

  const { scale }: { scale: TimeScale } = $props();
  const app = useApp();
  const shown = $derived(
    app.notes.all.filter(({ at_us }) => at_us !== null && at_us >= scale.fromUs && at_us <= scale.toUs),
  );
</script>

{#each shown as note (note.at_us)}
  {const label = $derived(ui('note-label', { text: note.text }))}
  <button
    style:left="clamp(12px, {scale.toX(note.at_us!)}px, 100% - 12px)"
    aria-label={label}
    title={label}
    data-note
    onclick={() => openNote(app, note)}
  >
    <Icon name="note" size={16} />
  </button>
{/each}

<style>
  button {
    position: absolute;
    top: 50%;
    display: grid;
    place-items: center;
    width: 24px;
    height: 24px;
    color: var(--ink);
    translate: -50% -50%;
  }
  button :global(svg) {
    fill: var(--surface);
  }
</style>

<!--
@component
Receives dropped files and pasted manifests. A cluster or scenario starts a run, a manifest is applied, and a trace opens the submit dialog.
-->
<script lang="ts">
  import { useApp } from '../page/app.svelte';
  import { openDroppedFiles, pastedFiles } from '../page/dropped_files';
  import { ui } from '../i18n';

  const app = useApp();
  let dragging = $state(false);

  const hasFiles = (event: DragEvent): boolean =>
    event.dataTransfer?.types.includes('Files') === true && !(event.target instanceof HTMLInputElement);

  function onDragOver(event: DragEvent): void {
    if (!hasFiles(event)) return;
    event.preventDefault();
    dragging = true;
  }

  async function drop(event: DragEvent): Promise<void> {
    dragging = false;
    if (hasFiles(event)) await open(event, [...(event.dataTransfer?.files ?? [])]);
  }

  async function open(event: Event, files: File[]): Promise<void> {
    if (files.length === 0) return;
    event.preventDefault();
    if (!app.canCreate && app.connection !== 'connecting') return app.toasts.info(ui('drop-watcher'));
    try {
      await openDroppedFiles(app, files);
    } catch (error) {
      app.toasts.failed(error);
    }
  }
</script>

<svelte:window
  ondragover={onDragOver}
  ondragleave={(event) => event.relatedTarget === null && (dragging = false)}
  ondrop={(event) => void drop(event)}
  onpaste={(event) => void open(event, pastedFiles(event))}
/>

{#if dragging}<div class="over" role="status">{ui('drop-here')}</div>{/if}

<style>
  .over {
    position: fixed;
    inset: 12px;
    z-index: 60;
    display: grid;
    place-items: center;
    padding: 24px;
    text-align: center;
    pointer-events: none;
    border: 2px dashed var(--line-strong);
    border-radius: var(--r-3);
    background: color-mix(in srgb, var(--bg) 88%, transparent);
    font-size: var(--t-20);
  }
</style>

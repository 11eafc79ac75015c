<!--
@component
Replays a production trace, either on this cluster or, in full and with compressed arrivals, in a new run on the trace's own nodes. It
reports each scaling factor applied to the trace. The clock is never scaled.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import { useApp } from '../page/app.svelte';
  import { dialogs } from '../page/dialogs.svelte';
  import { showSection } from '../page/views.svelte';
  import { ui } from '../i18n';
  import { postForm } from '../wire/rest';
  import type { Command } from '../wire/socket';
  import { FormSubmission } from '../page/submission.svelte';

  interface Props {
    ondone: () => void;
  }

  interface Replay {
    run?: string;
    rows?: unknown[];
    command?: Command;
    gap_max_us?: number;
    compress?: number;
    pods?: number;
    of?: number;
  }

  let { ondone }: Props = $props();
  const app = useApp();
  const dropped = dialogs.opened?.tables;
  let pods = $state.raw(toFileList(dropped?.pods));
  let nodes = $state.raw(toFileList(dropped?.nodes));
  const PARTIAL_DEFAULTS = { limit: 300, gap: 2 };
  const FULL_DEFAULTS = { limit: 10_000, gap: 0.01 };
  /** The playback speed: about as fast as the server can sustain. */
  const PLAYBACK_SPEED = 5;
  let limit = $state(PARTIAL_DEFAULTS.limit);
  let gap = $state(PARTIAL_DEFAULTS.gap);
  let compress = $state(60);
  const submission = new FormSubmission(app, () => ondone());

  onMount(updateDefaults);

  /** Wrap a file in a FileList, for a file input. */
  function toFileList(file: File | undefined): FileList | undefined {
    if (file === undefined) return undefined;
    const transfer = new DataTransfer();
    transfer.items.add(file);
    return transfer.files;
  }

  /** Default to all pods when a node table is given. Values that the user changed are kept. */
  function updateDefaults(): void {
    const [from, to] = (nodes?.length ?? 0) > 0 ? [PARTIAL_DEFAULTS, FULL_DEFAULTS] : [FULL_DEFAULTS, PARTIAL_DEFAULTS];
    if (limit === from.limit) limit = to.limit;
    if (gap === from.gap) gap = to.gap;
  }

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    const file = pods?.[0];
    if (file === undefined) return;
    const form = new FormData();
    form.append('pods', file);
    const nodesFile = nodes?.[0];
    if (nodesFile !== undefined) form.append('nodes', nodesFile);
    form.append('limit', String(limit));
    form.append('gap_max_s', String(gap));
    form.append('compress', String(compress));
    void submission.run(async () => {
      const replay = await postForm<Replay>('/trace', form);
      await start(replay);
      const { pods: first = 0, of = 0 } = replay;
      if (first < of) app.toasts.info(ui('trace-part', { first, of }));
    });
  }

  async function start(replay: Replay): Promise<void> {
    if (replay.run !== undefined) {
      if ((await app.navigate({ run: replay.run, search: '' })) !== 'ready') return;
      showSection(app, 'nodes');
      return void app.pace({ playing: true, speed: PLAYBACK_SPEED });
    }
    const command = replay.command ?? {
      type: 'replay-trace',
      rows: replay.rows ?? [],
      gap_max_us: replay.gap_max_us ?? Math.round(gap * 1_000_000),
      compress: replay.compress ?? compress,
    };
    const response = await app.send(command);
    if (!response.ok) throw new Error(response.refused.sentence ?? response.refused.code);
  }
</script>

<form onsubmit={submit} class="form">
  <p class="about">{ui('trace-about')}</p>
  <label class="whole">{ui('trace-pods')}<input type="file" accept=".csv,.tsv,.txt,.gz,.zip,text/csv" bind:files={pods} required /></label>
  <label class="whole">{ui('trace-nodes')}<input type="file" accept=".csv,.tsv,.txt,.gz,.zip,text/csv" bind:files={nodes} onchange={updateDefaults} /></label>
  <label>{ui('trace-limit')}<input type="number" bind:value={limit} min="1" max="10000" required /></label>
  <label>{ui('trace-gap')}<input type="number" bind:value={gap} min="0" max="3600" step="any" required /></label>
  <label>{ui('trace-compress')}<input type="number" bind:value={compress} min="1" max="1000000" required /></label>
  <p class="note">{ui('trace-note', { gap, compress })}{#if (nodes?.length ?? 0) > 0}{' '}{ui('trace-whole', { speed: PLAYBACK_SPEED })}{/if}</p>
  {#if submission.problem !== ''}<p class="problem" role="alert">{submission.problem}</p>{/if}
  <div class="end"><button class="button primary" disabled={submission.busy || !app.canAct}>{submission.busy ? ui('trace-reading') : ui('trace-replay')}</button></div>
</form>

<style>
  .about { color: var(--ink-2); grid-column: 1 / -1; line-height: 19px; }
  .problem { color: var(--bad); grid-column: 1 / -1; line-height: 19px; overflow-wrap: anywhere; }
</style>

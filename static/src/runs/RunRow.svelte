<!--
@component
A run in the list: its name, leaders, outcome and menu. The outcome opens its summary.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { ownerText } from '../class/ownership';
  import type { ListedRun, RunSummary } from '../contract/rest.gen';
  import { demoIdOf } from '../talks/talk';
  import { instantText, ui } from '../i18n';
  import { clockText } from '../model/senders';
  import { viewSearch } from '../page/view';
  import { speaker } from '../talks/player/speaker.svelte';
  import { sideBySideLink } from '../page/address';
  import { useApp } from '../page/app.svelte';
  import { RunNotes } from '../page/notes.svelte';
  import { ownCluster } from '../page/own_cluster.svelte';
  import { leaveIfNavigated } from '../page/pages';
  import ContextMenu from '../widgets/ContextMenu.svelte';
  import Dialog from '../widgets/Dialog.svelte';
  import Icon from '../widgets/Icon.svelte';
  import { errorText } from '../wire/request_error';
  import { verifyRun } from '../wire/rest';
  import { navigate, pageUrl, runUrl } from '../wire/root';
  import Downloads from './Downloads.svelte';
  import { isComparison } from './folding';
  import LeaderStrip from './LeaderStrip.svelte';
  import { isPlaying, outcomeOf, titleOf } from './outline';
  import NoteDialog from '../dialogs/NoteDialog.svelte';
  import ReplayWarnings from '../dialogs/ReplayWarnings.svelte';
  import { detailsOf, factsOf, startedText, verifiedText } from './scene';
  import SummaryLines from './SummaryLines.svelte';

  interface Props {
    meta: ListedRun;
    summary: RunSummary | undefined;
    depth: number;
    now: Date;
    hasParent: boolean;
    /** Whether the user may rename and delete it. */
    controls: boolean;
    /** A search's only result opens its summary. */
    isOnlyResult: boolean;
    checked: boolean;
    onvisible: () => Promise<void>;
    onrename: (name: string) => void;
    ondelete: () => void;
    /** The buttons of its folds. */
    children: Snippet;
  }

  let {
    meta,
    summary,
    depth,
    now,
    hasParent,
    controls,
    isOnlyResult,
    checked = $bindable(),
    onvisible,
    onrename,
    ondelete,
    children,
  }: Props = $props();
  const app = useApp();
  const { run } = $derived(meta);
  const title = $derived(titleOf(meta, summary));
  let expanded = $derived(isOnlyResult);
  let opened = $state<'menu' | 'name' | 'note' | 'files' | 'warnings'>();
  let anchor = $state<HTMLElement>();
  let verification = $state.raw<{ text: string; good?: boolean }>();
  const notes = $derived(new RunNotes(run));
  const note = $derived(notes.isLoaded ? notes.textAt(null) : meta.note);
  const matchedAt = $derived.by(() => {
    const { seq = null, at_us = null } = meta.match ?? {};
    return seq !== null ? { seq } : at_us !== null ? { us: at_us } : undefined;
  });
  const close = (): void => (opened = undefined);
  const items = $derived(
    [
      controls && !meta.is_talk && { label: ui('run-rename'), run: () => (opened = 'name') },
      controls && !meta.is_talk && { label: ui('note-run'), run: () => (opened = 'note') },
      hasParent && { label: ui('runs-beside-parent'), run: () => navigate(sideBySideLink(meta.parent, run)) },
      { label: ui('save-as'), run: () => (opened = 'files') },
      (controls || !app.isStudent) && { label: ui('verify'), run: verify },
      controls && { label: ui('runs-delete'), run: ondelete },
    ].filter((item) => item !== false),
  );

  function open(event: MouseEvent, at?: { seq: number } | { us: number }): void {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    if (meta.is_talk && at === undefined) return void speaker.open(app, demoIdOf(run));
    void app.navigate({ run, at, search: '', history: 'push', lesson: null, reload: true });
    leaveIfNavigated(app);
  }

  function rename(name: string): void {
    close();
    if (name.trim() !== meta.name) onrename(name);
  }

  function onRenameKey(event: KeyboardEvent & { currentTarget: HTMLInputElement }): void {
    if (event.isComposing || (event.key !== 'Enter' && event.key !== 'Escape')) return;
    event.preventDefault();
    if (event.key === 'Escape') event.currentTarget.value = meta.name;
    anchor?.focus();
  }

  async function verify(): Promise<void> {
    if (verification && verification.good === undefined) return;
    verification = { text: ui('verifying') };
    verification = await verifyRun(run).then(
      (result) => ({ text: verifiedText(result), good: result.identical }),
      (error: unknown) => ({ text: errorText(error), good: false }),
    );
  }
</script>

<tr data-run={run}>
  <th scope="row">
    <div class="run" style:margin-left="{1.5 * Math.min(depth, 4)}em">
      <input type="checkbox" aria-label={ui('runs-select', { run: title })} bind:checked />
      <div>
        {#if depth > 0}<span class="sr">{ui('branched-from-above')}</span>{/if}
        {#if opened === 'name'}
          <input
            class="field"
            value={meta.name}
            placeholder={title}
            maxlength="100"
            aria-label={ui('run-name')}
            {@attach (field) => field.focus()}
            onblur={(event) => rename(event.currentTarget.value)}
            onkeydown={onRenameKey}
          />
        {:else if isComparison(meta)}
          <a href={sideBySideLink(meta.parent, run)}>{title}</a>
        {:else if matchedAt && !meta.is_talk}
          <a href={runUrl(run, viewSearch({ at: matchedAt }))} onclick={(event) => open(event, matchedAt)}>
            {title}
          </a>
        {:else}
          <a href={meta.is_talk ? pageUrl(`/?view=present&demo=run.${run}`) : runUrl(run)} onclick={open}>
            {title}
          </a>
        {/if}
        {#if note}<p class="match">{ui('note-label', { text: note })}</p>{/if}
        {#if meta.match && meta.match.at_us !== null}<p class="match">
            <a href={runUrl(run, viewSearch({ at: matchedAt }))} onclick={(event) => open(event, matchedAt)}>
              <time>{instantText(meta.match.at_us)} s</time>
              {meta.match.seq === null ? ui('note-label', { text: meta.match.text }) : meta.match.text}
            </a>
          </p>{/if}
        <small>
          {#if run === ownCluster.run}<b>{ui('runs-own-cluster')}</b> ·{/if}
          {#if isPlaying(meta)}<span class="live">● {ui('runs-live')}</span> ·{/if}
          {factsOf(meta).join(' · ')}
          {#if app.isStudent}· {ownerText(meta, app.access)}{/if}
          {@render children()}
          {#if meta.replay_warnings}
            · <button class="link" onclick={() => (opened = 'warnings')}>
              {ui('replay-warnings', { count: meta.replay_warnings })}
            </button>
          {/if}
        </small>
        <small role="status" class={{ problem: verification?.good === false }}>{verification?.text}</small>
      </div>
    </div>
  </th>
  <td class="leaders"><LeaderStrip {run} {onvisible} /></td>
  <td>
    {#if summary}
      {const { text, tone } = $derived(outcomeOf(meta, summary))}
      <button
        class="badge {tone}"
        title={ui('runs-summary')}
        aria-expanded={expanded}
        onclick={() => (expanded = !expanded)}
      >
        {text}
      </button>
    {/if}
  </td>
  <td class="started" title={meta.created_at && clockText(meta.created_at)}>
    {startedText(meta.created_at, now, document.documentElement.lang || undefined)}
  </td>
  <td>
    <button
      class="button quiet icon"
      aria-label={ui('runs-menu', { run: title })}
      aria-haspopup="dialog"
      aria-expanded={opened === 'menu'}
      bind:this={anchor}
      onclick={() => (opened = opened === 'menu' ? undefined : 'menu')}
    >
      <Icon name="more" />
    </button>
    {#if opened === 'menu'}
      <ContextMenu {title} {items} {anchor} onclose={close}>
        {#each detailsOf(meta) as line (line)}<small>{line}</small>{/each}
      </ContextMenu>
    {:else if opened === 'note'}
      <NoteDialog {notes} atUs={null} onclose={close} />
    {:else if opened === 'files'}
      <Dialog title={ui('save-as')} onclose={close}><Downloads {run} /></Dialog>
    {:else if opened === 'warnings'}
      <Dialog {title} onclose={close}><ReplayWarnings {run} /></Dialog>
    {/if}
  </td>
</tr>
{#if summary && expanded}
  <tr>
    <td colspan="5">
      <small>{summary.headline}</small><SummaryLines
        {run}
        {summary}
        onopen={(event, _, seq) => open(event, seq === undefined ? undefined : { seq })}
      />
    </td>
  </tr>
{/if}

<style>
  [data-run] {
    border-top: 1px solid var(--line);
  }
  th,
  td {
    padding: var(--s-2) 0 var(--s-2) var(--s-4);
  }
  .run {
    display: flex;
    align-items: center;
    gap: var(--s-3);
    font-weight: 600;
  }
  a {
    display: inline-block;
    min-height: 24px;
  }
  a:not(:hover) {
    text-decoration: none;
  }
  small {
    display: block;
    font-weight: 400;
  }
  .match {
    font-weight: 400;
    overflow-wrap: anywhere;
  }
  time,
  small:not(.problem),
  .started {
    color: var(--ink-3);
  }
  .live {
    color: var(--good);
  }
  .badge {
    min-height: 24px;
    white-space: normal;
  }
  .leaders,
  [colspan] {
    padding-right: var(--s-4);
  }
  @media (max-width: 800px) {
    tr {
      display: grid;
      grid-template-columns: auto 1fr auto;
      align-items: center;
      padding-right: var(--s-1);
    }
    th,
    .leaders,
    [colspan] {
      grid-column: 1 / -1;
    }
    td {
      padding-block: 0 var(--s-1);
    }
  }
</style>

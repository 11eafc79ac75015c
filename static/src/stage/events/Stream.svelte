<!--
@component
The latest events on the stage. Pointing at one highlights its nodes, and clicking it goes to its moment and explains it.
The outcome of a write or a task opens in place.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { seconds } from '../../geometry/time_text';
  import { formatMessage, ui } from '../../i18n';
  import Sentence from '../../i18n/Sentence.svelte';
  import { stageThrottle } from '../../model/shared.svelte';
  import { useApp } from '../../page/app.svelte';
  import { openNote } from '../../page/notes.svelte';
  import Icon from '../../widgets/Icon.svelte';
  import { rove } from '../actions/roving_focus';
  import { reasonOfMark } from './reason';
  import { victoryText } from '../steps/line/victory';
  import CausalChain from './CausalChain.svelte';
  import { Causes } from './causes.svelte';
  import EventGlyph from './EventGlyph.svelte';
  import { RemovedHistory } from './removed.svelte';
  import { requestsOf } from './requests.svelte';
  import { eventRows, withNotes, type Row } from './outcome_rows';
  import { pointsAt } from './pointing';
  import { countUpTo, ROWS_MAX, type Decisions } from './stream';

  const COUNTED_MAX = 99;
  const ROW = '[data-stream] > li > button';
  const app = useApp();
  const throttle = stageThrottle(app);
  const causes = $derived(new Causes(app.timeline));
  const requests = $derived(requestsOf(app.timeline, app.meta?.run ?? ''));
  const removed = new RemovedHistory(app);
  const decisions: Decisions = new WeakMap();
  let decisionLoads = $state(0);
  let list = $state<HTMLElement>();
  let explainedKey = $state('');

  $effect(() => {
    void [throttle.stamp, requests];
    untrack(() => void requests.update());
  });

  const marks = $derived(
    (void throttle.stamp, void app.historyLoaded, [app.timeline.landmarks, requests.commands]),
  );
  const outcomes = $derived((void throttle.stamp, app.report.outcomes));
  /** The rows are computed again only when an event arrives or the cursor passes one. */
  const newest = $derived(
    marks.map((some) => `${some.length} ${some[countUpTo(some, app.timeline.cursorSeq) - 1]?.seq}`).join(),
  );
  const hasDeliveries = $derived(
    (void newest, untrack(() => app.timeline.landmarks.some(({ tag }) => tag === 'message-released'))),
  );
  /** A decision is complete only some entries after its key event. */
  const deliverySeq = $derived((void throttle.stamp, hasDeliveries ? app.timeline.cursorSeq : -1));
  const passedNotes = $derived(app.notes.all.filter(({ at_us }) => (at_us ?? 0) <= app.nowUs).length);
  const events = $derived(
    (void [newest, deliverySeq, decisionLoads, outcomes],
    untrack(() => eventRows(app.timeline, requests.commands, outcomes, decisions))),
  );
  const rows = $derived(withNotes(events, app.notes.all.slice(0, passedNotes)));

  $effect(() => {
    void newest;
    if (!hasDeliveries) return;
    import('./decisions')
      .then(({ loadDecisions }) => loadDecisions(app.timeline, decisions, ROWS_MAX))
      .then(() => decisionLoads++)
      // The rows still say that the messages were released.
      .catch(() => {});
  });

  $effect(() => (void rows, rove(list!, ROW)));

  /** When the keyboard leaves the list, show the newest event again, and return to it. */
  function onfocusout({ relatedTarget }: FocusEvent): void {
    if (!app.live || relatedTarget === null || list!.contains(relatedTarget as Node)) return;
    list!.scrollTo({ top: 0 });
    list!.querySelectorAll<HTMLElement>(ROW).forEach((row, index) => (row.tabIndex = index === 0 ? 0 : -1));
  }

  async function explain({ key, endSeq, outcome, note }: Row): Promise<void> {
    if (note) return openNote(app, note);
    explainedKey = outcome && key === explainedKey ? '' : key;
    if (outcome) return;
    await app.seek(() => app.timeline.seekSeq(endSeq));
    list?.scrollTo?.({ top: 0 });
  }
</script>

<ol bind:this={list} {onfocusout} data-stream>
  {#each rows as row (row.key)}
    {const { mark, sentence, glyph, nodes, more, outcome, note } = $derived(row)}
    {const isExplained = $derived(row.key === explainedKey && (outcome !== undefined || !app.live))}
    <li class={{ explained: isExplained }} data-outcome={outcome?.verdict}>
      <button
        aria-expanded={outcome && isExplained}
        onclick={() => explain(row)}
        {@attach pointsAt(app, () => nodes)}
      >
        <time>{mark.atUs < 0 ? ui('note-whole-run') : `${seconds(mark.atUs, 1)} s`}</time>
        <EventGlyph name={glyph} />
        <span class="sentence">
          {#if note}<span class="sr">{ui('notes')}</span>{note.text}{:else}<Sentence
              of={sentence()}
              quiet
            />{/if}
        </span>
        {#if more > 0}<span class="badge" title={formatMessage('stream', 'folded')}>
            {more > COUNTED_MAX ? `>${COUNTED_MAX}` : `+${more}`}
          </span>{/if}
        {#if outcome}<span class="caret"><Icon name="chevron" size={14} /></span>{/if}
      </button>
      {#if isExplained && outcome}
        {#await import('./OutcomeDetails.svelte') then { default: OutcomeDetails }}
          <OutcomeDetails {outcome} />
        {/await}
      {:else if isExplained}
        <div class="why">
          <p>{mark.tag === 'leader-ready' ? victoryText(app.timeline, mark) : ''} {reasonOfMark(mark)}</p>
          {#if mark.tag !== 'command-taken'}<CausalChain seq={mark.seq} {causes} eager />{/if}
        </div>
      {/if}
      {#if isExplained}
        {#await import('./Sent.svelte') then { default: Sent }}
          <Sent seq={outcome?.seq ?? mark.seq} atUs={outcome?.at_us ?? mark.atUs} />
        {/await}
      {/if}
    </li>
  {/each}
  {#if removed.text}
    <li class="none">{removed.text}</li>
  {:else if rows.length === 0}
    <li class="none">{ui(app.historyLoaded ? 'no-events' : 'events-loading')}</li>
  {/if}
</ol>

<style>
  ol {
    height: 100%;
    overflow-y: auto;
    scrollbar-width: thin;
    /* A row that does not fit fades out instead of being sliced. */
    padding-bottom: 0.6em;
    mask-image: linear-gradient(to top, transparent, black 0.6em);
  }
  button {
    position: relative;
    display: flex;
    align-items: baseline;
    gap: 0.5em;
    width: 100%;
    padding: 0.25em 0.86em;
    line-height: 1.35;
    text-align: left;
    outline-offset: -2px;
  }
  button:hover,
  .explained {
    background: var(--surface-2);
  }
  time {
    flex: none;
    min-width: 3.1em;
    color: var(--ink-3);
    font-size: var(--t-minor);
    text-align: right;
  }
  .sentence {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .sentence :global(b) {
    font-weight: 600;
  }
  .badge {
    color: var(--ink-2);
  }
  .caret {
    display: flex;
    align-self: center;
    color: var(--ink-3);
  }
  .explained .caret {
    rotate: 180deg;
  }
  .why,
  .none {
    padding: 0 0.86em 0.5em;
    color: var(--ink-2);
  }
  @media (pointer: coarse) {
    button {
      padding-block: 12px;
    }
  }
</style>

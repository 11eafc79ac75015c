import { untrack } from 'svelte';
import { SvelteSet } from 'svelte/reactivity';
import { backfill } from '../../stage/steps/backfill.svelte';
import { Throttle } from '../../model/throttle.svelte';
import type { AppState } from '../../page/app.svelte';
import { wholeNumber, type ViewOptions } from '../../page/view';
import { viewOptions } from '../../page/view_options.svelte';
import { HistoryCheck } from './operations/check.svelte';
import { OperationHistory, touches, type Operation } from '../../stage/figures/history';
import { pointsOf, rangeQuery } from './operations/scene';
import { DEFAULT_WIDTH_US, TimeAxis } from './axis.svelte';
import { contentOf, type Content } from './content';
import { Loader } from './loader.svelte';
import { BACKGROUNDS, type Background, type Message } from './messages';
import { lastElection, latestSubject, TraceReader, type Subject } from './subject';
import type { Trace } from './trace';
import { fitSpan, growingSpan, type Span } from './window';

const REFRESH_MS = 80;
/** A run without a subject opens on this many of its latest messages. */
const RECENT_MESSAGES = 40;
/** The room for a subject that has just begun, in message delays. */
const [CONSENSUS_DELAYS, TASK_DELAYS] = [8, 20];
const EMPTY_US = 2_400_000;

/** The state of the Messages view. Create it during component initialisation. */
export class Diagram {
  readonly axis = new TimeAxis();
  readonly shown = new SvelteSet<Background>();
  readonly check = new HistoryCheck();
  /** The key whose operations are checked, or "". */
  key = $state('');
  asList = $state(false);
  operation = $state.raw<Operation>();
  /** The operation and the subject that a link names, until their entries have loaded. */
  #linkedOperation = $state<number>();
  #linkedSubject: number | undefined;
  readonly #app: AppState;
  readonly #throttle: Throttle;
  #subject: Subject | undefined;
  #shownAs = '';
  #content: Content | undefined;

  readonly #readers = $derived.by(() => {
    const { timeline } = this.#app;
    const history = new OperationHistory();
    return { loader: new Loader(timeline, history), traces: new TraceReader(timeline), history };
  });

  /** Everything that is read from the timeline, which is not reactive. */
  readonly #frame = $derived.by(() => {
    void [this.#throttle.stamp, this.#app.historyLoaded, this.axis.revision, this.#readers.loader.isFetching];
    const { timeline } = this.#app;
    const { loader, traces, history } = this.#readers;
    const [lastSeq, untilUs] = timeline.live
      ? [timeline.cursorSeq, timeline.nowUs]
      : [timeline.headSeq, timeline.headUs];
    const ranges = timeline.ranges().map(({ first, last }) => ({ first, last: Math.min(last, lastSeq) }));
    history.sync(ranges, (seq) => timeline.entry(seq), Infinity);
    const subject = this.#chooseSubject();
    const trace = subject && traces.read(subject, lastSeq, untilUs);
    const span = (this.axis.span = this.#spanOf(subject, trace, untilUs, lastSeq));
    return { subject, trace, span, untilUs, log: loader.read(span, lastSeq), nowUs: timeline.nowUs };
  });

  readonly subject = $derived(this.#frame.subject);
  readonly nowUs = $derived(this.#frame.nowUs);
  readonly checked = $derived(this.key === '' ? null : this.check.checked);
  readonly keyCounts = $derived((void this.#frame, [...this.#readers.history.keys]));
  readonly missing = $derived((void this.#frame, this.#readers.loader.missing));

  /** It stays the same object while the run goes on beyond the visible range, so that nothing is drawn again. */
  readonly content: Content = $derived.by(() => {
    const [{ timeline }, frame] = [this.#app, this.#frame];
    const { subject, trace, span, log } = frame;
    const { operations, revision } = this.#readers.history;
    const isPast = frame.untilUs > span.toUs + DEFAULT_WIDTH_US / 4;
    const progress = isPast ? log.messages.length : [frame.untilUs, timeline.cursorSeq, revision];
    const isFitted = this.axis.range === 'subject';
    const selected = this.message?.id;
    const settings = [isFitted, selected, [...this.shown], this.key, this.checked, this.#app.meta?.run];
    const isOpen = operations.some(({ invokedUs, endedUs }) => endedUs === null && invokedUs <= span.toUs);
    const shownAs = JSON.stringify([span, subject, trace?.endUs, progress, settings, isOpen]);
    if (shownAs === this.#shownAs) return this.#content!;
    this.#shownAs = shownAs;
    const { shown, key, checked } = this;
    return (this.#content = contentOf({
      ...frame,
      timeline,
      operations,
      isFitted,
      shown,
      key,
      checked,
      selected,
    }));
  });

  /** The operations in memory on the checked key, or all of them. */
  readonly operations = $derived.by(() => {
    const { operations } = (void this.content, this.#readers.history);
    return this.key === '' ? operations : operations.filter((operation) => touches(operation, this.key));
  });

  readonly order = $derived(
    this.checked ? pointsOf(this.checked.order, new Map(this.operations.map((one) => [one.seq, one]))) : [],
  );

  readonly message: Message | undefined = $derived.by(() => {
    const { selection } = this.#app;
    return selection?.kind === 'message' ? this.#frame.log.byId(Number(selection.id)) : undefined;
  });

  constructor(app: AppState) {
    this.#app = app;
    this.#throttle = new Throttle(app, REFRESH_MS);
    // A message that was selected elsewhere is in flight at the cursor.
    if (app.selection?.kind === 'message') this.axis.choose('cursor');
    // Released lessons and embeds name a former panel, and their text may be about anything that it showed.
    $effect.pre(() => {
      const topics = app.place.also;
      untrack(() => {
        for (const topic of topics ?? []) this.shown.add(topic);
        if (topics) this.axis.range = 'cursor';
      });
    });
    viewOptions.bind(
      () => this.#options(),
      (options) => this.#restore(options),
    );
    $effect(() => {
      const seq = this.#linkedOperation;
      const found = seq !== undefined && (void this.content, this.operations.find((one) => one.seq === seq));
      if (found) [this.operation, this.#linkedOperation] = [found, undefined];
    });
    $effect(() => {
      void [app.beat, this.#readers.loader.isFetching, this.axis.range, this.axis.revision, this.key];
      untrack(() => this.#request());
    });
  }

  #options(): ViewOptions {
    const { range } = this.axis;
    return {
      ...this.axis.options(this.#app.live),
      // With a selected message, the default is another range.
      range: range === 'subject' && this.#app.selection?.kind !== 'message' ? '' : range,
      subject: range === 'manual' ? String(this.#linkedSubject ?? this.subject?.seq ?? '') : '',
      also: BACKGROUNDS.filter((topic) => this.shown.has(topic)).join(' '),
      key: this.key,
      operation: String(this.operation?.seq ?? this.#linkedOperation ?? ''),
      list: this.asList ? 'on' : '',
    };
  }

  #restore(options: ViewOptions): void {
    this.axis.restore(options);
    for (const topic of BACKGROUNDS) if (options.also?.split(' ').includes(topic)) this.shown.add(topic);
    [this.key, this.asList] = [options.key ?? '', options.list === 'on'];
    [this.#linkedOperation, this.#linkedSubject] = [options.operation, options.subject].map(wholeNumber);
  }

  /** Select a message, and move the cursor to when it is in flight. The visible range stays. */
  async selectMessage({ id, sentUs, dueUs, end }: Message): Promise<void> {
    const app = this.#app;
    this.axis.pan(0);
    this.operation = undefined;
    await app.seek(() => app.timeline.seekUs((sentUs + (end?.atUs ?? dueUs)) / 2));
    app.select('message', String(id));
  }

  selectOperation(operation: Operation): void {
    this.#app.select('node', operation.client);
    this.operation = operation;
  }

  /** The subject stays while the viewer has chosen the range, and while the step lines wait for entries. */
  #chooseSubject(): Subject | undefined {
    const [{ timeline }, { range }] = [this.#app, this.axis];
    if (backfill.isPending(this.#app)) return this.#subject;
    const latest = latestSubject(timeline);
    if (range !== 'manual') this.#linkedSubject = undefined;
    const election = range === 'election' || this.#linkedSubject ? lastElection(timeline) : undefined;
    if (election?.seq === this.#linkedSubject && election) this.#subject = election;
    const wanted = range === 'election' ? election : range === 'manual' ? this.#subject : latest;
    const isLatest = wanted === undefined || (range !== 'election' && wanted.seq === latest?.seq);
    return (this.#subject = isLatest ? latest : { ...wanted, line: undefined });
  }

  #spanOf(subject: Subject | undefined, trace: Trace | undefined, untilUs: number, lastSeq: number): Span {
    const [{ axis }, { timeline }] = [this, this.#app];
    if (axis.range === 'manual') return axis.span;
    if (axis.range === 'cursor') return axis.followCursor(timeline.nowUs, timeline.live);
    if (axis.range === 'run') return growingSpan(0, untilUs, EMPTY_US);
    if (subject === undefined) return this.#recentSpan(lastSeq);
    if (trace === undefined) return growingSpan(subject.atUs, subject.atUs, EMPTY_US);
    // An operation ends for its client, which may be after the last step.
    const operation = this.#readers.history.operations.findLast(({ seq }) => seq === subject.seq);
    const endUs = Math.max(trace.endUs, operation ? (operation.endedUs ?? Infinity) : 0);
    const roomUs = trace.delayUs * (subject.family === 'kubernetes' ? TASK_DELAYS : CONSENSUS_DELAYS);
    return endUs < Infinity
      ? fitSpan(trace.fromUs, endUs)
      : growingSpan(trace.fromUs, untilUs, roomUs || EMPTY_US);
  }

  /** Return the range of the latest messages before the cursor. It stays while the cursor is inside. */
  #recentSpan(lastSeq: number): Span {
    const [{ span }, { nowUs }] = [this.axis, this.#app.timeline];
    const log = this.#readers.loader.read({ fromUs: nowUs - 5 * DEFAULT_WIDTH_US, toUs: nowUs }, lastSeq);
    const sent = log.messages.filter((one) => one.sentUs <= nowUs && log.topicOf(one) === 'main');
    const [first, last] = [sent.at(-RECENT_MESSAGES) ?? sent[0], sent.at(-1)];
    if (first === undefined || last === undefined) return growingSpan(nowUs, nowUs, EMPTY_US);
    const isInView = this.#content?.messages.length && last.sentUs >= span.fromUs && last.dueUs <= span.toUs;
    const roomUs = this.#app.playing ? last.dueUs - first.sentUs : 0;
    return isInView ? span : fitSpan(first.sentUs, last.dueUs + roomUs);
  }

  #request(): void {
    const [app, { span, subject }, { loader, traces }] = [this.#app, this.#frame, this.#readers];
    backfill.request(app);
    loader.fetchMissing(span, subject && traces.missingSeq);
    if (this.key === '' || app.meta === null) return;
    const within = rangeQuery(this.operations, span.fromUs, span.toUs, app.timeline.headSeq);
    this.check.request(app.meta.run, this.key, within, performance.now());
  }
}

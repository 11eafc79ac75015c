import { firstNames, has, plural, ui, formatMessage } from '../i18n';
import { faultDescription, faultTitle } from '../i18n/faults';
import { punctuation } from '../i18n/language';
import { FAULTS } from '../contract/faults.gen';
import { commandLabel } from '../model/command_buttons';
import { shorten } from '../model/program_log';
import { errorText } from '../wire/request_error';
import { RequestError } from '../wire/rest';
import type { CommandResponse, Command, Refusal } from '../wire/socket';
import { isWorthRetrying } from '../wire/transient';
import type { Timeline } from '../history/timeline';
import { ApplyTracker } from './apply_tracker';
import type { AppState } from './app.svelte';
import { finalResult } from './command_result';
import { unbatch } from '../wire/batch';
import { inverseOf, countDrops } from './undo';

export interface Toast {
  id: number;
  text: string;
  tone: 'done' | 'refused';
  icon?: string;
  undo?: () => Promise<unknown>;
  undoText?: string;
  /** Repeats a request that failed because the server was full or busy. */
  retry?: () => unknown;
  /** A link to details. */
  link?: { href: string; text: string };
  /** Dismissed automatically. Errors are not. */
  autoDismiss: boolean;
  /** Reports an action on the current run, and is dismissed when the run changes. */
  action?: boolean;
}

/** Options for the toast that `send` shows for an accepted command, and for its undo. */
export interface SendOptions {
  text?: string;
  icon?: string;
  undo?: { command: () => Command | null | Promise<Command | null>; text?: string };
  /** Show no success toast, because the caller gives its own feedback. */
  quiet?: boolean;
  /** Show no rejection toast, because the caller displays the error. */
  quietRefusal?: boolean;
  /** The ID of an earlier attempt, which may have been applied. */
  id?: string;
}

const SHOWN_MAX = 2;
const DISMISS_AFTER_MS = 6000;
const DROP_COUNT_DELAY_MS = 300;
const APPLY_POLL_MS = 400;
/** Commands that drop in-flight messages immediately. */
const DROPPING_COMMANDS = new Set(['kill-node', 'partition', 'cut-link']);

/** The toasts: the latest two and any lost actions, newest last. A toast for a user's change offers Undo. */
export class Toasts {
  list = $state.raw<readonly Toast[]>([]);
  #next = 1;
  #timers = new Map<number, ReturnType<typeof setTimeout>>();
  /** The latest undoable action, kept after its toast is dismissed. */
  #latest: Pick<Toast, 'id' | 'undo'> | null = null;
  #pending: Promise<unknown> = Promise.resolve();

  accepted(app: AppState, command: Command, response: CommandResponse, options: SendOptions): void {
    const undo =
      options.undo?.command ?? (response.ok ? inverseOf(command, response.seq, app.timeline) : null);
    const id = this.add({
      text: options.text ?? resultText(command),
      icon: options.icon ?? command.type,
      tone: 'done',
      action: true,
      undo:
        undo === null
          ? undefined
          : async () => {
              const inverse = await undo();
              if (inverse !== null) await app.send(inverse, { text: undoneText(command) });
            },
      undoText: options.undo?.text,
    });
    if (response.ok) response.warnings?.forEach((text) => this.warn(text));
    if (response.ok && unbatch(command).some((part) => DROPPING_COMMANDS.has(part.type)))
      this.#appendDropCount(id, app, response.seq);
    if (response.ok && command.type === 'submit-manifest')
      this.#reportApply(new ApplyTracker(app.timeline, response.seq), app, app.timeline, response.warnings);
    if (response.ok && response.status === 'pending')
      void this.#confirm(id, app, response.seq, command, options.text);
  }

  /** Mark a toast as pending until its write commits, and replace it with the error if the write fails. */
  async #confirm(id: number, app: AppState, seq: number, command: Command, label?: string): Promise<void> {
    const { timeline, meta } = app;
    if (meta === null) return;
    const note = ` ${ui('not-committed')}`;
    this.#edit(id, (text) => text + note);
    const result = await finalResult(timeline, meta.run, seq, () => timeline === app.timeline);
    if (result === undefined || timeline !== app.timeline) return;
    if (result.status !== 'failed' && result.status !== 'unknown')
      return this.#edit(id, (text) => text.replace(note, ''));
    this.list = this.list.filter((toast) => toast.id !== id);
    if (this.#latest?.id === id) this.#latest = null;
    const action = label ?? unbatch(command).map(commandLabel).join(', ');
    if (result.status === 'unknown')
      this.warn(formatMessage('work', 'action-unknown', { action }));
    else if (command.type !== 'submit-manifest')
      this.error(command.type !== 'api-request' ? result.sentence : `${action}: ${result.sentence}`);
  }

  #edit(id: number, change: (text: string) => string): void {
    this.list = this.list.map((toast) => (toast.id === id ? { ...toast, text: change(toast.text) } : toast));
  }

  /** Report a manifest's results once all objects have one, or report what is delaying them. */
  #reportApply(tracker: ApplyTracker, app: AppState, timeline: Timeline, warnings: string[] = [], lastReported = ''): void {
    setTimeout(() => {
      if (timeline !== app.timeline) return;
      tracker.poll();
      if (tracker.done) {
        this.add({
          text: tracker.summary,
          tone: tracker.refused ? 'refused' : 'done',
          icon: 'submit-manifest',
          autoDismiss: !tracker.refused,
        });
        return warnings.forEach((text) => this.warn(text)); // The results would cover them.
      }
      const why = tracker.isWaiting
        ? tracker.summary
        : !timeline.playing && timeline.live
          ? ui('applied-later')
          : '';
      if (why !== '' && lastReported === '') this.info(why);
      this.#reportApply(tracker, app, timeline, warnings, why || lastReported);
    }, APPLY_POLL_MS);
  }

  /** Add the number of dropped messages to the toast, once the entries after the command have arrived. */
  #appendDropCount(id: number, app: AppState, seq: number): void {
    setTimeout(() => {
      const dropped = countDrops(app.timeline, seq);
      if (dropped === 0) return;
      this.#edit(id, (text) => `${text} ${ui('messages-died', { count: plural(dropped, 'message') })}`);
    }, DROP_COUNT_DELAY_MS);
  }

  /** Show a rejection. `retry` is offered if it may be temporary. */
  refused(refused: Refusal, retry?: () => unknown): void {
    const offered = isWorthRetrying(refused) ? retry : undefined;
    this.add({
      text: refused.sentence ?? formatMessage('refused', refused.code, refused.fields),
      tone: 'refused',
      autoDismiss: offered === undefined,
      retry: offered,
    });
  }

  /** Show a warning about an action. It stays until it is dismissed or the run changes. */
  warn(text: string): void {
    this.add({ text, tone: 'refused', action: true });
  }

  error(text: string): void {
    this.add({ text, tone: 'refused', autoDismiss: false });
  }

  /** Show an error, with `retry` if it may be temporary. Connection errors are dismissed automatically, because the banner reports them. */
  failed(error: unknown, retry?: () => unknown): void {
    const text = errorText(error);
    const offered = error instanceof RequestError && isWorthRetrying(error) ? retry : undefined;
    this.add({
      text,
      tone: 'refused',
      autoDismiss: error instanceof RequestError && error.status === 0,
      retry: offered,
    });
  }

  info(text: string, icon?: string): void {
    this.add({ text, tone: 'done', icon });
  }

  add(toast: Omit<Toast, 'id' | 'autoDismiss'> & { autoDismiss?: boolean }): number {
    const id = this.#next++;
    const added: Toast = { autoDismiss: toast.tone === 'done', ...toast, id };
    // Deduplicate repeated messages, such as those from retries.
    const others = this.list.filter(({ text, undo }) => text !== added.text || undo !== undefined);
    // A lost action is reported during the repairs, whose own toasts must not evict it.
    this.list = [...others, added].filter(
      ({ action, tone }, index, all) => index >= all.length - SHOWN_MAX || (action && tone === 'refused'),
    );
    if (added.undo !== undefined) this.#latest = added;
    this.resume(id);
    return id;
  }

  /** Track a command in flight, so that Undo waits for it and then undoes that command. */
  track<T>(response: Promise<T>): Promise<T> {
    this.#pending = Promise.allSettled([this.#pending, response]);
    return response;
  }

  /** Undo the latest undoable action (`Z`). */
  undo(): Promise<void> {
    const undone = this.#pending.then(() => this.#undo());
    this.#pending = undone.catch(() => undefined);
    return undone;
  }

  async #undo(): Promise<void> {
    const latest = this.#latest;
    if (latest === null) return void this.info(ui('nothing-to-undo'));
    this.#latest = null;
    this.dismiss(latest.id);
    await latest.undo?.();
  }

  /** Forget the previous run's actions, which cannot be undone in this one. */
  clearActions(): void {
    this.#latest = null;
    this.list = this.list.filter((toast) => !toast.action);
  }

  dismiss(id: number): void {
    this.pause(id);
    this.list = this.list.filter((toast) => toast.id !== id);
  }

  /** Suspend a toast's dismissal while it has the pointer or the focus. */
  pause(id: number): void {
    clearTimeout(this.#timers.get(id));
    this.#timers.delete(id);
  }

  resume(id: number): void {
    if (this.list.find((toast) => toast.id === id)?.autoDismiss !== true) return;
    this.pause(id);
    this.#timers.set(
      id,
      setTimeout(() => this.dismiss(id), DISMISS_AFTER_MS),
    );
  }
}

/** Return the text for undoing a command. `end-fault` has only an ID, so the fault's name comes from the original command. */
function undoneText(command: Command): string | undefined {
  if (unbatch(command).length > 1) return ui('toast-undone');
  const fault = FAULTS.find((info) => info.begin === command.type && info.end === 'end-fault');
  return fault === undefined ? undefined : ui('toast-fault-ended', { title: faultTitle(fault.name) });
}

/** A long key or value is shortened, so that its notice does not move the page. */
const [TYPED_FIELDS, TYPED_MAX] = [['key', 'value', 'expected'], 24] as const;

/** Describe a command's result: "s2 is off." rather than "kill s2". */
export function resultText(command: Command): string {
  const parts = unbatch(command);
  if (parts[0] !== command) {
    const isAlike = parts.every(({ type, node }) => node && type === parts[0]!.type);
    if (!isAlike) return [...new Set(parts.map(resultText))].join(' ');
    const code = `toast-many-${parts[0]!.type.replace(/-node$/, '')}`;
    if (has('ui', code)) return ui(code, { count: parts.length });
    const node = firstNames(parts.map((part) => String(part.node)));
    return ui('toast-requested', { action: formatMessage('command', parts[0]!.type, { ...parts[0], node }) });
  }
  const fault = FAULTS.find((info) => info.begin === command.type);
  // A command may leave out fields that have defaults.
  const fields = {
    ...Object.fromEntries(fault?.form.map((field) => [field.name, field.default]) ?? []),
    ...command,
    ...Object.fromEntries(
      TYPED_FIELDS.flatMap((name) =>
        typeof command[name] === 'string' ? [[name, shorten(command[name], TYPED_MAX)]] : [],
      ),
    ),
  };
  const many = String(command.label ?? '').includes(',') ? '-many' : '';
  const code = `toast-${command.type}${many}`;
  const label = typeof command.label === 'string' ? command.label : '';
  if (has('ui', code)) return ui(code, { ...fields, label: label || ui('whole-network') }).replace(/^zone /, 'Zone ');
  const description = fault === undefined ? '' : faultDescription(fault.name, fields);
  if (description !== '') return description + punctuation('stop');
  return ui('toast-requested', { action: formatMessage('command', command.type, fields) });
}

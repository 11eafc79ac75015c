/** An index of a test's log: what each program received and logged, and the clients' operations. Entries are added in order. */
import type { WireEntry } from '../history/types';
import { countLeading } from './bisect';
import { StableLatencies } from './stable_latency';

/** A message that a program received, with the stderr that followed it. */
export interface ProgramInput {
  seq: number;
  atUs: number;
  node: string;
  /** The sender, or "" for stderr that precedes the first message. */
  src: string;
  body: string;
  stderr: string;
}

export interface Operation {
  client: string;
  node: string;
  f: string;
  /** The argument and the result are JSON text. */
  value: string;
  result: string;
  final: boolean;
  /** "" while the operation is in progress. */
  status: string;
  invokedUs: number;
  endedUs: number | null;
  /** The entries of the last stale responses that `seq-kv` gave its node or client meanwhile. */
  stale: number[];
}

/** Longer bodies, results and stderr are truncated. The test's folder has them in full. */
export const TEXT_MAX = 20_000;

const STALE_MAX = 3;

/** Shorten a text to `limit` characters by replacing its middle. */
export function shorten(text: string, limit: number): string {
  return text.length <= limit ? text : `${text.slice(0, Math.ceil(limit * 0.7))} … ${text.slice(-Math.floor(limit * 0.3))}`;
}

export class ProgramLog {
  readonly inputs: ProgramInput[] = [];
  /** The operations by the entries that invoked and ended them. */
  readonly operations = new Map<number, Operation>();
  readonly successes: { seq: number; latencyUs: number }[] = [];
  readonly stable = new StableLatencies();
  /** The entries that sent a message between nodes, or to or from a service. */
  readonly messageSeqs: number[] = [];
  /** The next entry to add. */
  nextSeq = 0;
  /** Some entries were unavailable, as in an export of part of a run. */
  partial = false;

  #byMessage = new Map<number, ProgramInput>();
  /** The inputs by the entries that delivered their message or logged their stderr. */
  #byEntry = new Map<number, ProgramInput>();
  /** node -> the inputs of its current process, by number. */
  #byNumber = new Map<string, Map<number, ProgramInput>>();
  /** The message IDs of the deliveries that no input has claimed yet. */
  #deliveries = new Map<number, number>();
  #inProgress = new Map<string, Operation>();

  add(entry: WireEntry): void {
    const [seq, , , event] = entry;
    if (seq < this.nextSeq) return;
    this.skipTo(seq);
    this.nextSeq = seq + 1;
    switch (event[0]) {
      case 'message-sent':
        return void (event[2] === 'program' && this.messageSeqs.push(seq));
      case 'message-delivered':
        return void (event[4] !== 'clients' && event[4] !== 'services' && this.#deliveries.set(seq, event[1] as number));
      case 'node-restarted':
        return void this.#byNumber.delete(event[1] as string);
      case 'program-input':
        return this.#addInput(entry);
      case 'program-logged':
        return this.#addStderr(entry);
      case 'operation-invoked':
        return this.#addInvocation(entry);
      case 'operation-ended':
        return this.#addCompletion(entry);
      case 'stale-served':
        return this.#addStale(seq, event[1]);
      default:
    }
  }

  /** Give up on the entries before `seq`. */
  skipTo(seq: number): void {
    // Entry 0 only starts the run.
    this.partial ||= seq > Math.max(1, this.nextSeq);
    this.nextSeq = Math.max(this.nextSeq, seq);
  }

  /** Return the input that a message became, or undefined if it has not reached a program. */
  inputOfMessage(id: number): ProgramInput | undefined {
    return this.#byMessage.get(id);
  }

  /** Return the input of `node` that an entry belongs to, or else the last one before it. */
  inputAt(node: string, seq: number): ProgramInput | undefined {
    const own = this.#byEntry.get(seq);
    if (own?.node === node) return own;
    for (let at = countLeading(this.inputs, (input) => input.seq <= seq) - 1; at >= 0; at--) if (this.inputs[at]!.node === node) return this.inputs[at];
    return undefined;
  }

  #register(input: ProgramInput, number: number): ProgramInput {
    const numbered = this.#byNumber.get(input.node) ?? new Map<number, ProgramInput>();
    this.#byNumber.set(input.node, numbered.set(number, input));
    this.inputs.push(input);
    return input;
  }

  #addInput([seq, atUs, cause, event]: WireEntry): void {
    const [, node, number, src, body] = event as [string, string, number, string, string];
    const input = this.#register({ seq, atUs, node, src, body: shorten(body, TEXT_MAX), stderr: '' }, number);
    const message = cause === null ? undefined : this.#deliveries.get(cause);
    if (cause === null || message === undefined || src === 'synod') return;
    this.#deliveries.delete(cause);
    this.#byMessage.set(message, input);
    this.#byEntry.set(cause, input);
  }

  #addStderr([seq, atUs, , event]: WireEntry): void {
    const [, node, number, text] = event as [string, string, number, string];
    const input = this.#byNumber.get(node)?.get(number) ?? this.#register({ seq, atUs, node, src: '', body: '', stderr: '' }, number);
    input.stderr = shorten(input.stderr === '' ? text : `${input.stderr}\n${text}`, TEXT_MAX);
    this.#byEntry.set(seq, input);
  }

  #addInvocation([seq, atUs, , event]: WireEntry): void {
    const [, , client, , [kind, node, f, value]] = event as [string, string, string, number, [string, string, string, string]];
    const operation = { client, node, f, value: shorten(value, TEXT_MAX), result: '', final: kind === 'final-request', status: '', invokedUs: atUs, endedUs: null, stale: [] };
    this.#inProgress.set(client, operation);
    this.operations.set(seq, operation);
  }

  #addStale(seq: number, receiver: unknown): void {
    for (const operation of this.#inProgress.values())
      if (operation.node === receiver || operation.client === receiver) operation.stale = [...operation.stale, seq].slice(-STALE_MAX);
  }

  #addCompletion([seq, atUs, , event]: WireEntry): void {
    const [, , client, , status, result, latencyUs] = event as [string, string, string, number, string, string | null, number];
    if (status === 'ok') this.successes.push({ seq, latencyUs });
    const operation = this.#inProgress.get(client);
    if (operation === undefined) return;
    this.#inProgress.delete(client);
    this.operations.set(seq, Object.assign(operation, { status, result: shorten(result ?? '', TEXT_MAX), endedUs: atUs }));
    if (status !== 'ok') return;
    if (operation.f === 'read') this.stable.read(seq, result ?? '', operation.invokedUs, operation.final);
    if (operation.f === 'add' || operation.f === 'broadcast') this.stable.acknowledge(seq, Number(operation.value), atUs);
  }
}

/** A simple reading of an event log, for tests. It uses neither the cluster state nor the simulator's tallies. */
import { fieldsOf } from '../history/entry';
import type { WireEntry } from '../history/types';

interface Event {
  machines: [tag: string, node: string, role: string][];
  node: string;
  src: string;
  dst: string;
  partition: string;
  groups: string[][];
  ballot: [number, string];
  slot: number;
  client: string;
  session: string;
  op: string[];
  status: string;
  outcome: string;
  latency_us: number;
}

const sortable = ({ ballot }: Event): string => `${String(ballot[0]).padStart(6)} ${ballot[1]}`;

export class LogReading {
  readonly replicas: string[] = [];
  readonly stopped = new Set<string>();
  /** The replicas that act as leaders, with their ballots. */
  readonly claims = new Map<string, string>();
  readonly chosen = new Set<number>();
  readonly open = new Map<string, Event>();
  /** Each client's last completed request. */
  readonly ended = new Map<string, Event>();
  /** The outcome of each client's task, unless a request has ended since. */
  readonly results = new Map<string, string>();
  /** The requests that have ended without a response since the last one that got one. */
  unanswered = 0;
  /** The time with a leader that reaches a majority, and the time since the first one. */
  ledUs = 0;
  elapsedUs = 0;
  #nowUs = 0;
  #newest = '';
  readonly #promises = new Map<string, string>();
  readonly #partitions = new Map<string, string[][]>();
  readonly #cuts = new Set<string>();

  read([, atUs, , wire]: WireEntry): void {
    this.advance(atUs);
    const [tag, event] = [wire[0], fieldsOf(wire) as unknown as Event];
    if (tag === 'run-started')
      for (const [, node, role] of event.machines) if (role === 'storage') this.replicas.push(node);
    if (tag === 'node-killed' || tag === 'node-paused') this.stopped.add(event.node);
    if (tag === 'node-restarted' || tag === 'node-resumed') this.stopped.delete(event.node);
    if (tag === 'node-killed' || tag === 'leader-stepped-down') this.claims.delete(event.node);
    if (tag === 'node-killed')
      for (const [session, { client }] of this.open) if (client === event.node) this.open.delete(session);
    if (tag === 'network-partitioned') this.#partitions.set(event.partition, event.groups);
    if (tag === 'partition-healed') this.#partitions.delete(event.partition);
    if (tag === 'link-cut') this.#cuts.add(`${event.src} ${event.dst}`);
    if (tag === 'link-healed') this.#cuts.delete(`${event.src} ${event.dst}`);
    if (tag === 'value-chosen') this.chosen.add(event.slot);
    if (tag === 'operation-invoked') this.open.set(event.session, event);
    if (tag === 'task-answered') this.results.set(event.client, event.outcome);
    if (tag === 'operation-ended') {
      this.results.delete(event.client);
      this.ended.set(event.client, { ...this.open.get(event.session), ...event });
      this.open.delete(event.session);
      this.unanswered = event.status === 'unknown' ? this.unanswered + 1 : 0;
    }
    if (tag === 'ballot-promised' || tag === 'term-followed') this.#promises.set(event.node, sortable(event));
    if (tag === 'leader-ready') {
      const ballot = sortable(event);
      this.claims.set(event.node, ballot);
      if (ballot > this.#newest) this.#newest = ballot;
    }
  }

  advance(toUs: number): void {
    if (this.#newest !== '') this.elapsedUs += toUs - this.#nowUs;
    if (this.#claimant !== undefined) this.ledUs += toUs - this.#nowUs;
    this.#nowUs = toUs;
  }

  connected(a: string, b: string): boolean {
    const separates = (groups: string[][]) =>
      groups.filter((group) => group.includes(a) || group.includes(b)).length > 1;
    return (
      !this.#cuts.has(`${a} ${b}`) &&
      !this.#cuts.has(`${b} ${a}`) &&
      ![...this.#partitions.values()].some(separates)
    );
  }

  /** Return how many more running replicas than a majority a replica reaches. */
  spare(node: string, among = this.replicas): number {
    const reached = among.filter(
      (peer) => !this.stopped.has(node) && !this.stopped.has(peer) && this.connected(node, peer),
    );
    return reached.length - Math.floor(this.replicas.length / 2) - 1;
  }

  get hasQuorum(): boolean {
    return this.replicas.some((node) => this.spare(node) >= 0);
  }

  get hasCuts(): boolean {
    return this.#cuts.size > 0;
  }

  get leader(): string | undefined {
    const willing = this.replicas.filter((node) => (this.#promises.get(node) ?? '') <= this.#newest);
    return this.#claimant && this.spare(this.#claimant, willing) >= 0 ? this.#claimant : undefined;
  }

  get #claimant(): string | undefined {
    return [...this.claims].find(([node, ballot]) => ballot === this.#newest && this.spare(node) >= 0)?.[0];
  }
}

/** The members of the current configuration, and what keeps each one from voting. See app/checking/health/replicas.py. */
import { effectOf, list, record, text, type Entities } from '../state';
import { configurationsOf } from '../quorums';
import { linksOf, type Links } from './links';
import type { Topology } from './tolerance';

export class Replicas {
  readonly links: Links;
  readonly members: readonly string[];
  readonly q1: number;
  readonly q2: number;
  readonly problems = new Map<string, string>();
  readonly stuck: string[] = [];
  readonly degradedBy = new Map<string, string[]>();
  readonly voters: readonly string[];
  readonly proposers: readonly string[] | undefined;
  readonly candidates: readonly string[];
  readonly #nodes: readonly string[];

  constructor(private state: Entities) {
    this.links = linksOf(state);
    ({ members: this.members, q1: this.q1, q2: this.q2 } = configurationsOf(state)[0]!);
    const configuredProposers = text(record(state.get('run', 'run')?.constants).proposers).split(', ').filter(Boolean);
    this.#nodes = [...new Set([...this.members, ...configuredProposers])];
    for (const node of this.#nodes) this.#examine(node);
    this.voters = this.members.filter((node) => !this.problems.has(node));
    this.proposers = configuredProposers.length === 0 ? undefined : configuredProposers.filter((node) => !this.problems.has(node));
    this.candidates = this.proposers?.length ? this.proposers : this.voters;
  }

  #examine(node: string): void {
    const faults = [...this.state.kind('fault').values()].filter((fault) => list(fault.nodes).includes(node) && !('src' in record(fault.detail)));
    const faultsWithEffect = (...effects: string[]): string[] => faults.filter((fault) => effects.includes(effectOf(fault))).map((fault) => text(fault.fault));
    const [blocking, crashing] = [faultsWithEffect('blocks-writes'), faultsWithEffect('crashes-on-write')];
    const power = text(this.state.get('node', node)?.state);
    if (power !== 'up') this.problems.set(node, crashing.includes('failing-disk') ? 'failing-disk' : power);
    else if (this.state.get('memory', node)?.role === 'blank') this.problems.set(node, 'blank');
    else if (blocking.length > 0) {
      this.problems.set(node, blocking[0]!);
      if (this.members.includes(node)) this.stuck.push(node);
    } else if (crashing.length > 0) this.problems.set(node, crashing[0]!);
    else this.degradedBy.set(node, faultsWithEffect('slows-disk', 'loses-writes'));
  }

  reachedBy(node: string): string[] {
    return this.voters.filter((voter) => this.links.connected(node, voter));
  }

  canCommit(leader: string): boolean {
    return (this.voters.includes(leader) || this.stuck.includes(leader)) && this.reachedBy(leader).length >= this.q2;
  }

  mask(nodes: readonly string[]): number {
    return nodes.reduce((bits, node) => bits | (1 << this.#nodes.indexOf(node)), 0);
  }

  topology(leader: string): Topology {
    const [links, nodes] = [this.links, this.#nodes];
    const adjacency = (linked: (one: string, other: string) => boolean) => nodes.map((node) => this.mask(nodes.filter((peer) => linked(node, peer))));
    const running = [...this.voters, ...this.stuck];
    return {
      candidates: this.mask(this.candidates),
      voters: this.mask(this.voters),
      reliable: this.mask(nodes.filter((node) => links.outside.length === 0 && this.degradedBy.get(node)?.length === 0)),
      stuck: this.mask(this.stuck),
      links: adjacency(links.connected),
      reliableLinks: adjacency((one, other) => links.connected(one, other) && links.degradedBy(one, other).length === 0),
      q1: this.q1,
      q2: this.q2,
      leader: this.mask(leader === '' ? [] : [leader]),
      needsClique: record(this.state.get('run', 'run')?.constants).terms === true,
      leaderLingers: record(this.state.get('run', 'run')?.constants).check_quorum === false && running.some((node) => running.some((peer) => links.isIrregular(node, peer))),
    };
  }
}

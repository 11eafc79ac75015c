/** Quorum arithmetic on bit masks of replicas. See app/checking/health/tolerance.py for the fields and the reasoning. */

export interface Topology {
  candidates: number;
  voters: number;
  reliable: number;
  stuck: number;
  links: readonly number[];
  reliableLinks: readonly number[];
  q1: number;
  q2: number;
  leader: number;
  needsClique: boolean;
  leaderLingers: boolean;
}

export function bitCount(bits: number): number {
  let count = 0;
  for (let rest = bits; rest !== 0; rest &= rest - 1) count++;
  return count;
}

const hasHub = (hubs: number, voters: number, links: readonly number[], needed: number): boolean =>
  links.some((peers, node) => (hubs & (1 << node)) !== 0 && bitCount(peers & voters) >= needed);

function hasClique(among: number, links: readonly number[], size: number): boolean {
  if (size === 0) return true;
  for (let candidates = among; bitCount(candidates) >= size; ) {
    const node = 31 - Math.clz32(candidates);
    candidates ^= 1 << node;
    if (hasClique(candidates & links[node]!, links, size - 1)) return true;
  }
  return false;
}

/** Return whether commits are possible, at best, after these replicas fail. */
function mayCommit({ candidates, voters: all, leader, links, q1, q2 }: Topology, failed: number): boolean {
  const voters = all & ~failed;
  return hasHub(leader & ~failed, voters, links, q2) || hasHub(candidates & ~failed, voters, links, Math.max(q1, q2));
}

function allowsUselessLeader({ voters: all, stuck, links, q1, q2 }: Topology, failed: number): boolean {
  const [voters, responders] = [all & ~failed, (all | stuck) & ~failed];
  return links.some((peers, node) => {
    const votes = bitCount(peers & voters);
    return (responders & (1 << node)) !== 0 && votes < q2 && (votes >= q1 || bitCount(peers & responders) >= q2);
  });
}

/** Return whether commits are certain to continue after these replicas fail. */
function willCommit(topology: Topology, failed: number): boolean {
  const { candidates, voters, leader, stuck, reliableLinks, q1, q2, needsClique } = topology;
  const reliable = topology.reliable & voters & ~failed;
  if (hasHub(leader & (reliable | (stuck & ~failed)), reliable, reliableLinks, q2)) return true;
  if (topology.leaderLingers && (leader & failed) === 0) return false;
  if (candidates === voters && allowsUselessLeader(topology, failed)) return false;
  const needed = Math.max(q1, q2);
  return needsClique ? hasClique(reliable, reliableLinks, needed) : hasHub(candidates & topology.reliable & ~failed, reliable, reliableLinks, needed);
}

function smallestFatalSet(topology: Topology, commits: (topology: Topology, failed: number) => boolean): number {
  const running = topology.voters | topology.stuck;
  const search = (failed: number, from: number, more: number): number | undefined => {
    if (more === 0) return commits(topology, failed) ? undefined : failed;
    for (let node = from; node < topology.links.length; node++) {
      const found = (running & (1 << node)) === 0 ? undefined : search(failed | (1 << node), node + 1, more - 1);
      if (found !== undefined) return found;
    }
    return undefined;
  };
  for (let size = 0; size < bitCount(running); size++) {
    const found = search(0, 0, size);
    if (found !== undefined) return found;
  }
  return running;
}

/** The topology changes rarely, and the search takes milliseconds for 15 replicas. */
const cache = new Map<string, { fatal: number; unsafe: number }>();
const CACHE_MAX = 64;

/** Return the smallest failure that certainly stops commits, and the smallest that may. */
export function fatalSets(topology: Topology): { fatal: number; unsafe: number } {
  const key = JSON.stringify(topology);
  if (cache.size > CACHE_MAX) cache.clear();
  if (!cache.has(key)) cache.set(key, { fatal: smallestFatalSet(topology, mayCommit), unsafe: smallestFatalSet(topology, willCommit) });
  return cache.get(key)!;
}

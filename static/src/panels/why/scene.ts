/** Finds the pods whose scheduling can be explained, and formats the names of plugins. */
import { troubledPods } from '../../model/diagnosis';
import type { Pod } from '../../model/objects';
import { byName, type Entities } from '../../model/state';

/** Return the pods that match the typed text: pending ones first, then the most recently placed. */
export function searchPods(state: Entities, pods: readonly Pod[], query: string, limit: number): { pods: Pod[]; rest: number } {
  const needle = query.trim().toLowerCase();
  const found = pods.filter((pod) => pod.id.toLowerCase().includes(needle));
  const troubled = new Set(troubledPods(state));
  const urgency = (pod: Pod): number => Number(pod.node === '' && pod.phase === 'Pending') + Number(troubled.has(pod));
  found.sort((a, b) => urgency(b) - urgency(a) || b.sinceUs - a.sinceUs || byName(a.name, b.name));
  return { pods: found.slice(0, limit), rest: Math.max(0, found.length - limit) };
}

/** `NodeResourcesFit` -> `Node Resources Fit`, so that headings can wrap. */
export function splitCamelCase(plugin: string): string {
  return plugin.replace(/([a-z])([A-Z])/g, '$1 $2');
}

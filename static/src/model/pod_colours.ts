/** Gives the pods of one workload one colour, and each release of a Deployment its own. */
import { isBackgroundName, isScenarioObject } from './background';
import { controllerOf, familiesOf, podsOf, type Pod } from './objects';
import { at, byName, memoizeByKinds, number, record, text, type Entities } from './state';
import { isClientUid } from './submissions';

/** The number of family colours. Beyond that, only the names distinguish families. */
const HUES = 5;
/** A first release gets one of the first colours. Grey could suggest that it is unhealthy. */
const FIRST_RELEASE_HUES = 2;
/** Other workloads prefer green. */
const SERVING_HUE = 1;
/** The tasks of clients share one colour, and have no name but their letter. */
const CLIENT_TASK = { family: '', hue: 3 };

/** Return each pod's family and colour. Older families choose first, so a new one never changes their colours. */
export const familyStyles = memoizeByKinds(['Pod', 'Job', 'ReplicaSet'], (state: Entities): ReadonlyMap<string, { family: string; hue: number }> => {
  const pods = podsOf(state);
  const { families, members } = familiesOf(state, pods);
  const names = new Map(families.map((family) => [family.id, family.name]));
  const familyOf = (pod: Pod): string => pod.job || names.get(members.get(pod.id) ?? '') || pod.name;
  const releases = releaseNumbers(state);
  const hues = new Map<string, number>();
  const styles = new Map<string, { family: string; hue: number }>();
  for (const pod of pods.toSorted((a, b) => a.sinceUs - b.sinceUs || byName(a.id, b.id))) {
    if (isClientUid(state, state.get('task-number', pod.id)?.job)) {
      styles.set(pod.id, CLIENT_TASK);
      continue;
    }
    const family = familyOf(pod);
    const release = releases.get(`${pod.id.split('/')[0]}/${pod.owner}`);
    const group = `${family}/${release ?? ''}`;
    const preferred = release === undefined ? (pod.job ? hash(family) : SERVING_HUE) : (hash(family) % FIRST_RELEASE_HUES) + release;
    if (!hues.has(group)) hues.set(group, freeHue(preferred, new Set([...hues.values(), ...(pod.job ? [] : [CLIENT_TASK.hue])])));
    styles.set(pod.id, { family, hue: hues.get(group)! });
  }
  return styles;
});

/** Return whether a pod belongs to the traffic, or to the first release of one of the scenario's own workloads. */
export function isBackgroundPod(state: Entities, id: string): boolean {
  if (isBackgroundName(id)) return true;
  const owner = controllerOf(record(at(state.get('Pod', id), 'metadata')));
  const replicaSet = state.get('ReplicaSet', `${id.split('/')[0]}/${owner.replace('ReplicaSet/', '')}`);
  const deployment = controllerOf(record(at(replicaSet, 'metadata')));
  if (deployment !== '' && releaseNumbers(state).get(`${id.split('/')[0]}/${owner}`) !== 0) return false;
  return isScenarioObject(state, deployment || owner);
}

/** Number each Deployment's ReplicaSets from 0, oldest first. The keys are `namespace/ReplicaSet/name`. */
const releaseNumbers = memoizeByKinds(['ReplicaSet'], (state: Entities): Map<string, number> => {
  const createdAt = (object: unknown): number => number(at(record(object), 'metadata', 'creationTimestamp'));
  const counts = new Map<string, number>();
  const numbers = new Map<string, number>();
  for (const [key, object] of [...state.kind('ReplicaSet')].sort(([, a], [, b]) => createdAt(a) - createdAt(b))) {
    const [namespace, metadata] = [key.split('/')[0], record(object.metadata)];
    const owner = controllerOf(metadata);
    if (owner === '') continue;
    const count = counts.get(`${namespace}/${owner}`) ?? 0;
    counts.set(`${namespace}/${owner}`, count + 1);
    numbers.set(`${namespace}/ReplicaSet/${text(metadata.name)}`, count);
  }
  return numbers;
});

/** Hash a family's name, so that its colour is stable when other families go. */
const hash = (family: string): number => [...family].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) % 9973, 0);

/** Return the preferred hue, or the next free one. */
function freeHue(preferred: number, taken: ReadonlySet<number>): number {
  let hue = preferred % HUES;
  for (let tries = 1; tries < HUES && taken.has(hue); tries++) hue = (hue + 1) % HUES;
  return hue;
}

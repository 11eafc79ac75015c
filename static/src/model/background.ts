/** Background traffic (`set-background`) and a scenario's own load, and how to tell their work from the user's. See app/vocabulary/background.py. */
import { BACKGROUND_NAME } from '../contract/events.gen';
import {
  hasLeaders,
  isManual,
  list,
  nodesOf,
  number,
  record,
  text,
  type Entities,
  type Fields,
} from './state';

const settingOf = (state: Entities): Fields => state.get('background', 'background') ?? {};

/** Return how many keys, `k0` and up, the scenario's own load uses. Named keys are meant to be read, so they are no traffic. */
function loadKeyCount(state: Entities): number {
  const { per_1000_s: rate, key_names: names, keys } = record(state.get('run', 'run')?.constants);
  return rate && !names ? number(keys) : 0;
}

export function isLoadKey(state: Entities, key: unknown): boolean {
  const count = loadKeyCount(state);
  return count > 0 && Number(/^k(\d+)$/.exec(text(key))?.[1]) < count;
}

/** Return whether clients send operations by themselves, as the scenario or `set-rate` asks. */
export const hasClientLoad = (state: Entities): boolean =>
  nodesOf(state, 'client').some((client) => number(state.get('memory', client)?.rate) > 0);

export const isBackgroundOn = (state: Entities): boolean => settingOf(state).on === true;

/** Return whether work is going on that is drawn in the background. */
export const isTrafficOn = (state: Entities): boolean =>
  isBackgroundOn(state) || (loadKeyCount(state) > 0 && hasClientLoad(state));

/** Return whether the cluster accepts switching traffic on. Switching it off is always accepted. */
export function canRunTraffic(state: Entities): boolean {
  return hasLeaders(state) && !isManual(state) && nodesOf(state, 'client').length > 0;
}

/** Return whether the traffic writes this key. */
export const isBackgroundKey = (state: Entities, key: unknown): boolean =>
  list(settingOf(state).keys).includes(key) || isLoadKey(state, key);

/** Return whether a client session, such as `w1.bg@0`, carries the traffic's writes. */
export const isBackgroundSession = (session: unknown): boolean => text(session).includes('.bg@');

/** Return whether a Job or pod, named with or without its namespace, belongs to the traffic. */
export const isBackgroundName = (name: unknown): boolean => BACKGROUND_NAME.test(text(name));

/** Return whether the scenario itself applies an object, such as `ReplicaSet/demo`. */
export const isScenarioObject = (state: Entities, name: unknown): boolean =>
  list(state.get('run', 'run')?.own_objects).includes(name);

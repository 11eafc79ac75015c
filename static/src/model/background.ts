/** Background traffic (`set-background`), and how to tell its work from the user's. See app/vocabulary/background.py. */
import { BACKGROUND_NAME } from '../contract/events.gen';
import { hasLeaders, isManual, list, nodesOf, text, type Entities, type Fields } from './state';

const settingOf = (state: Entities): Fields => state.get('background', 'background') ?? {};

export const isTrafficOn = (state: Entities): boolean => settingOf(state).on === true;

/** Return whether the cluster accepts switching traffic on. Switching it off is always accepted. */
export function canRunTraffic(state: Entities): boolean {
  return hasLeaders(state) && !isManual(state) && nodesOf(state, 'client').length > 0;
}

/** Return whether the traffic writes this key. The user can read such a key, but cannot change it. */
export const isBackgroundKey = (state: Entities, key: unknown): boolean =>
  list(settingOf(state).keys).includes(key);

/** Return whether a client session, such as `w1.bg@0`, carries the traffic's writes. */
export const isBackgroundSession = (session: unknown): boolean => text(session).includes('.bg@');

/** Return whether a Job or pod, named with or without its namespace, belongs to the traffic. */
export const isBackgroundName = (name: unknown): boolean => BACKGROUND_NAME.test(text(name));

/** Return whether the scenario itself applies an object, such as `ReplicaSet/demo`. */
export const isScenarioObject = (state: Entities, name: unknown): boolean =>
  list(state.get('run', 'run')?.own_objects).includes(name);

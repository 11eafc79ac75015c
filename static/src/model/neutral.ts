/** Identifies the runs whose protocol the dashboard does not know. Their view is neutral: it makes no claims about consensus. */
import { protocolOf, type Entities } from './state';
import { isTest } from './test_run';

/** The built-in protocols, and "" for a run that has not loaded. */
const BUILT_IN: ReadonlySet<string> = new Set(['', 'multipaxos', 'raft', 'singledecree', 'external']);

export const isPlugin = (state: Entities): boolean => !BUILT_IN.has(protocolOf(state));

export const isNeutral = (state: Entities): boolean => isTest(state) || isPlugin(state);

/** Return the name of the catalogue that overrides the shared messages. */
export const termsOf = (state: Entities): string => (isPlugin(state) ? 'plugin' : protocolOf(state));

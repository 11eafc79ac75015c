/** Queries on a test of node programs (`synod test`). Synod knows nothing about the protocol that the programs implement. */
import type { Landmark } from '../history/types';
import { protocolOf, record, text, type Entities } from './state';

export const isTest = (state: Entities): boolean => protocolOf(state) === 'external';

export interface TestStatus {
  workload: string;
  /** "starting" until all programs have responded to `init`. */
  phase: string;
  /** "unknown" while the programs are starting. */
  mode: 'deterministic' | 'real-time' | 'unknown';
}

export function testStatus(state: Entities): TestStatus {
  const test = state.get('test', 'test');
  return {
    workload: text(record(state.get('run', 'run')?.constants).workload),
    phase: text(test?.phase) || 'starting',
    mode: test === undefined ? 'unknown' : test.deterministic === true ? 'deterministic' : 'real-time',
  };
}

const LAST_PHASES: ReadonlySet<unknown> = new Set(['ended', 'aborted']);

/** Return whether the test has ended, at the cursor or later. */
export function hasEnded(state: Entities, landmarks: readonly Landmark[]): boolean {
  return LAST_PHASES.has(testStatus(state).phase) || LAST_PHASES.has(landmarks.findLast(({ tag }) => tag === 'test-phase-changed')?.fields.phase);
}

/** The commands that the test itself sends, by the thousand. */
const TEST_COMMANDS: ReadonlySet<unknown> = new Set(['record-output', 'record-failure', 'record-shortfall', 'invoke-operation', 'set-test-phase']);

export const isTestCommand = (command: unknown): boolean => TEST_COMMANDS.has(record(command).type);

type Roles = ReadonlyMap<string, { readonly role?: unknown }>;

/** Return whether these are the machines of a test. No other run has services. */
export const hasServices = (machines: Iterable<{ readonly role?: unknown }>): boolean => [...machines].some(({ role }) => role === 'service');

/** Return the other side of a partition. In a test, clients and services are on neither side, so they still reach every node. */
export function otherSide(machines: Roles, side: readonly string[]): string[] {
  const inside = new Set(side);
  const programsOnly = hasServices(machines.values());
  return [...machines].filter(([id, { role }]) => !inside.has(id) && (!programsOnly || role === 'storage')).map(([id]) => id);
}

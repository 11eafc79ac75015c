import { expect, test } from 'vitest';
import { has } from '../i18n';
import { diagnose, isFailing, troubleOf } from './diagnosis';
import { podOf } from './objects';
import type { Entities, Fields } from './state';

type Row = [atUs: number, reason: string, message: string];

function cluster(container: Fields, rows: Row[]) {
  const object = {
    metadata: { name: 'p', uid: 'u' },
    spec: { nodeName: 'c1', containers: [{ name: 'app' }] },
    status: { phase: 'Pending', containerStatuses: [{ name: 'app', ...container }] },
  };
  const events = new Map(
    rows.map(([lastTimestamp, reason, message], index) => [
      String(index),
      { involvedObject: { uid: 'u' }, lastTimestamp, reason, message },
    ]),
  );
  const state = { get: () => object, kind: () => events } as unknown as Entities;
  return [state, podOf('default/p', object)] as const;
}

const waiting = (reason: string, message = '') => ({ state: { waiting: { reason, message } } });
const after = (exitCode: number, reason = 'Error') => ({
  lastState: { terminated: { exitCode, reason, startedAt: 10 } },
});
const LOOP = waiting('CrashLoopBackOff');
const RUNNING = { state: { running: { startedAt: 20 } }, started: true };
const ATTACH: Row = [1, 'FailedAttachVolume', 'Multi-Attach error'];
const killed = (name: string): Row => [20, 'Killing', `Container ${name} failed liveness probe`];

test.each<[string[], boolean, Fields, Row[]]>([
  [[], false, waiting('ContainerCreating'), []],
  [['attach'], true, waiting('ContainerCreating'), [ATTACH]],
  [[], false, waiting('ContainerCreating'), [ATTACH, [2, 'Pulling', '']]],
  [['image-missing'], true, waiting('ImagePullBackOff', 'a:1: not found'), []],
  [['registry-down'], true, waiting('ErrImagePull', 'connect: connection refused'), []],
  [['pull'], true, waiting('ErrImagePull', '401 Unauthorized'), []],
  [['oom'], true, { ...LOOP, ...after(137, 'OOMKilled') }, []],
  [['oom'], false, { ...RUNNING, ...after(137, 'OOMKilled') }, []],
  [['liveness'], true, { ...LOOP, ...after(143) }, [killed('app')]],
  [['exit'], true, { ...LOOP, ...after(1) }, [killed('other')]],
  [['completed'], true, { ...LOOP, ...after(0) }, []],
  [[], false, { ...RUNNING, ...after(143) }, [[20, 'Killing', 'Container app definition changed']]],
  [['readiness'], true, RUNNING, [[21, 'Unhealthy', 'Readiness probe failed: 404']]],
  [[], false, RUNNING, [[19, 'Unhealthy', 'Readiness probe failed: 404']]],
  [['starting'], true, { ...RUNNING, started: false }, [[21, 'Unhealthy', 'Startup probe failed']]],
])('finds %j (failing: %s) for %j', (causes, failing, container, events) => {
  const [state, pod] = cluster(container, events);
  expect(diagnose(state, pod).map(({ cause }) => cause)).toEqual(causes);
  expect(isFailing(state, pod)).toBe(failing);
  expect(causes.filter((cause) => !has('ui', `diagnosis-${cause}`))).toEqual([]);
});

test.each<[string, Fields, Row[]]>([
  ['not-ready', RUNNING, [[21, 'Unhealthy', 'Readiness probe failed: 404']]],
  ['failing', { ...LOOP, ...after(1) }, []],
  ['restarted', { ...RUNNING, ...after(1) }, []],
])('calls a pod %s', (expected, container, events) =>
  expect(troubleOf(...cluster(container, events))).toBe(expected),
);

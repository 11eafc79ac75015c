import { expect, it } from 'vitest';
import { kubectlOf } from './kubectl';

it.each([
  ['cordon-node', {}, 'cordon c1'],
  ['uncordon-node', {}, 'uncordon c1'],
  ['drain-node', {}, 'drain c1 --ignore-daemonsets --force'],
  ['remove-node', {}, 'delete node c1'],
  ['delete-pod', { namespace: 'shop' }, 'delete pod web -n shop'],
  ['delete-object', { kind: 'Job', namespace: 'default' }, 'delete job/web'],
  ['scale-object', { replicas: 0 }, 'scale deployment/web --replicas=0'],
  ['set-image', { container: 'main', image: 'web:v2' }, 'set image deployment/web main=web:v2'],
  ['undo-rollout', {}, 'rollout undo deployment/web'],
  ['restart-rollout', {}, 'rollout restart deployment/web'],
  ['pause-rollout', {}, 'rollout pause deployment/web'],
  ['resume-rollout', {}, 'rollout resume deployment/web'],
  ['kill-node', {}, undefined],
])('translates %s', (type, fields, line) => {
  expect(kubectlOf({ type, node: 'c1', name: 'web', ...fields })).toBe(line && `kubectl ${line}`);
});

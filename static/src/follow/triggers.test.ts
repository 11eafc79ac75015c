import { expect, it } from 'vitest';
import { stateOf } from '../model/fixture';
import { startsControllers } from './triggers';

const state = stateOf({ node: { s1: {}, s2: {}, c1: {} }, Node: { c1: {} } });

it.each([
  [{ type: 'kill-node', node: 'c1' }, true],
  [{ type: 'kill-node', node: 's1' }, false],
  [{ type: 'cordon-node', node: 'c1' }, false],
  [{ type: 'partition', groups: [['c1'], ['s1', 's2']] }, true],
  [{ type: 'partition', groups: [['c1'], ['s1']] }, false],
  [{ type: 'partition', groups: [['c1', 's1'], ['s2']] }, false],
  [{ type: 'submit-manifest', manifest: '{"kind": "Deployment"}' }, true],
  [{ type: 'submit-manifest', manifest: 'kind: Deployment' }, false],
  [{ type: 'scale-object', kind: 'StatefulSet' }, true],
  [{ type: 'api-request', verb: 'patch', kind: 'Deployment' }, true],
  [{ type: 'api-request', verb: 'read', kind: 'Deployment' }, false],
  [{ type: 'api-request', verb: 'patch', kind: 'Namespace' }, false],
])('follows the controllers after %j: %s', (command, follows) => {
  expect(startsControllers(state, command)).toBe(follows);
});

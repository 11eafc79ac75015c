import { expect, it } from 'vitest';
import type { ClusterPrediction } from '../contract/rest.gen';
import { describePredictions } from './predictions';

const SAFE: ClusterPrediction = { action: 'drain', target: 'n1', verdict: 'safe', moved: [], pending: [], blocked: [], lost: [], outages: [], risks: [], unknown: [], local_data: [] };

it('the worst prediction comes first, with only the sections that have lines', () => {
  const moved = [{ pod: 'shop/web', workload: 'Deployment/shop/web', node: 'n3', to: 'n1', preempted: true }];
  const pending = [{ pod: 'shop/db-0', workload: 'StatefulSet/shop/db', node: 'n2', reason: 'Insufficient cpu.', budgets: [] }];
  const [worst, safe] = describePredictions([SAFE, { ...SAFE, target: 'n2', verdict: 'unsafe', moved, pending }]);
  expect(worst).toMatchObject({
    summary: 'Draining n2: unsafe. 1 pod moves.',
    sections: [
      { heading: 'Stays Pending:', lines: ['shop/db-0: Insufficient cpu.'] },
      { heading: 'Moves:', lines: ['shop/web → n1 (preempted)'] },
    ],
  });
  expect(safe).toMatchObject({ summary: 'Draining n1: safe. 0 pods move.', sections: [] });
});

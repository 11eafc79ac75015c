/** The replicas, the clients, the areas of a partition and the log's caption. */
import { healthOf } from '../../../model/health';
import { sidesOf } from '../../../model/health/sides';
import { canReach, nodesOf } from '../../../model/state';
import { clientOf } from '../../../panels/cluster/client';
import { logGrid } from '../../../panels/cluster/log_grid';
import { lossOf, progressOf } from '../../../panels/cluster/log_summary';
import { replicasOf } from '../../../panels/cluster/replicas';
import { subjectOf } from '../../../panels/inspector/scene';
import { isOnMajority, NODE_CHECKS, NODE_RELATIONS } from '../checks/nodes.testing';
import type { Reading, Topic } from '../topic.testing';

export const nodes: Topic = {
  read({ timeline }) {
    const { state, nowUs, cursorSeq } = timeline;
    const items: Reading[] = nodesOf(state, 'storage').map((id) => ({
      place: 'inspector',
      subject: id,
      text: '',
      data: subjectOf(state, { kind: 'node', id }, nowUs)!,
    }));
    for (const replica of replicasOf(state)) {
      const subject = replica.node;
      items.push({
        place: 'replica',
        subject,
        text: `${replica.label} | ${replica.ballotLabel}`,
        data: replica,
      });
    }
    const recent = timeline.between(nowUs - 15_000_000, nowUs).filter(([seq]) => seq <= cursorSeq);
    for (const subject of nodesOf(state, 'client')) {
      const client = clientOf(state, subject, recent, nowUs, (seq) => timeline.entry(seq));
      items.push({ place: 'client', subject, text: `${client.text} | ${client.problem}`, data: client });
    }
    const { cutOff } = sidesOf(
      nodesOf(state, 'storage'),
      [],
      (src, dst) => canReach(state, src, dst),
      healthOf(state).voters,
    );
    for (const side of cutOff) items.push({ place: 'area', text: side.replicas.join(', '), data: side });
    const grid = logGrid(state, { columns: 8 });
    return [
      ...items,
      { place: 'log', text: `${progressOf(state, grid)?.text ?? ''} | ${lossOf(state, grid)}` },
    ];
  },
  covers: /^ui-cluster-(client-|request-|response-)/,
  checks: NODE_CHECKS,
  families: [[/^ui-grid-needs-(responses|term)|^grid-(is-unannounced|on-majority)/, () => isOnMajority]],
  labels: ['ui-cluster-request-read', 'ui-absent', 'ui-promised-ballot'],
  relations: NODE_RELATIONS,
};

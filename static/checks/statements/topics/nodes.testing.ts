/** The replicas, the clients, the areas of a partition and the log's caption and notes. */
import type { MessageEntity } from '../../../src/contract/entities.gen';
import type { History } from '../../../src/model/evictions';
import { nodesOf } from '../../../src/model/state';
import { logGrid } from '../../../src/stage/log/log_grid';
import { agreedText, lossOf, progressOf } from '../../../src/stage/log/log_summary';
import { contentTexts, entryOf, roundOf } from '../../../src/stage/replicas/message_text';
import { requestersOf } from '../../../src/stage/replicas/requesters';
import { recentEntries, ringContent } from '../../../src/stage/replicas/ring_content';
import { subjectOf } from '../../../src/details/state/inspector/scene';
import { ONE_TASK, PRIME_TASK } from '../../../src/stage/workloads/commands';
import { LINK_CHECKS, LINK_RELATIONS } from '../checks/links.testing';
import { isOnMajority, NODE_CHECKS, NODE_RELATIONS } from '../checks/nodes.testing';
import { REPLY_CHECKS } from '../checks/replies.testing';
import { REPLY_STORIES } from './reply_stories.testing';
import { on } from '../story.testing';
import type { Reading, Topic } from '../topic.testing';

const FORGERY = { type: 'forge-message', kind: 'accept', claims: 's1', target: 's2' };

function* readRing(history: History): Generator<Reading> {
  const [recent, options] = [recentEntries(history), { mode: 'explore' } as const];
  const { machines, replicas, cutOff, main, cuts, intrusion } = ringContent(history.state, recent, options);
  for (const data of replicas) {
    const text = [...new Set([data.label, data.brief, data.ballotLabel])].join(' | ');
    yield { place: 'replica', subject: data.node, text, data };
  }
  for (const data of requestersOf(history, recent, machines, options)) {
    const place = data.node === machines.apiServer ? 'api server' : 'client';
    yield { place, subject: data.node, text: `${data.text} | ${data.problem}`, data };
  }
  for (const data of cutOff)
    if (data.replicas.length > 0)
      yield { place: 'area', text: `${data.replicas.join(', ')} | ${data.caption}`, data };
  yield { place: 'main side', text: main.caption, data: main };
  for (const { text } of cuts) yield { place: 'link', text };
  if (intrusion?.ended) {
    const { message, claim, effect } = intrusion.ended;
    yield { place: 'intruder', subject: intrusion.target, text: `${message} | ${claim} | ${effect}` };
  }
  for (const id of history.state.kind('message').keys()) {
    const message = history.state.get('message', id) as unknown as MessageEntity;
    for (const text of contentTexts(history, id, message)) yield { place: 'reply', subject: id, text };
    if (!['accept', 'append'].includes(message.kind) || !machines.replicas.includes(message.src)) continue;
    yield {
      place: 'proposal',
      text: '',
      data: { message, round: roundOf(history, message), entry: entryOf(history, message) },
    };
  }
}

/** Read what a slide adds to the machines that it is about. */
function* readDetails(history: History): Generator<Reading> {
  const options = { mode: 'explore', detailed: new Set(history.state.kind('node').keys()) } as const;
  const recent = recentEntries(history);
  const { machines, replicas } = ringContent(history.state, recent, options);
  for (const data of replicas) yield { place: 'detail', subject: data.node, text: data.label, data };
  for (const data of requestersOf(history, recent, machines, options))
    if (data.node !== machines.apiServer)
      yield { place: 'detail', subject: data.node, text: data.text, data };
}

export const nodes: Topic = {
  read({ timeline }) {
    const { state, nowUs } = timeline;
    const items: Reading[] = nodesOf(state, 'storage').map((id) => ({
      place: 'inspector',
      subject: id,
      text: '',
      data: subjectOf(state, { kind: 'node', id }, nowUs)!,
    }));
    const grid = logGrid(state, { room: 330 });
    return [
      ...items,
      ...readRing(timeline),
      ...readDetails(timeline),
      ...grid.rows.map(({ node, note }) => ({ place: 'log row', subject: node, text: note })),
      { place: 'log', text: `${progressOf(state, grid, 0, true)?.text ?? ''} | ${lossOf(state, grid)}` },
      { place: 'selected slot', text: progressOf(state, grid, grid.log.commitIndex)?.text ?? '' },
      { place: 'log cells', text: '', data: grid },
      { place: 'consensus header', text: agreedText(state) },
    ];
  },
  covers: /^ui-cluster-(client-|request-|response-)|^stage-(intruder|side|task)-/,
  checks: { ...NODE_CHECKS, ...LINK_CHECKS, ...REPLY_CHECKS },
  families: [[/^ui-grid-needs-(responses|term)|^grid-(is-unannounced|on-majority)/, () => isOnMajority]],
  labels: ['ui-grid-on-disk', 'ui-cluster-request-read', 'ui-absent', 'ui-promised-ballot'],
  relations: { ...NODE_RELATIONS, ...LINK_RELATIONS },
  stories: {
    ...REPLY_STORIES,
    'a partition across a one-way cut': {
      steps: [
        [2, { type: 'cut-link', src: 's4', dst: 's3', both: false }],
        [8, { type: 'partition', groups: [['s4'], ['s1', 's2', 's3', 's5']] }],
      ],
    },
    'a crashed replica misses routine entries': {
      steps: [[8, ...on('kill', 's2'), { ...ONE_TASK, client: 'w1' }]],
    },
    'a leader with a full disk loses its quorum': {
      steps: [[2, { type: 'fill-disk', node: 's1' }, ...on('kill', 's2', 's3')]],
    },
    'a wiped replica has the third copy': {
      scenario: 'explore:raft',
      steps: [
        [1, ...on('kill', 's4', 's5')],
        [1, { type: 'wipe-disk', node: 's3' }],
        [8, ...on('restart', 's3'), { type: 'put-key', client: 'w1', key: 'x', value: '7' }],
      ],
    },
    'a slow disk': { steps: [[1, { type: 'slow-disk', node: 's2' }]] },
    'a rejected forgery': { steps: [[3, FORGERY]] },
    'accepted forgeries': {
      settings: { 'network.authentication': false },
      steps: [
        [3, FORGERY],
        [3, { ...FORGERY, kind: 'prepare' }],
      ],
    },
    'tasks whose results return, and one that finds no replica': {
      steps: [
        [22, { ...PRIME_TASK, client: 'w1' }, { ...ONE_TASK, client: 'w2' }],
        [4, ...on('kill', 's1', 's2', 's3', 's4', 's5'), { ...PRIME_TASK, client: 'w1' }],
      ],
    },
  },
};

/** The compute nodes, the queue, the workloads and the Services. It also checks what other topics show about them. */
import type { Timeline } from '../../../src/history/timeline';
import { nodeFailures } from '../../../src/model/evictions';
import { reportOf } from '../../../src/model/report';
import { backendsOf, costTexts, failedCount } from '../../../src/model/service_results';
import {
  assumptionsOf,
  beliefText,
  latencyText,
  outcomeText,
  servicesOf,
  serviceText,
} from '../../../src/model/services';
import { submissionsOf } from '../../../src/model/submissions';
import { computeContent } from '../../../src/stage/compute/task_scene';
import { withErrors, workloadFacts } from '../../../src/stage/workloads/workload_facts';
import { COMPUTE_CHECKS, COMPUTE_RELATIONS } from '../checks/compute_nodes.testing';
import { REQUEST_CHECKS, REQUEST_REASONS, REQUEST_RELATIONS } from '../checks/requests.testing';
import { SCHEDULING_CHECKS, SCHEDULING_RELATIONS } from '../checks/scheduling.testing';
import { WORK_CHECKS, WORK_RELATIONS } from '../checks/work.testing';
import { EXIT_REASONS, WORKLOAD_CHECKS } from '../checks/workload_episodes.testing';
import { HARM_RELATIONS } from '../checks/workload_harm.testing';
import type { Reading, Topic } from '../topic.testing';
import { KUBERNETES_STORIES } from './kubernetes_stories.testing';

const LISTED_MAX = 12;

function readScheduling(timeline: Timeline): Reading[] {
  const { queue, tiles, actors, journey } = computeContent(timeline, nodeFailures(timeline), 'explore');
  const tasks = [...tiles.flatMap((tile) => tile.tasks), ...queue.tasks];
  return [
    { place: 'queue', text: [queue.reason, queue.fragmented].join(' | '), data: queue },
    { place: 'journey', text: '', data: { journey } },
    ...actors.map((actor) => ({
      place: 'actor',
      subject: actor.node,
      text: actor.texts.join(' | '),
      data: actor,
    })),
    ...tiles.flatMap(({ id, verdict }) =>
      verdict ? { place: 'verdict', subject: id, text: verdict.labels![0]!, data: { journey, queue } } : [],
    ),
    ...tasks.map(({ id, description, version, details }) => ({
      place: 'pod',
      subject: id,
      text: [description, version, ...details].join(' | '),
    })),
    ...tiles.map((tile) => {
      const { id, label, free } = tile;
      const note = tile.note === tile.verdict ? undefined : tile.note;
      const texts = [label, free, ...(note?.lines ?? []), note?.kind === 'failure' ? note.description : ''];
      return { place: 'compute', subject: id, text: texts.join(' | '), data: tile };
    }),
  ];
}

function readWork({ state, landmarks, cursorSeq }: Timeline): Reading[] {
  const [{ listed, notes }, report] = [workloadFacts(state, LISTED_MAX), reportOf(state)];
  return [
    { place: 'episodes', text: '', data: report },
    ...notes.map((text) => ({ place: 'workload-note', text })),
    ...listed.map((facts) => ({
      place: 'workload',
      subject: facts.workload.id,
      text: [facts.badge, ...facts.lines].join(' | '),
      data: withErrors(facts, report),
    })),
    ...submissionsOf(state, landmarks, cursorSeq, LISTED_MAX).map((data) => ({
      place: 'result',
      subject: data.uid,
      text: data.text,
      data,
    })),
  ];
}

function readServices(timeline: Timeline): Reading[] {
  const { state, nowUs } = timeline;
  return servicesOf(state, nowUs, timeline).map((service) => {
    const texts = [
      outcomeText(service),
      beliefText(state, service),
      serviceText('succeed-in', { latency: latencyText(service) }),
      serviceText('key-failed', { count: failedCount(reportOf(state), service) }),
      ...costTexts(reportOf(state), service.key, backendsOf(state, service.key)),
      assumptionsOf(state).brief,
    ];
    return {
      place: 'service',
      subject: service.key,
      text: texts.join(' | '),
      data: { ...service, problems: [{ episode: { kind: 'requests-failing' } }] },
    };
  });
}

export const kubernetes: Topic = {
  read: ({ timeline }) => [...readScheduling(timeline), ...readWork(timeline), ...readServices(timeline)],
  covers:
    /^(ui-eviction-|ui-fact-rollout|request-reason-|service-(rollout|tile)-|work-counts|episode-(api|task|workload|reason-last)-)/,
  checks: { ...WORKLOAD_CHECKS, ...REQUEST_CHECKS, ...COMPUTE_CHECKS, ...SCHEDULING_CHECKS, ...WORK_CHECKS },
  families: [EXIT_REASONS, REQUEST_REASONS],
  labels: [
    'work-cpu',
    'ui-cluster-queue-empty',
    // These only repeat the scheduler's record.
    ...['fits', 'fitted', 'spread', 'other'].map((code) => `work-verdict-${code}`),
    'work-about-task',
    'service-unit-latency',
    'service-unit-queue',
  ],
  relations: {
    ...HARM_RELATIONS,
    ...REQUEST_RELATIONS,
    ...COMPUTE_RELATIONS,
    ...SCHEDULING_RELATIONS,
    ...WORK_RELATIONS,
  },
  stories: KUBERNETES_STORIES,
};

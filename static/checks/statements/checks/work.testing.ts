/** Checks of the queue, the rows of workloads, and the results that clients wait for. */
import { isSpan, sameSet, shownAt } from './check.testing';
import type { Check, Checks, Relations, Screen, Shown } from './check.testing';
import type { LogEvent, LogReading, Loose } from './log.testing';
import * as pods from './pods.testing';
import { isNameOf } from './requests.testing';
import { hasChangedClock, isApiStopped, lacksAttempt } from './workload_episodes.testing';

const waitingPods = (log: LogReading): Loose[] =>
  pods.allPods(log).filter((pod) => pods.isActive(pod) && !pod.spec.nodeName);
const ofWaitingPod =
  (holds: (log: LogReading, pod: Loose, fields: Loose) => boolean): Check =>
  (fields, log) =>
    waitingPods(log).some((pod) => isNameOf(log, fields.task, pods.keyOf(pod)) && holds(log, pod, fields));

const pickedTasks = (screen: Screen): string[] =>
  shownAt(screen, 'compute').flatMap(({ data }) =>
    data.tasks.flatMap(({ id, state }: Loose) => (state === 'picked' ? id : [])),
  );
const isTraffic = ({ job }: Loose): boolean => job.includes('synod-bg-');

const gapsOf = (log: LogReading): number[] =>
  [...log.kind('Node')].flatMap(([node, object]) =>
    pods.conditionOf(object, 'Ready').status === 'True' &&
    log.kind('node').has(node) &&
    !object.spec?.unschedulable
      ? pods.freeCores(log, node)
      : [],
  );
const isCores = (text: string, cores: number): boolean => Math.abs(parseFloat(text) - cores) < 0.01;
const apiReaches = (log: LogReading, node: string): boolean =>
  node !== '' && log.nodes('api').some((api) => log.isUp(api) && log.connected(api, node));

const BLOCKERS: Record<string, (log: LogReading) => boolean> = {
  down: (log) => !log.hasQuorum,
  'no-leader': (log) => log.hasQuorum && log.leader === '',
  'api-down': isApiStopped,
  'api-cut-off': (log) => !isApiStopped(log) && !apiReaches(log, log.leader),
};

/** A count of waiting tasks includes each pod without a node, and no task that has started or was never submitted. */
function isWaitingCount(log: LogReading, count: number): boolean {
  const submitted = ['tasks-submitted', 'task-requested'].flatMap((tag) => log.events(tag));
  const started = submitted.filter(
    ({ uid, count }) => count === 1 && uid && jobWith(log, uid)?.status?.succeeded,
  );
  const most = waitingPods(log).length + pods.sum(submitted.map((event) => event.count)) - started.length;
  return count >= Math.max(1, waitingPods(log).length) && count <= most + retryingCount(log);
}
const retryingCount = (log: LogReading): number =>
  pods.sum(
    pods
      .workloadsOf(log, ['Job'])
      .map((name) => (lacksAttempt(log, name) ? pods.objectOf(log, name).status.failed : 0)),
  );

/** Return the Jobs that lack an attempt: that of an episode, or any. */
const retryingJobs = (log: LogReading, { data }: Shown): Loose[] =>
  (data.episode?.affected ?? pods.workloadsOf(log, ['Job'])).flatMap((name: string) =>
    lacksAttempt(log, name) ? pods.objectOf(log, name) : [],
  );

interface Submission {
  request: LogEvent;
  answer: Loose;
  job: Loose | undefined;
}

const jobWith = (log: LogReading, uid: string): Loose | undefined =>
  log.events('object-stored').findLast(({ kind, object }) => kind === 'Job' && object.metadata.uid === uid)
    ?.object;

const ofSubmission =
  (state: RegExp, holds: (log: LogReading, submission: Submission, fields: Loose) => boolean): Check =>
  (fields, log, { subject, data }) => {
    const [request, answer] = ['task-requested', 'task-answered'].map((tag) =>
      log.events(tag).find(({ uid }) => uid === subject),
    );
    const isOver = answer !== undefined || hasCrashed(log, request!);
    return (
      state.test(data.state) &&
      isOver === (data.state !== 'waiting') &&
      (fields.client ?? data.client) === request!.client &&
      holds(log, { request: request!, answer: answer ?? {}, job: jobWith(log, subject!) }, fields)
    );
  };

const hasCrashed = (log: LogReading, { client, seq }: LogEvent): boolean =>
  log.events('node-killed').some((kill) => kill.node === client && kill.seq > seq);

const hasCounts: Check = ({ desired, serving }, log, { subject }) =>
  desired === (pods.objectOf(log, subject!).spec.replicas ?? 1) &&
  serving === pods.servingPods(log, subject!).length;
const imageOf = ({ spec }: Loose): string => (spec.template?.spec ?? spec).containers[0].image;

export const WORK_CHECKS: Checks = {
  'ui-cluster-queue-blocked': ({ count, blocker }, log) =>
    isWaitingCount(log, count) && BLOCKERS[blocker]!(log),
  'ui-cluster-queue-arriving': ({ count }, log) => apiReaches(log, log.leader) && isWaitingCount(log, count),
  'ui-cluster-queue-lost': ({ count }, log) => {
    const crash = log.events('node-killed').findLast(({ node }) => log.nodes('api').includes(node))!;
    return (
      count >= 1 &&
      count <=
        pods.sum(log.events('tasks-submitted').map((event) => (event.seq < crash.seq ? event.count : 0)))
    );
  },
  'ui-cluster-queue-full': ofWaitingPod((_, pod) => pods.isUnschedulable(pod)),
  'work-too-large': ofWaitingPod(
    (log, pod, { request, most }) =>
      isCores(request, pods.coresOf(pod)) &&
      isCores(most, Math.max(...gapsOf(log))) &&
      parseFloat(most) < parseFloat(request),
  ),
  'work-fragmented': ({ total }, log) =>
    isCores(total, pods.sum(gapsOf(log))) &&
    waitingPods(log).some((pod) => pods.coresOf(pod) <= parseFloat(total)),
  'work-replacing': (_, log, shown) => retryingJobs(log, shown).length > 0,
  'work-back-off': ({ seconds }, log, shown) =>
    retryingJobs(log, shown).some(({ status: { failureTime, failureStreak } }) => {
      const dueUs = failureTime + log.constants.job_backoff_us * 2 ** (failureStreak - 1);
      return seconds === ''
        ? hasChangedClock(log)
        : dueUs > log.nowUs && Number(seconds) === Math.ceil((dueUs - log.nowUs) / 1e6);
    }),

  'work-counts': hasCounts,
  'work-counts-believed': (fields, log, shown, screen) =>
    hasCounts(fields, log, shown, screen) &&
    fields.ready > fields.serving &&
    fields.ready ===
      Math.min(
        pods.objectOf(log, shown.subject!).status.readyReplicas,
        pods.podsOf(log, shown.subject!).filter(pods.isReady).length,
      ),
  'work-service': ({ name, count }, log) => {
    const { targetPort = 0 } = log.get('Service', name).spec.ports[0];
    const listens = ({ spec }: Loose) =>
      Number.isInteger(Number(targetPort)) || JSON.stringify(spec).includes(targetPort);
    return count === pods.servingPods(log, `Service/${name}`).filter(listens).length;
  },
  'ui-fact-rollout': ({ image, updated, desired }, log, { subject }) => {
    const workload = pods.objectOf(log, subject!);
    return (
      image === imageOf(workload) &&
      desired === (workload.spec.replicas ?? 1) &&
      ['…', workload.status.updatedReplicas ?? 0].includes(updated)
    );
  },
  'ui-fact-rollout-stalled': (fields, log, shown, screen) =>
    pods.conditionOf(pods.objectOf(log, shown.subject!), 'Progressing').reason ===
      'ProgressDeadlineExceeded' && WORK_CHECKS['ui-fact-rollout']!(fields, log, shown, screen),
  'ui-fact-rollout-complete': ({ image }, log, { subject }) =>
    [pods.objectOf(log, subject!), ...pods.servingPods(log, subject!)].every(
      (object) => imageOf(object) === image,
    ),
  'ui-fact-budget': ({ name }, log) => log.kind('PodDisruptionBudget').has(`default/${name}`),
  'ui-pdb-rule': ({ min, max }, log) =>
    [...log.kind('PodDisruptionBudget').values()].some(
      ({ spec }) => min === String(spec.minAvailable ?? '') && max === String(spec.maxUnavailable ?? ''),
    ),
  'ui-fact-cpu': ({ current, target }, log) =>
    [...log.kind('HorizontalPodAutoscaler').values()].some(
      ({ spec, status }) =>
        current === status.currentMetrics[0].averageUtilization &&
        target === spec.metrics[0].resource.target.averageUtilization,
    ),

  'work-progress': ({ done, count }, log, { place, subject }) => {
    const { spec, status } = place === 'result' ? jobWith(log, subject!)! : pods.objectOf(log, subject!);
    return done === (status?.succeeded ?? 0) && count === (spec.completions ?? 1);
  },
  'work-running': ({ count }, log, { subject }) =>
    count === pods.podsOf(log, subject!).filter((pod) => pods.isRunning(log, pod)).length,
  'work-no-result-yet': ofSubmission(/waiting/, (_, { answer }) => !answer.outcome),
  'work-client-crashed': ofSubmission(
    /failed/,
    (log, { request, answer }) => !answer.outcome && hasCrashed(log, request),
  ),
  'work-no-result': ofSubmission(
    /failed|deleted/,
    (_, { answer }, { outcome }) => outcome === answer.outcome && outcome !== 'Complete',
  ),
  'work-primes': ({ count }, log) =>
    [...log.events('task-answered'), ...log.events('result-returned')].some(
      ({ answer }) => answer?.primes === Number(count.replace(/\D/g, '')),
    ),
  'work-done': ofSubmission(/answered/, (_, { answer }) => answer.outcome === 'Complete'),
  'work-answer': ofSubmission(/answered/, (log, { request, answer }, { span, reruns }) => {
    const attempts = new Set(
      pods.podVersions(log, `Job/${answer.job}`).map(({ object }) => object.metadata.uid),
    );
    return (
      (hasChangedClock(log) || isSpan(span, answer.atUs - request.atUs)) &&
      reruns === attempts.size - request.count
    );
  }),
};

export const WORK_RELATIONS: Relations = {
  "the queue has each of the user's pods without a node, and says if nothing can be scheduled": (screen) => {
    const [{ log }, { tasks, blocked, pending }] = [screen, shownAt(screen, 'queue')[0]!.data];
    const listed = tasks.flatMap(({ id, state }: Loose) => (state === 'pending' ? id : []));
    const [drawn, waiting] = [[...listed, ...pickedTasks(screen)], waitingPods(log).map(pods.keyOf)];
    return (
      sameSet(
        drawn,
        waiting.filter((id) => drawn.includes(id) || !isTraffic({ job: id })),
      ) &&
      pending === tasks.length &&
      (waiting.length === 0 || blocked === !apiReaches(log, log.leader))
    );
  },
  "the traffic's tasks are grey, and a task that the user submitted has colour": (screen) =>
    shownAt(screen, 'compute').every(({ data }) =>
      data.tasks.every(
        ({ id, isBackground }: Loose) =>
          !pods.isTask(screen.log.get('Pod', id)) || isBackground === isTraffic({ job: id }),
      ),
    ),
  "each of the user's tasks has a row, and the traffic has none": (screen) => {
    const rows = shownAt(screen, 'result').map(({ subject }) => subject);
    const requested = screen.log
      .events('task-requested')
      .flatMap((event) => (isTraffic(event) ? [] : event.uid));
    return sameSet(rows, requested);
  },
  'the row of a single task has the letter of its pod': (screen) =>
    shownAt(screen, 'result').every(({ subject, data }) => {
      const { log } = screen;
      if (jobWith(log, subject!)?.spec.completions !== 1) return true;
      const own = pods.allPods(log).filter(({ metadata }) => metadata.ownerReferences?.[0].uid === subject);
      return own.every((pod) => isNameOf(log, data.name, pods.keyOf(pod)));
    }),
  'a workload is red without a serving pod, and not while all its pods have always served': (screen) => {
    const [{ log }, down] = [screen, pods.withoutServingPod(screen.log)];
    return pods.workloadsOf(log).every((name) => {
      const [{ bad }, own] = [shownAt(screen, 'workload', name)[0]!.data, pods.podsOf(log, name)];
      if (down.includes(name) || !bad) return bad || !down.includes(name);
      const hasRestarted = ({ status }: Loose) =>
        status.containerStatuses?.some(({ restartCount }: Loose) => restartCount);
      return (
        shownAt(screen, 'episodes')[0]!.data.episodes.some(
          ({ affected, to_us }: Loose) => to_us === null && affected.includes(name),
        ) ||
        own.some(hasRestarted) ||
        pods.servingPods(log, name).length < (pods.objectOf(log, name).spec.replicas ?? 1)
      );
    });
  },
};

/** Computes the rows of jobs and pods from the cluster state. */
import { formatValue, ui } from '../../i18n';
import type { Entities } from '../../model/state';
import {
  startedUncommittedPods,
  unreportedPods,
  stoppedUncommittedPods,
  pendingCount,
} from '../../model/load';
import { familiesOf, jobsOf, podsOf, TERMINATING, type Job, type Pod } from '../../model/objects';

export interface JobRow extends Job {
  /** "2 running, 1 waits", or the result. */
  summary: string;
}

export interface TasksScene {
  jobs: JobRow[];
  pods: readonly Pod[];
  /** Whether a pod is counted in a row. */
  belongs: (pod: Pod, row: Job) => boolean;
  /** Pods that belong to no job or family. */
  singles: Pod[];
  waiting: number;
  /** Pods recorded as running that are not. See `stoppedUncommittedPods`. */
  unrecorded: number;
  /** Pods recorded as pending that may have finished. See `unreportedPods`. */
  unreported: number;
}

function jobSummary(job: Job, unrecorded: number, unreported: number): string {
  if (job.state === 'complete') return formatValue(job.result) || ui('job-done');
  if (job.state === 'failed') return ui('job-failed', { failed: job.failed });
  const parts: string[] = [];
  // Terminating pods are not counted as running.
  const abnormal = job.abnormal
    .filter(([status]) => status !== TERMINATING)
    .reduce((sum, [, pods]) => sum + pods, 0);
  const running = job.running - unrecorded;
  if (running > 0 && (job.running > abnormal || job.waiting > 0))
    parts.push(ui('job-running', { count: running }));
  if (unrecorded > 0) parts.push(ui('job-unrecorded', { count: unrecorded }));
  if (unreported > 0) parts.push(ui('job-unreported', { count: unreported }));
  if (job.waiting > 0) parts.push(ui(job.waiting === 1 ? 'job-waits' : 'job-wait', { count: job.waiting }));
  for (const [status, pods] of job.abnormal) parts.push(ui('job-pod-status', { count: pods, status }));
  const rest = job.serving ? 0 : job.completions - job.succeeded - job.running - job.waiting - unreported;
  if (parts.length === 0 && rest > 0) parts.push(ui('job-not-created', { count: rest }));
  if (job.failed > 0) parts.push(ui('job-failures', { count: job.failed }));
  return parts.join(', ');
}

/**
 * Build a job's row. `unrecorded`, `started` and `unreported` count its pods that have stopped, started or done either without this being
 * committed.
 */
export function jobRow(recorded: Job, unrecorded = 0, started = 0, unreported = 0): JobRow {
  const job = {
    ...recorded,
    running: recorded.running + started,
    waiting: recorded.waiting - started - unreported,
  };
  return { ...job, summary: jobSummary(job, unrecorded, unreported) };
}

export function tasksScene(state: Entities): TasksScene {
  const pods = podsOf(state);
  const { families, members } = familiesOf(state, pods);
  const jobs = jobsOf(state, pods);
  const open = jobs.filter((job) => job.state === 'open');
  const uncommitted = [
    stoppedUncommittedPods(state),
    startedUncommittedPods(state),
    unreportedPods(state),
  ] as const;
  const belongs = (pod: Pod, row: Job): boolean =>
    row.kind === 'Job' ? pod.job === row.name : members.get(pod.id) === row.id;
  const rowOf = (job: Job): JobRow => {
    const [stopped, started, either] = uncommitted.map(
      (some) => some.filter((pod) => belongs(pod, job)).length,
    );
    return jobRow(job, stopped, started, either);
  };
  return {
    jobs: [...open, ...families, ...jobs.filter((job) => job.state !== 'open')].map(rowOf),
    pods,
    belongs,
    singles: pods.filter((pod) => pod.job === '' && !members.has(pod.id)),
    waiting: pendingCount(state),
    unrecorded: uncommitted[0].length,
    unreported: uncommitted[2].length,
  };
}

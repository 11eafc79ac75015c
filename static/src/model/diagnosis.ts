/** Finds out why a scheduled pod is not working, from its container statuses and Events. Pure. */
import { podsOf, type Pod } from './objects';
import { at, list, memoizeByKinds, number, record, text, type Entities, type Fields } from './state';

export interface Diagnosis {
  /** The suffix of the message that explains it. */
  cause: string;
  /** The message's arguments. */
  fields: Fields;
  /** What Kubernetes reported, or "". */
  evidence: string;
  /** The container has been restarted since the failure, and is running. */
  restarted?: boolean;
}

const WAITING_CAUSES: Readonly<Record<string, string>> = {
  ErrImagePull: 'pull',
  ImagePullBackOff: 'pull',
  ErrImageNeverPull: 'never-pull',
  InvalidImageName: 'image-name',
  CreateContainerConfigError: 'config',
};
const SETUP_CAUSES: Readonly<Record<string, string>> = {
  FailedAttachVolume: 'attach',
  FailedMount: 'mount',
  FailedCreatePodSandBox: 'sandbox',
};

/** Return the Events of each object by its UID, newest first. */
const eventsByUid = memoizeByKinds(['Event'], (state) => {
  const events = new Map<unknown, Fields[]>();
  for (const event of state.kind('Event').values()) {
    const uid = at(event, 'involvedObject', 'uid');
    (events.get(uid) ?? events.set(uid, []).get(uid)!).unshift(event);
  }
  for (const own of events.values()) own.sort((a, b) => number(b.lastTimestamp) - number(a.lastTimestamp));
  return events;
});

/** Return the newest message that contains `part`, from the start of a container's run on, or "". */
function reported(events: readonly Fields[], run: Fields, part: string): string {
  const matches = ({ message, lastTimestamp }: Fields): boolean =>
    number(lastTimestamp) >= number(run.startedAt) && text(message).toLowerCase().includes(part);
  return text(events.find(matches)?.message);
}

type Finding = [cause: string, evidence: string];

function waitingFinding({ reason, message }: Fields): Finding | undefined {
  const [cause, evidence] = [WAITING_CAUSES[text(reason)], text(message)];
  if (cause === 'pull' && evidence.endsWith('not found')) return ['image-missing', evidence];
  if (cause === 'pull' && evidence.endsWith('connection refused')) return ['registry-down', evidence];
  return cause === undefined ? undefined : [cause, evidence];
}

function exitFinding(status: Fields, run: Fields, events: readonly Fields[]): Finding | undefined {
  if (run.reason === 'OOMKilled') return ['oom', ''];
  if (run.reason === 'StartError') return ['start', text(run.message)];
  const container = `container ${text(status.name)}`;
  for (const probe of ['liveness', 'startup'])
    if (reported(events, run, `${container} failed ${probe} probe`))
      return [probe, reported(events, run, `${probe} probe failed`)];
  // The kubelet stopped the container on purpose. An Event at its start concerns the run before it.
  const during = { startedAt: number(run.startedAt) + 1 };
  const stops = [`stopping ${container}`, `${container} definition changed`, `${container} resize`];
  if (stops.some((part) => reported(events, during, part))) return undefined;
  if (number(run.exitCode) !== 0) return ['exit', text(at(status, 'state', 'waiting', 'message'))];
  return at(status, 'state', 'waiting', 'reason') === 'CrashLoopBackOff' ? ['completed', ''] : undefined;
}

function diagnoseContainer(status: Fields, spec: Fields, events: readonly Fields[]): Diagnosis[] {
  const { waiting, running, terminated } = record(status.state);
  const last = record(terminated ?? at(status, 'lastState', 'terminated'));
  const limit = text(at(spec, 'resources', 'limits', 'memory'));
  const fields = { container: status.name, image: status.image, code: number(last.exitCode), limit };
  const found: Diagnosis[] = [];
  const add = (finding: Finding | undefined, restarted = false): void => {
    if (finding) found.push({ cause: finding[0], evidence: finding[1], fields, restarted });
  };
  add(waitingFinding(record(waiting)));
  if (last.exitCode !== undefined) add(exitFinding(status, last, events), Boolean(running));
  if (running && !status.ready) {
    const [cause, probe] = status.started ? ['readiness', 'readiness'] : ['starting', 'startup'];
    const evidence = ['failed', 'errored']
      .map((result) => reported(events, record(running), `${probe} probe ${result}`))
      .find(Boolean);
    if (evidence) add([cause, evidence]);
  }
  return found;
}

/** Return the problems of a pod that is on a node, including the cause of each container's last restart. */
export function diagnose(state: Entities, pod: Pod): Diagnosis[] {
  if (pod.node === '' || pod.deleting || pod.phase === 'Succeeded' || (pod.ready && pod.restarts === 0))
    return [];
  const { metadata, spec, status } = record(state.get('Pod', pod.id));
  const events = eventsByUid(state).get(at(metadata, 'uid')) ?? [];
  const setup = events.find(({ reason }) => text(reason) in SETUP_CAUSES || text(reason).startsWith('Pull'));
  const cause = SETUP_CAUSES[text(setup?.reason)];
  if (cause !== undefined && pod.phase === 'Pending')
    return [{ cause, fields: {}, evidence: text(setup?.message) }];
  const specs = [...list(at(spec, 'initContainers')), ...list(at(spec, 'containers'))].map(record);
  return [...list(at(status, 'initContainerStatuses')), ...list(at(status, 'containerStatuses'))]
    .map(record)
    .flatMap((one) => diagnoseContainer(one, specs.find(({ name }) => name === one.name) ?? {}, events));
}

export const isFailing = (state: Entities, pod: Pod): boolean =>
  diagnose(state, pod).some(({ restarted }) => !restarted);

/** Classify a pod's problems. A healthy pod also fails its probes while it starts. */
export function troubleOf(state: Entities, pod: Pod): 'failing' | 'not-ready' | 'restarted' {
  const causes = diagnose(state, pod).flatMap(({ cause, restarted }) => (restarted ? [] : cause));
  if (causes.length === 0) return 'restarted';
  return causes.every((cause) => cause === 'readiness' || cause === 'starting') ? 'not-ready' : 'failing';
}

/** Return the unfinished pods that have a problem or were restarted after one. */
export const troubledPods = memoizeByKinds(['Pod', 'Event'], (state) =>
  podsOf(state).filter((pod) => pod.phase !== 'Failed' && diagnose(state, pod).length > 0),
);

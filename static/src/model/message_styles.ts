import { isPlugin } from './neutral';
import { hasLeaders, nodesOf, type Entities } from './state';
import { isTest } from './test_run';

/** Message styles. Hue and shape identify the exchange; requests are solid and responses are hollow. */
export type Family = 'prepare' | 'promise' | 'accept' | 'accepted' | 'heartbeat' | 'client' | 'kube' | 'nack' | 'program';
export type Shape = 'triangle' | 'square' | 'dot' | 'pill' | 'hexagon' | 'bar';
export type Hue = 'p1' | 'p2' | 'beat' | 'client' | 'kube' | 'bad';

export interface MessageStyle {
  family: Family;
  shape: Shape;
  hue: Hue;
  hollow: boolean;
  /** Scale relative to the default 14 px. */
  size: number;
  /** Hidden first when there are too many messages. */
  faint: boolean;
  /** The stage draws it as a grey dot. */
  isBackground?: boolean;
}

const style = (family: Family, shape: Shape, hue: Hue, hollow: boolean, size = 1, faint = false): MessageStyle => ({
  family, shape, hue, hollow, size, faint,
});

const STYLES: Readonly<Record<string, MessageStyle>> = {
  prevote: style('prepare', 'triangle', 'p1', false, 0.75),
  'prevote-reply': style('promise', 'triangle', 'p1', true, 0.75),
  prepare: style('prepare', 'triangle', 'p1', false),
  promise: style('promise', 'triangle', 'p1', true),
  accept: style('accept', 'square', 'p2', false),
  accepted: style('accepted', 'square', 'p2', true),
  catchup: style('accept', 'square', 'p2', false, 0.8),
  'catchup-reply': style('accepted', 'square', 'p2', true, 0.8),
  commit: style('accept', 'square', 'p2', false, 0.6, true),
  state: style('accepted', 'square', 'p2', true, 1.25),
  saved: style('accepted', 'square', 'p2', true, 0.6),
  'request-vote': style('prepare', 'triangle', 'p1', false),
  vote: style('promise', 'triangle', 'p1', true),
  append: style('accept', 'square', 'p2', false),
  appended: style('accepted', 'square', 'p2', true),
  'timeout-now': style('prepare', 'triangle', 'p1', false, 0.75),
  heartbeat: style('heartbeat', 'dot', 'beat', false, 1, true),
  'heartbeat-reply': style('heartbeat', 'dot', 'beat', true, 1, true),
  program: style('program', 'square', 'p2', false, 0.8),
  nack: style('nack', 'bar', 'bad', false),
  'client-request': style('client', 'pill', 'client', false),
  'client-reply': style('client', 'pill', 'client', true),
};
const KUBE_REQUEST = style('kube', 'hexagon', 'kube', false);
const KUBE_RESPONSE = style('kube', 'hexagon', 'kube', true);
/** Routine kubelet traffic: lease renewals, polls and empty responses. */
const ROUTINE_REQUEST = { ...KUBE_REQUEST, faint: true };
const ROUTINE_RESPONSE = { ...KUBE_RESPONSE, faint: true };

/**
 * Return a message's style. Kubernetes messages are hexagons: hollow from kubelets and the API server, solid to them. `label`
 * distinguishes routine traffic from updates.
 */
export function messageStyle(kind: string, srcRole: string, dstRole: string, label: readonly unknown[] = []): MessageStyle {
  const known = STYLES[kind];
  if (known !== undefined && known.family !== 'client') return known;
  if (srcRole === 'compute') return label[0] === 'sync' || label[1] === 'lease' ? ROUTINE_RESPONSE : KUBE_RESPONSE;
  if (dstRole === 'compute') return label[0] === 'reply' || label[1] === 0 ? ROUTINE_REQUEST : KUBE_REQUEST;
  if (label[0] === 'watch' || (label[0] === 'ended' && label[1] === 0)) return srcRole === 'api' ? ROUTINE_RESPONSE : ROUTINE_REQUEST;
  if (srcRole === 'api') return KUBE_RESPONSE;
  if (dstRole === 'api') return KUBE_REQUEST;
  return known ?? KUBE_REQUEST;
}

/** The legend's rows, in protocol order. */
export const LEGEND: readonly { family: Family; style: MessageStyle; label: string }[] = [
  { family: 'prepare', style: STYLES.prepare!, label: 'prepare' },
  { family: 'promise', style: STYLES.promise!, label: 'promise' },
  { family: 'accept', style: STYLES.accept!, label: 'accept' },
  { family: 'accepted', style: STYLES.accepted!, label: 'accepted' },
  { family: 'heartbeat', style: STYLES.heartbeat!, label: 'heartbeat' },
  { family: 'program', style: STYLES.program!, label: 'node-message' },
  { family: 'client', style: STYLES['client-request']!, label: 'client' },
  { family: 'kube', style: KUBE_REQUEST, label: 'kube' },
];

export type Step = 'prepare' | 'promise' | 'accept' | 'accepted';

const STEPS: Readonly<Record<string, Step>> = {
  prepare: 'prepare', 'request-vote': 'prepare', promise: 'promise', vote: 'promise',
  accept: 'accept', append: 'accept', accepted: 'accepted', appended: 'accepted',
};

/** Return a message's consensus step under its Paxos name, or undefined for other messages. */
export const stepOf = (kind: string): Step | undefined => STEPS[kind];

/** Return the message families that this cluster can send. */
export function familiesOf(state: Entities): ReadonlySet<Family> {
  if (isTest(state)) return new Set(['program', 'client']);
  // The legend's names describe the built-in protocols.
  if (isPlugin(state)) return new Set();
  const has = (role: string) => nodesOf(state, role).length > 0;
  const absent = new Set<Family>(['program']);
  if (!has('client')) absent.add('client');
  if (!has('api') && !has('compute')) absent.add('kube');
  if (!hasLeaders(state)) absent.add('heartbeat');
  return new Set(LEGEND.map((one) => one.family).filter((family) => !absent.has(family)));
}

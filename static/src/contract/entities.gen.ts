// Generated from app/world/entities.py by `python -m app.generate`. Do not edit.

export const REPORT_VERSION = 7;

export const NO_ENDPOINTS: readonly string[] = ["no-service", "no-match", "no-port", "no-ready"];

/** A node. */
export interface NodeEntity {
  role: 'storage' | 'compute' | 'client' | 'api' | 'intruder';
  zone: string;
  state: 'up' | 'down' | 'paused';
  since_us: number;
  waiting: number;
  cpu_milli: number;
  memory_mib: number;
  gpu: number;
  promised?: readonly [number, string] | null;
  refused?: number;
  drift_ppm?: number;
  offset_us?: number;
}

/** A storage node's volatile state, which a crash erases. */
export interface StorageMemory {
  role: string;
  ballot: readonly [number, string];
  leader: string;
  leading: boolean;
  applied: number;
  chosen: number;
  last: number;
  timer_from_us?: number;
  timer_due_us?: number;
}

/** A message in flight. */
export interface MessageEntity {
  kind: string;
  src: string;
  dst: string;
  sent_us: number;
  arrives_us: number;
  label: readonly (string | number)[];
  held_us?: number | null;
  fields?: Readonly<Record<string, string>> | null;
}

/** A network partition: nodes in different groups cannot communicate. */
export interface PartitionEntity {
  groups: readonly (readonly string[])[];
  label: string;
  since_us: number;
}

/** A link that is cut from `src` to `dst`. */
export interface CutEntity {
  src: string;
  dst: string;
  since_us: number;
}

/** A storage node that receives the log but does not vote. */
export interface LearnerEntity {
  node: string;
}

/** What a Service selects. load: suggested settings for `set-requests`. doubts: what each is about, by name. */
export interface Backends {
  workloads: readonly string[];
  load: Readonly<Record<string, number>>;
  doubts: Readonly<Record<string, readonly string[]>>;
  rollout: { workload: string; from_us: number; cause_seq: number | null; ongoing: boolean; ok: number; failed: number } | null;
}

/** The requests to a Service. The figures are updated once a second. */
export interface TrafficEntity {
  rate: number;
  policy: string;
  work_ms: number;
  timeout_ms: number;
  retries: number;
  queue: number;
  via: string;
  sample: number;
  waiting: boolean;
  stale: boolean;
  endpoints: readonly ({ pod: string; node: string })[];
  queues: Readonly<Record<string, number>>;
  sent: number;
  ok: number;
  failed: number;
  retried: number;
  mean_ms: number | null;
  p99_ms: number | null;
  series: readonly (readonly [number, number, number, number | null])[];
  failures: readonly ({ request: number; at_us: number; reason: string; pod: string; node: string })[];
  periods: readonly ({ from_us: number; to_us: number; failed: number; reason: string; request: number })[];
  delay_ms?: number;
  slowed?: boolean;
}

/** A sampled request that has not ended, or is still being drawn. */
export interface RequestEntity {
  service: string;
  pod: string;
  node: string;
  sent_us: number;
  arrives_us: number;
}

/** The report's figures so far. downtime_us, manual_us: of the outages and the manual delivery that have ended. */
export interface ReportEntity {
  version: number;
  measured_from_us: number | null;
  downtime_us: number;
  down_since_us: number | null;
  authentication: boolean;
  stale_reads: number;
  overwritten_writes: number;
  accepted_forgeries: number;
  rejected_messages: number;
  manual_us?: number;
}

/** A period in which something went wrong or was waiting. */
export interface Episode {
  number: number;
  kind: string;
  severity: 'outage' | 'error' | 'warning';
  seq: number;
  from_us: number;
  affected?: readonly string[];
  cause?: { seq: number; at_us: number; code: string; command: number | null; message: string; arguments: Readonly<Record<string, unknown>>; key: string } | null;
  reason?: string;
  details?: Readonly<Record<string, unknown>>;
  cost?: { downtime_us: number; failed_requests: number; unanswered_operations: number; unanswered_api_requests: number; failed_tasks: number; rerun_tasks: number; stale_reads: number; overwritten_writes: number; accepted_forgeries: number };
  to_us?: number | null;
  end_seq?: number | null;
  down_since_us?: number | null;
  sustained_by?: readonly ({ seq: number; at_us: number; code: string; command: number | null; message: string; arguments: Readonly<Record<string, unknown>>; key: string })[];
  is_recovering?: boolean;
  origins?: readonly ({ seq: number; at_us: number; code: string; command: number | null; message: string; arguments: Readonly<Record<string, unknown>>; key: string })[];
}

/** An active fault, or what can be done about an ongoing episode. */
export interface Problem {
  kind: string;
  affected?: readonly string[];
  details?: Readonly<Record<string, unknown>>;
  repairs?: readonly ({ name: string; commands: readonly (Readonly<Record<string, unknown>>)[] })[];
  cause?: { seq: number; at_us: number; code: string; command: number | null; message: string; arguments: Readonly<Record<string, unknown>>; key: string } | null;
}

/** A period of downtime, merged from all episodes. */
export interface OutageEntity {
  from_us: number;
  to_us: number | null;
  workloads: readonly string[];
}

/** What became of a write, a read or a Job that the user submitted with the command at entry `seq`. */
export interface Outcome {
  seq: number;
  at_us: number;
  kind: 'write' | 'read' | 'task';
  client: string;
  subject: Readonly<Record<string, unknown>>;
  changed_seq: number;
  changed_us: number;
  moment_seq: number;
  told?: 'ok' | 'rejected' | 'timed-out' | 'waiting';
  response?: string;
  times?: number;
  settled?: boolean;
  verdict?: string;
  reason?: string;
  details?: Readonly<Record<string, unknown>>;
}

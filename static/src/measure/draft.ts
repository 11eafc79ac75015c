/** The question's form fields, and their conversion to and from a request. Pure. */
import type { MeasurementRequest, MeasureQuestion, NewMeasurement } from '../contract/rest.gen';
import { DEFAULT_DESIGN, withSetting, type Design } from '../design/design';

export interface Varied {
  /** "" if nothing is varied. */
  setting: string;
  values: string;
}

export interface Draft {
  question: string;
  /** The question's own settings that differ from their defaults. */
  parameters: Record<string, string>;
  vary: [Varied, Varied];
  /** Null for the question's default. */
  seeds: number | null;
}

/** The settings that the form offers to vary, with values to start from. */
export const SUGGESTED: Readonly<Record<string, string>> = {
  replicas: '3, 5, 7',
  protocol: 'multipaxos, raft',
  placement: '5, 3+2, 2+2+1',
  election_timeout: '150ms-300ms, 500ms-1s, 1s-2s',
  round_trip: '20ms, 80ms, 150ms',
  disk_sync: '100us, 1ms, 10ms',
  batch_size: '1, 4, 16',
  message_cost: '10us, 20us, 50us',
  compute_nodes: '3, 6, 12',
};
const SUGGESTED_PARAMETERS: Readonly<Record<string, string>> = {
  load: '100, 1000, 5000',
  latency: '20ms, 50ms, 100ms',
  concurrency: '1, 8, 64',
  leader: 'us-east, us-west, europe',
  failure: 'crashes, region',
  mtbf: '7d, 30d, 365d',
  mttr: '1min, 10min, 1h',
  tasks: '50, 100, 200',
  task_duration: '5s, 10s, 20s',
};
/** The setting that matters most to each question. */
const VARIED_FIRST: Readonly<Record<string, string>> = {
  failover: 'election_timeout',
  latency: 'placement',
  tasks: 'compute_nodes',
};

export const varied = (setting: string): Varied => ({
  setting,
  values: SUGGESTED[setting] ?? SUGGESTED_PARAMETERS[setting] ?? '',
});

export const newDraft = (question: string): Draft => ({
  question,
  parameters: {},
  vary: [varied(VARIED_FIRST[question] ?? 'replicas'), varied('')],
  seeds: null,
});

/** Split a list at commas and semicolons, also Chinese ones, that are outside brackets. */
export function splitValues(text: string): string[] {
  const values = text.match(/(?:\{[^}]*\}|\[[^\]]*\]|[^,;，；、])+/g) ?? [];
  return values.map((value) => value.trim()).filter((value) => value !== '');
}

/** Return the request. A varied setting replaces the design's value for it, and those that it would contradict. */
export function requestOf(design: Design, { question, parameters, vary, seeds }: Draft): NewMeasurement {
  const chosen = vary.filter(({ setting }) => setting !== '');
  const cleared = chosen.reduce((one, { setting }) => withSetting(one, setting, '?'), design);
  const fixed = Object.entries({ ...cleared.settings, ...parameters }).filter(
    ([name, text]) => text.trim() !== '' && !chosen.some(({ setting }) => setting === name),
  );
  return {
    question,
    scenario: design.scenario,
    settings: Object.fromEntries(fixed),
    vary: Object.fromEntries(chosen.map(({ setting, values }) => [setting, splitValues(values)])),
    seeds,
  };
}

/** Return the fields that would repeat a measurement. */
export function fieldsOf(
  request: MeasurementRequest,
  questions: readonly MeasureQuestion[],
): { design: Design; draft: Draft } {
  const own = questions.find(({ question }) => question === request.question)?.parameters ?? {};
  const settingsWhere = (isOwn: boolean) =>
    Object.fromEntries(Object.entries(request.settings).filter(([name]) => name in own === isOwn));
  const [first = varied(''), second = varied('')] = Object.entries(request.vary).map(([setting, values]) => ({
    setting,
    values: values.join(', '),
  }));
  return {
    design: { scenario: request.scenario, settings: settingsWhere(false) },
    draft: {
      question: request.question,
      parameters: settingsWhere(true),
      vary: [first, second],
      seeds: request.seeds,
    },
  };
}

/** Return the request for a protocol's throughput by number of replicas, which the Scalability tile opens. */
export const scalabilityRequest = (protocol: string): NewMeasurement => ({
  question: 'throughput',
  scenario: 'one-datacenter',
  // Smaller batches saturate the leader with fewer requests, so the answer comes sooner.
  settings: { protocol, batch_size: '8' },
  vary: { replicas: ['3', '5', '7', '9'] },
});

/** The questions that the empty page offers. */
export const EXAMPLES: Readonly<Record<string, NewMeasurement>> = {
  failover: requestOf(DEFAULT_DESIGN, newDraft('failover')),
  latency: requestOf({ scenario: 'three-regions', settings: {} }, newDraft('latency')),
  throughput: scalabilityRequest('multipaxos'),
};

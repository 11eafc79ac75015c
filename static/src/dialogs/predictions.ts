/** Turns the prediction for a drain or a lost zone into text. `app/cli/disruption.py` uses the same messages. */
import type { ClusterPrediction, PodProblem } from '../contract/rest.gen';
import { formatMessage, type FieldsOf } from '../i18n';

export interface PredictionText {
  target: string;
  verdict: ClusterPrediction['verdict'];
  summary: string;
  sections: { heading: string; lines: readonly string[] }[];
}

const WORST_FIRST = ['unsafe', 'unknown', 'safe'];

const message = (code: string, fields?: FieldsOf): string => formatMessage('whatif', code, fields);
const problem = ({ pod, reason }: PodProblem): string => message('problem', { pod, reason });

/** Describe each prediction, the worst first. */
export function describePredictions(results: readonly ClusterPrediction[]): PredictionText[] {
  return results.map(describe).sort((a, b) => WORST_FIRST.indexOf(a.verdict) - WORST_FIRST.indexOf(b.verdict));
}

function describe(result: ClusterPrediction): PredictionText {
  const { target, verdict } = result;
  const lines = {
    unknown: result.unknown,
    risks: result.risks,
    blocked: result.blocked.map(problem),
    pending: result.pending.map(problem),
    lost: result.lost.map(problem),
    outages: result.outages.map(({ workload, recovers }) => message('outage', { workload, recovers })),
    data: result.local_data.map(problem),
    moved: result.moved.map(({ pod, to, preempted }) => message('move', { pod, to, preempted })),
  };
  const summary = message(result.action, { target, verdict: message(`verdict-${verdict}`), count: result.moved.length });
  return {
    target,
    verdict,
    summary: result.caveat ? `${summary} ${result.caveat}` : summary,
    sections: Object.entries(lines).filter(([, items]) => items.length > 0).map(([name, items]) => ({ heading: message(`heading-${name}`), lines: items })),
  };
}

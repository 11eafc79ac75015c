/** The charts that a slide can show. Pure. */
import type { StepChart } from '../contract/rest.gen';
import { CHARTS } from '../contract/series.gen';
import { titleOf } from '../details/charts/catalog';
import { scopesOf } from '../details/charts/choices';
import { nodesOf, type Entities } from '../model/state';
import type { Series } from '../wire/series';

export interface ChartChoice extends Pick<StepChart, 'name' | 'scope'> {
  label: string;
}

/** Return the charts of each Service, and then those of the cluster. Recordings have none of a single machine. */
export function chartChoices(state: Entities): ChartChoice[] {
  const names = Object.keys(CHARTS).filter(
    (name) => name !== 'tasks' || nodesOf(state, 'compute').length > 0,
  );
  return names
    .flatMap((name) => scopesOf(state, name).map((scope) => ({ name, scope })))
    .filter(({ scope }) => !state.get('node', scope))
    .sort((a, b) => Number(b.scope !== '') - Number(a.scope !== ''))
    .map((chart) => ({ ...chart, label: titleOf(chart) }));
}

/** Return whether a chart would be bare axes, as before the first write. During an outage, zero is worth showing. */
export const isBlank = ({ metrics, spans }: Pick<Series, 'metrics' | 'spans'>): boolean =>
  spans.length === 0 && Object.values(metrics).every(({ values }) => !values.some(Boolean));

/** Names the charts and their values, and converts between a chart and its ID in the address. Pure. */
import { CHARTS, METRICS, type Unit } from '../../contract/series.gen';
import { countText, formatMessage, formatValue, spanText, type FieldsOf } from '../../i18n';
import type { Series } from '../../wire/series';

export type ChartSpec = Series['charts'][number];

export const chartText = (code: string, fields?: FieldsOf): string => formatMessage('chart', code, fields);

/** Return a metric's or a chart's name without its scope. */
export const nameOf = (id: string): string => id.split('.')[0]!;

export const idOf = ({ name, scope }: Pick<ChartSpec, 'name' | 'scope'>): string =>
  scope === '' ? name : `${name}.${scope}`;

export const unitOf = ({ metrics: [first] }: ChartSpec): Unit => METRICS[nameOf(first!)]!.unit;

/** The charts, and then the metrics that begin none. */
export const CHART_NAMES = [...new Set([...Object.keys(CHARTS), ...Object.keys(METRICS)])];

const metricsOf = (name: string): readonly string[] =>
  Object.hasOwn(CHARTS, name) ? CHARTS[name]! : Object.hasOwn(METRICS, name) ? [name] : [];

/** Return what a chart can be about: "all", the roles of machines, or "service". */
export const scopeKindsOf = (name: string): readonly string[] => METRICS[metricsOf(name)[0]!]!.scopes;

/** Parse `NAME` or `NAME.SCOPE`. Return undefined for an unknown one, as in a link from another version. */
export function chartOf(id: string): ChartSpec | undefined {
  const [name, scope] = [nameOf(id), id.slice(nameOf(id).length + 1)];
  const fitting = metricsOf(name).filter((metric) =>
    METRICS[metric]!.scopes.some((kind) => (kind === 'all') === (scope === '')),
  );
  if (fitting.length === 0) return undefined;
  return { name, scope, metrics: fitting.map((metric) => idOf({ name: metric, scope })) };
}

export function titleOf({ name, scope }: Pick<ChartSpec, 'name' | 'scope'>): string {
  const prefix = scope === '' ? '' : `${formatValue(scope)} · `;
  if (Object.hasOwn(CHARTS, name)) return prefix + chartText(`title-${name}`);
  const own = chartText(`metric-${name}`);
  return prefix + (METRICS[name]!.unit === 'rate' ? chartText('title-rate', { name: own }) : own);
}

const numberText = (value: number): string =>
  value >= 100 ? countText(Math.round(value)) : String(Number(value.toPrecision(value < 1 ? 2 : 3)));

/** Format a value with its unit. The other units are in their charts' titles. */
export function valueText(value: number | null | undefined, unit: Unit): string {
  if (value === null || value === undefined) return '–';
  if (unit === 'ms') return spanText(1000 * value);
  return numberText(value) + (unit === 'percent' ? ' %' : '');
}

/** Format a round value of an axis, which must not be rounded further. */
export function tickText(value: number, unit: Unit): string {
  if (unit === 'ms') return value < 1000 ? `${value} ms` : `${value / 1000} s`;
  return unit === 'percent' ? valueText(value, unit) : countText(value);
}

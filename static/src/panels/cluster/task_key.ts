/** The key of the Kubernetes drawing: the colours and shapes that it currently uses. Pure. */
import { ui } from '../../i18n';
import { byName } from '../../model/state';
import type { TaskLayout } from './task_layout';
import type { Task } from './tasks';

export type Shape =
  'running' | 'waiting' | 'failing' | 'stopped' | 'terminating' | 'lingering' | 'uncommitted' | 'guarded';

/** The shape of each state. */
export const SHAPES: Readonly<Record<Task['state'], Shape>> = {
  running: 'running',
  pending: 'waiting',
  starting: 'waiting',
  unready: 'waiting',
  failing: 'failing',
  stopped: 'stopped',
  terminating: 'terminating',
  lingering: 'lingering',
};

export interface TaskKey {
  /** One entry for each colour. Workloads share colours if there are many. */
  colours: Swatch[];
  shapes: Swatch[];
}

/** A swatch has the colour and shape of a task that is drawn. */
interface Swatch {
  shape: Shape;
  hue: number | undefined;
  label: string;
}

const ORDER: readonly Shape[] = [
  'running',
  'waiting',
  'failing',
  'stopped',
  'terminating',
  'lingering',
  'uncommitted',
  'guarded',
];

export function taskKey({ tasks, placeholders }: TaskLayout): TaskKey {
  const workloads = new Map<number, { shape: Shape; names: Set<string> }>();
  const hues = new Map<Shape, number | undefined>(
    placeholders.length > 0 ? [['uncommitted', undefined]] : [],
  );
  for (const { task, form } of tasks) {
    const shape = SHAPES[task.state];
    const workload = workloads.get(task.hue) ?? { shape, names: new Set() };
    workload.names.add(task.workload);
    if (shape === 'running') workload.shape = shape;
    workloads.set(task.hue, workload);
    if (!hues.has(shape)) hues.set(shape, task.hue);
    if (task.guarded && form === 'wide') hues.set('guarded', undefined);
  }
  // The colours already show running tasks, so that shape needs a label only beside another.
  if (hues.size === 1) hues.delete('running');
  const colours = [...workloads].map(([hue, { shape, names }]) => ({
    shape,
    hue,
    label: [...names].sort(byName).join(', '),
  }));
  return {
    colours: colours.sort((a, b) => byName(a.label, b.label)),
    shapes: ORDER.filter((shape) => hues.has(shape)).map((shape) => ({
      shape,
      hue: hues.get(shape),
      label: ui(`cluster-key-${shape}`),
    })),
  };
}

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
  colours: { hue: number; label: string }[];
  shapes: { shape: Shape; label: string }[];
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
  const workloads = new Map<number, Set<string>>();
  const used = new Set<Shape>(placeholders.length > 0 ? ['uncommitted'] : []);
  for (const { task, form } of tasks) {
    workloads.set(task.hue, (workloads.get(task.hue) ?? new Set<string>()).add(task.workload));
    used.add(SHAPES[task.state]);
    if (task.guarded && form === 'wide') used.add('guarded');
  }
  const colours = [...workloads].map(([hue, names]) => ({ hue, label: [...names].sort(byName).join(', ') }));
  return {
    colours: colours.sort((a, b) => byName(a.label, b.label)),
    shapes: ORDER.filter((shape) => used.has(shape)).map((shape) => ({
      shape,
      label: ui(`cluster-key-${shape}`),
    })),
  };
}

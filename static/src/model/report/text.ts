/** Episodes in words, without a full stop, as in app/world/report/text.py. */
import { formatMessage, type FieldsOf, type Section } from '../../i18n';
import { list, type Entities } from '../state';
import { taskName } from '../task_names';
import { isOngoing, type Episode } from '.';

type Action = NonNullable<Episode['cause']>;
export type Blame = Pick<Episode, 'sustained_by' | 'is_recovering'> & {
  /** Null if it is unknown. Undefined if only the sustaining faults are to be named. */
  cause?: Episode['cause'] | undefined;
};

const NAMED_MAX = 3;

const message = (code: string, fields?: FieldsOf): string => formatMessage('episode', code, fields);

export const costText = (name: string, count: number | string): string =>
  message(`cost-${name.replaceAll('_', '-')}`, { count });

/** Say what went wrong and how. With `state`, pods are named as on the stage. */
export function episodeTitle({ kind, reason, details, affected }: Episode, state?: Entities): string {
  const nameOf = (id: string): string =>
    state && id.startsWith('Pod/')
      ? `Pod ${taskName(state, id.slice(4))}`
      : id.replace(/\/(default\/)?/, ' ');
  const tasks = list(details.tasks);
  const names = tasks.length > 0 ? [message('tasks', { tasks, count: tasks.length })] : affected.map(nameOf);
  const fields = { ...details, affected: names, named: tasks.length };
  const what = message(kind, fields);
  if (reason === '') return what;
  const how = formatMessage(kind === 'requests-failing' ? 'request' : 'episode', `reason-${reason}`, fields);
  return message('title', { what, how });
}

function actionText(code: string, { message: id, arguments: fields, at_us }: Action): string {
  const [section, ...rest] = id.split('-');
  const text = formatMessage(section as Section, rest.join('-'), fields).replace(/[.。]+$/, '');
  const action = section === 'command' ? text.charAt(0).toUpperCase() + text.slice(1) : text;
  return message(code, { action, at_us });
}

/** Name the cause, unless it has been repaired and other faults still sustain the episode. */
export function causeText({
  cause,
  sustained_by = [],
  is_recovering,
  to_us,
}: Blame & { to_us?: number | null }): string {
  const others = sustained_by.filter(({ seq }) => seq !== cause?.seq);
  const began = cause ? actionText('cause', cause) : message('cause-unknown');
  if (others.length === 0 || (cause && is_recovering && !to_us)) return began;
  const named = others.slice(-NAMED_MAX).map((action) => actionText('action-at', action));
  if (others.length > NAMED_MAX) named.push(message('more-faults', { count: others.length - NAMED_MAX }));
  const role =
    cause === null ? 'active' : others.length < sustained_by.length ? 'also' : to_us ? 'later' : 'instead';
  return message('sustained', { role, began, faults: named.join(message('semicolon')) });
}

/** Return an episode's length and cost. */
export function episodeFacts(episode: Episode, nowUs: number): string {
  const [ongoing, length_us] = [isOngoing(episode), (episode.to_us ?? nowUs) - episode.from_us];
  const costs = Object.entries(episode.cost).filter(([name, count]) => count && name !== 'downtime_us');
  return [
    ...(length_us > 0 || ongoing ? [message('length', { length_us, ongoing })] : []),
    ...costs.map(([name, count]) => costText(name, count)),
  ].join(message('comma'));
}

/** Describe an episode with its length, cost and cause. */
export function episodeText(episode: Episode, nowUs: number): string {
  const facts = episodeFacts(episode, nowUs);
  return message('text', { title: episodeTitle(episode), facts, cause: causeText(episode) });
}

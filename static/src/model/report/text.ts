/** Episodes in words, without a full stop, as in app/world/report/text.py. */
import { formatMessage, type FieldsOf, type Section } from '../../i18n';
import { leaderOf } from '../health/leaders';
import { list, type Entities } from '../state';
import { taskName } from '../task_names';
import { isOngoing, type Action, type Episode } from '.';

export type Blame = Partial<Pick<Episode, 'sustained_by' | 'is_recovering'>> & {
  /** Null if it is unknown. Undefined if only the sustaining faults are to be named. */
  cause?: Episode['cause'] | undefined;
};

const NAMED_MAX = 3;

const message = (code: string, fields?: FieldsOf): string => formatMessage('episode', code, fields);

export const costText = (name: string, count: number | string): string =>
  message(`cost-${name.replaceAll('_', '-')}`, { count });

/** Say what went wrong and how. With `state`, pods are named as on the stage. */
export function episodeTitle(episode: Episode, state?: Entities): string {
  const { kind, reason, details, affected } = episode;
  const nameOf = (id: string): string =>
    state && id.startsWith('Pod/')
      ? `Pod ${taskName(state, id.slice(4))}`
      : id.replace(/\/(default\/)?/, ' ');
  const tasks = list(details.tasks);
  const names = tasks.length > 0 ? [message('tasks', { tasks, count: tasks.length })] : affected.map(nameOf);
  const fields = { ...details, affected: names, named: tasks.length };
  // A stall lasts until a client is answered, so it can outlast its leader.
  const isDeposed =
    kind === 'leader-stalled' && isOngoing(episode) && state && leaderOf(state) !== details.leader;
  const what = message(isDeposed ? `former-${kind}` : kind, fields);
  if (reason === '') return what;
  const how = formatMessage(kind === 'requests-failing' ? 'request' : 'episode', `reason-${reason}`, fields);
  return message('title', { what, how });
}

export function actionText({ message: id, arguments: fields }: Action): string {
  const [section, ...rest] = id.split('-');
  const text = formatMessage(section as Section, rest.join('-'), fields).replace(/[.。]+$/, '');
  return section === 'command' ? text.charAt(0).toUpperCase() + text.slice(1) : text;
}

/** Name an incident's cause, and the faults that contributed. */
export function causeText([first, ...rest]: readonly (Action | null)[]): string {
  if (!first) return message('cause-unknown');
  const named = rest.flatMap((action) => (action ? actionText(action) : []));
  const others = [...named.slice(0, NAMED_MAX), ...(named.length > NAMED_MAX ? ['…'] : [])];
  const action = message('origins', { cause: actionText(first), others: others.join(message('semicolon')) });
  return message('cause', { action, at_us: first.at_us });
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
  return message('text', { title: episodeTitle(episode), facts, cause: causeText(episode.origins) });
}

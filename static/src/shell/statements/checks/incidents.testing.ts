/** Checks the incidents of a summary. tests/world/test_incidents.py tests their causes by experiment. */
import { sameSet, shownAt } from './check.testing';
import type { Checks, Relations, Shown } from './check.testing';
import type { Loose } from './log.testing';
import { COST_NAMES, totalCost } from './summary.testing';
import { sum } from './totals.testing';

const episodesIn = ({ data: { incident, final } }: Shown): Loose[] =>
  final.episodes.filter(({ number }: Loose) => incident.effects.flat().includes(number));

export const INCIDENT_CHECKS: Checks = {
  'summary-incident-unexplained': (_, _log, shown) => episodesIn(shown).every(({ cause }) => cause === null),
  'summary-incident-overload': (_, _log, shown) =>
    episodesIn(shown).some(({ reason, details }) => reason === 'overloaded' || details.overloaded),
  'summary-incident-effect': ({ more }, _log, { data }) =>
    data.incident.effects.some((like: number[]) => like.length > more),
  'summary-incident-reruns': ({ count }, _log, shown) =>
    count === sum(episodesIn(shown).map(({ cost }) => cost.rerun_tasks)),
};

export const INCIDENT_RELATIONS: Relations = {
  'each episode and each failure belongs to one incident': (screen) => {
    const incidents = shownAt(screen, 'incident').map(({ data }) => data.incident as Loose);
    const numbers = incidents.flatMap(({ effects }) => effects.flat());
    return shownAt(screen, 'headline').every(
      (shown) =>
        numbers.length === shown.data.final.episodes.length &&
        sameSet(
          numbers,
          shown.data.final.episodes.map(({ number }: Loose) => number),
        ) &&
        COST_NAMES.every(
          (name) => sum(incidents.map(({ cost }) => cost[name] ?? 0)) === totalCost(screen.log, shown, name),
        ),
    );
  },
};

import type { RepeatedAction } from '../contract/rest.gen';
import { firstNames } from '../i18n';

type Side = readonly Pick<RepeatedAction, 'number' | 'meaning' | 'names'>[];

/** Describe the actions that hit different nodes on the two sides, because they follow roles. */
export const retargetedActions = ([first = [], second = []]: readonly Side[]): string[] => [
  ...new Set(
    first.flatMap(({ number, meaning, names }) => {
      const others = second.find((one) => one.number === number && one.meaning === meaning)?.names ?? [];
      if (names.length === 0 || others.length === 0 || names.join() === others.join()) return [];
      return `${meaning} (○ ${firstNames(names)} ● ${firstNames(others)})`;
    }),
  ),
];

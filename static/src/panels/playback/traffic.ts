import { ui } from '../../i18n';
import { at, isUp, nodesOf, number } from '../../model/state';
import type { AppState } from '../../page/app.svelte';
import type { MenuItem } from '../../widgets/ContextMenu.svelte';

/** For each client. With two, a request starts about every three seconds. */
const PER_1000_S = 150;

/** Return the menu item that makes the clients read and write by themselves, in a scenario whose clients start idle. */
export function trafficItems(app: AppState): MenuItem[] {
  const { state } = app.timeline;
  if (at(state.get('run', 'run'), 'constants', 'unlogged_leases') !== true) return [];
  const clients = nodesOf(state, 'client').filter((node) => isUp(state, node));
  const on = clients.some((node) => number(app.entity('memory', node)?.rate) > 0);
  const run = () => void app.send({ type: 'set-rate', per_1000_s: on ? 0 : PER_1000_S });
  return [
    { label: ui(on ? 'traffic-stop' : 'traffic-start'), disabled: !app.canAct || clients.length === 0, run },
  ];
}

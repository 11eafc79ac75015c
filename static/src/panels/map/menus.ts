import { tick } from 'svelte';
import type { AppState } from '../../page/app.svelte';
import { showView } from '../../page/views.svelte';
import { ui } from '../../i18n';
import { faultItems } from '../faults/menu';
import { activeFaults } from '../faults/scene';
import { roleCommandTitle, roleCommandsOf } from '../inspector/role_commands';
import { membershipActions } from '../inspector/membership';
import { byName, canReach } from '../../model/state';
import { nodeActions, forge, perform } from './actions';
import type { CutView, NodeView } from './cluster';
import { describeNode } from './cluster';
import { nodeItems } from '../../widgets/node_items';
import type { MenuItem } from '../../widgets/ContextMenu.svelte';
import type { Link } from './gestures';
import type { Layout } from './layout';

type Menu = [title: string, items: MenuItem[]];

/** Faults that have dedicated items in these menus. */
const DEDICATED_FAULTS: ReadonlySet<string> = new Set(['kill-node', 'pause-node', 'cut-link', 'forge-prepare']);

export function nodeMenu(app: AppState, layout: Layout, node: NodeView): Menu {
  const nodes = app.group.has(node.id) && app.group.size > 1 ? [...app.group].sort(byName) : [node.id];
  const items = nodeActions(node, layout).map((action): MenuItem => ({
    label: nodes.length > 1 ? ui('action-on-many', { act: action.label, count: nodes.length }) : action.label,
    key: action.key,
    disabled: !app.canAct || !action.enabled,
    run: () => void perform(app, action.code, nodes, layout),
  }));
  if (node.role === 'intruder') items.push({ label: ui('action-forge'), disabled: !app.canAct || node.health !== 'up', run: () => void forge(app) });
  const state = app.timeline.state;
  if (nodes.length === 1) items.push(...roleCommandItems(app, node.id));
  const memberActions = nodes.length === 1 ? membershipActions(state, node.id) : [];
  for (const action of memberActions) items.push({ label: action.label, disabled: !app.canAct, run: () => void app.send(action.command) });
  for (const [id, fields] of state.kind('partition')) {
    const groups = fields.groups as readonly (readonly string[])[];
    if (!groups.some((group) => group.includes(node.id))) continue;
    items.push(healItem(app, id, String(fields.label ?? id)));
  }
  if (nodes.length === 1) items.push(...nodeItems(app, node.id));
  if (nodes.length === 1) items.push(...faultItems(app, { kind: 'node', node: node.id, role: node.role }, DEDICATED_FAULTS));
  return [nodes.length > 1 ? nodes.join(', ') : describeNode(node), items];
}

/** Return the items for the commands that a machine's roles accept. Each opens a form in the inspector. */
function roleCommandItems(app: AppState, node: string): MenuItem[] {
  return roleCommandsOf(app.timeline.state.get('memory', node)).map((one) => ({
    label: ui('fault-form', { title: roleCommandTitle(one) }),
    disabled: !app.canAct,
    run: () => {
      showView(app, 'side', 'inspector');
      app.select('node', node);
      void tick().then(() => document.querySelector<HTMLElement>(`form[data-ask="${one.type}"] input`)?.focus());
    },
  }));
}

const healItem = (app: AppState, partition: string, label: string): MenuItem => ({
  label: ui('action-heal', { label: label || partition }),
  disabled: !app.canAct,
  run: () => void app.send({ type: 'heal-partition', partition }),
});

/** Return a link's menu: cut one or both directions, or heal. */
export function linkMenu(app: AppState, { a, b }: Link): Menu {
  const cut = (src: string, dst: string, both: boolean): MenuItem => {
    const open = !app.timeline.state.kind('cut').has(`${src}>${dst}`);
    return {
      label: both ? ui('action-cut-both') : ui(open ? 'action-cut-one' : 'action-heal-one', { src, dst }),
      disabled: !app.canAct,
      run: () => void app.send({ type: open || both ? 'cut-link' : 'heal-link', src, dst, both }),
    };
  };
  const state = app.timeline.state;
  const heal: MenuItem = {
    label: ui('action-heal-both'),
    disabled: !app.canAct || !(state.kind('cut').has(`${a}>${b}`) || state.kind('cut').has(`${b}>${a}`)),
    run: () => void app.send({ type: 'heal-link', src: a, dst: b, both: true }),
  };
  const open = canReach(state, a, b) && canReach(state, b, a);
  const others = faultItems(app, { kind: 'link', src: a, dst: b }, DEDICATED_FAULTS);
  return [ui('link-between', { a, b }), [...(open ? [cut(a, b, true)] : []), cut(a, b, false), cut(b, a, false), heal, ...others]];
}

/** Return the menu for the map's background: cluster-wide actions and network conditions. */
export function mapMenu(app: AppState, cut: CutView | undefined): Menu {
  const state = app.timeline.state;
  const isLossy = Number(state.get('network', 'network')?.loss_ppm ?? 0) > 0;
  const networkItem: MenuItem = {
    label: isLossy ? ui('action-reliable-network') : ui('action-lossy-network'),
    disabled: !app.canAct,
    run: () =>
      void app.send({ type: 'set-network', loss_ppm: isLossy ? 0 : 100_000, duplicate_ppm: 0, reorder_ppm: isLossy ? 0 : 50_000 }),
  };
  const broken = state.kind('partition').size + state.kind('cut').size > 0;
  const all: MenuItem = {
    label: ui('action-heal-all'), key: 'H', disabled: !app.canAct || !(broken || isLossy),
    run: () => void app.send({ type: 'heal-network' }),
  };
  const everything: MenuItem = { label: ui('heal-everything'), disabled: !app.canAct || activeFaults(state).length === 0, run: () => void app.send({ type: 'heal-everything' }) };
  const more: MenuItem = { label: ui('fault-palette'), run: () => showView(app, 'side', 'faults') };
  return [cut?.title ?? ui('whole-network'), [...(cut ? [healItem(app, cut.id, cut.title.replace(/ cut off$/, ''))] : []), all, networkItem, everything, more]];
}

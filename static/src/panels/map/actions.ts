/** Actions on machines and links, shared by the menu, shortcuts, list view and inspector. */
import type { AppState } from '../../page/app.svelte';
import { plural, ui } from '../../i18n';
import { leaderOf, nodesOf } from '../../model/state';
import { otherSide } from '../../model/test_run';
import type { Health, NodeView } from './cluster';
import { isolation, strokeCommands, type Stroke } from './gestures';
import type { Layout } from './layout';

export interface NodeAction {
  code: 'kill' | 'restart' | 'pause' | 'resume' | 'isolate';
  label: string;
  key: string;
  /** Whether the action applies. For example, a machine that is down cannot be paused. */
  enabled: boolean;
}

export function actionsFor(health: Health): NodeAction[] {
  const isDown = health === 'down';
  const isPaused = health === 'paused';
  return [
    isDown ? action('restart', 'R', true) : action('kill', 'K', true),
    isPaused ? action('resume', 'P', true) : action('pause', 'P', !isDown),
    action('isolate', 'I', true),
  ];
}

/** Return a node's actions. In a test, the clients and the services cannot fail, and a single node has no peers to be isolated from. */
export function nodeActions({ id, role, health, inTest }: NodeView, layout: Layout): NodeAction[] {
  return actionsFor(health).filter(({ code }) => !inTest || (code === 'isolate' ? otherSide(layout.places, [id]).length > 0 : role === 'storage'));
}

const action = (code: NodeAction['code'], key: string, enabled: boolean): NodeAction => ({ code, key, enabled, label: ui(`action-${code}`) });

const COMMANDS = { kill: 'kill-node', restart: 'restart-node', pause: 'pause-node', resume: 'resume-node' } as const;

export async function perform(app: AppState, code: NodeAction['code'], nodes: readonly string[], layout: Layout): Promise<void> {
  if (nodes.length === 0) return app.toasts.info(ui('select-first'));
  if (code === 'isolate') return void (await app.send(isolation(layout, nodes)));
  const commands = nodes.map((node) => ({ type: COMMANDS[code], node }));
  const single = commands.length === 1 ? commands[0] : undefined;
  if (single !== undefined) await app.send(single);
  else await app.sendAll(commands, { text: ui(`toast-many-${code}`, { count: nodes.length }), icon: COMMANDS[code] });
}

/** Have the intruder impersonate a replica and send a prepare with a huge ballot to the leader, or to any replica. */
export async function forge(app: AppState): Promise<void> {
  const { state } = app.timeline;
  const storage = nodesOf(state, 'storage');
  const target = leaderOf(state)?.node ?? storage[0];
  const claims = storage.find((node) => node !== target);
  if (target !== undefined && claims !== undefined) await app.send({ type: 'forge-prepare', target, claims });
}

/** Cut the links that a drawn line crosses. */
export async function cutStroke(app: AppState, layout: Layout, stroke: Stroke): Promise<void> {
  const commands = strokeCommands(layout, stroke);
  const [first] = commands;
  if (first === undefined) return app.toasts.info(ui('line-crossed-nothing'));
  if (commands.length === 1) await app.send(first);
  else await app.sendAll(commands, { text: ui('toast-cut-links', { count: plural(commands.length, 'link') }), icon: 'cut-link' });
}

/** Return the hint shown at the pointer while a line is being drawn. */
export function strokeHint(stroke: Stroke): string {
  if (stroke.kind === 'zone') return ui('line-cuts-zone', { zone: stroke.zone });
  if (stroke.kind === 'links') return ui('line-cuts-links', { count: plural(stroke.links.length, 'link') });
  return ui('line-cuts-nothing');
}

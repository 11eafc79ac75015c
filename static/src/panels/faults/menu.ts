/** Context menu items for the faults that apply to a target, and for actions on a message. */
import type { AppState } from '../../page/app.svelte';
import { showView } from '../../page/views.svelte';
import type { Fields } from '../../history/types';
import type { CommandResponse } from '../../wire/socket';
import { ui } from '../../i18n';
import type { MenuItem } from '../../widgets/ContextMenu.svelte';
import { needsMoreInput, commandOf, appliesTo, faultsOf, initialValues, messageName, type FaultInfo, type Target } from './catalogue';
import { palette } from './palette.svelte';
import { faultTitle } from '../../i18n/faults';

/** Return the items for a target. A fault that needs more input opens its form, and the others apply immediately. */
export function faultItems(app: AppState, target: Target, offered: ReadonlySet<string>): MenuItem[] {
  return faultsOf(app.timeline.state)
    .filter((fault) => appliesTo(fault, target) && !offered.has(fault.begin))
    .map((fault) => {
      const needsForm = needsMoreInput(fault, target);
      return {
        label: needsForm ? ui('fault-form', { title: faultTitle(fault.name) }) : faultTitle(fault.name),
        disabled: !app.canAct,
        run: () => (needsForm ? openForm(app, fault, target) : void app.send(commandOf(fault, initialValues(fault, app.timeline.state, target)))),
      };
    });
}

/** Open a fault's form: in the inspector for a message, otherwise in the palette. */
export function openForm(app: AppState, fault: FaultInfo, target?: Target): void {
  if (target?.kind === 'message') app.select('message', target.id);
  showView(app, 'side', target?.kind === 'message' ? 'inspector' : 'faults');
  palette.expand(fault.name, target);
  if (target?.kind === 'message' && isEdit(fault)) void holdForEditing(app, target.id);
}

/** Return whether a fault edits a message's field. */
export const isEdit = (fault: FaultInfo): boolean => fault.form.some((field) => field.kind === 'field');

/** Hold a message, because its fields can be read and edited only while it is held. */
async function holdForEditing(app: AppState, id: string): Promise<void> {
  if (app.canAct && typeof app.timeline.state.get('message', id)?.held_us !== 'number') await hold(app, id, true);
}

/** Return a message's menu: hold or release, then the other message faults. */
export function messageMenu(app: AppState, id: string): [title: string, items: MenuItem[]] {
  const message = app.timeline.state.get('message', id);
  if (message === undefined) return [ui('message-gone'), []];
  const held = typeof message.held_us === 'number';
  const target: Target = { kind: 'message', id };
  const first: MenuItem = {
    label: ui(held ? 'action-release' : 'action-hold'),
    disabled: !app.canAct,
    run: () => void hold(app, id, !held),
  };
  return [messageName(message), [first, ...faultItems(app, target, HOLDS)]];
}

const HOLDS: ReadonlySet<string> = new Set(['hold-message', 'release-message']);

/** The error code for a message that is no longer in flight. */
export const GONE = 'no-such-message';

/** Hold or release a message. The display lags slightly, so the message may already have arrived. */
export async function hold(app: AppState, id: string, on: boolean, message: Fields | undefined = app.timeline.state.get('message', id)): Promise<CommandResponse> {
  const name = message === undefined ? ui('message-unnamed') : messageName(message);
  const toast = { text: ui(on ? 'toast-hold' : 'toast-release', { message: name }), icon: on ? 'pause' : 'play', quietRefusal: true };
  const response = await app.send({ type: on ? 'hold-message' : 'release-message', message: Number(id) }, toast);
  if (response.ok) return response;
  if (on && response.refused.code === GONE) app.toasts.info(ui('grab-too-late', { message: name }), 'warning');
  else app.toasts.refused(response.refused);
  return response;
}

/** Describes whose run is open, and the action that the header offers for it. */
import type { RunMeta } from '../history/types';
import { formatMessage, ui } from '../i18n';
import type { Access } from '../wire/socket';

export type OwnershipAction = 'copy' | 'project' | 'unproject';

export interface OwnershipView {
  label: string;
  action?: OwnershipAction;
}

/**
 * `createdHere`: this browser created the run. That is all that a server without a class can tell about its owner.
 * `onScreen`: the viewer is the lecturer, and the class's session is at this run.
 */
export function describeOwnership(access: Access, run: string, createdHere: boolean, onScreen = false): OwnershipView {
  const { role, whose } = access;
  const copy = role === 'watch' ? undefined : 'copy';
  const projected = access.projected === run;
  if (whose === 'default') return { label: ui('owner-shared'), action: copy };
  if (whose === 'anyone') return createdHere ? { label: ui('owner-you') } : { label: ui('owner-anyone'), action: copy };
  if (whose === 'own') return { label: ui(projected ? 'owner-you-projected' : 'owner-you') };
  const lecturers = onScreen ? formatMessage('audience', 'on-screen') : ui('owner-lecturer');
  const label = whose === 'lecturer' ? lecturers : access.owner_name === '' ? ui('owner-former-student') : ui('owner-student', { name: access.owner_name });
  if (role !== 'drive') return { label: ui('owner-view-only', { label }), action: copy };
  return { label, action: whose === 'student' && !projected ? 'project' : access.projected === '' ? undefined : 'unproject' };
}

/** Tell a student whose run a row of Runs is. */
export function ownerText({ owner }: Pick<RunMeta, 'owner'>, access: Access | null): string {
  if (!owner || owner === 'lecturer') return ui('owner-lecturer');
  return ui(owner === access?.student ? 'owner-you' : 'owner-classmate');
}

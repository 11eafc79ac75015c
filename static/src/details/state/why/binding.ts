/** Says when the scheduler picked a pod's node, and when the pod was bound to it. Pure. */
import type { Landmark } from '../../../history/types';
import { instantText, ui } from '../../../i18n';
import type { Attempt } from '../../../model/attempts';
import { at } from '../../../model/state';

/**
 * Describe a successful attempt. Its time and ballot are those of the choice: the binding follows when the log has
 * committed that, which may be seconds later and under another leader.
 */
export function bindingText(
  landmarks: readonly Landmark[],
  pod: string,
  { node, atUs, ballot, attempt }: Pick<Attempt, 'node' | 'atUs' | 'ballot' | 'attempt'>,
): string {
  const picked = ui('why-picked', { node, at: instantText(atUs), ballot, attempt });
  const binding = landmarks.findLast(
    ({ tag, fields }) => tag === 'pod-bound' && fields.pod === pod && at(fields.attempt, 'at_us') === atUs,
  );
  return binding ? `${picked} ${ui('why-bound', { at: instantText(binding.atUs) })}` : picked;
}

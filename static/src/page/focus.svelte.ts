/** The stage's emphasis. The user's choice is in the URL, as `?focus=kubernetes`. */
import { setUrl } from '../wire/root';
import { KUBERNETES_PANELS } from './view_names';

export const FOCUSES = ['consensus', 'both', 'kubernetes'] as const;
export type Focus = (typeof FOCUSES)[number];

/** Return the emphasis that a URL names, or the one that replaces a former panel. */
export function focusOf(search: string): Focus {
  const query = new URLSearchParams(search);
  const isFormer = KUBERNETES_PANELS.includes(query.get('panel') ?? '') || query.get('side') === 'tasks';
  return FOCUSES.find((focus) => focus === query.get('focus')) ?? (isFormer ? 'kubernetes' : 'both');
}

class StageFocus {
  chosen = $state(focusOf(location.search));
  /** What a demo, a challenge or a followed step needs. It holds until the user chooses. */
  suggested = $state<Focus>();

  get current(): Focus {
    return this.suggested ?? this.chosen;
  }

  choose(focus: Focus): void {
    [this.chosen, this.suggested] = [focus, undefined];
    this.store();
  }

  /** Write the choice to the URL, which loses it when another run opens. */
  store(): void {
    const url = new URL(location.href);
    if ((url.searchParams.get('focus') ?? 'both') === this.chosen) return;
    if (this.chosen === 'both') url.searchParams.delete('focus');
    else url.searchParams.set('focus', this.chosen);
    setUrl(url);
  }
}

export const stageFocus = new StageFocus();

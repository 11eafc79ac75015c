import { urlOptions, storeUrlOptions } from './address';

const URL_PARAMETER = 'curve';
/** More charts would crowd out the adjacent view. */
export const CURVES_MAX = 8;

/** The metrics being charted, named as in the URL: `tasks`, or `tasks.c3` for one machine. */
class Curves {
  selected = $state.raw<readonly string[]>(urlOptions(URL_PARAMETER, CURVES_MAX));
  visible = $derived(this.selected.length > 0);

  add(curve: string): void {
    this.select([...this.selected.filter((other) => other !== curve), curve].slice(-CURVES_MAX));
  }

  remove(curve: string): void {
    this.select(this.selected.filter((other) => other !== curve));
  }

  /** Reload the selection from the URL. */
  loadFromUrl(): void {
    this.selected = urlOptions(URL_PARAMETER, CURVES_MAX);
  }

  /** Adopt the parent page's selection. */
  follow(selected: readonly string[]): void {
    if (selected.join() !== this.selected.join()) this.selected = selected;
  }

  select(selected: readonly string[]): void {
    this.selected = selected;
    storeUrlOptions(URL_PARAMETER, selected);
  }
}

export const curves = new Curves();

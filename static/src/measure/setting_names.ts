/** Names a measurement's settings for the page. The server uses the names of the command line. */
import type { MeasurementResult } from '../contract/rest.gen';
import { has, ui } from '../i18n';

/** Name a setting as the cluster form does. One from the command line may have no other name. */
export function nameOf(setting: string): string {
  const id = ['design', 'measure-setting']
    .map((prefix) => `${prefix}-${setting.replace('_', '-')}`)
    .findLast((one) => has('ui', one));
  return id === undefined ? setting : ui(id);
}

/** Rename the varied settings in a heading ("placement / Leader") or in labels ("placement=5"). */
export const withSettingNames = (text: string, { vary }: Pick<MeasurementResult, 'vary'>): string =>
  text.replace(/([\w.]+)=|^[\w.]+(?=$| \/)/g, (match, labelled?: string) => {
    if (!Object.hasOwn(vary, labelled ?? match)) return match;
    return labelled
      ? `${nameOf(labelled).replace(/^[A-Z](?=[a-z])/, (first) => first.toLowerCase())} = `
      : nameOf(match);
  });

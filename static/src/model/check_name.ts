import { has, formatMessage } from '../i18n';

/** Returns a checker's display name. A checker without a message is named after its ID: `no-two-leaders` is "No two leaders". */
export function checkName(check: string): string {
  if (has('title', `check-${check}`)) return formatMessage('title', `check-${check}`);
  const words = check.replaceAll('-', ' ');
  return words.charAt(0).toUpperCase() + words.slice(1);
}

/** Return one plain sentence about what a check requires, or "" if it has none. */
export const checkRule = (check: string): string =>
  has('learn', `rule-${check}`) ? formatMessage('learn', `rule-${check}`) : '';

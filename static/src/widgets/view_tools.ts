import { getContext, setContext, type Snippet } from 'svelte';

/** Shows a view's controls until the returned function is called. */
type ShowTools = (tools: Snippet) => () => void;

const KEY = Symbol('view tools');

export const provideTabRow = (show: ShowTools): void => void setContext(KEY, show);

/** Return the tab row of Details, or undefined in a lesson, a slide or an embed. */
export const useTabRow = (): ShowTools | undefined => getContext(KEY);

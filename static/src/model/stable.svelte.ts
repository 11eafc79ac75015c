/** Derive plain data that keeps its identity while it is equal, so that what depends on it is not computed again. */
export function stable<T>(compute: () => T): { readonly current: T } {
  const json = $derived(JSON.stringify(compute()));
  const current = $derived(JSON.parse(json) as T);
  return {
    get current() {
      return current;
    },
  };
}

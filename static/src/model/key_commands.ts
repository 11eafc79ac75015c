const TYPES = new Set<unknown>([
  'put-key',
  'get-key',
  'delete-key',
  'append-key',
  'compare-and-set',
  'transact',
]);

/** Return whether a command of this type makes a client read or write. */
export const isKeyCommand = (type: unknown): boolean => TYPES.has(type);

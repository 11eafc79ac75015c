/** Error codes of transient failures, which should be retried. */
const TRANSIENT_CODES: ReadonlySet<string> = new Set(['no-answer', 'server-busy', 'database-silent', 'answer-overdue', 'too-fast', 'run-not-ready', 'run-waits']);
/** HTTP statuses for rate limiting and for a starting, busy or slow server, including those from a proxy. */
const TRANSIENT_STATUSES: ReadonlySet<number> = new Set([429, 502, 503, 504]);

export const isTransient = ({ code, status = 0 }: { code: string; status?: number }): boolean => TRANSIENT_CODES.has(code) || TRANSIENT_STATUSES.has(status);

/** Return whether the server is full or temporarily unavailable, so that the user can try the same thing again. */
export const isWorthRetrying = (error: { code: string; status?: number }): boolean => error.code === 'too-many-runs' || isTransient(error);

import type { Fields } from '../history/types';

/** A failed request, with a user-facing message. */
export class RequestError extends Error {
  constructor(
    readonly status: number,
    readonly code: string,
    message: string,
    readonly fields: Fields = {},
  ) {
    super(message);
  }
}

export const errorText = (error: unknown): string => (error instanceof Error ? error.message : String(error));

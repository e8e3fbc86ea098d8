/** The rejection of a request or one of its items, with a Kafka error code and a message for the client. */

export class ApiError extends Error {
  override readonly name = 'ApiError';
  readonly code: number;

  constructor(code: number, message: string) {
    super(message);
    this.code = code;
  }

  /** Returns the error if it is an `ApiError`. Any other error is a bug and is rethrown. */
  static from(error: unknown): ApiError {
    if (error instanceof ApiError) return error;
    throw error;
  }
}

/** Runs `work` and returns the `ApiError` that it throws, or undefined if it succeeds. */
export function catchApiError(work: () => void): ApiError | undefined {
  try {
    work();
    return undefined;
  } catch (error) {
    return ApiError.from(error);
  }
}

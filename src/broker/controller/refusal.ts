/** Why a request, or one item of it, is refused: a Kafka error and a sentence for the client. */

export class ApiError extends Error {
  override readonly name = 'ApiError';
  readonly code: number;

  constructor(code: number, message: string) {
    super(message);
    this.code = code;
  }

  /** A refusal passes; any other error is a bug and is thrown on. */
  static from(error: unknown): ApiError {
    if (error instanceof ApiError) return error;
    throw error;
  }
}

/** Does something that may be refused. @returns what there is to say then; undefined when it went well */
export function catchApiError(work: () => void): ApiError | undefined {
  try {
    work();
    return undefined;
  } catch (error) {
    return ApiError.from(error);
  }
}

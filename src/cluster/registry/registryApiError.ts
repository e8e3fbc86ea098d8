/**
 * The errors of Confluent's REST API. Clients check the error code, whose first three digits are the HTTP
 * status.
 */

const codes = {
  badRequest: 400,
  forbidden: 403,
  noRoute: 404,
  noMethod: 405,
  // Older clients check for this exact code, and newer ones check the HTTP status.
  incompatible: 409,
  tooLarge: 413,
  internal: 500,
  unavailable: 503,
  noSubject: 40401,
  noVersion: 40402,
  noSchema: 40403,
  subjectSoftDeleted: 40404,
  subjectNotSoftDeleted: 40405,
  versionSoftDeleted: 40406,
  versionNotSoftDeleted: 40407,
  noLevel: 40408,
  invalidSchema: 42201,
  invalidVersion: 42202,
  invalidLevel: 42203,
  notPermitted: 42205,
  referenced: 42206,
  invalidSubject: 42208,
  schemaTooLarge: 42209,
  store: 50001,
  timeout: 50002,
} as const;

export class RegistryApiError extends Error {
  override readonly name = 'RegistryApiError';
  readonly code: number;

  constructor(reason: keyof typeof codes, message: string) {
    super(message);
    this.code = codes[reason];
  }

  get status(): number {
    return Number(String(this.code).slice(0, 3));
  }
}

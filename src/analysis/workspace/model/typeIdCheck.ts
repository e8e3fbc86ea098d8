/** The question whether a Spring listener rejects the value of a type header. See `checkTypeId`. */

export interface TypeIdQuery {
  /** The absolute path of the scanned folder. */
  readonly root: string;
  /** The listener's file. */
  readonly path: string;
  readonly serviceFolder: string;
  /** Empty for a message without the header. Its rejection has the reason `missing`. */
  readonly typeId: string;
}

export interface TypeIdRejection {
  readonly reason: 'untrusted' | 'missing';
  /** The service's own class with the same simple name. */
  readonly localClass: string | undefined;
}

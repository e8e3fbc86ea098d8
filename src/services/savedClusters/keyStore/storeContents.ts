/** The entries of a key store, independent of its format, and the reasons why a store cannot be read. */

export interface StoreContents {
  /** All certificates in DER encoding, including the chains of the private keys. */
  readonly certificates: readonly Buffer[];
  readonly keys: readonly EncryptedKey[];
}

/** Returns the private key in PKCS #8 encoding, or undefined if the password is wrong. */
export type EncryptedKey = (password: string) => Buffer | undefined;

export type StoreProblem =
  | {
      readonly kind:
        | 'damaged'
        | 'missingPassword'
        | 'wrongPassword'
        | 'wrongKeyPassword'
        | 'noCertificate'
        | 'noKey'
        | 'noKeyCertificate';
    }
  | { readonly kind: 'unsupportedType' | 'unsupportedAlgorithm'; readonly name: string }
  | { readonly kind: 'tooManyIterations' | 'tooManyEntries'; readonly max: number };

export class StoreError extends Error {
  readonly problem: StoreProblem;

  constructor(problem: StoreProblem) {
    super(problem.kind);
    this.problem = problem;
  }
}

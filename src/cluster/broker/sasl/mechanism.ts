/**
 * The server side of a SASL mechanism. Authentication is an exchange of tokens that either produces a
 * principal or fails.
 */
import type { ScramCredential, ScramMechanismName } from './scram.ts';

export type CredentialLookup = (user: string, mechanism: ScramMechanismName) => ScramCredential | undefined;

export interface SaslMechanism {
  /** The name used in `sasl.enabled.mechanisms`. */
  readonly name: string;
  /**
   * Starts the authentication of one client.
   * @param findCredential looks up a user's SCRAM credential in the cluster metadata
   */
  start(findCredential?: CredentialLookup): SaslExchange;
}

export interface SaslExchange {
  /**
   * @param now milliseconds since the epoch
   * @throws {SaslFailure} if authentication fails
   */
  evaluate(token: Buffer, now: number): SaslStep;
}

export interface SaslStep {
  readonly challenge: Buffer;
  /** The user. Set when the exchange is complete. */
  readonly principal?: string;
  /** When the credential expires, in milliseconds since the epoch. Omitted if it does not expire. */
  readonly expiresAt?: number;
  /** Set if the challenge reports an error. For the cluster's log. */
  readonly rejectionReason?: string;
}

/**
 * A failed authentication. The message is sent to the client, so it must not help with guessing credentials.
 */
export class SaslFailure extends Error {
  /** The detailed reason, for the cluster's log. */
  readonly reason: string;

  constructor(message: string, reason = message) {
    super(message);
    this.reason = reason;
  }
}

/** Creates the generic failure that Kafka returns regardless of what was wrong with the credentials. */
export function invalidCredentials(mechanism: string, reason?: string): SaslFailure {
  const message = `Authentication failed during authentication due to invalid credentials with SASL mechanism ${mechanism}`;
  return new SaslFailure(message, reason);
}

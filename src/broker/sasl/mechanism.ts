/**
 * What a SASL mechanism is to the server: a login is an exchange of tokens that ends with a principal, or
 * fails.
 */
import type { ScramCredential, ScramMechanismName } from './scram.ts';

export type CredentialLookup = (user: string, mechanism: ScramMechanismName) => ScramCredential | undefined;

export interface SaslMechanism {
  /** As in `sasl.enabled.mechanisms`. */
  readonly name: string;
  /** A login of one client. @param findCredential what the cluster's metadata has of a user's password */
  start(findCredential?: CredentialLookup): SaslExchange;
}

export interface SaslExchange {
  /** @param now milliseconds since the epoch @throws {SaslFailure} when the client is not who it says */
  evaluate(token: Buffer, now: number): SaslStep;
}

export interface SaslStep {
  readonly challenge: Buffer;
  /** The user, once the exchange is complete. */
  readonly principal?: string;
  /** When what the user has shown ends, in milliseconds since the epoch; never when left out. */
  readonly expiresAt?: number;
}

/** The message is what the client is told: nothing that would help it to guess. */
export class SaslFailure extends Error {
  /** What whoever runs the cluster is told. */
  readonly reason: string;

  constructor(message: string, reason = message) {
    super(message);
    this.reason = reason;
  }
}

/** Kafka says the same whatever was wrong with what a client sent. */
export function invalidCredentials(mechanism: string, reason?: string): SaslFailure {
  const message = `Authentication failed during authentication due to invalid credentials with SASL mechanism ${mechanism}`;
  return new SaslFailure(message, reason);
}

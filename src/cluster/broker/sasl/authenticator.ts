/**
 * The SASL state of one connection, modelled on Kafka's SaslServerAuthenticator. It decides which requests
 * are allowed, processes the tokens, and tracks the session lifetime (KIP-368).
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { apiVersionsApi } from '../../../formats/protocol/messages/apiVersions.ts';
import { saslAuthenticateApi } from '../../../formats/protocol/messages/saslAuthenticate.ts';
import { saslHandshakeApi } from '../../../formats/protocol/messages/saslHandshake.ts';
import { type CredentialLookup, type SaslExchange, SaslFailure, type SaslMechanism } from './mechanism.ts';

/**
 * Whether the clients of a listener log in, on a cluster that has SASL mechanisms. Kafka has no `optional`.
 * It lets Eddy's own tools log in on a listener whose other clients are anonymous.
 */
export type SaslMode = 'required' | 'optional' | 'off';

export interface AuthenticatorOptions {
  readonly mechanisms: readonly SaslMechanism[];
  /** If true, a client that has not started a login may send any request. */
  readonly isOptional?: boolean;
  /** `connections.max.reauth.ms`. 0 means that sessions do not expire. */
  readonly maxReauthMs: number;
  readonly findCredential?: CredentialLookup;
}

export interface HandshakeResult {
  readonly errorCode: number;
  readonly mechanisms: readonly string[];
}

export interface AuthenticateResult {
  readonly errorCode: number;
  readonly errorMessage: string | null;
  readonly authBytes: Buffer;
  readonly sessionLifetimeMs: number;
  /** The detailed reason for a failure, for the cluster's log. */
  readonly reason?: string;
}

interface SaslSession {
  readonly mechanism: string;
  readonly principal: string;
  /** Milliseconds since the epoch. */
  readonly expiresAt: number;
}

const noBytes = Buffer.alloc(0);

export class Authenticator {
  readonly #options: AuthenticatorOptions;
  #exchange:
    | { readonly mechanism: string; readonly saslExchange: SaslExchange; readonly usesRawTokens: boolean }
    | undefined;
  #session: SaslSession | undefined;
  #rejectionReason: string | undefined;

  constructor(options: AuthenticatorOptions) {
    this.#options = options;
  }

  /** The authenticated user. */
  get principal(): string | undefined {
    return this.#session?.principal;
  }

  /**
   * The reason for an error challenge that the client has not acknowledged. KafkaJS treats such a challenge
   * as success, and sends its next request.
   */
  get rejectionReason(): string | undefined {
    return this.#rejectionReason;
  }

  /** True if the next frame is a raw token instead of a request, which is the case after SaslHandshake v0. */
  get expectsRawToken(): boolean {
    return this.#exchange?.usesRawTokens === true;
  }

  /** Returns true if a request of this API is allowed now. Otherwise the caller closes the connection. */
  allows(apiKey: number, now: number): boolean {
    if (apiKey === saslHandshakeApi.key || apiKey === saslAuthenticateApi.key) return true;
    if (this.#exchange !== undefined) return false;
    if (this.#session === undefined)
      return apiKey === apiVersionsApi.key || this.#options.isOptional === true;
    return now < this.#session.expiresAt;
  }

  /** Starts an authentication or re-authentication. After an error, the caller closes the connection. */
  handshake(mechanism: string, version: number): HandshakeResult {
    const mechanisms = this.#options.mechanisms.map(({ name }) => name);
    const selectedMechanism = this.#options.mechanisms.find(({ name }) => name === mechanism);
    if (selectedMechanism === undefined)
      return { errorCode: errorCodes.UNSUPPORTED_SASL_MECHANISM, mechanisms };
    const isReauthentication = this.#session !== undefined;
    const expires = this.#session !== undefined && this.#session.expiresAt < Number.POSITIVE_INFINITY;
    const mayReauthenticate = expires && this.#session?.mechanism === mechanism && version > 0;
    if (this.#exchange !== undefined || (isReauthentication && !mayReauthenticate)) {
      return { errorCode: errorCodes.ILLEGAL_SASL_STATE, mechanisms };
    }
    this.#exchange = {
      mechanism,
      saslExchange: selectedMechanism.start(this.#options.findCredential),
      usesRawTokens: version === 0,
    };
    return { errorCode: errorCodes.NONE, mechanisms };
  }

  /** Processes the next token. After an error, the caller closes the connection. */
  authenticate(token: Buffer, now: number): AuthenticateResult {
    const exchange = this.#exchange;
    if (exchange === undefined) {
      const message = 'SaslAuthenticate request received without a SaslHandshake before it';
      return errorResult(errorCodes.ILLEGAL_SASL_STATE, message);
    }
    try {
      const { challenge, principal, expiresAt, rejectionReason } = exchange.saslExchange.evaluate(token, now);
      this.#rejectionReason = rejectionReason;
      if (principal === undefined) return successResult(challenge, 0);
      return successResult(challenge, this.#startSession(exchange.mechanism, principal, now, expiresAt));
    } catch (error) {
      if (!(error instanceof SaslFailure)) throw error;
      return errorResult(errorCodes.SASL_AUTHENTICATION_FAILED, error.message, error.reason);
    }
  }

  /**
   * @param credentialExpiresAt the session ends at this time at the latest
   * @returns the session lifetime in milliseconds, or 0 if it does not expire
   */
  #startSession(
    mechanism: string,
    principal: string,
    now: number,
    credentialExpiresAt = Number.POSITIVE_INFINITY,
  ): number {
    const previous = this.#session;
    if (previous !== undefined && previous.principal !== principal) {
      throw new SaslFailure('Cannot change principals during re-authentication');
    }
    const { maxReauthMs } = this.#options;
    const maxLifetimeMs = maxReauthMs > 0 ? maxReauthMs : Number.POSITIVE_INFINITY;
    const lifetimeMs = Math.max(0, Math.min(credentialExpiresAt - now, maxLifetimeMs));
    this.#session = { mechanism, principal, expiresAt: now + lifetimeMs };
    this.#exchange = undefined;
    return lifetimeMs === Number.POSITIVE_INFINITY ? 0 : lifetimeMs;
  }
}

function successResult(authBytes: Buffer, sessionLifetimeMs: number): AuthenticateResult {
  return { errorCode: errorCodes.NONE, errorMessage: null, authBytes, sessionLifetimeMs };
}

function errorResult(errorCode: number, errorMessage: string, reason = errorMessage): AuthenticateResult {
  return { errorCode, errorMessage, authBytes: noBytes, sessionLifetimeMs: 0, reason };
}

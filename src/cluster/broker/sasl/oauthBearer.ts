/**
 * OAUTHBEARER (RFC 7628, KIP-255): the client presents a token. If it is invalid, the server first sends the
 * error as a JSON challenge. The authentication fails only after the client has acknowledged the challenge
 * with one byte.
 */
import { invalidCredentials, type SaslExchange, SaslFailure, type SaslMechanism } from './mechanism.ts';

/** The result of validating a token. */
export type TokenValidationResult =
  /** A valid token. `expiresAt` is in milliseconds since the epoch. */
  | { readonly principal: string; readonly expiresAt: number }
  | {
      readonly status: 'invalid_token' | 'insufficient_scope';
      /** The required scope. */
      readonly scope?: string;
      /** For the cluster's log. It is not sent to the client. */
      readonly reason: string;
    };

type CheckToken = (token: string, now: number) => TokenValidationResult;

const name = 'OAUTHBEARER';
/**
 * Separates the parts of the client's message. A message that consists only of this byte acknowledges an
 * error.
 */
const separator = '\x01';

/** The patterns of Kafka's OAuthBearerClientInitialResponse. */
const headerPattern = /^n,(?:a=((?:[^=,]|=2C|=3D)+))?,$/;
const pairPattern = /^[A-Za-z]+=[!-~ \t\r\n]+$/;
const bearerPattern = /^auth=bearer +([-_.a-zA-Z0-9]+)$/i;

export function oauthBearerMechanism(check: CheckToken): SaslMechanism {
  return { name, start: () => createExchange(check) };
}

function createExchange(check: CheckToken): SaslExchange {
  let failure: SaslFailure | undefined;
  return {
    evaluate(message, now) {
      const text = message.toString();
      if (failure !== undefined && text === separator) throw failure;
      const { token, authorizationId } = parseInitialResponse(text);
      const result = check(token, now);
      if ('status' in result) {
        const errorJson = formatErrorJson(result.status, result.scope);
        failure = new SaslFailure(errorJson, result.reason);
        return { challenge: Buffer.from(errorJson), rejectionReason: result.reason };
      }
      if (authorizationId !== undefined && authorizationId !== result.principal) {
        throw new SaslFailure(
          `Authentication failed: Client requested an authorization id (${authorizationId}) that is different from the token's principal name (${result.principal})`,
        );
      }
      return { challenge: Buffer.alloc(0), ...result };
    },
  };
}

function parseInitialResponse(text: string): { readonly token: string; readonly authorizationId?: string } {
  const [start = '', ...rest] = text.split(separator);
  const [pairs, end] = [rest.slice(0, -2), rest.slice(-2)];
  const match = headerPattern.exec(start);
  // SASL extensions are accepted and ignored.
  const token = pairs.flatMap((entry) => bearerPattern.exec(entry)?.[1] ?? [])[0];
  const isWellFormed =
    end.length === 2 && end.join('') === '' && pairs.every((entry) => pairPattern.test(entry));
  if (match === null || token === undefined || !isWellFormed) {
    throw invalidCredentials(name, 'the first message of an OAUTHBEARER login was malformed');
  }
  const authorizationId = match[1];
  return { token, ...(authorizationId === undefined ? {} : { authorizationId }) };
}

/** Formats the JSON error challenge, with the same whitespace as Kafka. */
function formatErrorJson(status: string, scope: string | undefined): string {
  return `{"status":"${status}"${scope === undefined ? '' : `, "scope":"${scope}"`}}`;
}

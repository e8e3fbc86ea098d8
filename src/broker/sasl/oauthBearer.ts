/**
 * OAUTHBEARER (RFC 7628, KIP-255): the client shows a token. A token that is refused is answered with the
 * reason in JSON, which is no error yet: the client confirms it with one byte, and only then the login fails.
 */
import { invalidCredentials, type SaslExchange, SaslFailure, type SaslMechanism } from './mechanism.ts';

/** What a token is worth. */
export type TokenValidationResult =
  /** `expiresAt` in milliseconds since the epoch. */
  | { readonly principal: string; readonly expiresAt: number }
  | {
      readonly status: 'invalid_token' | 'insufficient_scope';
      /** What the token would need. */
      readonly scope?: string;
      /** For the log of the cluster: clients are not told. */
      readonly reason: string;
    };

type CheckToken = (token: string, now: number) => TokenValidationResult;

const name = 'OAUTHBEARER';
/** Between the parts of the client's message, and all of its answer to a refusal. */
const separator = '\x01';

/** As Kafka's OAuthBearerClientInitialResponse has them. */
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
        return { challenge: Buffer.from(errorJson) };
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
  // Extensions beside the token are taken, and mean nothing here.
  const token = pairs.flatMap((entry) => bearerPattern.exec(entry)?.[1] ?? [])[0];
  const isWellFormed =
    end.length === 2 && end.join('') === '' && pairs.every((entry) => pairPattern.test(entry));
  if (match === null || token === undefined || !isWellFormed) {
    throw invalidCredentials(name, 'the first message of an OAUTHBEARER login was malformed');
  }
  const authorizationId = match[1];
  return { token, ...(authorizationId === undefined ? {} : { authorizationId }) };
}

/** Kafka's spacing. */
function formatErrorJson(status: string, scope: string | undefined): string {
  return `{"status":"${status}"${scope === undefined ? '' : `, "scope":"${scope}"`}}`;
}

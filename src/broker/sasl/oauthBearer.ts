/**
 * OAUTHBEARER (RFC 7628, KIP-255): the client shows a token. A token that is refused is answered with the
 * reason in JSON, which is no error yet: the client confirms it with one byte, and only then the login fails.
 */
import { invalidCredentials, type SaslExchange, SaslFailure, type SaslMechanism } from './mechanism.ts';

/** What a token is worth. */
export type TokenVerdict =
  /** `expiresAt` in milliseconds since the epoch. */
  | { readonly principal: string; readonly expiresAt: number }
  | {
      readonly status: 'invalid_token' | 'insufficient_scope';
      /** What the token would need. */
      readonly scope?: string;
      /** For the log of the cluster: clients are not told. */
      readonly reason: string;
    };

type CheckToken = (token: string, now: number) => TokenVerdict;

const name = 'OAUTHBEARER';
/** Between the parts of the client's message, and all of its answer to a refusal. */
const separator = '\x01';

/** As Kafka's OAuthBearerClientInitialResponse has them. */
const header = /^n,(?:a=((?:[^=,]|=2C|=3D)+))?,$/;
const pair = /^[A-Za-z]+=[!-~ \t\r\n]+$/;
const bearer = /^auth=bearer +([-_.a-zA-Z0-9]+)$/i;

export function oauthBearerMechanism(check: CheckToken): SaslMechanism {
  return { name, start: () => exchange(check) };
}

function exchange(check: CheckToken): SaslExchange {
  let refused: SaslFailure | undefined;
  return {
    evaluate(message, now) {
      const text = message.toString();
      if (refused !== undefined && text === separator) throw refused;
      const { token, authorizationId } = readFirstMessage(text);
      const verdict = check(token, now);
      if ('status' in verdict) {
        const answer = refusal(verdict.status, verdict.scope);
        refused = new SaslFailure(answer, verdict.reason);
        return { challenge: Buffer.from(answer) };
      }
      if (authorizationId !== undefined && authorizationId !== verdict.principal) {
        throw new SaslFailure(
          `Authentication failed: Client requested an authorization id (${authorizationId}) that is different from the token's principal name (${verdict.principal})`,
        );
      }
      return { challenge: Buffer.alloc(0), ...verdict };
    },
  };
}

function readFirstMessage(text: string): { readonly token: string; readonly authorizationId?: string } {
  const [start = '', ...rest] = text.split(separator);
  const [pairs, end] = [rest.slice(0, -2), rest.slice(-2)];
  const match = header.exec(start);
  // Extensions beside the token are taken, and mean nothing here.
  const token = pairs.flatMap((one) => bearer.exec(one)?.[1] ?? [])[0];
  const isWhole = end.length === 2 && end.join('') === '' && pairs.every((one) => pair.test(one));
  if (match === null || token === undefined || !isWhole) {
    throw invalidCredentials(name, 'the first message of an OAUTHBEARER login was malformed');
  }
  const authorizationId = match[1];
  return { token, ...(authorizationId === undefined ? {} : { authorizationId }) };
}

/** Kafka's spacing. */
function refusal(status: string, scope: string | undefined): string {
  return `{"status":"${status}"${scope === undefined ? '' : `, "scope":"${scope}"`}}`;
}

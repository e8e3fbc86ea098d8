/** Tokens for OAUTHBEARER: one for all connections to a cluster, fetched again when it is about to end. */
import type { SaslOptions } from '../model.ts';
import { ExpiringCache } from './expiringCache.ts';
import { fetchToken } from './tokenEndpoint.ts';

type Bearer = Extract<SaslOptions, { readonly mechanism: 'OAUTHBEARER' }>;

const fetched = new WeakMap<Bearer, ExpiringCache<string>>();

/**
 * Milliseconds between two questions to an endpoint that is out of order: every reading tries again and
 * again.
 */
const failureAge = 1_000;

/** @throws {KafkaError} `AUTHENTICATION` when the endpoint gives none; a second later it is asked again */
export async function tokenOf(sasl: Bearer): Promise<string> {
  if ('token' in sasl) return sasl.token;
  const token =
    fetched.get(sasl) ??
    new ExpiringCache(async () => {
      const value = await fetchToken(sasl);
      return { value, ends: endOf(value) };
    }, failureAge);
  fetched.set(sasl, token);
  return await token.get();
}

/**
 * What a JSON Web Token says of its end (RFC 7519, `exp`), in milliseconds since 1970; other tokens say
 * nothing.
 */
function endOf(token: string): number | undefined {
  try {
    const claims: unknown = JSON.parse(Buffer.from(token.split('.')[1] ?? '', 'base64url').toString());
    const { exp } = claims as { readonly exp?: unknown };
    return typeof exp === 'number' ? exp * 1_000 : undefined;
  } catch {
    return undefined;
  }
}

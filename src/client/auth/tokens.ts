/** Tokens for OAUTHBEARER: one for all connections to a cluster, fetched again when it is about to end. */
import type { SaslOptions } from '../model.ts';
import { ExpiringCache } from './expiringCache.ts';
import { fetchToken } from './tokenEndpoint.ts';

type BearerOptions = Extract<SaslOptions, { readonly mechanism: 'OAUTHBEARER' }>;

const tokenCaches = new WeakMap<BearerOptions, ExpiringCache<string>>();

/**
 * Milliseconds between two questions to an endpoint that is out of order: every reading tries again and
 * again.
 */
const failureTtlMs = 1_000;

/** @throws {KafkaError} `AUTHENTICATION` when the endpoint gives none; a second later it is asked again */
export async function getBearerToken(sasl: BearerOptions): Promise<string> {
  if ('token' in sasl) return sasl.token;
  const token =
    tokenCaches.get(sasl) ??
    new ExpiringCache(async () => {
      const value = await fetchToken(sasl);
      return { value, ends: readExpiry(value) };
    }, failureTtlMs);
  tokenCaches.set(sasl, token);
  return await token.get();
}

/**
 * What a JSON Web Token says of its end (RFC 7519, `exp`), in milliseconds since 1970; other tokens say
 * nothing.
 */
function readExpiry(token: string): number | undefined {
  try {
    const claims: unknown = JSON.parse(Buffer.from(token.split('.')[1] ?? '', 'base64url').toString());
    const { exp } = claims as { readonly exp?: unknown };
    return typeof exp === 'number' ? exp * 1_000 : undefined;
  } catch {
    return undefined;
  }
}

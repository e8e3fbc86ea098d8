/**
 * Provides OAUTHBEARER tokens. All connections to a cluster share one token, which is refreshed shortly
 * before it expires.
 */
import type { SaslOptions } from '../model.ts';
import { ExpiringCache } from './expiringCache.ts';
import { fetchToken } from './tokenEndpoint.ts';

type BearerOptions = Extract<SaslOptions, { readonly mechanism: 'OAUTHBEARER' }>;

const tokenCaches = new WeakMap<BearerOptions, ExpiringCache<string>>();

/**
 * The minimum time between requests to a failing token endpoint. Consumers retry constantly and would
 * otherwise flood the endpoint with requests.
 */
const failureTtlMs = 1_000;

/**
 * @throws {KafkaError} `AUTHENTICATION` if the endpoint returns no token. The failure is cached for one
 * second.
 */
export async function getBearerToken(sasl: BearerOptions): Promise<string> {
  if ('token' in sasl) return sasl.token;
  const cache =
    tokenCaches.get(sasl) ??
    new ExpiringCache(async () => {
      const value = await fetchToken(sasl);
      return { value, expiresAtMs: readExpiry(value) };
    }, failureTtlMs);
  tokenCaches.set(sasl, cache);
  return await cache.get();
}

/**
 * Returns the `exp` claim of a JSON Web Token (RFC 7519) in milliseconds since the epoch, or undefined for
 * other tokens.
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

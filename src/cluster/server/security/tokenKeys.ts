/** Verifies the signatures of JSON Web Tokens (RFC 7515, 7518) against the configured trusted keys. */
import { constants, createHmac, createPublicKey, type KeyObject, timingSafeEqual, verify } from 'node:crypto';
import type { CheckSignature, SignedParts } from '../../broker/sasl/tokenRules.ts';
import type { JsonWebKey } from './listenerSecurity.ts';

interface TrustedKey {
  readonly id: unknown;
  /** Returns whether the signature is valid, or undefined if the key does not support the algorithm. */
  check(parts: SignedParts): boolean | undefined;
}

/** @throws {Error} if a key cannot be parsed */
export function createSignatureCheck(keys: readonly JsonWebKey[]): CheckSignature {
  const trustedKeys = keys.map(toTrustedKey);
  return (parts) => {
    const { kid, alg } = parts.header;
    // A token without a key ID is checked against all keys.
    const candidates = trustedKeys.filter(({ id }) => kid === undefined || id === undefined || id === kid);
    if (candidates.length === 0) return `no trusted key has the ID ${String(kid)} (kid)`;
    const results = candidates.map((key) => key.check(parts));
    if (results.includes(true)) return undefined;
    return results.includes(false)
      ? 'its signature is invalid'
      : `no trusted key supports the signature algorithm ${String(alg)} (alg)`;
  };
}

function toTrustedKey(jwk: JsonWebKey): TrustedKey {
  if (jwk.kty === 'oct') {
    const secret = Buffer.from(jwk.k ?? '', 'base64url');
    return { id: jwk.kid, check: (parts) => verifyHmac(secret, parts) };
  }
  const key = createPublicKey({ key: jwk, format: 'jwk' });
  return { id: jwk.kid, check: (parts) => verifySignature(key, parts) };
}

function verifyHmac(secret: Buffer, { header, signed, signature }: SignedParts): boolean | undefined {
  const [, bits] = /^HS(256|384|512)$/.exec(String(header.alg)) ?? [];
  if (bits === undefined) return undefined;
  const expected = createHmac(`sha${bits}`, secret).update(signed).digest();
  return expected.length === signature.length && timingSafeEqual(expected, signature);
}

function verifySignature(key: KeyObject, { header, signed, signature }: SignedParts): boolean | undefined {
  const data = Buffer.from(signed);
  if (header.alg === 'EdDSA') {
    return key.asymmetricKeyType === 'ed25519' ? verify(null, data, key, signature) : undefined;
  }
  const [, kind, bits] = /^(RS|PS|ES)(256|384|512)$/.exec(String(header.alg)) ?? [];
  if (kind === undefined || key.asymmetricKeyType !== (kind === 'ES' ? 'ec' : 'rsa')) return undefined;
  const padding = kind === 'PS' ? constants.RSA_PKCS1_PSS_PADDING : constants.RSA_PKCS1_PADDING;
  const options = kind === 'ES' ? ({ dsaEncoding: 'ieee-p1363' } as const) : { padding };
  return verify(`sha${bits}`, data, { key, ...options }, signature);
}

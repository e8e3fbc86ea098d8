/**
 * Who has signed a token: the signatures of JSON Web Tokens (RFC 7515, 7518), by the keys that a host trusts.
 */
import {
  constants,
  createHmac,
  createPublicKey,
  type JsonWebKey,
  type KeyObject,
  timingSafeEqual,
  verify,
} from 'node:crypto';
import type { CheckSignature, SignedParts } from '../broker/sasl/tokenRules.ts';

interface TrustedKey {
  readonly id: unknown;
  /** Whether the key has signed it; undefined when a signature of that kind is not the key's. */
  check(parts: SignedParts): boolean | undefined;
}

/** @throws {Error} for a key that cannot be read */
export function signatureCheck(keys: readonly JsonWebKey[]): CheckSignature {
  const trusted = keys.map(trustedKey);
  return (parts) => {
    const { kid, alg } = parts.header;
    // Whoever names no key is tried with all.
    const named = trusted.filter(({ id }) => kid === undefined || id === undefined || id === kid);
    if (named.length === 0) return `no trusted key is called ${String(kid)} (kid)`;
    const outcomes = named.map((key) => key.check(parts));
    if (outcomes.includes(true)) return undefined;
    return outcomes.includes(false)
      ? 'its signature is wrong'
      : `no trusted key makes signatures of the kind ${String(alg)} (alg)`;
  };
}

function trustedKey(jwk: JsonWebKey): TrustedKey {
  if (jwk.kty === 'oct') {
    const secret = Buffer.from(jwk.k ?? '', 'base64url');
    return { id: jwk.kid, check: (parts) => isSealed(secret, parts) };
  }
  const key = createPublicKey({ key: jwk, format: 'jwk' });
  return { id: jwk.kid, check: (parts) => isSigned(key, parts) };
}

function isSealed(secret: Buffer, { header, signed, signature }: SignedParts): boolean | undefined {
  const [, bits] = /^HS(256|384|512)$/.exec(String(header.alg)) ?? [];
  if (bits === undefined) return undefined;
  const seal = createHmac(`sha${bits}`, secret).update(signed).digest();
  return seal.length === signature.length && timingSafeEqual(seal, signature);
}

function isSigned(key: KeyObject, { header, signed, signature }: SignedParts): boolean | undefined {
  const data = Buffer.from(signed);
  if (header.alg === 'EdDSA') {
    return key.asymmetricKeyType === 'ed25519' ? verify(null, data, key, signature) : undefined;
  }
  const [, kind, bits] = /^(RS|PS|ES)(256|384|512)$/.exec(String(header.alg)) ?? [];
  if (kind === undefined || key.asymmetricKeyType !== (kind === 'ES' ? 'ec' : 'rsa')) return undefined;
  const padding = kind === 'PS' ? constants.RSA_PKCS1_PSS_PADDING : constants.RSA_PKCS1_PADDING;
  const how = kind === 'ES' ? ({ dsaEncoding: 'ieee-p1363' } as const) : { padding };
  return verify(`sha${bits}`, data, { key, ...how }, signature);
}

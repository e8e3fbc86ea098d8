/**
 * JSON Web Tokens for tests: with a secret, with a private key, or without a signature, as Kafka's own
 * unsecured ones.
 */
import { constants, createHmac, type KeyObject, sign } from 'node:crypto';

export interface TokenClaims {
  /** Milliseconds since the epoch. */
  readonly issuedAt: number;
  readonly expiresAt: number;
  /** `sub`, `iss`, `aud`, `scope` and whatever else. */
  readonly others: Readonly<Record<string, unknown>>;
}

/**
 * @param key a secret (HS256), or an RSA, EC or Ed25519 key; without one the token has no signature
 * @param keyId by which a JWKS names the key (`kid`)
 */
export function signToken(
  { issuedAt, expiresAt, others }: TokenClaims,
  key?: KeyObject,
  keyId?: string,
): string {
  const claims = { ...others, iat: Math.floor(issuedAt / 1_000), exp: Math.ceil(expiresAt / 1_000) };
  const header = { alg: selectAlgorithm(key), typ: 'JWT', ...(keyId === undefined ? {} : { kid: keyId }) };
  const signingInput = [header, claims].map(encode).join('.');
  return `${signingInput}.${key === undefined ? '' : computeSignature(signingInput, key).toString('base64url')}`;
}

function encode(part: object): string {
  return Buffer.from(JSON.stringify(part)).toString('base64url');
}

const curves: Readonly<Record<string, string>> = {
  prime256v1: 'ES256',
  secp384r1: 'ES384',
  secp521r1: 'ES512',
};

/** @throws {RangeError} for a key that tokens are not signed with */
function selectAlgorithm(key: KeyObject | undefined): string {
  if (key === undefined) return 'none';
  if (key.type === 'secret') return 'HS256';
  const { asymmetricKeyType: type, asymmetricKeyDetails: details } = key;
  const algorithm =
    type === 'rsa' ? 'RS256' : type === 'ed25519' ? 'EdDSA' : curves[details?.namedCurve ?? ''];
  if (algorithm === undefined) throw new RangeError(`tokens cannot be signed with a key of the kind ${type}`);
  return algorithm;
}

function computeSignature(signingInput: string, key: KeyObject): Buffer {
  const algorithm = selectAlgorithm(key);
  const data = Buffer.from(signingInput);
  if (algorithm === 'HS256') return createHmac('sha256', key).update(data).digest();
  if (algorithm === 'EdDSA') return sign(null, data, key);
  const signOptions = algorithm.startsWith('ES')
    ? ({ dsaEncoding: 'ieee-p1363' } as const)
    : { padding: constants.RSA_PKCS1_PADDING };
  return sign(`sha${algorithm.slice(2)}`, data, { key, ...signOptions });
}

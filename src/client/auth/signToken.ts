/**
 * Creates JSON Web Tokens for tests. They are signed with a secret or a private key, or unsigned like Kafka's
 * unsecured tokens.
 */
import { constants, createHmac, type KeyObject, sign } from 'node:crypto';

export interface TokenClaims {
  /** Milliseconds since the epoch. */
  readonly issuedAt: number;
  readonly expiresAt: number;
  /** The remaining claims, such as `sub`, `iss`, `aud` and `scope`. */
  readonly others: Readonly<Record<string, unknown>>;
}

/**
 * @param key a secret (HS256), or an RSA, EC or Ed25519 key. Without a key, the token is unsigned.
 * @param keyId the key's ID in a JWKS (`kid`)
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

/** @throws {RangeError} if the key type is not supported */
function selectAlgorithm(key: KeyObject | undefined): string {
  if (key === undefined) return 'none';
  if (key.type === 'secret') return 'HS256';
  const { asymmetricKeyType: type, asymmetricKeyDetails: details } = key;
  const algorithm =
    type === 'rsa' ? 'RS256' : type === 'ed25519' ? 'EdDSA' : curves[details?.namedCurve ?? ''];
  if (algorithm === undefined) throw new RangeError(`tokens cannot be signed with a key of type ${type}`);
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

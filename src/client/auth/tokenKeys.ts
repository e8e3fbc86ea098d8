/**
 * The keys in a file, by which tokens are checked: a JWKS as identity providers publish it, or a public key
 * or certificate as PEM.
 */
import { createPublicKey, type JsonWebKey } from 'node:crypto';

/** @throws {Error} when the text has no key that signatures can be checked with */
export function parseTokenKeys(text: string): readonly JsonWebKey[] {
  const keys = text.includes('-----BEGIN') ? parsePemKeys(text) : parseJwks(text);
  if (keys.length === 0) throw new Error('it has no public key');
  return keys;
}

function parsePemKeys(text: string): readonly JsonWebKey[] {
  const blocks = text.match(/-----BEGIN ([A-Z ]+)-----[^-]+-----END \1-----/g) ?? [];
  return blocks.map((pem) => createPublicKey(pem).export({ format: 'jwk' }));
}

/** Keys for encryption are left out. */
function parseJwks(text: string): readonly JsonWebKey[] {
  const value = JSON.parse(text) as JsonWebKey & { readonly keys?: readonly JsonWebKey[] };
  const keys = (value.keys ?? [value]).filter(({ kty, use }) => kty !== undefined && use !== 'enc');
  for (const key of keys) if (key.kty !== 'oct') createPublicKey({ key, format: 'jwk' });
  return keys;
}

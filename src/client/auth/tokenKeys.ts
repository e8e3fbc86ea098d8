/**
 * Parses the keys that verify tokens: a JWKS from an identity provider, or a PEM public key or certificate.
 */
import { createPublicKey } from 'node:crypto';
import type { JsonWebKey } from '../../cluster/server/control.ts';

/** @throws {Error} if the text contains no key that can verify signatures */
export function parseTokenKeys(text: string): readonly JsonWebKey[] {
  const keys = text.includes('-----BEGIN') ? parsePemKeys(text) : parseJwks(text);
  if (keys.length === 0) throw new Error('it has no public key');
  return keys;
}

function parsePemKeys(text: string): readonly JsonWebKey[] {
  const blocks = text.match(/-----BEGIN ([A-Z ]+)-----[^-]+-----END \1-----/g) ?? [];
  return blocks.map((pem) => createPublicKey(pem).export({ format: 'jwk' }));
}

/** Skips encryption keys. */
function parseJwks(text: string): readonly JsonWebKey[] {
  const value = JSON.parse(text) as JsonWebKey & { readonly keys?: readonly JsonWebKey[] };
  const keys = (value.keys ?? [value]).filter(({ kty, use }) => kty !== undefined && use !== 'enc');
  for (const key of keys) if (key.kty !== 'oct') createPublicKey({ key, format: 'jwk' });
  return keys;
}

/**
 * Converts Java trust stores and key stores to PEM text in memory. This is the entry of a lazy bundle, so
 * import it only with `import()`.
 */
import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto';
import type { Localizer } from '../../../base/localizer.ts';
import type { CertificatePair } from '../certificate.ts';
import type { StoreFile } from './certificateFile.ts';
import { formatStoreProblem, type StoreRole } from './formatStoreProblem.ts';
import { readJks } from './jks.ts';
import { readPkcs12 } from './pkcs12.ts';
import { type EncryptedKey, StoreError } from './storeContents.ts';

/** The JDK's own trust store has about 150 entries. */
const maxEntries = 2_000;
const maxChainLength = 10;

/**
 * Returns all certificates of the store.
 * @throws {Error} with a localized message that names the cause and the fix
 */
export function readTrustStore(file: StoreFile, password: string | undefined, l10n: Localizer): string {
  return explainFailure(file, 'trust', l10n, () => {
    const { certificates } = openStore(file, password);
    if (certificates.length === 0) throw new StoreError({ kind: 'noCertificate' });
    return certificates.join('');
  });
}

export interface KeyStoreOptions {
  readonly storePassword: string | undefined;
  /** Defaults to the store's password. */
  readonly keyPassword: string | undefined;
  /** The trusted CAs as PEM text. They help to select one of several keys. */
  readonly ca: string | undefined;
}

/**
 * Returns a private key of the store with its certificate chain.
 * @throws {Error} with a localized message that names the cause and the fix
 */
export function readKeyStore(file: StoreFile, options: KeyStoreOptions, l10n: Localizer): CertificatePair {
  return explainFailure(file, 'key', l10n, () => {
    const { certificates, keys } = openStore(file, options.storePassword);
    const identities = decryptKeys(keys, options).flatMap((key) =>
      certificates
        .filter((certificate) => certificate.checkPrivateKey(key))
        .map((certificate) => ({ key, chain: buildChain(certificate, certificates) })),
    );
    const authorities = parseCertificates(options.ca ?? '');
    const [best] = identities.toSorted((a, b) => rank(b.chain, authorities) - rank(a.chain, authorities));
    if (best === undefined) throw new StoreError({ kind: 'noKeyCertificate' });
    return { cert: best.chain.join(''), key: String(best.key.export({ type: 'pkcs8', format: 'pem' })) };
  });
}

function explainFailure<Result>(
  file: StoreFile,
  role: StoreRole,
  l10n: Localizer,
  read: () => Result,
): Result {
  try {
    return read();
  } catch (cause) {
    // Any other error comes from a parser that rejected the bytes.
    const problem = cause instanceof StoreError ? cause.problem : ({ kind: 'damaged' } as const);
    throw new Error(formatStoreProblem(problem, file.path, role, l10n), { cause });
  }
}

function openStore(
  { type, bytes }: StoreFile,
  password: string | undefined,
): { readonly certificates: readonly X509Certificate[]; readonly keys: readonly EncryptedKey[] } {
  if (type !== 'JKS' && type !== 'PKCS12') throw new StoreError({ kind: 'unsupportedType', name: type });
  const { certificates, keys } = (type === 'JKS' ? readJks : readPkcs12)(bytes, password);
  if (certificates.length + keys.length > maxEntries)
    throw new StoreError({ kind: 'tooManyEntries', max: maxEntries });
  return { certificates: certificates.map((der) => new X509Certificate(der)), keys };
}

/** Skips the keys that have another password. */
function decryptKeys(
  keys: readonly EncryptedKey[],
  { storePassword, keyPassword }: KeyStoreOptions,
): readonly KeyObject[] {
  if (keys.length === 0) throw new StoreError({ kind: 'noKey' });
  const password = keyPassword ?? storePassword;
  // keytool ignores the key password when it writes PKCS12, and uses the store's password instead.
  const fallback = storePassword === password ? undefined : storePassword;
  const decrypted = keys.flatMap(
    (decrypt) => decrypt(password ?? '') ?? (fallback === undefined ? undefined : decrypt(fallback)) ?? [],
  );
  if (decrypted.length === 0)
    throw new StoreError({ kind: password === undefined ? 'missingPassword' : 'wrongKeyPassword' });
  return decrypted.map((key) => createPrivateKey({ key, format: 'der', type: 'pkcs8' }));
}

/** PKCS12 does not order its certificates, so the chain follows the issuers. */
function buildChain(leaf: X509Certificate, all: readonly X509Certificate[]): readonly X509Certificate[] {
  const chain = [leaf];
  for (let last = leaf; chain.length < maxChainLength && !last.checkIssued(last);) {
    const issuers = all.filter((candidate) => last.checkIssued(candidate) && !chain.includes(candidate));
    const issuer = issuers.find(isCurrent) ?? issuers[0];
    if (issuer === undefined) break;
    chain.push(issuer);
    last = issuer;
  }
  return chain;
}

/**
 * Java selects a key during the handshake, by the CAs that the server accepts. Node needs the key earlier, so
 * this prefers a current certificate, then one from a CA that the client trusts, then one that is not
 * self-signed.
 */
function rank(chain: readonly X509Certificate[], authorities: readonly X509Certificate[]): number {
  const isTrusted = chain.some((link) => authorities.some((authority) => link.checkIssued(authority)));
  const isSelfSigned = chain[0]?.checkIssued(chain[0]);
  return (chain.slice(0, 1).every(isCurrent) ? 4 : 0) + (isTrusted ? 2 : 0) + (isSelfSigned ? 0 : 1);
}

function isCurrent({ validFrom, validTo }: X509Certificate): boolean {
  return Date.parse(validFrom) <= Date.now() && Date.now() <= Date.parse(validTo);
}

/** Skips invalid certificates, which are not a problem of the key store. */
function parseCertificates(pem: string): readonly X509Certificate[] {
  return (pem.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? []).flatMap((block) => {
    try {
      return [new X509Certificate(block)];
    } catch {
      return [];
    }
  });
}

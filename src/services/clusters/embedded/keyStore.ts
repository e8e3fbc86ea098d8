/**
 * Stores the embedded cluster's credentials across restarts: passwords in VS Code's secret storage, and
 * certificates in files that applications can read. All workspaces share them, and missing ones are
 * generated.
 */

import { createHash, randomBytes, X509Certificate } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isReservedFileName } from '../../../base/files/portableFileName.ts';
import { replaceFile } from '../../../base/files/replaceFile.ts';
import { mkdir, readFile } from '../../../base/files/retryingFs.ts';
import type { SecretStorage } from '../../../base/storedData/stateStorage.ts';
import type { CertificatePair } from '../../savedClusters/certificate.ts';
import { usesSasl, usesTls } from '../../savedClusters/savedCluster.ts';
import {
  internalUser,
  requiresClientCertificates,
  type SecurityKeys,
  type SecuritySettings,
} from './embeddedSecurity.ts';

const secretKey = 'eddy.embedded.passwords';
const hosts = ['localhost', '127.0.0.1'];
const dayMs = 24 * 60 * 60_000;
const certificateLifetimeMs = 3_650 * dayMs;
/** A certificate that expires sooner than this is replaced. */
const minRemainingValidityMs = 30 * dayMs;

export class KeyStore {
  readonly #secrets: Pick<SecretStorage, 'get' | 'store'>;
  readonly #directory: string;

  /** @param directory The directory for the certificate files. */
  constructor(secrets: Pick<SecretStorage, 'get' | 'store'>, directory: string) {
    this.#secrets = secrets;
    this.#directory = directory;
  }

  /** The file that clients must trust. It contains the brokers' self-signed certificate. */
  get caFile(): string {
    return join(this.#directory, 'ca.pem');
  }

  /**
   * Returns the path of the file with a client's certificate and private key. The name gets a prefix if
   * Windows reserves it, or if another user's name differs only in case. Many disks would return that user's
   * file.
   */
  clientFile(user: string): string {
    const directory = join(this.#directory, 'clients');
    const name = `${encodeURIComponent(user).replaceAll('*', '%2A')}.pem`;
    const alias = `${createHash('sha256').update(user).digest('hex').slice(0, 8)}+${name}`;
    const files = existsSync(directory) ? readdirSync(directory) : [];
    const isUsable =
      !isReservedFileName(name) && !files.some((file) => file.toLowerCase() === name.toLowerCase());
    return join(directory, [name, alias].find((file) => files.includes(file)) ?? (isUsable ? name : alias));
  }

  /** @throws {Error} If the certificates cannot be written. */
  async loadKeys(settings: SecuritySettings): Promise<SecurityKeys> {
    const users = [internalUser, ...settings.users];
    const cluster = usesTls(settings) ? await this.#clusterCertificate() : undefined;
    const certificateUsers = requiresClientCertificates(settings) ? users : [];
    const certificates = new Map<string, CertificatePair>();
    // The name of each file depends on the files before it.
    for (const user of certificateUsers)
      certificates.set(user, await loadOrCreateCertificate(this.clientFile(user), user, []));
    const passwords = usesSasl(settings) ? await this.#loadPasswords(users) : new Map<string, string>();
    return { cluster, certificates, passwords };
  }

  async setPassword(user: string, password: string): Promise<void> {
    await this.#secrets.store(
      secretKey,
      JSON.stringify({ ...(await this.#readStoredPasswords()), [user]: password }),
    );
  }

  async #clusterCertificate(): Promise<CertificatePair> {
    const certificate = await loadOrCreateCertificate(join(this.#directory, 'cluster.pem'), 'Eddy', hosts);
    if ((await readFile(this.caFile, 'utf8').catch(() => '')) !== certificate.cert)
      await writePrivateFile(this.caFile, certificate.cert);
    return certificate;
  }

  async #loadPasswords(users: readonly string[]): Promise<ReadonlyMap<string, string>> {
    const stored = await this.#readStoredPasswords();
    const entries = users.map((user) => [user, stored[user] ?? randomBytes(12).toString('hex')] as const);
    if (entries.some(([user]) => stored[user] === undefined))
      await this.#secrets.store(secretKey, JSON.stringify({ ...stored, ...Object.fromEntries(entries) }));
    return new Map(entries);
  }

  async #readStoredPasswords(): Promise<Readonly<Record<string, string>>> {
    return JSON.parse((await this.#secrets.get(secretKey)) ?? '{}');
  }
}

/** Returns the certificate in the file. Creates a new one if it is missing or about to expire. */
async function loadOrCreateCertificate(
  file: string,
  name: string,
  hostNames: readonly string[],
): Promise<CertificatePair> {
  const existing = parseValidCertificate(await readFile(file, 'utf8').catch(() => ''));
  if (existing !== undefined) return existing;
  const { createCertificate } = await import('../../savedClusters/certificate.ts');
  const now = Date.now();
  const certificate = createCertificate({
    name,
    hosts: hostNames,
    from: now - dayMs,
    to: now + certificateLifetimeMs,
  });
  await writePrivateFile(file, certificate.cert + certificate.key);
  return certificate;
}

function parseValidCertificate(text: string): CertificatePair | undefined {
  const [cert, key] = text.match(/-----BEGIN ([A-Z ]+)-----[^-]+-----END \1-----\n/g) ?? [];
  if (cert === undefined || key === undefined) return undefined;
  return Date.parse(new X509Certificate(cert).validTo) > Date.now() + minRemainingValidityMs
    ? { cert, key }
    : undefined;
}

/**
 * Writes a file that only the current user can read. The write is atomic, because another window may read the
 * file at the same time.
 */
async function writePrivateFile(file: string, text: string): Promise<void> {
  await mkdir(dirname(file), { recursive: true, mode: 0o700 });
  await replaceFile(file, text, { mode: 0o600 });
}

/** Loads the certificates and the key of a saved cluster or registry from PEM files or Java stores. */
import type { Localizer } from '../../base/localizer.ts';
import type { TlsOptions } from '../../client/model.ts';
import { type CertificateFile, readCertificateFile } from './keyStore/certificateFile.ts';
import type { ClusterSecrets, SavedAccess } from './savedCluster.ts';

const loadJavaStores = () => import('./keyStore/javaStores.ts');

/** @throws {Error} a file system error with `path`, or a localized error that names the file */
export async function loadTlsOptions(
  saved: SavedAccess,
  secrets: ClusterSecrets,
  l10n: Localizer,
): Promise<TlsOptions> {
  const { serverName, anyName } = saved;
  const [caFile, certFile, keyFile] = await Promise.all(
    [saved.caFile, saved.certFile, saved.keyFile].map((path) =>
      path === undefined ? undefined : readCertificateFile(path, l10n),
    ),
  );
  const ca =
    caFile === undefined || caFile.type === 'PEM'
      ? (caFile?.text ?? saved.ca)
      : (await loadJavaStores()).readTrustStore(caFile, secrets.trustStorePassword, l10n);
  const { passphrase, keyStorePassword: storePassword } = secrets;
  // A key store has both the certificate and the key.
  const keyStore = [certFile, keyFile].find((file) => file !== undefined && file.type !== 'PEM');
  const identity =
    keyStore === undefined
      ? { cert: pemText(certFile) ?? saved.cert, key: pemText(keyFile) ?? secrets.key, passphrase }
      : (await loadJavaStores()).readKeyStore(keyStore, { storePassword, keyPassword: passphrase, ca }, l10n);
  const options = Object.entries({ ca, ...identity, serverName, anyName });
  return Object.fromEntries(options.filter(([, value]) => value !== undefined));
}

function pemText(file: CertificateFile | undefined): string | undefined {
  return file?.type === 'PEM' ? file.text : undefined;
}

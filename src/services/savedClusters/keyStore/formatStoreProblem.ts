/** Formats the reason why a trust store or key store cannot be read, with a suggested fix. */
import type { Localizer } from '../../../base/localizer.ts';
import type { StoreProblem } from './storeContents.ts';

export type StoreRole = 'trust' | 'key';

export function formatStoreProblem(
  problem: StoreProblem,
  path: string,
  role: StoreRole,
  l10n: Localizer,
): string {
  const reason = formatReason(problem, path, `ssl.${role}store.password`, l10n);
  return role === 'trust'
    ? l10n.t('Cannot read trust store {0}. {1}', path, reason)
    : l10n.t('Cannot read key store {0}. {1}', path, reason);
}

function formatReason(problem: StoreProblem, path: string, passwordKey: string, l10n: Localizer): string {
  switch (problem.kind) {
    case 'missingPassword':
      return l10n.t('It requires a password. Provide the store password ({0}).', passwordKey);
    case 'wrongPassword':
      return l10n.t(
        'The password is wrong, or the file is damaged. Check the store password ({0}).',
        passwordKey,
      );
    case 'wrongKeyPassword':
      return l10n.t(
        'The password of the private key is wrong. Check the key password ({0}).',
        'ssl.key.password',
      );
    case 'noCertificate':
      return l10n.t('It contains no certificate. Add the CA certificate with keytool -importcert.');
    case 'noKey':
      return l10n.t(
        'It contains no private key, so it may be a trust store. Use the store with the client key.',
      );
    case 'noKeyCertificate':
      return l10n.t('It contains no certificate for its private key. Export the key with its certificate.');
    case 'damaged':
      return l10n.t('The file is damaged or incomplete. Copy it again as a binary file.');
    case 'unsupportedType':
      return l10n.t(
        'The type {0} is not supported. Convert it to PKCS12: {1}',
        problem.name,
        conversionCommand(path, problem.name),
      );
    case 'unsupportedAlgorithm':
      return l10n.t(
        'The algorithm {0} is not supported. Export the store again with AES and SHA-256.',
        problem.name,
      );
    case 'tooManyIterations':
      return l10n.t(
        'Its passwords need more than {0} hash iterations. Export the store again with fewer iterations.',
        problem.max,
      );
    case 'tooManyEntries':
      return l10n.t('It has more than {0} certificates and keys. Remove the unused ones.', problem.max);
  }
}

/** Uses double quotes, which all shells accept. */
function conversionCommand(path: string, type: string): string {
  const source = `-srckeystore "${path}" -srcstoretype ${type}`;
  const provider =
    type === 'BKS'
      ? ' -providerclass org.bouncycastle.jce.provider.BouncyCastleProvider -providerpath bcprov.jar'
      : '';
  return `keytool -importkeystore ${source} -destkeystore converted.p12 -deststoretype PKCS12${provider}`;
}

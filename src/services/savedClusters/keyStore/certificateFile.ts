/**
 * Reads a file with certificates or keys. Its type is detected from the content, because the name is not
 * reliable: since Java 9, `keytool` writes PKCS12 even to a `.jks` file.
 */
import { createReadStream } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import type { Localizer } from '../../../base/localizer.ts';
import { decodeText } from '../../../base/text/decodeText.ts';

const maxMebibytes = 4;

export interface StoreFile {
  readonly type: 'JKS' | 'PKCS12' | 'JCEKS' | 'BKS';
  readonly path: string;
  readonly bytes: Buffer;
}

export type CertificateFile = StoreFile | { readonly type: 'PEM'; readonly text: string };

/** Patterns for the first bytes, in hex. */
const signatures: readonly (readonly [StoreFile['type'], RegExp])[] = [
  ['JKS', /^feedfeed/],
  ['JCEKS', /^cececece/],
  // A version, then the length of the salt.
  ['BKS', /^0000000[12]00000014/],
  // An ASN.1 sequence of any length that starts with version 3.
  ['PKCS12', /^30(?:[0-7].|80|81..|82.{4}|83.{6}|84.{8})020103/],
];

/** @throws {Error} a file system error with `path`, or a localized error if the content is not usable */
export async function readCertificateFile(path: string, l10n: Localizer): Promise<CertificateFile> {
  const maxBytes = maxMebibytes * 2 ** 20;
  // `end` is inclusive, so one more byte is read from a file that is too large.
  const bytes = await buffer(createReadStream(path, { end: maxBytes })).catch((error: Error) => {
    throw Object.assign(error, { path });
  });
  if (bytes.length > maxBytes)
    throw new Error(
      l10n.t(
        '{0} is larger than {1} MiB. Use a file that contains only certificates and keys.',
        path,
        maxMebibytes,
      ),
    );
  const start = bytes.toString('hex', 0, 9);
  const [type] = signatures.find(([, signature]) => signature.test(start)) ?? [];
  if (type !== undefined) return { type, path, bytes };
  const text = decodeText(bytes)?.text;
  if (text?.includes('-----BEGIN ')) return { type: 'PEM', text };
  throw new Error(
    l10n.t(
      '{0} is not a PEM, JKS or PKCS12 file. If it is in another format, such as DER, BCFKS or Base64, convert it first.',
      path,
    ),
  );
}

/**
 * Creates self-signed X.509 certificates for tests (RFC 5280). These certificates cannot sign other
 * certificates, so a client that trusts one of them does not trust any other certificate as a result.
 */
import { createHash, generateKeyPairSync, randomBytes, sign } from 'node:crypto';

/** A certificate and its private key, as PEM text. */
export interface CertificatePair {
  readonly cert: string;
  readonly key: string;
}

export interface CertificateRequest {
  /** The common name. A broker derives the principal `User:CN=name` from it. */
  readonly name: string;
  /** The server's host names and IPv4 addresses. */
  readonly hosts: readonly string[];
  /** The validity period, in milliseconds since the epoch. */
  readonly from: number;
  readonly to: number;
}

export function createCertificate({ name, hosts, from, to }: CertificateRequest): CertificatePair {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const algorithm = sequence(objectId(ecdsaWithSha256));
  const subject = sequence(der(tags.set, sequence(objectId(commonName), text(name))));
  const publicKeyInfo = publicKey.export({ type: 'spki', format: 'der' });
  const serial = randomBytes(16);
  // Makes the serial number positive, without a leading zero byte.
  serial[0] = 0x40 | ((serial[0] ?? 0) & 0x3f);
  const content = sequence(
    der(tags.version, integer(Buffer.from([2]))),
    integer(serial),
    algorithm,
    subject,
    sequence(time(from), time(to)),
    subject,
    publicKeyInfo,
    der(tags.extensions, sequence(...extensions(hosts), ...keyIdentifiers(publicKeyInfo))),
  );
  const signature = sign('sha256', content, privateKey);
  const certificate = sequence(content, algorithm, der(tags.bitString, Buffer.from([0]), signature));
  return { cert: pem(certificate), key: String(privateKey.export({ type: 'pkcs8', format: 'pem' })) };
}

const tags = {
  boolean: 0x01,
  integer: 0x02,
  bitString: 0x03,
  octetString: 0x04,
  objectId: 0x06,
  utf8String: 0x0c,
  utcTime: 0x17,
  generalizedTime: 0x18,
  sequence: 0x30,
  set: 0x31,
  /** Context-specific tags of X.509. */
  version: 0xa0,
  extensions: 0xa3,
  keyIdentifier: 0x80,
  dnsName: 0x82,
  ipAddress: 0x87,
} as const;

/** Object identifiers, as DER-encoded hex. */
const ecdsaWithSha256 = '2a8648ce3d040302';
const commonName = '550403';
const basicConstraints = '551d13';
const subjectAltName = '551d11';
const subjectKeyIdentifier = '551d0e';
const authorityKeyIdentifier = '551d23';
const extendedKeyUsage = '551d25';
const serverAuth = '2b06010505070301';
const clientAuth = '2b06010505070302';

/**
 * The key usage extension is omitted. If a self-signed certificate has this extension, OpenSSL requires it to
 * allow the signing of certificates.
 */
function extensions(hosts: readonly string[]): readonly Buffer[] {
  const names = hosts.map((host) =>
    /^[\d.]+$/.test(host)
      ? der(tags.ipAddress, Buffer.from(host.split('.').map(Number)))
      : der(tags.dnsName, Buffer.from(host)),
  );
  return [
    extension(basicConstraints, true, sequence()),
    extension(extendedKeyUsage, false, sequence(objectId(serverAuth), objectId(clientAuth))),
    ...(names.length === 0 ? [] : [extension(subjectAltName, false, sequence(...names))]),
  ];
}

/**
 * TLS libraries look up a trusted certificate by its subject, and ignore the case. Without both identifiers,
 * they try only one of the certificates of two editors, or of the users `app` and `App`.
 */
function keyIdentifiers(publicKeyInfo: Buffer): readonly Buffer[] {
  const id = createHash('sha256').update(publicKeyInfo).digest().subarray(0, 20);
  return [
    extension(subjectKeyIdentifier, false, der(tags.octetString, id)),
    extension(authorityKeyIdentifier, false, sequence(der(tags.keyIdentifier, id))),
  ];
}

function extension(id: string, isCritical: boolean, value: Buffer): Buffer {
  const critical = isCritical ? [der(tags.boolean, Buffer.from([0xff]))] : [];
  return sequence(objectId(id), ...critical, der(tags.octetString, value));
}

function der(tag: number, ...parts: readonly Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  const { length } = content;
  const size =
    length < 0x80 ? [length] : length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
  return Buffer.concat([Buffer.from([tag, ...size]), content]);
}

function sequence(...parts: readonly Buffer[]): Buffer {
  return der(tags.sequence, ...parts);
}

function objectId(bytes: string): Buffer {
  return der(tags.objectId, Buffer.from(bytes, 'hex'));
}

function integer(bytes: Buffer): Buffer {
  return der(tags.integer, bytes);
}

function text(value: string): Buffer {
  return der(tags.utf8String, Buffer.from(value));
}

/** Dates up to 2049 use UTCTime, which has a two-digit year. */
function time(timeMs: number): Buffer {
  const digits = `${new Date(timeMs).toISOString().replace(/\D/g, '').slice(0, 14)}Z`;
  return digits < '2050'
    ? der(tags.utcTime, Buffer.from(digits.slice(2)))
    : der(tags.generalizedTime, Buffer.from(digits));
}

function pem(bytes: Buffer): string {
  const lines = bytes.toString('base64').match(/.{1,64}/g) ?? [];
  return ['-----BEGIN CERTIFICATE-----', ...lines, '-----END CERTIFICATE-----', ''].join('\n');
}

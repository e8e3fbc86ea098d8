/**
 * Imports a client's trusted CAs and its own certificate from the `ssl.*` settings. The store types
 * are ignored, because they are detected from the files' content.
 */
import type { ImportedPart, ImportNote } from './clientProperties.ts';
import type { ClientSettings } from './settings.ts';

export function importTls(settings: ClientSettings): ImportedPart {
  const parts = [importTrustStore(settings), importKeyStore(settings), importHostnameVerification(settings)];
  return {
    connection: Object.assign({}, ...parts.map(({ connection }) => connection)),
    secrets: Object.assign({}, ...parts.map(({ secrets }) => secrets)),
    notes: parts.flatMap(({ notes }) => notes),
    used: parts.flatMap(({ used }) => used),
  };
}

/** Reads Java's trust store settings, or librdkafka's CA settings, which are always PEM. */
function importTrustStore(settings: ClientSettings): ImportedPart {
  const text = value(settings, 'ssl.truststore.certificates') ?? value(settings, 'ssl.ca.pem');
  const storeFile = file(settings, 'ssl.truststore.location');
  const trustStorePassword = storeFile && storePassword(settings, 'ssl.truststore.password');
  const location = file(settings, 'ssl.ca.location');
  // With `probe`, librdkafka searches the usual system locations.
  const isProbed = location === 'probe';
  const caFile = (isProbed ? undefined : location) ?? storeFile;
  const notes: ImportNote[] =
    isProbed && text === undefined && caFile === undefined
      ? [{ kind: 'authorities', text: 'ssl.ca.location=probe' }]
      : [];
  return {
    connection: text === undefined ? (caFile === undefined ? {} : { caFile }) : { ca: normalizePem(text) },
    secrets: trustStorePassword ? { trustStorePassword } : {},
    notes,
    used: [
      ...['certificates', 'location', 'type', 'password'].map((name) => `ssl.truststore.${name}`),
      'ssl.ca.pem',
      'ssl.ca.location',
    ],
  };
}

function importKeyStore(settings: ClientSettings): ImportedPart {
  const chain = value(settings, 'ssl.keystore.certificate.chain') ?? value(settings, 'ssl.certificate.pem');
  const key = value(settings, 'ssl.keystore.key') ?? value(settings, 'ssl.key.pem');
  const storeFile = file(settings, 'ssl.keystore.location');
  const certFile = file(settings, 'ssl.certificate.location') ?? storeFile;
  const keyFile = file(settings, 'ssl.key.location') ?? storeFile;
  const keyStorePassword = storeFile && storePassword(settings, 'ssl.keystore.password');
  const passphrase = (storeFile === undefined ? value : storePassword)(settings, 'ssl.key.password');
  return {
    connection: {
      ...(chain === undefined ? {} : { cert: normalizePem(chain) }),
      ...(chain !== undefined || certFile === undefined ? {} : { certFile }),
      ...(key !== undefined || keyFile === undefined ? {} : { keyFile }),
    },
    secrets: {
      ...(key === undefined ? {} : { key: normalizePem(key) }),
      ...(passphrase === undefined ? {} : { passphrase }),
      ...(keyStorePassword ? { keyStorePassword } : {}),
    },
    notes: [],
    used: [
      ...['certificate.chain', 'key', 'location', 'type', 'password'].map((name) => `ssl.keystore.${name}`),
      ...['ssl.key.password', 'ssl.certificate.pem', 'ssl.key.pem'],
      ...['ssl.certificate.location', 'ssl.key.location'],
    ],
  };
}

/** An empty value or `none` turns host name verification off. */
function importHostnameVerification(settings: ClientSettings): ImportedPart {
  const key = 'ssl.endpoint.identification.algorithm';
  const algorithm = settings.get(key)?.trim().toLowerCase();
  const isOff = algorithm === '' || algorithm === 'none';
  const used = isOff || algorithm === 'https' ? [key] : [];
  return { connection: isOff ? { anyName: true } : {}, secrets: {}, notes: [], used };
}

/** Restores the line breaks. Java accepts PEM text on one line, but OpenSSL does not. */
function normalizePem(text: string): string {
  return text.replaceAll(
    /-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \1-----/gs,
    (block: string, label: string, body: string) => {
      if (body.includes(':')) return block;
      const lines = body.replaceAll(/\s+/g, '').match(/.{1,64}/g) ?? [];
      return [`-----BEGIN ${label}-----`, ...lines, `-----END ${label}-----`, ''].join('\n');
    },
  );
}

/** Removes the quotes that some users put around paths. */
function file(settings: ClientSettings, key: string): string | undefined {
  return value(settings, key)?.replace(/^(["'])(.*)\1$/s, '$2');
}

/** Kafka's Java client trims its settings, including passwords. */
function storePassword(settings: ClientSettings, key: string): string | undefined {
  return value(settings, key)?.trim();
}

function value(settings: ClientSettings, key: string): string | undefined {
  const text = settings.get(key);
  return text === undefined || text.trim() === '' ? undefined : text;
}

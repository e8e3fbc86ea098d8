/**
 * Imports a client's trusted CAs and its own certificate from the `ssl.*` settings. PEM is supported, but
 * Java key stores are not.
 */
import type { ImportedPart, ImportNote } from './clientProperties.ts';
import { normalizeKeyword } from './oddValues.ts';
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
  const type =
    storeFile === undefined ? 'PEM' : detectStoreType(storeFile, settings.get('ssl.truststore.type'));
  const location = file(settings, 'ssl.ca.location');
  // With `probe`, librdkafka searches the usual system locations.
  const isProbed = location === 'probe';
  const caFile = (isProbed ? undefined : location) ?? (type === 'PEM' ? storeFile : undefined);
  const notes: ImportNote[] = [
    ...(storeFile === undefined || type === 'PEM'
      ? []
      : [{ kind: 'store', file: storeFile, type, holds: 'authority' } as const]),
    ...(isProbed && text === undefined && caFile === undefined
      ? [{ kind: 'authorities', text: 'ssl.ca.location=probe' } as const]
      : []),
  ];
  return {
    connection: text === undefined ? (caFile === undefined ? {} : { caFile }) : { ca: normalizePem(text) },
    secrets: {},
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
  const type =
    storeFile === undefined ? 'PEM' : detectStoreType(storeFile, settings.get('ssl.keystore.type'));
  const pemStore = type === 'PEM' ? storeFile : undefined;
  const certFile = file(settings, 'ssl.certificate.location') ?? pemStore;
  const keyFile = file(settings, 'ssl.key.location') ?? pemStore;
  const passphrase = value(settings, 'ssl.key.password');
  const notes: ImportNote[] =
    storeFile === undefined || type === 'PEM' ? [] : [{ kind: 'store', file: storeFile, type, holds: 'key' }];
  return {
    connection: {
      ...(chain === undefined ? {} : { cert: normalizePem(chain) }),
      ...(chain !== undefined || certFile === undefined ? {} : { certFile }),
      ...(key !== undefined || keyFile === undefined ? {} : { keyFile }),
    },
    secrets: {
      ...(key === undefined ? {} : { key: normalizePem(key) }),
      ...(passphrase === undefined || notes.length > 0 ? {} : { passphrase }),
    },
    notes,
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

/** If the type is missing or unknown, it is inferred from the file extension and defaults to JKS. */
function detectStoreType(file: string, type: string | undefined): 'PEM' | 'JKS' | 'PKCS12' {
  const declaredType = normalizeKeyword(type ?? '');
  if (declaredType === 'PEM' || declaredType === 'PKCS12' || declaredType === 'JKS') return declaredType;
  if (/\.(pem|crt|cer|key)$/i.test(file)) return 'PEM';
  return /\.(p12|pfx)$/i.test(file) ? 'PKCS12' : 'JKS';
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

function value(settings: ClientSettings, key: string): string | undefined {
  const text = settings.get(key);
  return text === undefined || text.trim() === '' ? undefined : text;
}

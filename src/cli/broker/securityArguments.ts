/**
 * Parses and validates the TLS, SASL and authorization options. Each error message explains how to fix the
 * problem.
 */

import { readFileSync } from 'node:fs';
import { createSecureContext } from 'node:tls';
import { errorMessage, UsageError } from '../../base/errors.ts';
import type { OptionValues } from '../../base/process/optionTable.ts';
import { decodeText } from '../../base/text/decodeText.ts';
import type { ListenerSecurity, SaslMechanismName } from '../../cluster/server/control.ts';
import type { securityOptions } from '../definitions/brokerDefinitions.ts';
import { parseAuthorizer } from './authorizerArguments.ts';
import { findTokenOption, parseTokens } from './tokenArguments.ts';

export type SecurityArguments = OptionValues<typeof securityOptions>;

const mechanisms: Readonly<Record<string, SaslMechanismName>> = {
  plain: 'PLAIN',
  'scram-sha-256': 'SCRAM-SHA-256',
  'scram-sha-512': 'SCRAM-SHA-512',
  oauthbearer: 'OAUTHBEARER',
};

/**
 * Returns undefined for a plaintext listener without authentication or authorization.
 * @throws {UsageError}
 */
export function parseSecurity(values: SecurityArguments): ListenerSecurity | undefined {
  const tls = parseTls(values);
  const sasl = parseSasl(values);
  const authorizer = parseAuthorizer(values);
  if (tls === undefined && sasl === undefined && authorizer === undefined) return undefined;
  return {
    ...(tls === undefined ? {} : { tls }),
    ...(sasl === undefined ? {} : { sasl }),
    ...(authorizer === undefined ? {} : { authorizer }),
  };
}

function parseTls(values: SecurityArguments): ListenerSecurity['tls'] {
  const { tls, 'tls-client-ca': clientCaFile } = values;
  if (tls === undefined) {
    if (clientCaFile !== undefined) throw new UsageError('--tls-client-ca requires --tls CERT,KEY');
    return undefined;
  }
  const [certFile = '', keyFile = '', ...extra] = tls.split(',');
  if (certFile === '' || keyFile === '' || extra.length > 0) {
    throw new UsageError(`--tls ${tls}: expected CERT,KEY (a certificate and its private key as PEM files)`);
  }
  const [cert, key] = [readPem(certFile, '--tls'), readPem(keyFile, '--tls')];
  const clientCa = clientCaFile === undefined ? undefined : readPem(clientCaFile, '--tls-client-ca');
  try {
    createSecureContext({ cert, key, ...(clientCa === undefined ? {} : { ca: clientCa }) });
  } catch (error) {
    const reason = errorMessage(error);
    throw new UsageError(
      `--tls ${tls}: ${reason}. Use a certificate and its matching private key as PEM files without a passphrase.`,
    );
  }
  return { cert, key, ...(clientCa === undefined ? {} : { clientCa }) };
}

function readPem(file: string, option: string): string {
  let bytes: Uint8Array;
  try {
    bytes = readFileSync(file);
  } catch (error) {
    throw new UsageError(`${option}: cannot read ${file}: ${errorMessage(error)}`);
  }
  const text = decodeText(bytes)?.text;
  if (text === undefined) throw new UsageError(`${option}: ${file} is not in PEM format`);
  return text;
}

function parseSasl(values: SecurityArguments): ListenerSecurity['sasl'] {
  const { sasl = [], user = [], 'max-reauth-ms': reauth } = values;
  const enabledMechanisms = sasl.map(parseMechanism);
  const usesTokens = enabledMechanisms.includes('OAUTHBEARER');
  const usesPasswords = enabledMechanisms.some((mechanism) => mechanism !== 'OAUTHBEARER');
  const tokenOption = findTokenOption(values);
  if (tokenOption !== undefined && !usesTokens)
    throw new UsageError(`--${tokenOption} requires --sasl oauthbearer`);
  if (user.length > 0 && !usesPasswords)
    throw new UsageError('--user requires --sasl plain, scram-sha-256 or scram-sha-512');
  if (enabledMechanisms.length === 0) return undefined;
  if (user.length === 0 && usesPasswords)
    throw new UsageError('--sasl requires at least one --user name:password');
  const maxReauthMs = Number(reauth ?? '0');
  if (!Number.isInteger(maxReauthMs) || maxReauthMs < 0) {
    throw new UsageError(`--max-reauth-ms: expected a whole number of milliseconds, got ${reauth}`);
  }
  const tokens = usesTokens ? { tokens: parseTokens(values) } : {};
  return { mechanisms: enabledMechanisms, users: user.map(parseUser), maxReauthMs, ...tokens };
}

function parseMechanism(text: string): SaslMechanismName {
  const mechanism = mechanisms[text.toLowerCase()];
  if (mechanism === undefined) {
    throw new UsageError(`--sasl ${text}: expected ${Object.keys(mechanisms).join(', ')}`);
  }
  return mechanism;
}

function parseUser(text: string): { readonly name: string; readonly password: string } {
  const end = text.indexOf(':');
  const [name, password] = [text.slice(0, Math.max(end, 0)), text.slice(end + 1)];
  if (name === '' || password === '') throw new UsageError('--user: expected name:password');
  return { name, password };
}

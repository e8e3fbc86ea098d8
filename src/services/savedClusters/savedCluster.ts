/**
 * A cluster that the user added: its stored settings, its secrets, and the profile that is built from both.
 * The only I/O is reading certificate files.
 */

import { englishLocalizer, type Localizer } from '../../base/localizer.ts';
import { parseMskRegion } from '../../client/auth/mskLogin.ts';
import type {
  ClusterProfile,
  ClusterSecurity,
  IamOptions,
  RegistryProfile,
  SaslOptions,
} from '../../client/model.ts';
import { loadTlsOptions } from './loadTlsOptions.ts';
import { pickRegistrySecrets, type RegistrySecrets, type SavedRegistry } from './savedRegistry.ts';

export const securityProtocols = ['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL'] as const;
export type SecurityProtocol = (typeof securityProtocols)[number];

export const saslMechanisms = [
  'PLAIN',
  'SCRAM-SHA-256',
  'SCRAM-SHA-512',
  'OAUTHBEARER',
  'AWS_MSK_IAM',
] as const;
export type SaslMechanism = (typeof saslMechanisms)[number];

/** Stored unencrypted, so it must not contain secrets. */
export interface SavedCluster extends SavedAccess {
  readonly id: string;
  readonly name: string;
  readonly bootstrapServers: readonly string[];
  readonly readOnly: boolean;
  /**
   * The machine on which the cluster was saved (see `savedLocation.ts`). File paths and 127.0.0.1 refer to
   * that machine. Missing in older entries.
   */
  readonly savedIn?: string;
  readonly protocol: SecurityProtocol;
  /** Used only with SASL. */
  readonly mechanism?: SaslMechanism;
  /** SASL extensions that are sent with the token, e.g. `logicalCluster`. */
  readonly extensions?: Readonly<Record<string, string>>;
  /**
   * For AWS_MSK_IAM, true if the keys are stored as secrets. Otherwise, they come from `awsProfile` or the
   * environment.
   */
  readonly hasAwsKeys?: boolean;
  readonly awsProfile?: string;
  /** Used if the bootstrap server names do not contain a region. */
  readonly awsRegion?: string;
  readonly schemaRegistry?: SavedRegistry;
}

/** The login and certificate settings of brokers or a schema registry. */
export interface SavedAccess {
  readonly username?: string;
  /**
   * The endpoint for OAUTHBEARER with client credentials. Without it, the token itself is stored as a secret.
   */
  readonly tokenEndpoint?: string;
  readonly clientId?: string;
  readonly scope?: string;
  /**
   * Kafka's `sasl.oauthbearer.header.urlencode`. It defaults to true for clusters that were saved without it.
   */
  readonly headerUrlencode?: boolean;
  /** Paths of PEM files or Java stores, which are read again for each connection. */
  readonly caFile?: string;
  readonly certFile?: string;
  readonly keyFile?: string;
  /**
   * The certificates as PEM text, if the imported configuration contained them inline instead of as files.
   * Certificates are not secret.
   */
  readonly ca?: string;
  readonly cert?: string;
  /** The name expected in the certificate, if it differs from the broker's address. */
  readonly serverName?: string;
  /** Skips host name verification, like an empty `ssl.endpoint.identification.algorithm` in Kafka. */
  readonly anyName?: boolean;
}

/** Stored only in the editor's secret storage. */
export interface ClusterSecrets extends RegistrySecrets {
  readonly password?: string;
  readonly token?: string;
  readonly clientSecret?: string;
  readonly accessKeyId?: string;
  readonly secretAccessKey?: string;
  readonly sessionToken?: string;
  /** The private key as PEM text, if the imported configuration contained it inline instead of as a file. */
  readonly key?: string;
  /** The passphrase of the private key. */
  readonly passphrase?: string;
  readonly trustStorePassword?: string;
  readonly keyStorePassword?: string;
}

export type SecretField = keyof ClusterSecrets;

/** Changes to secrets. A string is stored, `null` deletes the secret, and missing fields are unchanged. */
export type SecretChanges = { readonly [Field in SecretField]?: string | null };

/** Applies the changes and returns the secrets to store. */
export function mergeSecrets(stored: ClusterSecrets, changes: SecretChanges): ClusterSecrets {
  const all = Object.entries({ ...stored, ...changes });
  return Object.fromEntries(all.filter(([, value]) => typeof value === 'string' && value !== ''));
}

export function usesTls({ protocol }: Pick<SavedCluster, 'protocol'>): boolean {
  return protocol.endsWith('SSL');
}

export function usesSasl({ protocol }: Pick<SavedCluster, 'protocol'>): boolean {
  return protocol.startsWith('SASL');
}

/** Returns the region in the bootstrap server names, or else the configured one. */
export function resolveAwsRegion({ bootstrapServers, awsRegion }: SavedCluster): string | undefined {
  return bootstrapServers.map(parseMskRegion).find((region) => region !== undefined) ?? awsRegion;
}

/** @throws {Error} if a certificate or key file for the brokers is unreadable */
export async function buildClusterProfile(
  saved: SavedCluster,
  secrets: ClusterSecrets,
  l10n: Localizer = englishLocalizer,
): Promise<ClusterProfile> {
  const { id, name, bootstrapServers, readOnly } = saved;
  const security: ClusterSecurity = {
    ...(usesTls(saved) ? { tls: await loadTlsOptions(saved, secrets, l10n) } : {}),
    ...(usesSasl(saved) ? { sasl: buildSaslOptions(saved, secrets) } : {}),
  };
  const schemaRegistry =
    saved.schemaRegistry &&
    (await buildRegistryProfile(saved.schemaRegistry, pickRegistrySecrets(secrets), l10n));
  return { id, name, bootstrapServers, readOnly, security, ...(schemaRegistry && { schemaRegistry }) };
}

async function buildRegistryProfile(
  saved: SavedRegistry,
  secrets: ClusterSecrets,
  l10n: Localizer,
): Promise<RegistryProfile> {
  const { url, auth, username = '', logicalCluster, identityPool, idBytes, idKind } = saved;
  return {
    url,
    ...(idBytes && { idBytes }),
    ...(idKind && { idKind }),
    ...(auth === 'basic' && { login: { username, password: secrets.password ?? '' } }),
    ...(auth === 'bearer' && { login: buildBearerOptions(saved, secrets), logicalCluster, identityPool }),
    ...(url.startsWith('https:') &&
      (await loadTlsOptions(saved, secrets, l10n).then((tls) => ({ tls }), toTlsProblem))),
  };
}

/**
 * Converts the error for an unreadable certificate file of the registry to a message. The error is not fatal,
 * because the brokers work without the registry.
 */
function toTlsProblem({ path, code, message }: NodeJS.ErrnoException): Pick<RegistryProfile, 'problem'> {
  if (path === undefined) return { problem: message };
  return { problem: `Cannot read ${path}: ${code ?? message}. Check the file and connect again.` };
}

function buildSaslOptions(saved: SavedCluster, secrets: ClusterSecrets): SaslOptions {
  const { mechanism = 'PLAIN', username = '', extensions } = saved;
  if (mechanism === 'AWS_MSK_IAM') return buildIamOptions(saved, secrets);
  if (mechanism !== 'OAUTHBEARER') return { mechanism, username, password: secrets.password ?? '' };
  return { ...buildBearerOptions(saved, secrets), ...(extensions === undefined ? {} : { extensions }) };
}

function buildBearerOptions(
  saved: SavedAccess,
  secrets: ClusterSecrets,
): Extract<SaslOptions, { readonly mechanism: 'OAUTHBEARER' }> {
  const { tokenEndpoint, clientId = '', scope, headerUrlencode } = saved;
  const mechanism = 'OAUTHBEARER';
  return tokenEndpoint === undefined
    ? { mechanism, token: secrets.token ?? '' }
    : {
        mechanism,
        tokenEndpoint,
        clientId,
        clientSecret: secrets.clientSecret ?? '',
        ...(scope === undefined ? {} : { scope }),
        ...(headerUrlencode === undefined ? {} : { headerUrlencode }),
      };
}

function buildIamOptions(saved: SavedCluster, secrets: ClusterSecrets): IamOptions {
  const { hasAwsKeys, awsProfile: profile } = saved;
  const { accessKeyId = '', secretAccessKey = '', sessionToken } = secrets;
  const region = resolveAwsRegion(saved);
  return {
    mechanism: 'AWS_MSK_IAM',
    ...(hasAwsKeys === true ? { keys: { accessKeyId, secretAccessKey, sessionToken } } : {}),
    ...(profile === undefined ? {} : { profile }),
    ...(region === undefined ? {} : { region }),
  };
}

/**
 * Parses comma-separated `host:port` addresses, such as `kafka-1:9092, [::1]:9093`.
 * @returns undefined if the list is empty or any address is invalid
 */
export function parseServers(text: string): readonly string[] | undefined {
  // Like Kafka's clients, this skips empty entries, such as after a trailing comma.
  const servers = text.split(',').flatMap((server) => server.trim() || []);
  const areValid = servers.every((server) => {
    const [, port] = /^(?:\[[0-9a-fA-F:]+\]|[^\s:/@]+):(\d{1,5})$/.exec(server) ?? [];
    return port !== undefined && Number(port) >= 1 && Number(port) <= 65_535;
  });
  return areValid && servers.length > 0 ? servers : undefined;
}

/**
 * A cluster that the user has added: what is kept of it in the open, which secrets go with it, and the
 * profile that both make. Pure but for the files of certificates, which `readFile` reads.
 */

import { parseMskRegion } from '../client/auth/mskLogin.ts';
import type {
  ClusterProfile,
  ClusterSecurity,
  IamOptions,
  RegistryProfile,
  SaslOptions,
  TlsOptions,
} from '../client/model.ts';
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

/** Kept in the open: nothing here may be secret. */
export interface SavedCluster extends SavedAccess {
  readonly id: string;
  readonly name: string;
  readonly bootstrapServers: readonly string[];
  readonly readOnly: boolean;
  /** The machine that its files and 127.0.0.1 are of, as `savedPlace.ts` names it. Older ones do not tell. */
  readonly savedIn?: string;
  readonly protocol: SecurityProtocol;
  /** With SASL. */
  readonly mechanism?: SaslMechanism;
  /** What the broker is told beside the token, e.g. `logicalCluster`. */
  readonly extensions?: Readonly<Record<string, string>>;
  /**
   * AWS_MSK_IAM: the keys are among the secrets, or a profile has them; else they are those of the
   * environment.
   */
  readonly hasAwsKeys?: boolean;
  readonly awsProfile?: string;
  /** Where the names of the bootstrap servers do not tell it. */
  readonly awsRegion?: string;
  readonly schemaRegistry?: SavedRegistry;
}

/** The login and the certificates, of brokers or of a schema registry. */
export interface SavedAccess {
  readonly username?: string;
  /** OAUTHBEARER by client credentials; without it the token itself is kept as a secret. */
  readonly tokenEndpoint?: string;
  readonly clientId?: string;
  readonly scope?: string;
  /** Kafka's `sasl.oauthbearer.header.urlencode`. Clusters that were saved without it are used to true. */
  readonly headerUrlencode?: boolean;
  /** Paths of PEM files, read anew at each connection. */
  readonly caFile?: string;
  readonly certFile?: string;
  readonly keyFile?: string;
  /** PEM texts, where an import brought no files. A certificate is no secret. */
  readonly ca?: string;
  readonly cert?: string;
  /** The name the certificate must have, where it is not the broker's address. */
  readonly serverName?: string;
  /** Kafka's empty `ssl.endpoint.identification.algorithm`. */
  readonly anyName?: boolean;
}

/** Kept in the editor's secret storage, and nowhere else. */
export interface ClusterSecrets extends RegistrySecrets {
  readonly password?: string;
  readonly token?: string;
  readonly clientSecret?: string;
  readonly accessKeyId?: string;
  readonly secretAccessKey?: string;
  readonly sessionToken?: string;
  /** The private key as a PEM text, where an import brought no file. */
  readonly key?: string;
  /** Of the private key. */
  readonly passphrase?: string;
}

export type SecretField = keyof ClusterSecrets;

/**
 * What was answered about secrets: a text is stored, `null` forgets what is stored, the others stay as they
 * are.
 */
export type SecretChanges = { readonly [Field in SecretField]?: string | null };

/** What is to be stored from now on. */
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

/** Where the brokers of Amazon MSK are, as far as is known. */
export function resolveAwsRegion({ bootstrapServers, awsRegion }: SavedCluster): string | undefined {
  return bootstrapServers.map(parseMskRegion).find((region) => region !== undefined) ?? awsRegion;
}

/** @throws what `readFile` throws for a file of the brokers that cannot be read */
export async function buildClusterProfile(
  saved: SavedCluster,
  secrets: ClusterSecrets,
  readFile: (path: string) => Promise<string>,
): Promise<ClusterProfile> {
  const { id, name, bootstrapServers, readOnly } = saved;
  const security: ClusterSecurity = {
    ...(usesTls(saved) ? { tls: await buildTlsOptions(saved, secrets, readFile) } : {}),
    ...(usesSasl(saved) ? { sasl: buildSaslOptions(saved, secrets) } : {}),
  };
  const schemaRegistry =
    saved.schemaRegistry &&
    (await buildRegistryProfile(saved.schemaRegistry, pickRegistrySecrets(secrets), readFile));
  return { id, name, bootstrapServers, readOnly, security, ...(schemaRegistry && { schemaRegistry }) };
}

async function buildRegistryProfile(
  saved: SavedRegistry,
  secrets: ClusterSecrets,
  readFile: (path: string) => Promise<string>,
): Promise<RegistryProfile> {
  const { url, auth, username = '', logicalCluster, identityPool, idBytes } = saved;
  return {
    url,
    ...(idBytes && { idBytes }),
    ...(auth === 'basic' && { login: { username, password: secrets.password ?? '' } }),
    ...(auth === 'bearer' && { login: buildBearerOptions(saved, secrets), logicalCluster, identityPool }),
    ...(url.startsWith('https:') &&
      (await buildTlsOptions(saved, secrets, readFile).then((tls) => ({ tls }), toTlsProblem))),
  };
}

/** The brokers can be used without the registry. */
function toTlsProblem({
  path = 'a PEM file',
  code,
  message,
}: NodeJS.ErrnoException): Pick<RegistryProfile, 'tlsProblem'> {
  return { tlsProblem: `Cannot read ${path}: ${code ?? message}. Check the file and connect again.` };
}

async function buildTlsOptions(
  { caFile, certFile, keyFile, serverName, anyName, ...texts }: SavedAccess,
  { key: keyText, passphrase }: ClusterSecrets,
  readFile: (path: string) => Promise<string>,
): Promise<TlsOptions> {
  const [ca = texts.ca, cert = texts.cert, key = keyText] = await Promise.all(
    [caFile, certFile, keyFile].map((path) => (path === undefined ? undefined : readFile(path))),
  );
  return {
    ...(ca === undefined ? {} : { ca }),
    ...(cert === undefined ? {} : { cert }),
    ...(key === undefined ? {} : { key }),
    ...(passphrase === undefined ? {} : { passphrase }),
    ...(serverName === undefined ? {} : { serverName }),
    ...(anyName === undefined ? {} : { anyName }),
  };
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
 * The bootstrap servers of a text such as `kafka-1:9092, [::1]:9093`: hosts with ports, separated by commas.
 * @returns undefined when one of them is not
 */
export function parseServers(text: string): readonly string[] | undefined {
  // Kafka's clients pass over what is empty, as behind the last comma.
  const servers = text.split(',').flatMap((server) => server.trim() || []);
  const areValid = servers.every((server) => {
    const [, port] = /^(?:\[[0-9a-fA-F:]+\]|[^\s:/@]+):(\d{1,5})$/.exec(server) ?? [];
    return port !== undefined && Number(port) >= 1 && Number(port) <= 65_535;
  });
  return areValid && servers.length > 0 ? servers : undefined;
}

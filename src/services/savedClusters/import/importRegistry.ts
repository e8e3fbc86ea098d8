/**
 * Imports the schema registry's URL, login and TLS settings from the properties of Confluent's serializers.
 */

import { endpointProblem } from '../../../client/auth/tokenEndpoint.ts';
import {
  asRegistrySecrets,
  isApicurio,
  parseRegistryUrl,
  type RegistryAddress,
  type SavedRegistry,
} from '../savedRegistry.ts';
import type { ImportedCluster } from './clientProperties.ts';
import { apicurioIdKeys, importApicurioId } from './importApicurioId.ts';
import { importTls } from './importTls.ts';
import { normalizeKeyword } from './oddValues.ts';
import type { ClientSettings } from './settings.ts';

const prefix = 'schema.registry.';
export const registryUrlKey = `${prefix}url`;

export interface ImportedRegistry extends Omit<ImportedCluster, 'connection'> {
  /** A missing URL means that there is no registry. */
  readonly connection: Partial<SavedRegistry>;
}

export function isRegistryKey(key: string): boolean {
  return /^(schema\.registry|basic\.auth|bearer\.auth)\./.test(key) || apicurioIdKeys.includes(key);
}

/** @param cluster the imported broker connection. The registry may inherit its login. */
export function importRegistry(settings: ClientSettings, cluster: ImportedCluster): ImportedRegistry {
  // All URLs in a list belong to the same registry, so the first is used.
  const [firstUrl = ''] = (settings.get(registryUrlKey) ?? '')
    .replace(/^(["'])(.*)\1$/, '$2')
    .split(/,\s*(?=https?:|$)/i);
  if (firstUrl.trim() === '') return noRegistry;
  const address = parseRegistryUrl(firstUrl);
  if (address === undefined) return { ...noRegistry, notes: [{ kind: 'registryUrl', key: registryUrlKey }] };
  const entries = [...settings].filter(([key]) => isRegistryKey(key));
  const registrySettings = new Map(entries.map(([key, value]) => [key.replace(prefix, ''), value]));
  const tls = importTls(address.url.startsWith('https:') ? registrySettings : new Map());
  const id = importApicurioId(isApicurio(address.url) ? settings : new Map());
  const login =
    importBearerLogin(registrySettings, cluster) ??
    importBasicLogin(registrySettings, address, cluster) ??
    noRegistry;
  const unsupportedKeys = entries.flatMap(([key, value]) => {
    const name = key.replace(prefix, '');
    const isKnown = name.endsWith('.credentials.source')
      ? credentialSources.test(normalizeKeyword(value))
      : supportedKeys.test(name);
    return isKnown || tls.used.includes(name) || id.used.includes(name) ? [] : [key];
  });
  return {
    connection: { url: address.url, ...tls.connection, ...login.connection, ...id.connection },
    secrets: { ...tls.secrets, ...login.secrets },
    notes: [
      ...tls.notes,
      ...login.notes,
      ...(unsupportedKeys.length === 0 ? [] : [{ kind: 'unsupported', keys: unsupportedKeys } as const]),
    ],
  };
}

export function withRegistry(
  cluster: ImportedCluster,
  { connection, secrets, notes }: ImportedRegistry,
): ImportedCluster {
  const { url } = connection;
  return {
    connection: { ...cluster.connection, ...(url && { schemaRegistry: { ...connection, url } }) },
    secrets: { ...cluster.secrets, ...asRegistrySecrets(secrets) },
    notes: [...notes, ...cluster.notes],
  };
}

const noRegistry: ImportedRegistry = { connection: {}, secrets: {}, notes: [] };
const credentialSources = /^(URL|USER_INFO|SASL_INHERIT|STATIC_TOKEN|OAUTHBEARER|SASL_OAUTHBEARER_INHERIT)$/;
const supportedKeys =
  /^(url|basic\.auth\.user\.info|bearer\.auth\.(token|issuer\.endpoint\.url|client\.(id|secret)|scope|logical\.cluster|identity\.pool\.id))$/;

function importBasicLogin(
  registrySettings: ClientSettings,
  { login }: RegistryAddress,
  cluster: ImportedCluster,
): ImportedRegistry | undefined {
  const source = normalizeKeyword(registrySettings.get('basic.auth.credentials.source') ?? '');
  const info =
    source === 'URL' ? null : /^([^:]+):?(.*)$/s.exec(registrySettings.get('basic.auth.user.info') ?? '');
  const [username, password] =
    source === 'SASL_INHERIT'
      ? [cluster.connection.username, cluster.secrets.password]
      : (info?.slice(1) ?? [login?.username, login?.password]);
  if (username === undefined) return undefined;
  return { connection: { auth: 'basic', username }, secrets: password ? { password } : {}, notes: [] };
}

function importBearerLogin(
  registrySettings: ClientSettings,
  cluster: ImportedCluster,
): ImportedRegistry | undefined {
  const readBearerSetting = (name: string) =>
    registrySettings.get(`bearer.auth.${name}`)?.trim() || undefined;
  const inherited =
    normalizeKeyword(readBearerSetting('credentials.source') ?? '') === 'SASL_OAUTHBEARER_INHERIT'
      ? cluster
      : undefined;
  const token = readBearerSetting('token');
  const tokenEndpoint = readBearerSetting('issuer.endpoint.url') ?? inherited?.connection.tokenEndpoint;
  const logicalCluster = readBearerSetting('logical.cluster');
  const identityPool =
    readBearerSetting('identity.pool.id') ?? inherited?.connection.extensions?.identityPoolId;
  const bearer = {
    auth: 'bearer',
    ...(logicalCluster && { logicalCluster }),
    ...(identityPool && { identityPool }),
  } as const;
  if (tokenEndpoint === undefined)
    return token === undefined ? undefined : { connection: bearer, secrets: { token }, notes: [] };
  if (endpointProblem(tokenEndpoint) !== undefined)
    return { connection: bearer, secrets: {}, notes: [{ kind: 'endpoint', text: tokenEndpoint }] };
  const clientId = readBearerSetting('client.id') ?? inherited?.connection.clientId ?? '';
  const clientSecret = readBearerSetting('client.secret') ?? inherited?.secrets.clientSecret;
  const scope = readBearerSetting('scope') ?? inherited?.connection.scope;
  return {
    connection: { ...bearer, tokenEndpoint, clientId, headerUrlencode: false, ...(scope && { scope }) },
    secrets: clientSecret ? { clientSecret } : {},
    notes: [],
  };
}

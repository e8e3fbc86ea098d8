/**
 * A cluster's schema registry as a draft of its own, so that the questions about logins and certificates
 * serve both. Pure.
 */

import type { ClusterDraft } from './clusterDraft.ts';
import type { SavedCluster } from './savedCluster.ts';
import {
  asRegistrySecrets,
  parseRegistryUrl,
  registrySecretFields,
  registrySecretsIn,
  type SavedRegistry,
} from './savedRegistry.ts';

/**
 * A user and password are asked for as for PLAIN, a token as for OAUTHBEARER. Without a registry nothing is.
 */
export function registryDraft({ saved, secrets, stored }: ClusterDraft): ClusterDraft {
  const { id, name, readOnly, bootstrapServers, schemaRegistry: registry } = saved;
  const transport = registry?.url.startsWith('https:') ? 'SSL' : 'PLAINTEXT';
  const asCluster: SavedCluster = {
    ...{ id, name, readOnly, bootstrapServers },
    protocol: registry?.auth === undefined ? transport : `SASL_${transport}`,
    mechanism: registry?.auth === 'bearer' ? 'OAUTHBEARER' : 'PLAIN',
  };
  return {
    saved: { ...asCluster, ...registry },
    secrets: registrySecretsIn(secrets),
    stored: new Set(registrySecretFields.filter((field) => stored.has(`registry.${field}`))),
  };
}

/** The cluster's draft with what was answered about its `registryDraft`. */
export function withRegistryDraft(draft: ClusterDraft, answered: Partial<ClusterDraft>): ClusterDraft {
  const { saved, secrets } = { ...registryDraft(draft), ...answered };
  const { id, name, readOnly, bootstrapServers, protocol, mechanism, ...registry } = saved;
  const others = Object.entries(draft.secrets).filter(([field]) => !field.startsWith('registry.'));
  return {
    ...draft,
    saved: { ...draft.saved, schemaRegistry: registry as SavedRegistry },
    secrets: { ...Object.fromEntries(others), ...asRegistrySecrets(secrets) },
  };
}

/**
 * A login in the URL moves to the secrets. Without a URL the registry is given up, and its secrets with it.
 */
export function withRegistryUrl(draft: ClusterDraft, text: string): ClusterDraft {
  const { schemaRegistry: before, ...saved } = draft.saved;
  const { url, login } = parseRegistryUrl(text) ?? {};
  if (url === undefined) {
    const forgotten = Object.fromEntries(registrySecretFields.map((field) => [field, null]));
    return { ...draft, saved, secrets: { ...draft.secrets, ...asRegistrySecrets(forgotten) } };
  }
  const schemaRegistry: SavedRegistry = {
    headerUrlencode: false,
    ...before,
    url,
    idBytes: isApicurio(url) ? before?.idBytes : undefined,
    ...(login && { auth: 'basic', username: login.username }),
  };
  const secrets = { ...draft.secrets, ...(login && { 'registry.password': login.password }) };
  return { ...draft, saved: { ...saved, schemaRegistry }, secrets };
}

export function isApicurio(url: string): boolean {
  return url.includes('/apis/ccompat/');
}

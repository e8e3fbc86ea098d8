/**
 * A cluster's schema registry as a draft of its own, so that the questions about logins and certificates
 * serve both. Pure.
 */

import type { ClusterDraft } from './clusterDraft.ts';
import type { SavedCluster } from './savedCluster.ts';
import {
  asRegistrySecrets,
  parseRegistryUrl,
  pickRegistrySecrets,
  registrySecretFields,
  type SavedRegistry,
} from './savedRegistry.ts';

/**
 * A user and password are asked for as for PLAIN, a token as for OAUTHBEARER. Without a registry nothing is.
 */
export function toRegistryDraft({ saved, secrets, stored }: ClusterDraft): ClusterDraft {
  const { id, name, readOnly, bootstrapServers, schemaRegistry: registry } = saved;
  const transport = registry?.url.startsWith('https:') ? 'SSL' : 'PLAINTEXT';
  const asCluster: SavedCluster = {
    ...{ id, name, readOnly, bootstrapServers },
    protocol: registry?.auth === undefined ? transport : `SASL_${transport}`,
    mechanism: registry?.auth === 'bearer' ? 'OAUTHBEARER' : 'PLAIN',
  };
  return {
    saved: { ...asCluster, ...registry },
    secrets: pickRegistrySecrets(secrets),
    stored: new Set(registrySecretFields.filter((field) => stored.has(`registry.${field}`))),
  };
}

/** The cluster's draft with what was answered about its `toRegistryDraft`. */
export function withRegistryDraft(draft: ClusterDraft, changes: Partial<ClusterDraft>): ClusterDraft {
  const { saved, secrets } = { ...toRegistryDraft(draft), ...changes };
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
  const { schemaRegistry: previous, ...saved } = draft.saved;
  const { url, login } = parseRegistryUrl(text) ?? {};
  if (url === undefined) {
    const cleared = Object.fromEntries(registrySecretFields.map((field) => [field, null]));
    return { ...draft, saved, secrets: { ...draft.secrets, ...asRegistrySecrets(cleared) } };
  }
  const schemaRegistry: SavedRegistry = {
    headerUrlencode: false,
    ...previous,
    url,
    idBytes: isApicurio(url) ? previous?.idBytes : undefined,
    ...(login && { auth: 'basic', username: login.username }),
  };
  const secrets = { ...draft.secrets, ...(login && { 'registry.password': login.password }) };
  return { ...draft, saved: { ...saved, schemaRegistry }, secrets };
}

export function isApicurio(url: string): boolean {
  return url.includes('/apis/ccompat/');
}

/**
 * Presents a cluster's schema registry as a `ClusterDraft`, so that the same login and certificate prompts
 * work for both.
 */

import type { ClusterDraft } from './clusterDraft.ts';
import type { SavedCluster } from './savedCluster.ts';
import {
  asRegistrySecrets,
  isApicurio,
  parseRegistryUrl,
  pickRegistrySecrets,
  registrySecretFields,
  type SavedRegistry,
} from './savedRegistry.ts';

/**
 * Basic authentication maps to PLAIN, and bearer authentication maps to OAUTHBEARER. If the cluster has no
 * registry, the result has no login or TLS, so the user sees no prompts.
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

/** Applies the changes from a registry draft to the cluster's draft. */
export function withRegistryDraft(draft: ClusterDraft, changes: Partial<ClusterDraft>): ClusterDraft {
  const { saved, secrets } = { ...toRegistryDraft(draft), ...changes };
  const { id, name, readOnly, bootstrapServers, protocol, mechanism, ...registry } = saved;
  const clusterSecrets = Object.entries(draft.secrets).filter(([field]) => !field.startsWith('registry.'));
  return {
    ...draft,
    saved: { ...draft.saved, schemaRegistry: registry as SavedRegistry },
    secrets: { ...Object.fromEntries(clusterSecrets), ...asRegistrySecrets(secrets) },
  };
}

/** Moves credentials in the URL to the secrets. Without a URL, the registry and its secrets are removed. */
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
    idKind: isApicurio(url) ? previous?.idKind : undefined,
    ...(login && { auth: 'basic', username: login.username }),
  };
  const secrets = { ...draft.secrets, ...(login && { 'registry.password': login.password }) };
  return { ...draft, saved: { ...saved, schemaRegistry }, secrets };
}

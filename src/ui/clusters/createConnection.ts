/** Creates the connection that the views use. For a read-only cluster, the connection rejects all changes. */
import * as vscode from 'vscode';
import { ClusterClient } from '../../client/clusterClient.ts';
import { startPracticeConsumer } from '../../client/consume/practiceConsumer.ts';
import { localError } from '../../client/errors.ts';
import type { ClusterProfile, ClusterSecurity } from '../../client/model.ts';
import { readOnlyService } from '../../client/readOnly.ts';
import { RegistryClient } from '../../client/schemas/registryClient.ts';
import type { ClusterStatus } from '../../clusters/embedded/clusterStatus.ts';
import { readOnlyReason } from '../commands/checkWritable.ts';
import type { ClusterConnection } from './clusterAccess.ts';

export function createConnection(profile: ClusterProfile, hasMajority?: () => boolean): ClusterConnection {
  const service = new ClusterClient({ profile, ...(hasMajority && { hasMajority }) });
  const readOnlyMessage = profile.readOnly === true ? readOnlyReason(profile.name) : undefined;
  const registry = profile.schemaRegistry && new RegistryClient(profile.schemaRegistry, readOnlyMessage);
  if (readOnlyMessage === undefined) return { service, registry, startPracticeConsumer };
  return {
    service: readOnlyService(service, readOnlyMessage),
    registry,
    startPracticeConsumer: () => {
      throw localError(
        'READ_ONLY',
        vscode.l10n.t('{0} is read-only, so you cannot join its consumer groups.', profile.name),
      );
    },
  };
}

/** Returns undefined unless a cluster runs in this window or is attached. */
export function localProfile(status: ClusterStatus, security: ClusterSecurity): ClusterProfile | undefined {
  if (status.kind !== 'running' && status.kind !== 'attached') return undefined;
  const isEmbedded = status.kind === 'running';
  const url = status.schemaRegistry?.url;
  return {
    id: isEmbedded ? 'embedded' : 'attached',
    name: isEmbedded ? vscode.l10n.t('Embedded cluster') : vscode.l10n.t('Attached cluster'),
    bootstrapServers: status.bootstrapServers,
    security,
    ...(url !== undefined && { schemaRegistry: { url } }),
  };
}

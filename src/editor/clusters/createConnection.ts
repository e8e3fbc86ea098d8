/** Creates the connection that the views use. For a read-only cluster, the connection rejects all changes. */

import * as vscode from 'vscode';
import type { ClusterProfile, ClusterSecurity } from '../../client/model.ts';
import type { ClusterStatus } from '../../services/clusters/embedded/clusterStatus.ts';
import { openConnection } from '../../services/clusters/openConnection.ts';
import { readOnlyReason } from '../commands/checkWritable.ts';
import { type ClusterConnection, closedReason } from '../commands/clusterConnection.ts';
import type { ClusterProject } from './clusterProject.ts';
import { createEditorGuard } from './editorGuard.ts';

/**
 * @param project undefined for a saved cluster
 * @param hasMajority applies only to the embedded cluster
 */
export function createConnection(
  profile: ClusterProfile,
  project?: ClusterProject,
  hasMajority?: () => boolean,
): ClusterConnection {
  const reasons = {
    write: readOnlyReason(profile.name),
    join: vscode.l10n.t('{0} is read-only, so you cannot join its consumer groups.', profile.name),
    closed: closedReason(profile),
  };
  const projectGuard = createEditorGuard(() => connection, project);
  const connection: ClusterConnection = openConnection(
    { ...profile, projectGuard },
    { reasons, hasMajority: profile.id === 'embedded' ? hasMajority : undefined },
  );
  return connection;
}

/** Returns undefined unless a cluster runs in this window or is attached. */
export function localProfile(
  status: ClusterStatus,
  security: ClusterSecurity,
  listOtherClusters: NonNullable<ClusterProfile['listOtherClusters']>,
): ClusterProfile | undefined {
  if (status.kind !== 'running' && status.kind !== 'attached') return undefined;
  const isEmbedded = status.kind === 'running';
  const url = status.schemaRegistry?.url;
  return {
    id: isEmbedded ? 'embedded' : 'attached',
    name: isEmbedded ? vscode.l10n.t('Embedded cluster') : vscode.l10n.t('Attached cluster'),
    bootstrapServers: status.bootstrapServers,
    security,
    listOtherClusters,
    ...(url !== undefined && { schemaRegistry: { url } }),
  };
}

/** Returns a text that changes if the local cluster needs a new connection. It is empty without a cluster. */
export function getConnectionKey(profile: ClusterProfile | undefined): string {
  if (profile === undefined) return '';
  const registryUrl = profile.id === 'attached' ? profile.schemaRegistry?.url : undefined;
  return [profile.id, ...profile.bootstrapServers, registryUrl].join(' ');
}

/** How this window reaches the embedded cluster, or the one that it is attached to. */
import * as vscode from 'vscode';
import type { ClusterProfile, ClusterSecurity } from '../../client/model.ts';
import type { ClusterStatus } from '../../clusters/embedded/clusterStatus.ts';

/** Undefined while there is none. */
export function localProfile(status: ClusterStatus, security: ClusterSecurity): ClusterProfile | undefined {
  if (status.kind !== 'running' && status.kind !== 'attached') return undefined;
  const isOwn = status.kind === 'running';
  const url = status.schemaRegistry?.url;
  return {
    id: isOwn ? 'embedded' : 'attached',
    name: isOwn ? vscode.l10n.t('Embedded cluster') : vscode.l10n.t('Attached cluster'),
    bootstrapServers: status.bootstrapServers,
    security,
    ...(url !== undefined && { schemaRegistry: { url } }),
  };
}

import type { ClusterStatus } from '../../../../src/services/clusters/embedded/clusterStatus.ts';
import { noSecurity } from '../../../../src/services/clusters/embedded/embeddedSecurity.ts';
import { noFindings } from '../../../../src/services/clusters/live/liveFindings.ts';
import { clusterTree, type ExplorerState } from '../../../../src/views/sidebar/clusterTree.ts';
import type { TreeNode } from '../../../../src/views/sidebar/tree.ts';
import { defaultViewOptions } from '../../../../src/views/sidebar/viewOptions.ts';
import { createSnapshot, l10n } from './support.ts';

export const running: Extract<ClusterStatus, { readonly kind: 'running' }> = {
  kind: 'running',
  bootstrapServers: ['127.0.0.1:9092', '127.0.0.1:9093', '127.0.0.1:9094'],
  nodes: [1, 2, 3].map((nodeId) => ({ nodeId, port: 9091 + nodeId, state: 'running' })),
  memory: undefined,
};

export function buildTree(change: Partial<ExplorerState> = {}): readonly TreeNode[] {
  const state: ExplorerState = {
    status: running,
    snapshot: createSnapshot(),
    failure: undefined,
    remotes: [],
    currentLocation: 'local',
    remote: undefined,
    diagnosis: noFindings,
    showInternal: false,
    streamsTopics: new Map(),
    viewOptions: defaultViewOptions,
    activities: [],
    acls: undefined,
    security: noSecurity.settings,
    configs: () => undefined,
    getNamingWarning: () => undefined,
    ...change,
  };
  return clusterTree(state, l10n);
}

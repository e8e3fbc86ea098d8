/** Maintains the context keys with which menus and the palette hide the commands that do not apply. */

import * as vscode from 'vscode';
import type { Activities } from '../../services/clusters/live/activities.ts';
import type { RemoteClusters } from '../../services/savedClusters/remoteClusters.ts';
import type { ClusterAccess } from './clusterAccess.ts';

export function trackContextKeys(
  clusters: ClusterAccess,
  remotes: RemoteClusters,
  activities: Activities,
): vscode.Disposable {
  const lastValues = new Map<string, boolean>();
  const update = (): void => {
    const registry = clusters.control?.schemaRegistry;
    const nodes = clusters.control?.nodes ?? [];
    const hasBrokerFault = nodes.some(
      ({ networkFault, faults = [] }) => networkFault !== undefined || faults.length > 0,
    );
    const kinds = new Set(activities.running.map(({ activity }) => activity.kind));
    const values = {
      'eddy.cluster.readOnly': clusters.remote?.readOnly === true,
      'eddy.cluster.canFailRegistry': registry?.url !== undefined && registry.isUnavailable !== true,
      'eddy.cluster.canControl': nodes.length > 0,
      'eddy.cluster.hasDownBroker': nodes.some(({ state }) => state !== 'running'),
      'eddy.cluster.hasFault': hasBrokerFault || registry?.isUnavailable === true,
      'eddy.cluster.hasRegistry': clusters.current?.registry !== undefined,
      'eddy.cluster.hasSaved': remotes.list.length > 0,
      'eddy.example.isActive': kinds.has('example'),
      'eddy.kafkaFile.hasSchedule': kinds.has('schedule'),
      'eddy.kafkaFile.hasConsumer': kinds.has('consumer'),
    };
    for (const [key, value] of Object.entries(values)) {
      if (lastValues.get(key) !== value) void vscode.commands.executeCommand('setContext', key, value);
      lastValues.set(key, value);
    }
  };
  update();
  return vscode.Disposable.from(
    clusters.onDidChange(update),
    clusters.onDidChangeStatus(update),
    remotes.onDidChange(update),
    activities.onDidChange(update),
  );
}

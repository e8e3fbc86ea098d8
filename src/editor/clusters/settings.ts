/** Reads the `eddy.cluster.*` settings. */
import * as vscode from 'vscode';
import type { DataPlace } from '../../services/clusters/embedded/savedDataStore.ts';
import type { ClusterSettings } from '../../services/clusters/embedded/serverOptions.ts';

export const clusterSection = 'eddy.cluster';

export function readClusterSettings(): ClusterSettings {
  const section = vscode.workspace.getConfiguration(clusterSection);
  return {
    brokers: section.get('brokers', 3),
    port: section.get('port', 9092),
    schemaRegistryPort: section.get('schemaRegistry.port', 8081),
    autoCreateTopics: section.get('autoCreateTopics', true),
    fastRejoin: section.get('fastRejoin', true),
    processLookup: section.get('processLookup', true),
    defaultPartitions: section.get('defaultPartitions', 3),
    defaultReplicationFactor: section.get('defaultReplicationFactor', 3),
    memoryLimit: section.get('memoryLimit', 1024),
    persistence: section.get('persistence', 'memory'),
    flush: section.get('flush', 'os'),
  };
}

export function readConfiguredPlace(): DataPlace {
  return readClusterSettings().persistence === 'workspace' ? 'disk' : 'memory';
}

/** Returns whether the cluster starts automatically. Always false in an untrusted workspace. */
export function startsOnOpen(): boolean {
  return (
    vscode.workspace.isTrusted && vscode.workspace.getConfiguration(clusterSection).get('startOnOpen', false)
  );
}

/** Returns the settings that have a value in any settings file, even if it equals the default. */
export function listExplicitSettings(): ReadonlySet<keyof ClusterSettings> {
  const section = vscode.workspace.getConfiguration(clusterSection);
  const names = Object.keys(readClusterSettings()) as (keyof ClusterSettings)[];
  return new Set(
    names.filter((name) => {
      const values = section.inspect(name === 'schemaRegistryPort' ? 'schemaRegistry.port' : name);
      return (values?.workspaceValue ?? values?.globalValue) !== undefined;
    }),
  );
}

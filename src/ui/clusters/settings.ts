/** Reads the `eddy.cluster.*` settings and converts them to options for the embedded cluster. */
import * as vscode from 'vscode';
import { type ClusterSettings, toServerOptions } from '../../clusters/embedded/serverOptions.ts';
import type { ServerOptions } from '../../server/control.ts';

export const clusterSection = 'eddy.cluster';

export function readClusterSettings(): ClusterSettings {
  const section = vscode.workspace.getConfiguration(clusterSection);
  return {
    brokers: section.get('brokers', 3),
    port: section.get('port', 9092),
    schemaRegistryPort: section.get('schemaRegistry.port', 8081),
    autoCreateTopics: section.get('autoCreateTopics', true),
    defaultPartitions: section.get('defaultPartitions', 3),
    defaultReplicationFactor: section.get('defaultReplicationFactor', 3),
    memoryLimit: section.get('memoryLimit', 1024),
    persistence: section.get('persistence', 'memory'),
    flush: section.get('flush', 'os'),
  };
}

/** Returns whether the cluster starts automatically. Always false in an untrusted workspace. */
export function startsOnOpen(): boolean {
  return (
    vscode.workspace.isTrusted && vscode.workspace.getConfiguration(clusterSection).get('startOnOpen', false)
  );
}

/** @param dataDirectory The directory for the data of a persistent cluster. */
export function readServerOptions(dataDirectory: string): ServerOptions {
  return toServerOptions(readClusterSettings(), dataDirectory);
}

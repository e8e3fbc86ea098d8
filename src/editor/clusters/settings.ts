/** Reads the `eddy.cluster.*` settings. */
import * as vscode from 'vscode';
import type { DataPlace } from '../../services/clusters/embedded/lifecycleHost.ts';
import type { ClusterSettings } from '../../services/clusters/embedded/serverOptions.ts';
import type { SettingSources } from '../../services/clusters/embedded/startPlan.ts';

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
    memoryLimit: readExplicit(section, 'memoryLimit'),
    diskLimit: readExplicit(section, 'diskLimit'),
    persistence: section.get('persistence', 'workspace'),
    flush: section.get('flush', 'os'),
  };
}

export function readConfiguredPlace(): DataPlace {
  return readClusterSettings().persistence === 'none' ? 'none' : 'disk';
}

export function onDidChangeConfiguredPlace(listener: () => void): vscode.Disposable {
  return vscode.workspace.onDidChangeConfiguration((change) => {
    if (change.affectsConfiguration(`${clusterSection}.persistence`)) listener();
  });
}

export function hasSelectedDisk(): boolean {
  return readExplicit(vscode.workspace.getConfiguration(clusterSection), 'persistence') === 'workspace';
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
      const key = name === 'schemaRegistryPort' ? 'schemaRegistry.port' : name;
      return readExplicit(section, key) !== undefined;
    }),
  );
}

export function readSettingSources(): SettingSources {
  return { settings: readClusterSettings(), explicitSettings: listExplicitSettings() };
}

/** Returns undefined if no settings file has a value. */
function readExplicit<Value>(section: vscode.WorkspaceConfiguration, key: string): Value | undefined {
  const values = section.inspect(key);
  if ((values?.workspaceValue ?? values?.globalValue) === undefined) return undefined;
  return section.get<Value>(key);
}

/** Describes a cluster port that is in use or denied, and names its process if that can be identified. */

import * as vscode from 'vscode';
import { describePortDenial } from '../../base/process/describePortDenial.ts';
import { isEddyCluster } from '../../client/connection/metadata.ts';
import type { ClusterInfo, ClusterSecurity } from '../../client/model.ts';
import type { RegistryStatus, ServerOptions } from '../../cluster/server/control.ts';
import type { PortConflict } from '../../services/clusters/embedded/clusterStatus.ts';
import type { UnavailablePort } from '../../services/clusters/embedded/lifecycleHost.ts';
import { findPortHolder, type PortHolder } from '../../services/clusters/embedded/portHolder.ts';
import { type ProbedCluster, probeCluster } from '../../services/clusters/embedded/probe.ts';
import { isContainerPort, isFixedPort } from '../../services/clusters/embedded/serverOptions.ts';
import { listConflictChoices } from '../../views/sidebar/stoppedClusterRows.ts';
import { runCommand } from '../commands/runCommand.ts';
import { showNotice } from '../common/showNotice.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import { clusterSection } from './settings.ts';

/** @param eddySecurity The credentials that this window uses to connect to an Eddy cluster. */
export async function inspectPortConflict(
  { port: takenPort, denial }: UnavailablePort,
  options: ServerOptions,
  eddySecurity: ClusterSecurity,
): Promise<PortConflict> {
  const isFixed = isFixedPort(options, takenPort);
  const explain = (reason: string): string =>
    isFixed ? `${reason} ${describeFixedPort(options, takenPort)}` : reason;
  if (denial !== undefined)
    return {
      port: takenPort,
      isFixed,
      explanation: explain(describePortDenial(takenPort, denial, vscode.l10n)),
    };
  // If `eddy broker` runs the same project, it holds the first broker's port too.
  const probedPort = (isFixed && options.ports[0]) || takenPort;
  const { cluster, security } = await probe(probedPort, eddySecurity);
  const port = cluster === undefined ? takenPort : probedPort;
  const owner = ownerText(await findPortHolder(port), cluster);
  const inUse = vscode.l10n.t('Port {0} is in use by {1}.', String(port), owner);
  if (cluster === undefined) return { port, owner, isFixed, explanation: explain(inUse) };
  const { isLocalEddy, schemaRegistry } = cluster;
  return {
    port,
    owner,
    isFixed,
    explanation: `${inUse} ${vscode.l10n.t('A Kafka cluster is running on this port.')}`,
    cluster: { bootstrapServers: brokerAddresses(cluster.info), owner, schemaRegistry, security },
    isLocalEddy,
  };
}

/** Repeats the choices of the Kafka view, which may be hidden. Nothing may wait for this notification. */
export async function notifyPortConflict(conflict: PortConflict): Promise<void> {
  const choices = listConflictChoices(conflict, vsCodeDialogs.l10n);
  const label = await showNotice('warning', conflict.explanation, ...choices.map((choice) => choice.label));
  const selected = choices.find((choice) => choice.label === label);
  if (selected !== undefined) await runCommand(selected.command);
}

/**
 * Prompts if the system has denied the registry's port. Returns that port if the user selects another one.
 */
export async function resolveDeniedRegistryPort(
  status: RegistryStatus | undefined,
): Promise<number | undefined> {
  if (status?.denial === undefined) return undefined;
  const reason = describePortDenial(status.takenPort, status.denial, vscode.l10n);
  const message = vscode.l10n.t('The schema registry did not start. {0}', reason);
  const otherPorts = vscode.l10n.t('Use Other Ports');
  const settings = vscode.l10n.t('Open Settings');
  const choice = await showNotice('warning', message, otherPorts, settings);
  if (choice === settings)
    await vscode.commands.executeCommand(
      'workbench.action.openSettings',
      `${clusterSection}.schemaRegistry.port`,
    );
  return choice === otherPorts ? status.takenPort : undefined;
}

function describeFixedPort(options: ServerOptions, port: number): string {
  if (isContainerPort(options, port))
    return vscode.l10n.t(
      'Eddy needs it for containers. Free the port, or set another "loopbackPort" in the cluster file and generate the Compose override again.',
    );
  return vscode.l10n.t(
    'Eddy needs it for "listeners" in the cluster file. Free the port, or set another one there.',
  );
}

/** Another Kafka does not know Eddy's users, but a development broker usually requires no login. */
async function probe(port: number, security: ClusterSecurity) {
  const address = `127.0.0.1:${port}`;
  const cluster = await probeCluster(address, security);
  if (cluster !== undefined || Object.keys(security).length === 0) return { cluster, security };
  return { cluster: await probeCluster(address), security: {} };
}

function ownerText(holder: PortHolder | undefined, cluster: ProbedCluster | undefined): string {
  // The local process only forwards the port. It does not own the cluster.
  if (cluster?.machine !== undefined && !cluster.isLocalEddy) {
    return vscode.l10n.t('Eddy on another machine, {0}', cluster.machine);
  }
  if (holder === undefined) {
    return cluster !== undefined && isEddyCluster(cluster.info)
      ? vscode.l10n.t('another window or process running Eddy')
      : vscode.l10n.t('another process');
  }
  const pid = String(holder.pid);
  return holder.kind === 'extensionHost'
    ? vscode.l10n.t('another VS Code window (process {0})', pid)
    : vscode.l10n.t('{0} (process {1})', holder.command, pid);
}

function brokerAddresses(cluster: ClusterInfo): readonly string[] {
  return cluster.brokers.map((broker) => `${broker.host}:${broker.port}`);
}

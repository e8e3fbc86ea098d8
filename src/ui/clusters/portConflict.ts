/**
 * Handles a cluster port that is in use or denied. If the port belongs to an Eddy cluster on this machine,
 * typically in another window, this window attaches without a prompt. Otherwise the user is prompted, and the
 * prompt names the process if it can be identified.
 */

import * as vscode from 'vscode';
import { describePortDenial, type PortDenial } from '../../base/describePortDenial.ts';
import { isEddyCluster } from '../../client/connection/metadata.ts';
import type { ClusterInfo, ClusterSecurity } from '../../client/model.ts';
import type { AttachedCluster } from '../../clusters/embedded/attachedClusterMonitor.ts';
import { findPortHolder, type PortHolder } from '../../clusters/embedded/portHolder.ts';
import { isThisMachine, type ProbedCluster, probeCluster } from '../../clusters/embedded/probe.ts';
import { isContainerPort, isFixedPort } from '../../clusters/embedded/serverOptions.ts';
import type { RegistryStatus, ServerOptions } from '../../server/control.ts';
import { showNotice } from '../common/showNotice.ts';
import { clusterSection } from './settings.ts';

export type PortConflictResolution =
  | ({ readonly kind: 'attach'; readonly security: ClusterSecurity } & AttachedCluster)
  | { readonly kind: 'otherPorts' }
  | { readonly kind: 'nothing' };

/** @param eddySecurity The credentials that this window uses to connect to an Eddy cluster. */
export async function resolvePortConflict(
  { port: takenPort, denial }: { readonly port: number; readonly denial: PortDenial | undefined },
  options: ServerOptions,
  eddySecurity: ClusterSecurity,
): Promise<PortConflictResolution> {
  if (denial !== undefined) return await resolveDeniedPort(takenPort, denial, options);
  // If `eddy broker` runs the same project, it holds the first broker's port too.
  const isFixed = isFixedPort(options, takenPort);
  const port = (isFixed && options.ports[0]) || takenPort;
  const [holder, { cluster, security }] = await Promise.all([
    findPortHolder(port),
    probe(port, eddySecurity),
  ]);
  if (isFixed && cluster === undefined) {
    const message = formatPortInUse(takenPort, ownerText(await findPortHolder(takenPort), undefined));
    void showNotice('error', `${message} ${describeFixedPort(options, takenPort)}`);
    return { kind: 'nothing' };
  }
  const owner = ownerText(holder, cluster);
  const attachResolution =
    cluster === undefined
      ? undefined
      : ({
          kind: 'attach',
          bootstrapServers: brokerAddresses(cluster.info),
          owner,
          security,
        } satisfies PortConflictResolution);
  if (attachResolution !== undefined && isThisMachine(cluster?.machine))
    return { ...attachResolution, schemaRegistry: cluster?.schemaRegistry };
  const attachLabel = vscode.l10n.t('Attach to Cluster');
  const inUseMessage = formatPortInUse(port, owner);
  const kafkaNote =
    attachResolution === undefined ? '' : ` ${vscode.l10n.t('A Kafka cluster is running on this port.')}`;
  const choices = [
    ...(attachResolution === undefined ? [] : [attachLabel]),
    ...(isFixed ? [] : [otherPortsLabel()]),
  ];
  const choice = await prompt(inUseMessage + kafkaNote, choices, 'port');
  if (choice === attachLabel && attachResolution !== undefined) {
    return attachResolution;
  }
  return { kind: choice === otherPortsLabel() ? 'otherPorts' : 'nothing' };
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
  const choice = await prompt(message, [otherPortsLabel()], 'schemaRegistry.port');
  return choice === otherPortsLabel() ? status.takenPort : undefined;
}

async function resolveDeniedPort(
  port: number,
  denial: PortDenial,
  options: ServerOptions,
): Promise<PortConflictResolution> {
  const reason = describePortDenial(port, denial, vscode.l10n);
  if (isFixedPort(options, port)) {
    void showNotice('error', `${reason} ${describeFixedPort(options, port)}`);
    return { kind: 'nothing' };
  }
  const choice = await prompt(reason, [otherPortsLabel()], 'port');
  return { kind: choice === otherPortsLabel() ? 'otherPorts' : 'nothing' };
}

function formatPortInUse(port: number, owner: string): string {
  return vscode.l10n.t('Port {0} is in use by {1}.', String(port), owner);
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

const otherPortsLabel = (): string => vscode.l10n.t('Use Other Ports');

/** Shows a warning with the choices, and with a button that opens the port's setting. */
async function prompt(
  message: string,
  choices: readonly string[],
  setting: string,
): Promise<string | undefined> {
  const settingsLabel = vscode.l10n.t('Open Settings');
  const choice = await vscode.window.showWarningMessage(message, ...choices, settingsLabel);
  if (choice === settingsLabel)
    await vscode.commands.executeCommand('workbench.action.openSettings', `${clusterSection}.${setting}`);
  return choice;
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
  if (cluster?.machine !== undefined && !isThisMachine(cluster.machine)) {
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

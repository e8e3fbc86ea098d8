/**
 * A port of the cluster is taken: says by whom, where that can be known, and asks what to do. A cluster of
 * Eddy on this machine is joined without a question: that is what a second window is for.
 */
import * as vscode from 'vscode';
import { isEddyCluster } from '../../client/connection/metadata.ts';
import type { ClusterInfo, ClusterSecurity } from '../../client/model.ts';
import type { AttachedCluster } from '../../clusters/embedded/attachment.ts';
import { findPortHolder, type PortHolder } from '../../clusters/embedded/portHolder.ts';
import { type FoundCluster, isThisMachine, probeCluster } from '../../clusters/embedded/probe.ts';
import { clusterSection } from './settings.ts';

export type Resolution =
  | ({ readonly kind: 'attach' } & AttachedCluster)
  | { readonly kind: 'otherPorts' }
  | { readonly kind: 'nothing' };

/** @param security how this window gets into a cluster of Eddy */
export async function resolvePortConflict(port: number, security: ClusterSecurity): Promise<Resolution> {
  const [holder, found] = await Promise.all([
    findPortHolder(port),
    probeCluster(`127.0.0.1:${port}`, security),
  ]);
  const owner = ownerText(holder, found);
  const attach =
    found === undefined
      ? undefined
      : ({ kind: 'attach', bootstrapServers: serversOf(found.info), owner } satisfies Resolution);
  if (attach !== undefined && isThisMachine(found?.machine))
    return { ...attach, schemaRegistry: found?.schemaRegistry };
  const join = vscode.l10n.t('Attach to Cluster');
  const elsewhere = vscode.l10n.t('Use Other Ports');
  const settings = vscode.l10n.t('Open Settings');
  const taken = vscode.l10n.t('Port {0} is in use by {1}.', String(port), owner);
  const kafka = attach === undefined ? '' : ` ${vscode.l10n.t('A Kafka cluster is running on this port.')}`;
  const choices = attach === undefined ? [elsewhere, settings] : [join, elsewhere, settings];
  const choice = await vscode.window.showWarningMessage(taken + kafka, ...choices);
  if (choice === settings) {
    await vscode.commands.executeCommand('workbench.action.openSettings', `${clusterSection}.port`);
  }
  if (choice === join && attach !== undefined) {
    return attach;
  }
  return { kind: choice === elsewhere ? 'otherPorts' : 'nothing' };
}

function ownerText(holder: PortHolder | undefined, found: FoundCluster | undefined): string {
  // Whoever forwards the port here is not whose cluster it is.
  if (found?.machine !== undefined && !isThisMachine(found.machine)) {
    return vscode.l10n.t('Eddy on another machine, {0}', found.machine);
  }
  if (holder === undefined) {
    return found !== undefined && isEddyCluster(found.info)
      ? vscode.l10n.t('another window or process running Eddy')
      : vscode.l10n.t('another process');
  }
  const pid = String(holder.pid);
  return holder.kind === 'extensionHost'
    ? vscode.l10n.t('another VS Code window (process {0})', pid)
    : vscode.l10n.t('{0} (process {1})', holder.command, pid);
}

function serversOf(cluster: ClusterInfo): readonly string[] {
  return cluster.brokers.map((broker) => `${broker.host}:${broker.port}`);
}

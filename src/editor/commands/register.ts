/**
 * Registers every command in `commandTable`. A shared wrapper binds the command to the selected cluster,
 * rejects writes to a read-only one, resolves the command's target, shows errors and refreshes the tree. It
 * does not run the handler if the connection ended during the prompt for the target.
 */

import * as vscode from 'vscode';
import { errorStack } from '../../base/errors.ts';
import { prefixClusterName } from '../../client/clusterName.ts';
import { appendErrorName, toKafkaError } from '../../client/errors.ts';
import type { ClusterProfile } from '../../client/model.ts';
import { RegistryError } from '../../client/schemas/registryService.ts';
import type { SavedCluster } from '../../services/savedClusters/savedCluster.ts';
import type { CommandEntry, ConnectedTarget, TargetType } from '../../views/commands/entry.ts';
import { type CommandId, commandTable } from '../../views/commands/table.ts';
import { isCanceled } from '../common/isCanceled.ts';
import { showNotice } from '../common/showNotice.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import { checkWritable } from './checkWritable.ts';
import { embeddedId } from './clusterConnection.ts';
import { type CommandCluster, ConnectionEndedError } from './commandCluster.ts';
import { type DisplayedRow, hasLostRow, restoreLostRows } from './restoreLostRows.ts';
import {
  argumentResolvers,
  type Connection,
  connectedResolvers,
  NoRegistryError,
  readRow,
  type TargetOf,
} from './targets.ts';

/**
 * The handlers of one feature. A handler receives its cluster and its target, if its entry declares them, and
 * then the caller's arguments.
 */
export type Handlers = {
  readonly [Id in CommandId]?: (
    ...args: [...ClusterParameter<Id>, ...TargetParameter<Id>, ...unknown[]]
  ) => unknown;
};

type ClusterParameter<Id extends CommandId> = (typeof commandTable)[Id] extends { takesCluster: true }
  ? [CommandCluster]
  : [];

type TargetParameter<Id extends CommandId> = (typeof commandTable)[Id] extends {
  target: infer Type extends TargetType;
}
  ? [TargetOf<Type>]
  : [];

export interface CommandHost {
  readonly clusters: { pin(): CommandCluster };
  readonly live?: Connection['live'];
  readonly remotes: { readonly list: readonly SavedCluster[] };
  readonly explorer: { refresh(): Promise<unknown>; readonly registry: { refresh(): Promise<unknown> } };
  readonly treePanes: { listRows(): readonly DisplayedRow[] };
  readonly log: Pick<vscode.LogOutputChannel, 'error'>;
}

type Handler = (...args: readonly unknown[]) => unknown;

export function registerCommands(host: CommandHost, handlers: Required<Handlers>): vscode.Disposable[] {
  return (Object.keys(commandTable) as CommandId[]).map((id) => {
    const handler = handlers[id] as Handler;
    return vscode.commands.registerCommand(id, (...args) => {
      const cluster = host.clusters.pin();
      return invoke(host, cluster, id, handler, args).catch(
        (error) => void showFailure(host, cluster, error),
      );
    });
  });
}

async function invoke(
  host: CommandHost,
  cluster: CommandCluster,
  id: CommandId,
  handler: Handler,
  args: readonly unknown[],
): Promise<unknown> {
  const entry: CommandEntry = commandTable[id];
  if (hasLostRow(entry, args)) {
    const restored = await restoreLostRows(entry, args, host.treePanes.listRows());
    return restored && (await cluster.runCommand(id, ...restored));
  }
  const { target: type, writes, refreshes = writes } = entry;
  const connection = needsConnection(type) ? await cluster.connect() : cluster.connection;
  if (writes && connection !== undefined && !checkWritable(connection.service)) return undefined;
  const parameters: unknown[] = entry.takesCluster ? [cluster] : [];
  if (type !== undefined) {
    const l10n = vsCodeDialogs.l10n;
    const target = await (needsConnection(type)
      ? connection && connectedResolvers[type](readRow(args[0]), { ...connection, live: host.live }, l10n)
      : argumentResolvers[type](args, host.remotes.list));
    if (target === undefined) return undefined;
    if (needsConnection(type)) connection?.signal.throwIfAborted();
    parameters.push(target);
  }
  try {
    return await handler(...parameters, ...args);
  } catch (error) {
    // Show the error before the refresh, which can take a long time if the cluster is down.
    return void showFailure(host, cluster, error, writes ? connection?.service.profile : undefined);
  } finally {
    const isInRegistry = type === 'registry' || type === 'subject' || type === 'schema';
    const view = isInRegistry ? host.explorer.registry : host.explorer;
    // The command does not wait, because the dashboard ignores the same action until the command has ended.
    if (refreshes) view.refresh().catch((error) => showFailure(host, cluster, error));
  }
}

function needsConnection(type: TargetType | undefined): type is ConnectedTarget {
  return type !== undefined && type in connectedResolvers;
}

/** @param changed the cluster that the command tried to change */
async function showFailure(
  { log }: CommandHost,
  { id }: CommandCluster,
  error: unknown,
  changed?: ClusterProfile,
): Promise<void> {
  if (isCanceled(error)) return;
  if (error instanceof ConnectionEndedError) return void showNotice('warning', error.message);
  const isRemote = id !== embeddedId;
  const { name, message } = toKafkaError(error);
  const cannotConnect =
    error instanceof RegistryError && ['unreachable', 'unauthorized', 'forbidden'].includes(error.failure);
  if (error instanceof NoRegistryError || (cannotConnect && isRemote)) {
    const [action, command, argument] = isRemote
      ? [vscode.l10n.t('Edit Schema Registry…'), 'eddy.cluster.editRegistry' satisfies CommandId, id]
      : [vscode.l10n.t('Open Settings'), 'workbench.action.openSettings', 'eddy.cluster.schemaRegistry.port'];
    if ((await showNotice('warning', message, action)) === action)
      await vscode.commands.executeCommand(command, argument);
    return;
  }
  if (name === 'UNKNOWN' && !(error instanceof RegistryError)) log.error(errorStack(error));
  const text = name === 'UNKNOWN' ? message : appendErrorName(message, name);
  const namesCluster = isRemote && (name === 'CLOSED' || name === 'READ_ONLY');
  await showNotice('error', namesCluster ? text : prefixClusterName(text, changed));
}

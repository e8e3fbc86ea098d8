/**
 * Registers every command in `commandTable`. A shared wrapper rejects writes to a read-only cluster, resolves
 * the command's target, shows errors and refreshes the tree. It does not run the handler if the cluster
 * changed during the prompt for the target.
 */

import * as vscode from 'vscode';
import { errorStack } from '../../base/errors.ts';
import { createFormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { appendErrorName, toKafkaError } from '../../client/errors.ts';
import { RegistryError } from '../../client/schemas/registryService.ts';
import type { SavedCluster } from '../../services/savedClusters/savedCluster.ts';
import type { CommandEntry, ConnectedTarget, TargetType } from '../../views/commands/entry.ts';
import { type CommandId, commandTable } from '../../views/commands/table.ts';
import { isCanceled } from '../common/isCanceled.ts';
import { showNotice } from '../common/showNotice.ts';
import { checkSameCluster, checkSameConnection } from './checkSameCluster.ts';
import { checkWritable } from './checkWritable.ts';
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
 * The handlers of one feature. A handler receives its target, if it has one, and then the caller's arguments.
 */
export type Handlers = {
  readonly [Id in CommandId]?: (typeof commandTable)[Id] extends { target: infer Type extends TargetType }
    ? (target: TargetOf<Type>, ...args: readonly unknown[]) => unknown
    : (...args: readonly unknown[]) => unknown;
};

export interface CommandHost {
  readonly clusters: {
    readonly current: Connection | undefined;
    readonly clusterKey: string;
    readonly remote: SavedCluster | undefined;
    ensureConnection(): Promise<Connection | undefined>;
  };
  readonly live?: Connection['live'];
  readonly remotes: { readonly list: readonly SavedCluster[] };
  readonly explorer: { refresh(): Promise<unknown>; readonly registry: { refresh(): Promise<unknown> } };
  readonly treePanes: { listRows(): readonly DisplayedRow[] };
  readonly log: Pick<vscode.LogOutputChannel, 'error'>;
}

type Handler = (...args: readonly unknown[]) => unknown;

export function registerCommands(host: CommandHost, handlers: Required<Handlers>): vscode.Disposable[] {
  return Object.entries<CommandEntry>(commandTable).map(([id, entry]) => {
    const handler = handlers[id as CommandId] as Handler;
    return vscode.commands.registerCommand(id, (...args) =>
      invoke(host, entry, handler, args).catch((error) => void showFailure(host, error)),
    );
  });
}

async function invoke(
  host: CommandHost,
  entry: CommandEntry,
  handler: Handler,
  args: readonly unknown[],
): Promise<unknown> {
  if (hasLostRow(entry, args)) {
    const { clusterKey } = host.clusters;
    const restored = await restoreLostRows(entry, args, host.treePanes.listRows());
    if (restored === undefined || !checkSameCluster(clusterKey, host.clusters.clusterKey)) return undefined;
    return await invoke(host, entry, handler, restored);
  }
  const { target: type, writes, refreshes = writes } = entry;
  const connection = needsConnection(type) ? await host.clusters.ensureConnection() : host.clusters.current;
  if (writes && connection !== undefined && !checkWritable(connection.service)) return undefined;
  let target: unknown;
  if (type !== undefined) {
    const l10n = createFormattingLocalizer(vscode.l10n, vscode.env.language);
    target = await (needsConnection(type)
      ? connection &&
        connectedResolvers[type](
          readRow(args[0]),
          { service: connection.service, registry: connection.registry, live: host.live },
          l10n,
        )
      : argumentResolvers[type](args, host.remotes.list));
    if (target === undefined) return undefined;
    if (needsConnection(type) && !checkSameConnection(connection, host.clusters.current)) return undefined;
  }
  try {
    return await (type === undefined ? handler(...args) : handler(target, ...args));
  } catch (error) {
    // Show the error before the refresh, which can take a long time if the cluster is down.
    return void showFailure(host, error);
  } finally {
    const isInRegistry = type === 'registry' || type === 'subject' || type === 'schema';
    if (refreshes) await (isInRegistry ? host.explorer.registry : host.explorer).refresh();
  }
}

function needsConnection(type: TargetType | undefined): type is ConnectedTarget {
  return type !== undefined && type in connectedResolvers;
}

async function showFailure({ clusters: { remote }, log }: CommandHost, error: unknown): Promise<void> {
  if (isCanceled(error)) return;
  const { name, message } = toKafkaError(error);
  const cannotConnect =
    error instanceof RegistryError && ['unreachable', 'unauthorized'].includes(error.failure);
  if (error instanceof NoRegistryError || (cannotConnect && remote !== undefined)) {
    const [action, command, argument] =
      remote === undefined
        ? [
            vscode.l10n.t('Open Settings'),
            'workbench.action.openSettings',
            'eddy.cluster.schemaRegistry.port',
          ]
        : [
            vscode.l10n.t('Edit Schema Registry…'),
            'eddy.cluster.editRegistry' satisfies CommandId,
            remote.id,
          ];
    if ((await vscode.window.showWarningMessage(message, action)) === action)
      await vscode.commands.executeCommand(command, argument);
    return;
  }
  if (name === 'UNKNOWN' && !(error instanceof RegistryError)) log.error(errorStack(error));
  await showNotice('error', name === 'UNKNOWN' ? message : appendErrorName(message, name));
}

/** Keeps the announcement of the local cluster up to date, so that `eddy mcp` and terminals can use it. */
import * as vscode from 'vscode';
import { pollUntil } from '../../base/async/retry.ts';
import { errorMessage } from '../../base/errors.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import type { LocalCluster } from '../clusters/localCluster.ts';
import { listWorkspaceRoots } from '../clusters/projectFile.ts';

const retryDelayMs = 2_000;

interface CurrentAnnouncement {
  readonly service: ClusterService;
  readonly key: string;
  /** Stops the retries. */
  readonly cancellation: AbortController;
  remove?: () => void;
}

export function announceCluster(
  local: LocalCluster,
  log: vscode.LogOutputChannel,
  windowId: string,
): vscode.Disposable {
  let current: CurrentAnnouncement | undefined;
  const warn = (error: unknown): void =>
    log.warn(
      `could not update the cluster's announcement for MCP servers and terminals: ${errorMessage(error)}`,
    );
  const withdraw = (): void => {
    current?.cancellation.abort();
    try {
      current?.remove?.();
    } catch (error) {
      warn(error);
    }
    current = undefined;
  };
  const update = async (): Promise<void> => {
    // Only an Eddy cluster has a control. Any other attached cluster could be a tunnel to a remote one.
    const service = vscode.workspace.isTrusted && local.control ? local.connection?.service : undefined;
    const folders = listWorkspaceRoots();
    const clusterFile = local.projectFile?.path;
    const isAttached = local.status.kind === 'attached';
    const key = JSON.stringify([folders, clusterFile]);
    if (service === current?.service && key === current?.key) return;
    withdraw();
    if (service === undefined) return;
    const next = { service, key, cancellation: new AbortController() };
    current = next;
    const { signal } = next.cancellation;
    // The metadata request fails while the brokers are down or have a fault. Only the first error is logged.
    const tryAnnounce = async (attempt: number): Promise<boolean> => {
      try {
        const remove = await announce(service, folders, { clusterFile, windowId, isAttached });
        if (current === next) current.remove = remove;
        else remove();
        return true;
      } catch (error) {
        if (attempt === 1 && !signal.aborted) warn(error);
        return false;
      }
    };
    await pollUntil(tryAnnounce, { signal, delayMs: retryDelayMs, maxAttempts: Number.POSITIVE_INFINITY });
  };
  void update();
  return vscode.Disposable.from(
    local.onDidChangeStatus(update),
    vscode.workspace.onDidChangeWorkspaceFolders(update),
    vscode.workspace.onDidGrantWorkspaceTrust(update),
    { dispose: withdraw },
  );
}

/** Returns a function that removes the announcement. */
async function announce(
  service: ClusterService,
  folders: readonly string[],
  window: {
    readonly clusterFile: string | undefined;
    readonly windowId: string;
    readonly isAttached: boolean;
  },
): Promise<() => void> {
  const { announceEditorCluster } = await import('../../services/project/editorCluster.ts');
  const { clusterId } = await service.metadata();
  const { bootstrapServers, security = {}, schemaRegistry } = service.profile;
  const cluster = { clusterId, bootstrapServers, security, registryUrl: schemaRegistry?.url };
  return await announceEditorCluster(folders, { ...cluster, ...window });
}

/**
 * Keeps the running cluster in line with its cluster file. Additions are applied when the file changes on
 * disk, and changes that need a restart are offered to the user. Nothing is deleted.
 */
import * as vscode from 'vscode';
import type { RestartReason } from '../../clusters/embedded/startPlan.ts';
import { clusterFilePath } from '../../project/clusterFile.ts';
import type { LoadedClusterFile } from '../../project/loadClusterFile.ts';
import type { LocalCluster } from '../clusters/localCluster.ts';
import { findProjectFile, loadProjectFile, notifyFileError } from '../clusters/projectFile.ts';
import { runCommand } from '../commands/runCommand.ts';
import { provideTerminalVariables } from './terminalVariables.ts';

const debounceMs = 200;
const statusMessageMs = 8_000;

export function followClusterFile(
  local: LocalCluster,
  log: vscode.LogOutputChannel,
  variables: vscode.EnvironmentVariableCollection,
): vscode.Disposable {
  const follower = new ClusterFileFollower(local, log);
  const watcher = vscode.workspace.createFileSystemWatcher(`**/${clusterFilePath}`);
  const schedule = (): void => follower.schedule();
  return vscode.Disposable.from(
    follower,
    watcher,
    watcher.onDidCreate(schedule),
    watcher.onDidChange(schedule),
    watcher.onDidDelete(schedule),
    // These events can select a cluster file without changing one.
    vscode.workspace.onDidGrantWorkspaceTrust(schedule),
    vscode.workspace.onDidChangeWorkspaceFolders(schedule),
    provideTerminalVariables(local, variables),
  );
}

class ClusterFileFollower implements vscode.Disposable {
  readonly #local: LocalCluster;
  readonly #log: vscode.LogOutputChannel;
  readonly #subscription: vscode.Disposable;
  #timer: NodeJS.Timeout | undefined;
  /** Serializes the updates, because two plans could create the same topic. */
  #lastUpdate = Promise.resolve();
  /** Further changes show no second prompt until the cluster has restarted or matches the file again. */
  #hasOfferedRestart = false;

  constructor(local: LocalCluster, log: vscode.LogOutputChannel) {
    this.#local = local;
    this.#log = log;
    this.#subscription = local.onDidChangeConnection(() => {
      this.#hasOfferedRestart = false;
    });
  }

  schedule(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      this.#lastUpdate = this.#lastUpdate.then(() => this.#update());
    }, debounceMs);
  }

  dispose(): void {
    clearTimeout(this.#timer);
    this.#subscription.dispose();
  }

  /** Never rejects. */
  async #update(): Promise<void> {
    await this.#local.pendingStart;
    if (this.#local.status.kind !== 'running') return;
    const path = findProjectFile(this.#log);
    if (path === undefined) {
      this.#local.project.file = undefined;
      return;
    }
    const file = await loadProjectFile(path).catch((error: Error) => {
      // With auto save, the file is often invalid during an edit. The editor already marks its problems.
      this.#log.warn(error.message);
      showStatus(vscode.l10n.t('{0} has errors and was not applied', clusterFilePath));
    });
    if (file === undefined) return;
    try {
      this.#local.project.file = file;
      const reason = this.#local.project.restartReason;
      if (reason !== undefined && !this.#hasOfferedRestart) void this.#offerRestart(reason);
      this.#hasOfferedRestart = reason !== undefined;
      // New topics must be created with the new number of brokers.
      if (reason !== 'brokers') await this.#applyAdditions(file);
    } catch (error) {
      if (this.#local.status.kind !== 'running') return;
      void notifyFileError(error, path, this.#log, (reason) =>
        vscode.l10n.t('Could not apply {0}: {1}', clusterFilePath, reason),
      );
    }
  }

  async #applyAdditions(file: LoadedClusterFile): Promise<void> {
    const { connection, embedded } = this.#local;
    if (connection === undefined || embedded === undefined) return;
    const { applyAdditions } = await import('../../clusters/embedded/applyAdditions.ts');
    const { changes, notes } = await applyAdditions(file, connection, {
      brokerCount: embedded.nodes.length,
      hasAuthorizer: this.#local.security.settings.authorizer,
    });
    for (const change of changes) this.#log.info(`applied ${clusterFilePath}: ${change}`);
    for (const note of notes) this.#log.warn(note);
    if (changes.length + notes.length === 0) return;
    void runCommand('eddy.refresh');
    showStatus(
      notes.length === 0
        ? vscode.l10n.t('Applied {0} (changes: {1})', clusterFilePath, changes.length)
        : vscode.l10n.t('Applied {0} in part. See the Eddy log.', clusterFilePath),
    );
  }

  async #offerRestart(reason: RestartReason): Promise<void> {
    const restart = vscode.l10n.t('Restart Cluster');
    const message = vscode.l10n.t(
      'Some changes in {0} take effect when the cluster restarts.',
      clusterFilePath,
    );
    if ((await vscode.window.showInformationMessage(message, restart)) !== restart) return;
    // The file may have changed again while the prompt was open. The command confirms the loss of data.
    const currentReason = this.#local.project.restartReason ?? reason;
    if (currentReason === 'brokers') await runCommand('eddy.cluster.restart');
    else await this.#local.restartWithData({ keepsPorts: currentReason !== 'ports' });
  }
}

function showStatus(text: string): void {
  vscode.window.setStatusBarMessage(text, statusMessageMs);
}

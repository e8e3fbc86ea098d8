/**
 * Compares the cluster file with the local Eddy cluster, and shows the differences as a lens in the
 * file. It changes neither, because Auto Save and checkouts also write the file.
 */

import { isDeepStrictEqual } from 'node:util';
import * as vscode from 'vscode';
import { errorMessage } from '../../base/errors.ts';
import {
  compareClusterFile,
  type FileComparison,
} from '../../services/clusters/embedded/compareClusterFile.ts';
import { listOverrides } from '../../services/clusters/embedded/listOverrides.ts';
import { formatPendingChanges, hasDeletingChange } from '../../services/clusters/embedded/pendingChanges.ts';
import { affectsSchemas } from '../../services/project/affectsSchemas.ts';
import { clusterFilePath } from '../../services/project/clusterFile.ts';
import type { DescribedCluster } from '../../services/project/describeAsClusterFile.ts';
import type { LoadedClusterFile } from '../../services/project/loadClusterFile.ts';
import type { CommandId } from '../../views/commands/table.ts';
import type { LocalCluster } from '../clusters/localCluster.ts';
import { findProjectFile, loadProjectFile } from '../clusters/projectFile.ts';
import { clusterSection, readSettingSources } from '../clusters/settings.ts';
import type { LensPacer } from '../common/lensPacer.ts';
import { recordBaseline } from './recordBaseline.ts';

const debounceMs = 200;
const filePattern = `**/${clusterFilePath}`;
const configPath = /\/\.eddy(\/[^/]+\.json)?$/;

export class ClusterFileTracker implements vscode.Disposable {
  readonly #local: LocalCluster;
  readonly #log: vscode.LogOutputChannel;
  readonly #lensChanged = new vscode.EventEmitter<void>();
  readonly #subscription: vscode.Disposable;
  #timer: NodeJS.Timeout | undefined;
  #latestUpdate = 0;
  #hasCluster = false;
  /** The file of the last comparison. Undefined if it could not be loaded. */
  #file: LoadedClusterFile | undefined;
  /** The last comparison that has succeeded. */
  #recorded: { readonly service: DescribedCluster['service']; readonly file: LoadedClusterFile } | undefined;
  #lens: { readonly path: string; readonly command: vscode.Command } | undefined;

  constructor(local: LocalCluster, lensPacer: LensPacer, log: vscode.LogOutputChannel) {
    this.#local = local;
    this.#log = log;
    // The deletion of a folder is reported only for the folder itself, so a pattern for files would miss it.
    const watcher = vscode.workspace.createFileSystemWatcher('**/*');
    const onFileEvent = ({ path, fsPath }: vscode.Uri): void => {
      if (configPath.test(path) || (this.#file && affectsSchemas(this.#file, fsPath))) this.schedule();
    };
    const schedule = (): void => this.schedule();
    this.#subscription = vscode.Disposable.from(
      this.#lensChanged,
      watcher,
      // The cluster file cannot be loaded while a file that it lists is missing.
      watcher.onDidCreate((uri) => (this.#lens && !this.#file ? schedule() : onFileEvent(uri))),
      watcher.onDidChange(onFileEvent),
      watcher.onDidDelete(onFileEvent),
      // An attached cluster is known to be Eddy only after its first response.
      local.onDidChangeStatus(() => this.#hasCluster !== (local.control !== undefined) && schedule()),
      local.onDidChangeConnection(schedule),
      // These events can select a cluster file without changing one.
      vscode.workspace.onDidGrantWorkspaceTrust(schedule),
      vscode.workspace.onDidChangeWorkspaceFolders(schedule),
      vscode.workspace.onDidChangeConfiguration(
        (event) => event.affectsConfiguration(clusterSection) && schedule(),
      ),
      // The cluster can change too.
      vscode.window.onDidChangeActiveTextEditor(
        (editor) => editor?.document.uri.path.endsWith(clusterFilePath) && schedule(),
      ),
    );
    lensPacer.add(
      { scheme: 'file', pattern: filePattern },
      { onDidChange: this.#lensChanged.event, provideCodeLenses: ({ uri }) => this.#getLenses(uri) },
    );
  }

  schedule(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#update(), debounceMs);
  }

  dispose(): void {
    clearTimeout(this.#timer);
    this.#subscription.dispose();
  }

  /** Never rejects. */
  async #update(): Promise<void> {
    const id = ++this.#latestUpdate;
    await this.#local.pendingStart;
    this.#hasCluster = this.#local.control !== undefined;
    const { connection } = this.#local;
    const path = this.#hasCluster ? findProjectFile(this.#log) : undefined;
    let file: LoadedClusterFile | undefined;
    let comparison: FileComparison | undefined;
    let command: vscode.Command;
    try {
      file = path === undefined ? undefined : await loadProjectFile(path);
      comparison = await compareClusterFile(this.#local, file, vscode.l10n);
      command = describeComparison(comparison);
      // A comparison follows each start and each Apply, also if they have failed.
      if (file && comparison && connection) {
        const { service, registry } = connection;
        await this.#recordBaseline({ service, registry }, file);
      }
    } catch (error) {
      // With Auto Save, the file is often invalid during an edit, so there is no notification.
      command = createCommand(
        `$(error) ${vscode.l10n.t('Cannot compare the file with the cluster')}`,
        errorMessage(error),
      );
    }
    if (id !== this.#latestUpdate) return;
    this.#file = file;
    this.#local.project.pending = comparison;
    this.#lens = path === undefined ? undefined : { path, command };
    this.#lensChanged.fire();
  }

  async #recordBaseline(cluster: DescribedCluster, file: LoadedClusterFile): Promise<void> {
    const previous = this.#recorded;
    this.#recorded = { service: cluster.service, file };
    // `eddy apply` may have applied the previous content meanwhile. Its schema files can be missing now.
    if (previous?.service === cluster.service && !isDeepStrictEqual(previous.file, file))
      await recordBaseline(this.#local, cluster, previous.file, 'comparison').catch(() => {});
    await recordBaseline(this.#local, cluster, file, 'comparison');
  }

  #getLenses(uri: vscode.Uri): vscode.CodeLens[] {
    if (this.#lens?.path !== uri.fsPath) return [];
    const overrides = listOverrides(this.#file?.content ?? {}, readSettingSources(), vscode.l10n).map(
      ({ setting, label, explanation }) => ({
        title: `$(gear) ${label}`,
        tooltip: explanation,
        command: 'workbench.action.openSettings',
        arguments: [setting],
      }),
    );
    const range = new vscode.Range(0, 0, 0, 0);
    return [this.#lens.command, ...overrides].map((command) => new vscode.CodeLens(range, command));
  }
}

/** A file without changes has a lens too, so that the lines do not move while the user types. */
function describeComparison(comparison: FileComparison | undefined): vscode.Command {
  const { changes = [], notes = [] } = comparison ?? {};
  const tooltip = formatPendingChanges(comparison ?? { changes, notes }, vscode.l10n);
  if (hasDeletingChange({ changes }))
    return createCommand(
      `$(warning) ${vscode.l10n.t('Apply… (changes: {0}, can delete messages)', changes.length)}`,
      tooltip,
    );
  if (changes.length > 0)
    return createCommand(`$(check) ${vscode.l10n.t('Apply… (changes: {0})', changes.length)}`, tooltip);
  if (notes.length > 0)
    return createCommand(
      `$(info) ${vscode.l10n.t('Differences that cannot be applied: {0}', notes.length)}`,
      tooltip,
    );
  return createCommand(vscode.l10n.t('No pending changes'), tooltip);
}

function createCommand(title: string, tooltip: string): vscode.Command {
  return { title, tooltip, command: 'eddy.project.apply' satisfies CommandId };
}

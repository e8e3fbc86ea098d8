/**
 * Provides the variables of the selected cluster to the editor. The user is prompted for a secret when a
 * block first needs it.
 */

import * as vscode from 'vscode';
import { DisposableStore } from '../../base/async/disposable.ts';
import type { ClusterProfile } from '../../client/model.ts';
import { callsFunctions } from '../../formats/kafkaFile/findProblems.ts';
import type { KafkaFileBlock, PositionedBlock } from '../../formats/kafkaFile/syntax.ts';
import { clusterAt } from '../../formats/kafkaFile/variables/definitions.ts';
import { mayHaveVariables } from '../../formats/kafkaFile/variables/reference.ts';
import {
  type BlockResult,
  createBlockScope,
  type RunVariables,
  type VariableScope,
} from '../../formats/kafkaFile/variables/scope.ts';
import {
  type Environments,
  environmentsPath,
  readEnvironments,
  selectEnvironment,
} from '../../services/run/environments.ts';
import type { ClusterRef } from '../../services/run/findBlockCluster.ts';
import { checkClusterGuard } from '../../services/run/preconditions.ts';
import { type ClusterEnvironment, loadSecrets, saveSecret } from '../../services/run/storedSecrets.ts';
import { createRunVariables } from '../../services/run/variables.ts';
import { parseDocument } from '../common/blocks.ts';
import type { OpenBlock } from '../common/openBlock.ts';
import { showTextDocument } from '../common/openEditor.ts';
import { input } from '../common/quickInputs.ts';
import { showNotice } from '../common/showNotice.ts';
import { getFileAccess } from '../schemas/encoders.ts';
import type { KafkaFileDependencies } from './dependencies.ts';

export class WorkspaceEnvironments implements vscode.Disposable {
  readonly #secrets: vscode.SecretStorage;
  readonly #dependencies: KafkaFileDependencies;
  /** The results of blocks that were run individually, by document URI. */
  readonly #results = new Map<string, Map<string, BlockResult>>();
  readonly #changed = new vscode.EventEmitter<void>();
  readonly #disposables = new DisposableStore();

  /** Fires when an environments file or the connection changes. */
  readonly onDidChange = this.#changed.event;

  constructor(secrets: vscode.SecretStorage, dependencies: KafkaFileDependencies) {
    this.#secrets = secrets;
    this.#dependencies = dependencies;
    const fire = () => this.#changed.fire();
    const watcher = vscode.workspace.createFileSystemWatcher(`**/${environmentsPath}`);
    this.#disposables.addAll(
      watcher,
      watcher.onDidChange(fire),
      watcher.onDidCreate(fire),
      watcher.onDidDelete(fire),
      vscode.workspace.onDidSaveTextDocument(({ uri }) => uri.path.endsWith(environmentsPath) && fire()),
      vscode.workspace.onDidGrantWorkspaceTrust(fire),
      dependencies.clusters.onDidChange(() => {
        this.#results.clear();
        fire();
      }),
      this.#changed,
    );
  }

  /** Reads the environment from disk. The values of secrets are not included. */
  async load(document: vscode.Uri, cluster = this.#selectedCluster()): Promise<ClusterEnvironment> {
    const { folder, root, l10n } = getFileAccess(document);
    const environments = await readEnvironments(folder, l10n, root);
    return { ...environments, ...selectEnvironment(environments, cluster.name, cluster.id), cluster };
  }

  /**
   * Creates the variables for running a whole file, or one block. A single block also gets the results of
   * blocks that ran earlier. Returns undefined if the user does not enter a required secret. If the
   * environments file has an error, shows the error and returns undefined.
   */
  async createVariables(
    document: vscode.TextDocument,
    profile: ClusterProfile,
    block?: PositionedBlock,
  ): Promise<RunVariables | undefined> {
    const file = parseDocument(document);
    const environment = await this.load(document.uri, profile);
    if (environment.problems.length > 0 && mayHaveVariables(file.text)) {
      void showEnvironmentsError(environment);
      return undefined;
    }
    const storedSecrets = await loadSecrets(this.#secrets, environment, {
      file,
      blocks: block === undefined ? file.blocks : [block],
      prompt: (name) => this.promptForSecret(environment, name),
    });
    if (storedSecrets === undefined) return undefined;
    return createRunVariables({
      environment,
      storedSecrets,
      process: vscode.workspace.isTrusted ? { env: process.env, fileText: file.text } : undefined,
      functions: callsFunctions(file) ? await this.#dependencies.templates.load() : undefined,
      results: block === undefined ? new Map() : this.#getResults(document.uri),
    });
  }

  /**
   * Creates the variable scope for running a single block. If the block cannot run on this cluster, shows the
   * reason and returns undefined.
   */
  async createScope(
    openedBlock: OpenBlock<KafkaFileBlock>,
    profile: ClusterProfile,
  ): Promise<VariableScope | undefined> {
    const clusterError = checkClusterGuard(clusterAt(openedBlock.file, openedBlock), profile, vscode.l10n);
    if (clusterError !== undefined) {
      void showNotice('error', clusterError);
      return undefined;
    }
    const variables = await this.createVariables(openedBlock.document, profile, openedBlock);
    return variables && createBlockScope(openedBlock.file, openedBlock, variables);
  }

  /** Prompts for a secret and stores it. Empty input deletes the stored value. */
  async promptForSecret(environment: ClusterEnvironment, name: string): Promise<string | undefined> {
    const value = await input({
      title: vscode.l10n.t('Secret "{0}" for {1}', name, environment.cluster.name),
      prompt: vscode.l10n.t('Saved in the secret storage of VS Code. An empty value removes it.'),
      password: true,
    });
    if (value !== undefined) await saveSecret(this.#secrets, environment, name, value);
    return value || undefined;
  }

  dispose(): void {
    this.#disposables.dispose();
  }

  #selectedCluster(): ClusterRef {
    const { current, choices } = this.#dependencies.clusters;
    const { selected, all: allClusters } = choices;
    return (
      current?.service.profile ??
      allClusters.find(({ id }) => id === selected) ?? { id: selected, name: selected }
    );
  }

  #getResults(document: vscode.Uri): Map<string, BlockResult> {
    const results = this.#results.get(document.toString()) ?? new Map<string, BlockResult>();
    this.#results.set(document.toString(), results);
    return results;
  }
}

async function showEnvironmentsError({ path = '', problems: [first = ''] }: Environments): Promise<void> {
  if (await showNotice('error', first, vscode.l10n.t('Open File'))) {
    await showTextDocument(vscode.Uri.file(path));
  }
}

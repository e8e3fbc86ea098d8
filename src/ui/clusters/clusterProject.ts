/**
 * The configuration of the local cluster: reads the settings and the cluster file for each start, and gives
 * the started cluster the file's content.
 */

import { once } from 'node:events';
import * as vscode from 'vscode';
import { errorMessage } from '../../base/errors.ts';
import type { ClusterProfile } from '../../client/model.ts';
import type { ClusterStatus } from '../../clusters/embedded/clusterStatus.ts';
import type { EmbeddedSecurity } from '../../clusters/embedded/embeddedSecurity.ts';
import { findServiceOnPort } from '../../clusters/embedded/findServiceOnPort.ts';
import { avoidDeniedRegistryPort } from '../../clusters/embedded/serverOptions.ts';
import {
  findRestartReason,
  planStart,
  type RestartReason,
  type StartPlan,
  type StartSources,
  usesDefaultRegistryPort,
} from '../../clusters/embedded/startPlan.ts';
import type { LoadedClusterFile } from '../../project/loadClusterFile.ts';
import type { ServerOptions } from '../../server/control.ts';
import { runCommand } from '../commands/runCommand.ts';
import { notifyRegistryMoved, notifyStartFailed } from './clusterNotifications.ts';
import { resolveDeniedRegistryPort } from './portConflict.ts';
import { findProjectFile, listWorkspaceRoots, loadProjectFile, notifyFileError } from './projectFile.ts';
import { listExplicitSettings, readClusterSettings } from './settings.ts';

/** The registry's port if a service of the workspace uses the default one. */
const alternativeRegistryPort = 18_081;
const registryMovedKey = 'eddy.cluster.registryMoved';

export interface ClusterProjectDependencies {
  readonly workspaceState: vscode.Memento;
  readonly log: vscode.LogOutputChannel;
  /**
   * Builds the security configuration from the current settings.
   * @throws {Error} If the keys cannot be created or read.
   */
  readSecurity(): Promise<EmbeddedSecurity>;
}

export class ClusterProject {
  readonly #dependencies: ClusterProjectDependencies;
  readonly #dataDirectory: string;
  readonly #onDidChangeFile: () => void;
  /** The ports that the system has denied and the user has chosen to replace, until the window closes. */
  readonly #deniedRegistryPorts = new Set<number>();
  #file: LoadedClusterFile | undefined;
  /** The sources of the last start. */
  #sources: StartSources | undefined;
  #preparation = new AbortController();

  constructor(dependencies: ClusterProjectDependencies, dataDirectory: string, onDidChangeFile: () => void) {
    this.#dependencies = dependencies;
    this.#dataDirectory = dataDirectory;
    this.#onDidChangeFile = onDidChangeFile;
  }

  /** The last valid content of the cluster file. It is newer than the last start if the file was saved. */
  get file(): LoadedClusterFile | undefined {
    return this.#file;
  }

  set file(file: LoadedClusterFile | undefined) {
    this.#file = file;
    this.#onDidChangeFile();
  }

  /** The reason why the running cluster must restart to match `file`, if it must. */
  get restartReason(): RestartReason | undefined {
    return this.#sources && findRestartReason(this.#sources, this.file);
  }

  /** Returns undefined, and notifies the user, if the cluster cannot start with this configuration. */
  async readStartPlan(previous: ServerOptions | undefined): Promise<StartPlan | undefined> {
    const { log, readSecurity } = this.#dependencies;
    const security = await readSecurity().catch((error) => void notifyStartFailed(errorMessage(error), log));
    if (security === undefined) return undefined;
    const path = findProjectFile(log);
    try {
      const sources = {
        file: path === undefined ? undefined : await loadProjectFile(path),
        settings: readClusterSettings(),
        explicitSettings: listExplicitSettings(),
        security,
        dataDirectory: this.#dataDirectory,
      };
      const plan = planStart(sources, previous);
      if (path !== undefined) log.info(`using ${path}`);
      this.#sources = sources;
      this.file = sources.file;
      const { options } = usesDefaultRegistryPort(sources) ? await this.#avoidServicePort(plan) : plan;
      return { ...plan, options: avoidDeniedRegistryPort(options, this.#deniedRegistryPorts) };
    } catch (error) {
      const describe = (reason: string) => vscode.l10n.t('Could not start the Kafka cluster: {0}', reason);
      if (path === undefined) void notifyStartFailed(errorMessage(error), log);
      else void notifyFileError(error, path, log, describe);
      return undefined;
    }
  }

  /** Prompts if the system has denied the registry's port. Returns true if later starts use another one. */
  async replaceDeniedRegistryPort(status: ClusterStatus): Promise<boolean> {
    const port =
      status.kind === 'running' ? await resolveDeniedRegistryPort(status.schemaRegistry) : undefined;
    if (port !== undefined) this.#deniedRegistryPorts.add(port);
    return port !== undefined;
  }

  /**
   * Resolves when the file's topics, schemas, ACLs and seed messages are there, or after `cancel`. After a
   * failure, the user is notified and the cluster keeps running, so that it can be inspected.
   * @param seeds false if the cluster already has its data. A stored cluster is seeded at most once anyway.
   */
  async prepare(options: ServerOptions, profile: ClusterProfile | undefined, seeds: boolean): Promise<void> {
    const { file } = this;
    if (file === undefined || profile === undefined) return;
    const { bootstrapServers, security = {}, schemaRegistry } = profile;
    const cluster = { options, security, bootstrapServers, registryUrl: schemaRegistry?.url };
    const { log } = this.#dependencies;
    this.#preparation = new AbortController();
    const { signal } = this.#preparation;
    const content = seeds ? file.content : { ...file.content, seed: [] };
    if (
      options.schemaRegistryPort !== undefined &&
      schemaRegistry === undefined &&
      content.schemas !== undefined
    ) {
      const message = vscode.l10n.t(
        'The schemas of the cluster file were not registered, because port {0} is not available. Set another port for the schema registry.',
        String(options.schemaRegistryPort),
      );
      void vscode.window.showWarningMessage(message);
    }
    const preparation = import('../../project/prepareCluster.ts')
      .then(({ prepareCluster }) =>
        prepareCluster({ ...file, content }, { ...cluster, log: (message) => log.warn(message) }),
      )
      .catch((error: unknown) => {
        if (signal.aborted) return;
        void notifyFileError(error, file.path, log, (reason) =>
          vscode.l10n.t('The cluster is running, but some of its data is missing: {0}', reason),
        );
      });
    await Promise.race([preparation, once(signal, 'abort')]);
    // The side bar has read the ACLs and schemas before they were created.
    if (!signal.aborted) void runCommand('eddy.refresh');
  }

  /** Call this before the cluster stops. Otherwise `prepare` would wait until its requests time out. */
  cancel(): void {
    this.#preparation.abort();
  }

  async #avoidServicePort(plan: StartPlan): Promise<StartPlan> {
    const { log, workspaceState } = this.#dependencies;
    const port = plan.options.schemaRegistryPort;
    const path = port ? await findServiceOnPort(listWorkspaceRoots(), port) : undefined;
    if (port === undefined || path === undefined) return plan;
    log.info(`the schema registry uses port ${alternativeRegistryPort}, because ${path} uses ${port}`);
    if (workspaceState.get(registryMovedKey) === undefined) {
      await workspaceState.update(registryMovedKey, true);
      void notifyRegistryMoved(path, port, alternativeRegistryPort);
    }
    return { ...plan, options: { ...plan.options, schemaRegistryPort: alternativeRegistryPort } };
  }
}

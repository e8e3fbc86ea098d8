/** Resolves cluster names to connections. It joins the editor's cluster, or starts one for this server. */

import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { TaskQueue } from '../base/async/taskQueue.ts';
import { ClusterClient } from '../client/clusterClient.ts';
import type { ClusterService } from '../client/clusterService.ts';
import type { ClusterProfile, ClusterSecurity } from '../client/model.ts';
import { RegistryClient } from '../client/schemas/registryClient.ts';
import { createFolderGuard } from '../services/clusters/folderGuard.ts';
import { getFolderIndex } from '../services/lint/folderIndexes.ts';
import { clusterFilePath } from '../services/project/clusterFile.ts';
import { serversVariable } from '../services/project/clusterVariables.ts';
import { type EditorCluster, findEditorCluster } from '../services/project/editorCluster.ts';
import {
  findClusterFile,
  type LoadedClusterFile,
  loadClusterFile,
} from '../services/project/loadClusterFile.ts';
import { readDeclarations } from '../services/project/readDeclarations.ts';
import { WorkspaceFindingsReader } from '../services/project/workspaceFindingsReader.ts';
import type { Secrets } from './secrets.ts';

export interface ClusterSources {
  readonly root: string;
  /** If set, every cluster rejects changes with this message. */
  readonly readOnlyReason?: string | undefined;
  /** The clusters that the user has named in the server's arguments. */
  readonly remoteClusters: readonly ClusterProfile[];
  /** Joins the project's running cluster, or starts one on free ports. */
  startCluster(file: string | undefined): Promise<{
    readonly servers: string;
    readonly registryUrl: string | undefined;
    readonly security: ClusterSecurity;
    /** True if the cluster was already running. */
    readonly isJoined?: boolean;
    close(): Promise<unknown>;
  }>;
}

/** The connections to one cluster. Those to a read-only cluster reject every change. */
export interface ClusterHandle {
  readonly name: string;
  readonly isEmbedded: boolean;
  readonly service: ClusterService;
  readonly registry: RegistryClient | undefined;
  readonly findings: WorkspaceFindingsReader;
}

export interface EmbeddedCluster extends ClusterHandle {
  readonly owner: 'editor' | 'server' | 'user';
  readonly address: EditorCluster;
  close(): Promise<unknown>;
}

/** `current` changes nothing, `default` starts the first cluster, and `start` may also replace a cluster. */
type SelectionMode = 'current' | 'default' | 'start' | 'editor';

export const embeddedName = 'embedded';
const topicNamesTimeoutMs = 2_000;

export class McpClusters {
  readonly remotes: readonly ClusterHandle[];
  readonly #sources: ClusterSources;
  readonly #secrets: Secrets;
  #embedded: EmbeddedCluster | undefined;
  #file: LoadedClusterFile | undefined;
  /** Selections run one at a time, so that concurrent calls start only one cluster. */
  readonly #queue = new TaskQueue();

  constructor(sources: ClusterSources, secrets: Secrets) {
    this.#sources = sources;
    this.#secrets = secrets;
    this.remotes = sources.remoteClusters.map((profile) => this.#connect(profile, 'user'));
  }

  /** Starts the embedded cluster if it is requested for the first time. */
  async get(name = embeddedName): Promise<ClusterHandle> {
    const isEmbedded = name === embeddedName;
    const cluster = isEmbedded
      ? await this.select('default')
      : this.remotes.find((remote) => remote.name === name);
    if (cluster !== undefined) return cluster;
    const names = [embeddedName, ...this.remotes.map((remote) => remote.name)].join(', ');
    throw new Error(
      `There is no cluster "${name}". Use one of: ${names}. Only the user can add clusters, with --cluster in the server's configuration.`,
    );
  }

  /** Returns the embedded cluster. The result is undefined only in the mode `current`. */
  select(mode: 'current'): Promise<EmbeddedCluster | undefined>;
  select(mode: Exclude<SelectionMode, 'current'>): Promise<EmbeddedCluster>;
  select(mode: SelectionMode): Promise<EmbeddedCluster | undefined> {
    return this.#queue.run(() => this.#select(mode));
  }

  /** Reads the current content of a cluster file, and registers the project's secrets. */
  async loadFile(path: string | undefined): Promise<LoadedClusterFile | undefined> {
    this.#file = path === undefined ? undefined : await loadClusterFile(path);
    await this.#secrets.addProject(this.#sources.root, this.#file, embeddedName);
    return this.#file;
  }

  /** Returns no names if the cluster is not in use or does not respond in time. Never starts a cluster. */
  async listTopicNames(name = embeddedName): Promise<readonly string[]> {
    const cluster = [this.#embedded, ...this.remotes].find((candidate) => candidate?.name === name);
    const timeout = sleep(topicNamesTimeoutMs, undefined, { ref: false });
    const metadata = await Promise.race([cluster?.service.metadata().catch(() => undefined), timeout]);
    return metadata?.topics.map((topic) => topic.name) ?? [];
  }

  async close(): Promise<void> {
    await this.#queue.settled();
    await Promise.all([this.#embedded?.close(), ...this.remotes.map(({ service }) => service.close())]);
  }

  async #select(mode: SelectionMode): Promise<EmbeddedCluster | undefined> {
    const current = this.#embedded;
    if (current !== undefined && current.owner !== 'editor' && mode !== 'editor') return current;
    const known = current?.owner === 'editor' ? current.address : undefined;
    const announced = await findEditorCluster(this.#sources.root, known);
    // The variable has priority, for example inside `eddy exec`.
    const variable = current === undefined && mode !== 'editor' ? process.env[serversVariable] : undefined;
    const editor = variable && variable !== announced?.bootstrapServers.join(',') ? undefined : announced;
    if (editor === undefined) {
      if (mode === 'current') return undefined;
      if (mode === 'start' || (mode === 'default' && current === undefined)) return await this.#start();
      throw new Error(
        'The editor\'s cluster is not running. Ask the user to start it, or call cluster with action "start" and without useEditor to use a separate cluster.',
      );
    }
    if (isDeepStrictEqual(editor, current?.address)) return current;
    const isMoved =
      current !== undefined && !isDeepStrictEqual(editor.bootstrapServers, current.address.bootstrapServers);
    if (isMoved && (mode === 'default' || mode === 'current'))
      throw new Error(
        'The editor\'s cluster has restarted with other addresses. Call cluster with action "start", and restart the application with the new addresses.',
      );
    await this.#loadValidParts(editor.clusterFile);
    return await this.#use('editor', editor);
  }

  /** Like `loadFile`, but a file with errors does not prevent joining a cluster. A start rejects it. */
  async #loadValidParts(path: string | undefined): Promise<void> {
    this.#file = await readDeclarations(path);
    await this.#secrets.addProject(this.#sources.root, this.#file, embeddedName);
  }

  async #start(): Promise<EmbeddedCluster> {
    const clusterFile = await findClusterFile(this.#sources.root);
    await this.#loadValidParts(clusterFile);
    const { servers, registryUrl, security, isJoined, close } = await this.#sources.startCluster(clusterFile);
    const address = { bootstrapServers: servers.split(','), registryUrl, security, clusterFile };
    return await this.#use(isJoined ? 'user' : 'server', address, close);
  }

  async #use(
    owner: EmbeddedCluster['owner'],
    address: EditorCluster,
    stop?: () => Promise<unknown>,
  ): Promise<EmbeddedCluster> {
    const { bootstrapServers, security, registryUrl: url } = address;
    const profile = { id: embeddedName, name: embeddedName, bootstrapServers, security };
    const handle = this.#connect(
      { ...profile, ...(url !== undefined && { schemaRegistry: { url } }) },
      owner,
      address.clusterFile,
    );
    await this.#embedded?.close();
    this.#embedded = { ...handle, owner, address, close: () => handle.service.close().finally(stop) };
    return this.#embedded;
  }

  #connect(profile: ClusterProfile, owner: EmbeddedCluster['owner'], clusterFile?: string): ClusterHandle {
    const { name, schemaRegistry } = profile;
    const { readOnlyReason } = this.#sources;
    const readOnly = profile.readOnly === true || readOnlyReason !== undefined;
    this.#secrets.addSettings(profile);
    const reason =
      readOnlyReason ??
      `The cluster "${name}" is read-only. Use the embedded cluster. Only the user can allow changes, with --allow-writes in the server's configuration.`;
    const { root } = this.#sources;
    // The editor applies only its workspace's file, and not that of a parent folder or an inner worktree.
    const editorFile = clusterFile ?? resolve(root, clusterFilePath);
    const getOwner = ({ path }: LoadedClusterFile) =>
      owner === 'editor' && path !== editorFile ? 'user' : owner;
    const projectGuard = createFolderGuard({
      folder: root,
      isOwn: (file) => getOwner(file) !== 'user',
      getCluster: () => ({ service, registry }),
      describeApply: (_l10n, file) => describeApply(getOwner(file), profile),
      registryAdvice: describeNoRegistry(owner),
    });
    const service: ClusterClient = new ClusterClient({
      profile: { ...profile, ...(readOnly && { readOnly, readOnlyReason: reason }), projectGuard },
    });
    const registry = schemaRegistry && new RegistryClient(schemaRegistry, readOnly ? reason : undefined);
    return {
      name,
      isEmbedded: name === embeddedName,
      service,
      registry,
      findings: new WorkspaceFindingsReader(service, {
        disabledRules: () => this.#file?.content.disabledRules ?? [],
        checkTypeId: (query) => getFolderIndex(query.root).checkTypeId(query),
        readCode: () => getFolderIndex(this.#sources.root).read(),
      }),
    };
  }
}

/** An agent applies the file only to the cluster that this server has started. */
export function describeApply(
  owner: EmbeddedCluster['owner'],
  { bootstrapServers }: Pick<ClusterProfile, 'bootstrapServers'>,
): string {
  if (owner === 'server') return 'To apply the file, call cluster with action "apply".';
  const command =
    owner === 'editor' ? 'Apply Cluster File' : `eddy apply --bootstrap-servers ${bootstrapServers[0]}`;
  return `The user runs this cluster. Ask the user to run "${command}".`;
}

/** An agent cannot restart the cluster of this server. */
export function describeNoRegistry(owner: EmbeddedCluster['owner']): string {
  const target = owner === 'server' ? 'this MCP server' : 'it with a registry';
  return `The cluster has no schema registry. Ask the user to restart ${target}.`;
}

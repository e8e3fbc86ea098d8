/**
 * Loads the data that completion and hover need in a `.kafka` file, from the block's cluster and the
 * workspace. Results are cached briefly. If a request fails or times out, its data is omitted, so that typing
 * is never blocked. The Kafka view reports connection errors.
 */

import { relative, sep } from 'node:path';
import * as vscode from 'vscode';
import { DisposableStore } from '../../../base/async/disposable.ts';
import { withTimeout } from '../../../base/async/withTimeout.ts';
import { generatedFolders, toFolderGlob } from '../../../base/files/skippedFolders.ts';
import type { ClusterService } from '../../../client/clusterService.ts';
import { inBackground } from '../../../client/connection/inBackground.ts';
import { explainDeniedTopics } from '../../../client/explainDeniedTopics.ts';
import { createTopicDecoder } from '../../../client/formats/createTopicDecoder.ts';
import type { RegistryService } from '../../../client/schemas/registryService.ts';
import { findSchemaUses } from '../../../formats/kafkaFile/schemaUses.ts';
import type { CursorContext } from '../../../formats/kafkaFile/service/cursorContext.ts';
import type { FullServiceData, ServiceData } from '../../../formats/kafkaFile/service/serviceData.ts';
import { findProperty } from '../../../formats/kafkaFile/syntax.ts';
import { clusterAt } from '../../../formats/kafkaFile/variables/definitions.ts';
import { findRowFile } from '../../../formats/kafkaFile/variables/rows.ts';
import { createBlockScope } from '../../../formats/kafkaFile/variables/scope.ts';
import { substituteText } from '../../../formats/kafkaFile/variables/substitute.ts';
import { type BlockCluster, findBlockCluster } from '../../../services/run/findBlockCluster.ts';
import { readRowFile } from '../../../services/run/rowFile.ts';
import { createRunVariables } from '../../../services/run/variables.ts';
import { findOwnFiles } from '../../common/findOwnFiles.ts';
import { readWorkspaceSchemaChoices } from '../../common/schemaChoices.ts';
import { vsCodeDialogs } from '../../common/vsCodeDialogs.ts';
import { getFileAccess, loadWorkspaceEncoder } from '../../schemas/encoders.ts';
import type { KafkaFileDependencies } from '../dependencies.ts';
import type { WorkspaceEnvironments } from '../environments.ts';
import { describePolledUsage, describeTopicUsage, listTopics, readLatestMessages } from './clusterQueries.ts';

interface LookupRequest extends BlockCluster {
  readonly uri: vscode.Uri;
  readonly context: CursorContext;
  readonly registry: RegistryService | undefined;
}

type Loaders = {
  readonly [Name in keyof FullServiceData]: (
    request: LookupRequest,
  ) => ServiceData[Name] | Promise<ServiceData[Name]>;
};

const cacheTtlMs = 5000;
const maxFiles = 500;

export class LanguageDataLoader implements vscode.Disposable {
  readonly #dependencies: KafkaFileDependencies;
  readonly #environments: WorkspaceEnvironments;
  readonly #cache = new Map<string, Promise<unknown>>();
  readonly #disposables = new DisposableStore();

  readonly #loaders: Loaders = {
    now: () => Date.now(),
    functions: () => this.#dependencies.templates.load(),
    clusters: () =>
      this.#dependencies.clusters.choices.all.map(({ id, name }) => (id === 'embedded' ? id : name)),
    topics: (request) => this.#loadTopics(request),
    groups: (request) =>
      this.#queryCluster(request, 'groups', async (service) =>
        (await service.groups()).map(({ groupId }) => groupId).sort(),
      ),
    subjects: ({ registry }) => registry && this.#cached('subjects', () => registry.subjects()),
    topic: (request) => this.#loadTopic(request),
    messages: (request) => this.#loadMessages(request),
    schema: (request) => this.#loadSchema(request),
    files: ({ uri }) => this.#cached(['files', uri.path], () => findNearbyFiles(uri)),
    columns: (request) => this.#loadColumns(request),
    environment: async ({ uri, cluster }) => {
      const { values, secrets } = await this.#environments.load(uri, cluster);
      return new Map<string, string | undefined>([
        ...values,
        ...secrets.map((name) => [name, undefined] as const),
      ]);
    },
  };

  constructor(dependencies: KafkaFileDependencies, environments: WorkspaceEnvironments) {
    this.#dependencies = dependencies;
    this.#environments = environments;
    const clearCache = () => this.#cache.clear();
    this.#disposables.addAll(
      dependencies.clusters.onDidChange(clearCache),
      dependencies.topics.onDidChange(clearCache),
    );
  }

  /**
   * Loads the requested data. If `timedOut` is true, some data is still loading and a later call may return
   * more.
   */
  async load(
    uri: vscode.Uri,
    context: CursorContext,
    requiredKeys: readonly (keyof ServiceData)[],
    timeoutMs = 2000,
  ): Promise<{ readonly data: ServiceData; readonly timedOut: boolean }> {
    const request = this.#createRequest(uri, context);
    const data: ServiceData = {};
    const allLoaded = Promise.allSettled(
      requiredKeys.map((name) =>
        inBackground(async () => Object.assign(data, { [name]: await this.#loaders[name](request) })),
      ),
    );
    const results = await withTimeout(allLoaded, timeoutMs, () => undefined);
    return { data, timedOut: results === undefined };
  }

  dispose(): void {
    this.#disposables.dispose();
  }

  #createRequest(uri: vscode.Uri, context: CursorContext): LookupRequest {
    const { choices, current } = this.#dependencies.clusters;
    const clusterName = clusterAt(context.file, context.file.blocks[context.index]) ?? choices.selected;
    const target = findBlockCluster(
      clusterName,
      choices,
      current?.service.profile,
      vscode.workspace.isTrusted,
    );
    return { ...target, uri, context, registry: target.isSelected ? current?.registry : undefined };
  }

  #isSelectedRemote({ isSelected }: LookupRequest): boolean {
    return isSelected && this.#dependencies.clusters.choices.selected !== 'embedded';
  }

  #loadTopics(request: LookupRequest): Promise<ServiceData['topics']> {
    const { live } = this.#dependencies;
    return this.#queryCluster(request, 'topics', async (service) => {
      if (!this.#isSelectedRemote(request)) return listTopics(await service.metadata());
      await live.refreshTopics(cacheTtlMs);
      return live.cluster && listTopics(live.cluster);
    });
  }

  async #loadTopic(request: LookupRequest): Promise<ServiceData['topic']> {
    const name = await this.#topicName(request);
    const topics = await this.#loaders.topics(request);
    if (name === undefined || topics === undefined) return undefined;
    const layout = topics.find((topic) => topic.name === name);
    const l10n = vsCodeDialogs.l10n;
    const lines =
      layout &&
      (await this.#queryCluster(request, `topic ${name}`, (service) =>
        this.#isSelectedRemote(request)
          ? describePolledUsage(this.#dependencies.live, name, l10n)
          : describeTopicUsage(service, name, l10n),
      ));
    const explain = (service: ClusterService) => explainDeniedTopics(service, [name], l10n);
    const denial = layout ? undefined : await this.#queryCluster(request, `denial ${name}`, explain);
    return {
      name,
      denial,
      cluster: request.cluster.name,
      isSelected: request.isSelected,
      layout,
      lines: lines ?? [],
    };
  }

  async #loadMessages(request: LookupRequest): Promise<ServiceData['messages']> {
    const topic = await this.#topicName(request);
    if (topic === undefined) return undefined;
    return await this.#queryCluster(request, `messages ${topic}`, async (service) => {
      const teamChoices = await readWorkspaceSchemaChoices();
      const decoder = createTopicDecoder(topic, {
        registry: request.registry,
        teamChoices,
        detects: true,
        skipsLarge: true,
        l10n: vscode.l10n,
      });
      return await readLatestMessages(service, topic, decoder);
    });
  }

  async #loadSchema(request: LookupRequest): Promise<ServiceData['schema']> {
    const { uri, context, registry, cluster } = request;
    const side = context.owner === 'key' ? 'key' : 'value';
    const use = context.block && findSchemaUses(context.block).find((candidate) => candidate.side === side);
    if (use === undefined) return undefined;
    const encoderRequest = {
      ...use.format,
      topic: (await this.#topicName(request)) ?? use.topic,
      side: use.side,
    };
    const loaded = await this.#cached([encoderRequest, cluster.id, uri.path], () =>
      loadWorkspaceEncoder(encoderRequest, registry, uri),
    );
    return loaded.failure ? loaded.local : loaded.encoder;
  }

  async #loadColumns({ uri, context: { block } }: LookupRequest): Promise<ServiceData['columns']> {
    const path = block && findRowFile(block)?.text;
    if (path === undefined) return undefined;
    const rowFile = await this.#cached(['rows', uri.path, path], () => readRowFile(path, getFileAccess(uri)));
    return 'columns' in rowFile ? rowFile.columns : undefined;
  }

  /** Returns undefined if the name can be resolved only when the block runs. */
  async #topicName({ uri, context: { file, index }, cluster }: LookupRequest): Promise<string | undefined> {
    const entry = file.blocks[index];
    const rawTopic = entry && findProperty(entry.block, 'topic')?.value.text;
    if (entry === undefined || !rawTopic) return undefined;
    const variables = createRunVariables({ environment: await this.#environments.load(uri, cluster) });
    const result = substituteText(rawTopic, createBlockScope(file, entry, variables));
    return 'value' in result ? result.value : undefined;
  }

  #queryCluster<T>(
    { cluster, isSelected, mayConnect }: LookupRequest,
    cacheKey: string,
    query: (service: ClusterService) => Promise<T>,
  ): Promise<T | undefined> {
    const { clusters } = this.#dependencies;
    return this.#cached([cluster.id, cacheKey], async () => {
      if (isSelected) return clusters.current && (await query(clusters.current.service));
      const borrowed = mayConnect ? await clusters.borrow(cluster.id) : undefined;
      return borrowed && (await query(borrowed.service).finally(() => borrowed.close()));
    });
  }

  /** @param key JSON-serializable data that includes everything the result depends on. */
  #cached<T>(key: unknown, load: () => Promise<T>): Promise<T> {
    const name = JSON.stringify(key);
    const cached = this.#cache.get(name);
    if (cached !== undefined) return cached as Promise<T>;
    const loaded = load().finally(() => setTimeout(() => this.#cache.delete(name), cacheTtlMs).unref());
    this.#cache.set(name, loaded);
    return loaded;
  }
}

/** Returns the schema and data files of the workspace folder, nearest first. */
async function findNearbyFiles(document: vscode.Uri): Promise<readonly string[]> {
  const { folder } = getFileAccess(document);
  const workspace = vscode.workspace.getWorkspaceFolder(document);
  // JSON files are searched separately. Otherwise, they could fill the result limit and hide the other file
  // types.
  const searches = ['*.{avsc,proto,csv,tsv,jsonl,ndjson}', '*.json'].map((names) =>
    findOwnFiles(
      new vscode.RelativePattern(workspace ?? folder, workspace ? `**/${names}` : names),
      // Imported .proto files are often in `vendor`.
      toFolderGlob([...generatedFolders.filter((name) => name !== 'vendor'), '.*']),
      maxFiles,
    ),
  );
  return (await Promise.all(searches))
    .flat()
    .map(({ fsPath }) => relative(folder, fsPath).split(sep))
    .sort((a, b) => a.length - b.length)
    .map((segments) => segments.join('/'));
}

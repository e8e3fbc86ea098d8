/**
 * The selected cluster, read once for everybody who watches it: each view says what it shows, and all show
 * the same reading. While nobody watches, nothing is asked. It knows no VS Code.
 */

import { type Disposable, DisposableStore } from '../../base/disposable.ts';
import { Emitter } from '../../base/emitter.ts';
import { defaultPollIntervalMs, Poller } from '../../base/poller.ts';
import { type KafkaErrorFields, localError, toKafkaError } from '../../client/errors.ts';
import type { ClusterInfo, GroupDetail, TopicInfo } from '../../client/model.ts';
import type { NodeStatus } from '../../server/control.ts';
import { hasMajority, withoutDeadBrokers } from '../embedded/majority.ts';
import {
  type ClusterDetails,
  type ClusterSnapshot,
  type ReadableCluster,
  readClusterDetails,
} from './clusterReading.ts';
import { withSlowWarning } from './patience.ts';

/** The cluster that is worked with: `Clusters`, as far as it matters here. */
export interface WatchedCluster {
  readonly current: { readonly service: ReadableCluster } | undefined;
  /** Set while it is one that others use, too. */
  readonly remote: object | undefined;
  /** Set while it is the embedded one. */
  readonly embedded: { readonly nodes: readonly NodeStatus[] } | undefined;
  onDidChange(listener: () => void): Disposable;
  /** The embedded one has started or ended, or one of its nodes has. */
  onDidChangeStatus(listener: () => void): Disposable;
}

/** The topics whose offsets somebody shows: there may be ten thousand. */
export type VisibleTopicSelector = (topics: readonly TopicInfo[]) => readonly TopicInfo[];

/** Milliseconds between looks at a cluster that others use, too: the tree is open all day. */
const remotePollIntervalMs = 5_000;
/** Milliseconds that offsets and groups may take before brokers and topics are shown without them. */
const detailsGraceMs = 1_000;

export class LiveCluster {
  readonly #clusters: WatchedCluster;
  readonly #poller = new Poller(
    () => this.#poll(),
    () => (this.#clusters.remote === undefined ? defaultPollIntervalMs : remotePollIntervalMs),
  );
  readonly #watchers = new Set<{ readonly selectTopics: VisibleTopicSelector }>();
  readonly #changed = new Emitter();
  readonly #disposables = new DisposableStore();
  #metadata: { readonly cluster: ClusterInfo; readonly at: number } | undefined;
  /** undefined until somebody has watched. */
  #details: ClusterDetails | undefined;
  #failure: KafkaErrorFields | undefined;
  #cluster: ClusterInfo | undefined;
  #snapshot: ClusterSnapshot | undefined;
  /** Of topics alone. */
  #topicRefresh: Promise<void> | undefined;

  constructor(clusters: WatchedCluster) {
    this.#clusters = clusters;
    this.#disposables.addAll(
      clusters.onDidChange(() => this.#reset()),
      clusters.onDidChangeStatus(() => this.#fireChange()),
    );
  }

  /** Brokers and topics as they were told last, but for what is known better. */
  get cluster(): ClusterInfo | undefined {
    return this.#cluster;
  }

  /** The last that was read; it stays while the cluster does not answer. */
  get snapshot(): ClusterSnapshot | undefined {
    return this.#snapshot;
  }

  /** Why the last attempt to read failed; undefined when it did not. */
  get failure(): KafkaErrorFields | undefined {
    return this.#failure;
  }

  /**
   * Calls back when something was read or could not be, when the cluster is another one, or none, and when
   * its status changes.
   */
  readonly onDidChange = this.#changed.event;

  /** Reads at once, and then again and again until the answer is disposed of. */
  watch(selectTopics: VisibleTopicSelector = () => []): Disposable {
    const watcher = { shows: selectTopics };
    this.#watchers.add(watcher);
    this.#poller.setActive(true);
    return {
      dispose: () => {
        this.#watchers.delete(watcher);
        if (this.#watchers.size === 0) this.#poller.setActive(false);
      },
    };
  }

  /** Reads at once what is watched; brokers and topics in any case. What fails is in `failure`. */
  async refresh(): Promise<void> {
    await this.#poller.pollNow();
  }

  /** Reads brokers and topics alone, unless they are younger than this (ms). @throws {KafkaError} */
  async refreshTopics(maxAgeMs: number): Promise<void> {
    if (this.#metadata !== undefined && Date.now() - this.#metadata.at < maxAgeMs) return;
    // Whoever wants them as they are now is not served by a question that was put before.
    const request = (maxAgeMs > 0 && this.#topicRefresh) || this.#refreshTopics();
    this.#topicRefresh = request;
    try {
      await request;
    } finally {
      if (this.#topicRefresh === request) this.#topicRefresh = undefined;
    }
  }

  /** Reads one group that somebody looks at, for everybody. @throws {KafkaError} */
  async describeGroup(groupId: string): Promise<GroupDetail> {
    const service = this.#clusters.current?.service;
    if (service === undefined) throw localError('CLOSED', 'The connection was closed.');
    const group = await service.describeGroup(groupId);
    const groups = this.#details?.groups ?? [];
    if (this.#details !== undefined && this.#clusters.current?.service === service) {
      this.#details = {
        ...this.#details,
        groups: groups.map((other) => (other.groupId === groupId ? group : other)),
      };
      this.#fireChange();
    }
    return group;
  }

  dispose(): void {
    this.#poller.dispose();
    this.#disposables.dispose();
    this.#changed.dispose();
  }

  async #poll(): Promise<boolean> {
    const service = this.#clusters.current?.service;
    if (service === undefined) return true;
    const settle = (failure?: KafkaErrorFields): void => {
      if (this.#clusters.current?.service !== service) return;
      this.#failure = failure;
      this.#fireChange();
    };
    try {
      await withSlowWarning(this.#read(service), settle);
      settle();
      return true;
    } catch (error) {
      settle(toKafkaError(error));
      return false;
    }
  }

  async #refreshTopics(): Promise<void> {
    const service = this.#clusters.current?.service;
    if (service === undefined || !this.#storeMetadata(service, await service.metadata())) return;
    this.#fireChange();
    // The next look at what has failed may be far away.
    if (this.#failure !== undefined) void this.refresh();
  }

  async #read(service: ReadableCluster): Promise<void> {
    const cluster = await service.metadata();
    if (!this.#storeMetadata(service, cluster) || this.#watchers.size === 0) return;
    // A broker that keeps silent holds up its offsets and groups for long; who leads is known by now.
    const earlyUpdateTimer = setTimeout(() => this.#fireChange(), detailsGraceMs);
    try {
      const visibleTopics = [...this.#watchers].flatMap(({ selectTopics }) =>
        selectTopics(cluster.topics).map(({ name }) => name),
      );
      const { groups = [], transactions } = this.#details ?? {};
      const details = await readClusterDetails(
        service,
        cluster,
        [...new Set(visibleTopics)],
        groups,
        transactions,
      );
      if (this.#clusters.current?.service === service) this.#details = details;
      // Every broker has been asked since: one that is back has answered.
      if (cluster.brokers.some(({ unreachable }) => unreachable))
        this.#storeMetadata(service, await service.metadata());
    } finally {
      clearTimeout(earlyUpdateTimer);
    }
  }

  /** False when another cluster is worked with by now. */
  #storeMetadata(service: ReadableCluster, cluster: ClusterInfo): boolean {
    if (this.#clusters.current?.service !== service) return false;
    this.#metadata = { cluster, at: Date.now() };
    return true;
  }

  /**
   * Another connection: nothing that was read still holds. Its topics are read in any case: open files are
   * checked against them.
   */
  #reset(): void {
    this.#metadata = undefined;
    this.#details = undefined;
    this.#failure = undefined;
    this.#fireChange();
    void this.refresh();
  }

  #fireChange(): void {
    const { nodes } = this.#clusters.embedded ?? {};
    const cluster = this.#metadata && withoutDeadBrokers(this.#metadata.cluster, nodes ?? []);
    this.#cluster = cluster;
    this.#snapshot = cluster &&
      this.#metadata &&
      this.#details && {
        ...this.#details,
        cluster,
        at: this.#metadata.at,
        withoutMajority: !hasMajority(cluster, nodes),
      };
    this.#changed.fire();
  }
}

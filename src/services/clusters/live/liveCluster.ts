/**
 * Polls the selected cluster once for all views. Each view declares the data that it shows, and all views
 * share the same snapshot. Polling stops while no view is watching.
 */

import { type Disposable, DisposableStore } from '../../../base/async/disposable.ts';
import { Emitter } from '../../../base/async/emitter.ts';
import { defaultPollIntervalMs, Poller } from '../../../base/async/poller.ts';
import { monotonicNow, toWallTime } from '../../../base/time/clock.ts';
import { forgetDenials } from '../../../client/connection/denialMemory.ts';
import { inBackground } from '../../../client/connection/inBackground.ts';
import { isEddyCluster } from '../../../client/connection/metadata.ts';
import { ProgressReader } from '../../../client/diagnosis/progressReader.ts';
import { type KafkaErrorFields, localError, toKafkaError } from '../../../client/errors.ts';
import type { ClusterInfo, GroupDetail } from '../../../client/model.ts';
import type { NodeStatus } from '../../../cluster/server/control.ts';
import { hasRunningMajority, withoutDeadBrokers } from '../embedded/majority.ts';
import { ChangeReader } from './changeReader.ts';
import { ClusterFocus, type FocusSources } from './clusterFocus.ts';
import type { ClusterDetails, ClusterSnapshot, ReadableCluster } from './clusterSnapshot.ts';
import { type Demand, type DemandSelector, type MergedDemand, mergeDemands } from './demand.ts';
import { DeniedTopics } from './deniedTopics.ts';
import { FullReader } from './fullReader.ts';
import type { PollHost, PollSource } from './pollSource.ts';
import { type ScheduledCluster, Scheduler } from './scheduler/scheduler.ts';
import { TopicDetailsCache } from './topicDetails.ts';
import { withSlowWarning } from './withSlowWarning.ts';

/** The subset of `WindowClusters` that describes the selected cluster. */
export interface WatchedCluster {
  readonly current: { readonly service: ReadableCluster } | undefined;
  /** Set if a remote cluster is selected. */
  readonly remote: object | undefined;
  /** Set if the embedded cluster or an attached Eddy is selected. */
  readonly control: { readonly nodes: readonly NodeStatus[] } | undefined;
  onDidChange(listener: () => void): Disposable;
  /** Fires when the embedded cluster or one of its nodes starts or stops. */
  onDidChangeStatus(listener: () => void): Disposable;
}

/**
 * A remote cluster is polled less often, because other people also use it and the Kafka view may stay open
 * all day.
 */
const remotePollIntervalMs = 5_000;
/**
 * If reading the offsets and groups takes longer than this, the views show the brokers and topics without
 * waiting any longer.
 */
const detailsGraceMs = 1_000;
const topicDetailsMaxAgeMs = { local: 2_000, remote: 60_000 };

export class LiveCluster {
  readonly focus: ClusterFocus;
  readonly deniedTopics = new DeniedTopics(() => this.#clusters.remote && this.#clusters.current?.service);
  readonly #clusters: WatchedCluster;
  readonly #poller = new Poller(
    () => this.#poll(),
    () => this.#getPollIntervalMs(),
  );
  readonly #watchers = new Set<{ readonly select: DemandSelector }>();
  readonly #changed = new Emitter();
  readonly #denialsForgotten = new Emitter();
  readonly #disposables = new DisposableStore();
  #metadata: { readonly cluster: ClusterInfo; readonly at: number } | undefined;
  /** Undefined until a view has watched the cluster. */
  #details: ClusterDetails | undefined;
  /** A reader retains the history of one connection. */
  readonly #progressReaders = new WeakMap<ReadableCluster, ProgressReader>();
  /** Undefined until the first topic list shows which kind of cluster is selected. */
  #source: PollSource | undefined;
  #topicDetails = new TopicDetailsCache();
  #demand = mergeDemands([]);
  /** Each poll that stores `#details` reads the demand at least once. */
  #demandReadCount = 0;
  /** The value of `#demandReadCount` that belongs to `#details`. */
  #pollCount = 0;
  #snapshotPollCount = 0;
  #failure: KafkaErrorFields | undefined;
  #cluster: ClusterInfo | undefined;
  #snapshot: ClusterSnapshot | undefined;
  /** The `refreshTopics` request in progress. */
  #topicRefresh: Promise<void> | undefined;

  constructor(clusters: WatchedCluster, focusSources?: FocusSources) {
    this.#clusters = clusters;
    this.focus = new ClusterFocus(() => clusters.remote !== undefined, focusSources);
    this.#disposables.addAll(
      this.#denialsForgotten,
      this.focus,
      this.deniedTopics,
      this.deniedTopics.onDidChange(() => this.#fireChange()),
      this.focus.onDidChange(() => {
        this.#fireChange();
        void this.updateDemand();
      }),
      clusters.onDidChange(() => this.#reset()),
      clusters.onDidChangeStatus(() => this.#fireChange()),
    );
  }

  /** The last metadata, without brokers that are known to be down. */
  get cluster(): ClusterInfo | undefined {
    return this.#cluster;
  }

  /** The last snapshot. It is retained while the cluster does not respond. */
  get snapshot(): ClusterSnapshot | undefined {
    return this.#snapshot;
  }

  /**
   * Increases by at least 1 when a poll has read or confirmed the snapshot, whose parts can remain the same
   * objects.
   */
  get pollCount(): number {
    return this.#snapshotPollCount;
  }

  /**
   * Read this value before `watch`. The snapshot includes the new watcher's demand once `pollCount` exceeds
   * it. A poll that is already running can have read the earlier demand.
   */
  get demandReadCount(): number {
    return this.#demandReadCount;
  }

  /** Lets a view with its own poll reuse data that a local Eddy cluster confirms. */
  get cache(): Pick<PollSource, 'confirmGroup' | 'confirmOffsets'> {
    return this.#source ?? {};
  }

  /** The error of the last poll, or undefined if it succeeded. */
  get failure(): KafkaErrorFields | undefined {
    return this.#failure;
  }

  /** The reader that has the history of the current connection. */
  get progressReader(): ProgressReader | undefined {
    const service = this.#clusters.current?.service;
    return service && this.#getProgressReader(service);
  }

  /** Runs an automatic read outside the polls, and charges it to the traffic budget of a shared cluster. */
  charge<Result>(read: () => Promise<Result>): Promise<Result> {
    return this.#source?.charge?.(read) ?? read();
  }

  /** Returns true if the user has opened the topic or has it in focus, so that its messages may be read. */
  isWatchedTopic(topic: string): boolean {
    return this.#demand.openedTopics.has(topic);
  }

  /** Fires after each poll, when another cluster is selected, and when the cluster's status changes. */
  readonly onDidChange = this.#changed.event;

  /** Fires when the views must discard the results of denied requests. */
  readonly onDidForgetDenials = this.#denialsForgotten.event;

  /** Reloads all views for the user, and repeats the denied requests and the login. */
  async retry(): Promise<void> {
    const profile = this.#clusters.current?.service.profile;
    if (profile !== undefined) forgetDenials(profile);
    this.#denialsForgotten.fire();
    await this.refresh();
  }

  /** Polls immediately and then periodically, until the returned object is disposed. */
  watch(select: DemandSelector = () => ({})): Disposable {
    const watcher = { select };
    this.#watchers.add(watcher);
    this.#poller.setActive(true);
    return {
      dispose: () => {
        this.#watchers.delete(watcher);
        if (this.#watchers.size === 0) this.#poller.setActive(false);
      },
    };
  }

  /** Reads the data that a view has just started to show. Call it when the result of a selector changes. */
  async updateDemand(): Promise<void> {
    if (this.#watchers.size > 0) await this.#poller.pollNow();
  }

  /**
   * Polls immediately, including the complete lists of topics and groups. Without watchers, it reads only the
   * metadata. Errors are reported in `failure`.
   */
  async refresh(): Promise<void> {
    this.#source?.requestReload?.();
    this.#topicDetails.expire();
    await this.#poller.pollNow();
    // With the previous topic list, a newly granted topic would appear to be missing.
    if (this.#failure === undefined) this.deniedTopics.expire();
  }

  /**
   * Reads only the metadata, unless it is newer than `maxAgeMs`. The topic list of a large shared cluster
   * is retained for longer, unless `maxAgeMs` is 0.
   * @throws {KafkaError}
   */
  async refreshTopics(maxAgeMs: number): Promise<void> {
    if (this.#metadata !== undefined && monotonicNow() - this.#metadata.at < maxAgeMs) return;
    if (maxAgeMs > 0 && this.#source?.isTopicListDue === false) return;
    // A maximum age of 0 requires a new request, because one that is already in flight could return stale
    // data.
    const request = (maxAgeMs > 0 && this.#topicRefresh) || inBackground(() => this.#refreshTopics());
    this.#topicRefresh = request;
    try {
      await request;
    } finally {
      if (this.#topicRefresh === request) this.#topicRefresh = undefined;
    }
  }

  /**
   * Describes one group with its progress, and updates it in the shared snapshot.
   * @throws {KafkaError}
   */
  async describeGroup(groupId: string): Promise<GroupDetail> {
    const service = this.#clusters.current?.service;
    if (service === undefined) throw localError('CLOSED', 'The connection was closed.');
    const at = monotonicNow();
    const described = await service.describeGroup(groupId);
    const [group = described] = await this.#getProgressReader(service)
      .addProgress([described])
      .catch(() => []);
    const groups = this.#details?.groups ?? [];
    if (this.#details !== undefined && this.#clusters.current?.service === service) {
      this.#source?.storeGroup?.(group, at);
      this.#details = {
        ...this.#details,
        groups: groups.map((other) => (other.groupId === groupId ? { ...group, at: toWallTime(at) } : other)),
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
    const reportResult = (failure?: KafkaErrorFields): void => {
      if (this.#clusters.current?.service !== service) return;
      this.#failure = failure;
      this.#fireChange();
    };
    try {
      await withSlowWarning(
        inBackground(() => this.#read(service)),
        reportResult,
        service.profile,
      );
      reportResult();
      return true;
    } catch (error) {
      reportResult(toKafkaError(error));
      return false;
    }
  }

  async #refreshTopics(): Promise<void> {
    const service = this.#clusters.current?.service;
    if (service === undefined || !(await this.#readTopicList(service))) return;
    this.#fireChange();
    // The cluster is reachable again, so poll now instead of waiting for the poller's backoff.
    if (this.#failure !== undefined) void this.refresh();
  }

  #getPollIntervalMs(): number {
    if (this.#source === undefined || this.#failure !== undefined) return this.#baseIntervalMs;
    return this.#source.pollDelayMs;
  }

  get #baseIntervalMs(): number {
    return this.#clusters.remote === undefined ? defaultPollIntervalMs : remotePollIntervalMs;
  }

  async #read(service: ReadableCluster): Promise<void> {
    this.#connectEarly(service);
    const sourceReadsTopicList = this.#source?.readsTopicList === true && this.#watchers.size > 0;
    if (!sourceReadsTopicList && !(await this.#readTopicList(service))) return;
    const source = this.#source;
    if (source === undefined || this.#watchers.size === 0) return;
    // An unresponsive broker delays its offsets and groups, but the metadata can already be shown.
    const earlyUpdateTimer = setTimeout(() => this.#fireChange(), detailsGraceMs);
    try {
      const details = await source.poll(this.#details);
      const isCurrent = this.#clusters.current?.service === service && this.#source === source;
      if (!isCurrent || this.#metadata === undefined) return;
      this.#details = details;
      this.#pollCount = this.#demandReadCount;
      const { cluster } = this.#metadata;
      const maxAgeMs = topicDetailsMaxAgeMs[this.#clusters.remote === undefined ? 'local' : 'remote'];
      const { detailedTopics } = this.#demand;
      // The sizes of a shared cluster must not delay its offsets and groups.
      if (source.hasBudget && detailedTopics.size > 0) this.#fireChange();
      await this.#topicDetails.update(
        service.admin,
        cluster,
        detailedTopics,
        maxAgeMs,
        source.topicsUnchangedMs,
      );
    } finally {
      clearTimeout(earlyUpdateTimer);
    }
  }

  /** Overlaps the logins, of four round trips each, with the first topic list. The poll reports errors. */
  #connectEarly(service: ReadableCluster): void {
    const isFirstPoll = this.#metadata === undefined && this.#failure === undefined;
    if (!isFirstPoll || this.#clusters.remote === undefined || !canSchedule(service)) return;
    void Promise.allSettled([service.polling.connect(), service.eddy()]);
  }

  /** Returns false if another cluster has been selected. */
  async #readTopicList(service: ReadableCluster): Promise<boolean> {
    const cluster = await service.metadata();
    if (!this.#storeMetadata(service, cluster)) return false;
    this.#source?.setTopicList(cluster);
    this.#source = this.#selectSource(service, cluster);
    return true;
  }

  /** A remote cluster that Eddy does not run is shared, and keeps its budget until the connection changes. */
  #selectSource(service: ReadableCluster, cluster: ClusterInfo): PollSource {
    if (this.#source?.hasBudget) return this.#source;
    const isShared = this.#clusters.remote !== undefined && !isEddyCluster(cluster);
    if (isShared && canSchedule(service)) {
      // The next complete topic list can be minutes away, so each round looks for the missing topics.
      const host = this.#createHost(service, () => ({ topics: this.deniedTopics.listMissing() }));
      return new Scheduler(service, cluster, host);
    }
    if (this.#source !== undefined) return this.#source;
    const host = this.#createHost(service);
    if (this.#clusters.remote === undefined && isEddyCluster(cluster))
      return new ChangeReader(service, cluster, host);
    return new FullReader(service, cluster, host, this.#baseIntervalMs);
  }

  #createHost(service: ReadableCluster, getExtraDemand: () => Demand = () => ({})): PollHost {
    return {
      progressReader: this.#getProgressReader(service),
      getDemand: ({ topics }, groups): MergedDemand => {
        const demands = [...this.#watchers].map(({ select }) => select(topics, groups));
        this.#demand = mergeDemands([...demands, getExtraDemand()]);
        this.#demandReadCount += 1;
        return this.#demand;
      },
      onMetadata: (cluster) => this.#storeMetadata(service, cluster),
    };
  }

  #getProgressReader(service: ReadableCluster): ProgressReader {
    const reader = this.#progressReaders.get(service) ?? new ProgressReader(service);
    this.#progressReaders.set(service, reader);
    return reader;
  }

  /** Returns false, without storing anything, if another cluster has been selected. */
  #storeMetadata(service: ReadableCluster, cluster: ClusterInfo): boolean {
    if (this.#clusters.current?.service !== service) return false;
    this.#metadata = { cluster, at: monotonicNow() };
    return true;
  }

  /**
   * Discards all data after the connection changes. The topics are read even if no view is watching, because
   * the topic names in open files are validated against them.
   */
  #reset(): void {
    this.#metadata = undefined;
    this.#details = undefined;
    this.#source = undefined;
    this.#topicRefresh = undefined;
    this.#topicDetails = new TopicDetailsCache();
    this.#demand = mergeDemands([]);
    this.#failure = undefined;
    this.#fireChange();
    void this.refresh();
  }

  #fireChange(): void {
    const { nodes } = this.#clusters.control ?? {};
    const cluster = this.#metadata && withoutDeadBrokers(this.#metadata.cluster, nodes ?? []);
    this.#cluster = cluster;
    this.#snapshotPollCount = this.#pollCount;
    this.#snapshot = cluster &&
      this.#metadata &&
      this.#details && {
        ...this.#details,
        groups: this.focus.markFolded(this.#details.groups),
        cluster,
        isGroupListPartial: this.#clusters.current?.service.isGroupListPartial === true,
        topicDetails: this.#topicDetails.details,
        at: toWallTime(this.#metadata.at),
        withoutMajority: nodes !== undefined && !hasRunningMajority(nodes),
      };
    this.#changed.fire();
  }
}

function canSchedule(service: ReadableCluster): service is ScheduledCluster {
  return 'polling' in service;
}

/**
 * Manages all replicas of a broker. It creates and removes replicas and changes their roles, as the metadata
 * log specifies. It also owns the fetchers and periodic checks, and sends ISR changes to the controller.
 * Reading and writing records is left to the request handlers.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { alterPartitionApi } from '../../../formats/protocol/messages/alterPartition.ts';
import type { Api, Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import { type MetadataImage, type TopicImage, topicResource } from '../controller/metadataImage.ts';
import type { Disk } from '../disk.ts';
import type { ClusterLimit } from '../limit/clusterLimit.ts';
import type { LogConfig } from '../log/logConfig.ts';
import { isRetentionLowered } from '../log/retention.ts';
import { topicLogConfig } from '../log/topicLogConfig.ts';
import type { Reply } from '../peers.ts';
import type { Purgatory } from '../purgatory.ts';
import { type FetcherHost, ReplicaFetcher } from './fetcher.ts';
import { LogCleaner } from './logCleaner.ts';
import { Partition, type PartitionHost } from './partition.ts';

export interface ReplicaManagerHost extends FetcherHost {
  readonly disk: Disk;
  readonly image: MetadataImage;
  readonly purgatory: Purgatory;
  readonly limit: ClusterLimit;
  /** Sends a request to the active controller. `reply` receives undefined if there is no response. */
  sendToController<A extends Api>(
    api: A,
    version: number,
    body: Decoded<A['request']>,
    reply: Reply<A>,
  ): void;
  /**
   * Called when a replica changes its role or is removed, so that coordinators can load or unload the
   * partition.
   */
  roleChanged(partition: Partition, removed: boolean): void;
  /** Called when retention has removed messages from a leader's log. */
  messagesExpired?(partition: Partition): void;
}

/** The count of lost messages after a power failure omits those that are newer than the last checkpoint. */
const checkpointIntervalMs = 5_000;
/** The backoff before an AlterPartition request with an unknown outcome is sent again. */
const isrRetryMs = 50;

export class ReplicaManager {
  readonly #host: ReplicaManagerHost;
  readonly #byTopic = new Map<string, Map<number, Partition>>();
  readonly #fetchers = new Map<number, ReplicaFetcher>();
  readonly #fetchersToRestart = new Set<ReplicaFetcher>();
  /** The time of the last fetch that each other broker sent to this broker. */
  readonly #lastFetchMsByBroker = new Map<number, number>();
  readonly #partitionHost: PartitionHost;
  /**
   * The partitions of compacted topics. The cleaner polls every second, so it should not scan all partitions.
   */
  readonly #compacted = new Set<Partition>();
  /** The partitions whose high watermark changed since the last checkpoint. */
  readonly #notCheckpointed = new Set<Partition>();
  #cleaner: LogCleaner | undefined;
  #isCheckpointDue = false;
  /** The cached config of topics without overrides. */
  #defaultLogConfig: LogConfig | undefined;

  constructor(host: ReplicaManagerHost) {
    this.#host = host;
    this.#partitionHost = {
      nodeId: host.nodeId,
      now: () => host.timers.now,
      activeMs: () => host.timers.activeMs,
      replicaLagTimeMaxMs: host.configs.number('replica.lag.time.max.ms'),
      isEligible: (broker) => host.image.mayLead(broker),
      getBrokerEpoch: (broker) => host.image.brokers.get(broker)?.epoch ?? -1,
      getLastFetchMs: (broker) => this.#lastFetchMsByBroker.get(broker) ?? -1,
      admit: (partition, records, origin) => host.limit.admit(partition, records, origin),
      isAlive: (broker) => host.image.isActive(broker),
      onChange: (partition) => this.#onPartitionChange(partition),
      onHighWatermarkChange: (partition) => this.#notCheckpointed.add(partition),
      alterIsr: (partition, isr) => this.#alterIsr(partition, isr),
    };
  }

  /** Starts the periodic tasks: ISR checks, high watermark checkpoints, retention and compaction. */
  start(): void {
    const { configs, timers, limit } = this.#host;
    this.#repeat(this.#partitionHost.replicaLagTimeMaxMs / 2, () =>
      this.#forEachPartition((partition) => {
        partition.maybeShrinkIsr();
        partition.reevaluateFollowers();
      }),
    );
    this.#repeat(checkpointIntervalMs, () => this.checkpointAll());
    this.#scheduleRetention(configs.number('log.retention.check.interval.ms'));
    const hasPartition = ({ topic, index, log }: Partition): boolean =>
      this.find(topic.id, index)?.log === log;
    this.#cleaner = new LogCleaner({
      configs,
      timers,
      limit,
      partitions: () => this.#compacted,
      hasPartition,
    });
    this.#cleaner.start();
  }

  /** Undefined before the start. */
  get cleaner(): LogCleaner | undefined {
    return this.#cleaner;
  }

  enforceRetention(): void {
    this.#forEachPartition((partition) => this.#enforceRetention(partition));
  }

  /** Returns this broker's replica of the partition, in any role. */
  find(topicId: string, partition: number): Partition | undefined {
    return this.#byTopic.get(topicId)?.get(partition);
  }

  *all(): IterableIterator<Partition> {
    for (const partitions of this.#byTopic.values()) yield* partitions.values();
  }

  *ofTopics(topicIds: readonly string[]): IterableIterator<Partition> {
    for (const topicId of topicIds) yield* this.#byTopic.get(topicId)?.values() ?? [];
  }

  /** Applies a new or changed partition registration. Call `restartFetchers` after a series of changes. */
  partitionChanged(topic: TopicImage, index: number): void {
    const registration = topic.partitions[index];
    if (registration === undefined) return;
    if (!registration.replicas.includes(this.#host.nodeId)) {
      this.#remove(topic, index);
      return;
    }
    const partition = this.find(topic.id, index) ?? this.#create(topic, index);
    const previousLeader = partition.leader;
    if (!partition.applyRegistration(registration)) return;
    this.#stopFollowing(partition, previousLeader);
    if (partition.role === 'follower') this.#follow(partition);
    this.#host.roleChanged(partition, false);
  }

  topicRemoved(topic: TopicImage): void {
    for (const index of [...(this.#byTopic.get(topic.id)?.keys() ?? [])]) this.#remove(topic, index);
    this.#byTopic.delete(topic.id);
    this.#host.limit.onTopicRemoved(topic);
  }

  /**
   * Moves aside the logs of partitions that are not assigned to this broker. Called at startup, before any
   * replica is created. Returns the moved directories.
   */
  moveStrayLogs(): readonly string[] {
    const { disk, image, nodeId } = this.#host;
    return disk.moveStrayLogs(({ topicId, partition }) => {
      return image.partition(topicId, partition)?.replicas.includes(nodeId) === true;
    });
  }

  topicConfigChanged(topic: TopicImage): void {
    const config = this.#getLogConfig(topic);
    for (const partition of this.#byTopic.get(topic.id)?.values() ?? []) {
      const isLowered = isRetentionLowered(partition.log.configs, config);
      partition.updateConfigs(config);
      this.#updateCompactedSet(partition);
      // Apply a shorter retention immediately. Kafka would take up to five minutes.
      if (isLowered) this.#enforceRetention(partition);
    }
  }

  /** Reapplies the topic defaults after a per-broker or cluster-wide config change. */
  brokerConfigChanged(): void {
    this.#defaultLogConfig = undefined;
    for (const topic of this.#host.image.topicsById.values()) this.topicConfigChanged(topic);
  }

  /** Records the time of a fetch from another broker. */
  recordFetchFrom(brokerId: number): void {
    this.#lastFetchMsByBroker.set(brokerId, this.#host.timers.activeMs);
  }

  /**
   * Reevaluates all partitions that this broker leads, after brokers have joined or left. Such a change
   * affects which replicas may join the ISR. It also affects DeleteRecords, which waits only for live
   * brokers.
   */
  brokersChanged(): void {
    for (const partition of this.all()) {
      if (partition.role !== 'leader') continue;
      partition.reevaluateFollowers();
      this.#partitionHost.onChange(partition);
    }
  }

  /** Restarts the fetchers whose partitions have changed. */
  restartFetchers(): void {
    for (const fetcher of this.#fetchersToRestart) {
      if (fetcher.isIdle) this.#fetchers.delete(fetcher.leader);
      fetcher.restart();
    }
    this.#fetchersToRestart.clear();
  }

  /** Writes the high watermark checkpoint. Called periodically, and on a clean shutdown. */
  checkpointAll(): void {
    const { disk } = this.#host;
    if (this.#notCheckpointed.size === 0 && !this.#isCheckpointDue) return;
    for (const { topic, index, highWatermark } of this.#notCheckpointed)
      disk.saveHighWatermark(topic.id, index, highWatermark);
    disk.writeHighWatermarks();
    this.#notCheckpointed.clear();
    this.#isCheckpointDue = false;
  }

  #create(topic: TopicImage, index: number): Partition {
    const { disk } = this.#host;
    const partitions = this.#byTopic.get(topic.id) ?? new Map<number, Partition>();
    this.#byTopic.set(topic.id, partitions);
    // Parse the config once per topic, which may have thousands of partitions.
    const [sibling] = partitions.values();
    const config = sibling?.log.configs ?? this.#getLogConfig(topic);
    const { log, highWatermark } = disk.openLog(topic, index, config);
    const partition = new Partition(this.#partitionHost, topic, index, log, highWatermark);
    partitions.set(index, partition);
    this.#updateCompactedSet(partition);
    this.#isCheckpointDue = true;
    return partition;
  }

  #updateCompactedSet(partition: Partition): void {
    if (partition.log.configs.cleanupPolicy.includes('compact')) this.#compacted.add(partition);
    else this.#compacted.delete(partition);
  }

  /** Returns the topic's log config. Topics without overrides share one object. */
  #getLogConfig(topic: TopicImage): LogConfig {
    const { configs, image } = this.#host;
    const overrides = image.getConfigs(topicResource, topic.name);
    if (overrides.size > 0) return topicLogConfig(configs, overrides);
    this.#defaultLogConfig ??= topicLogConfig(configs, overrides);
    return this.#defaultLogConfig;
  }

  #remove(topic: TopicImage, index: number): void {
    // Delete the log even without a replica object, because the partition may have moved while this broker
    // was down.
    this.#host.disk.deleteLog(topic.id, index);
    const partition = this.find(topic.id, index);
    if (partition === undefined) return;
    this.#stopFollowing(partition, partition.leader);
    this.#byTopic.get(topic.id)?.delete(index);
    this.#compacted.delete(partition);
    this.#notCheckpointed.delete(partition);
    this.#isCheckpointDue = true;
    partition.role = 'none';
    this.#host.roleChanged(partition, true);
    this.#host.purgatory.touch(partition.key);
  }

  #follow(partition: Partition): void {
    let fetcher = this.#fetchers.get(partition.leader);
    if (fetcher === undefined) {
      fetcher = new ReplicaFetcher(this.#host, partition.leader);
      this.#fetchers.set(partition.leader, fetcher);
    }
    fetcher.add(partition);
    this.#fetchersToRestart.add(fetcher);
  }

  #stopFollowing(partition: Partition, leader: number): void {
    const fetcher = this.#fetchers.get(leader);
    if (fetcher?.remove(partition) === true) this.#fetchersToRestart.add(fetcher);
  }

  #alterIsr(partition: Partition, isr: readonly number[]): void {
    const { getBrokerEpoch } = this.#partitionHost;
    // Retries send the same broker epochs. The controller therefore rejects a broker that has restarted in
    // the meantime, and that broker must catch up again.
    const members = isr.map((brokerId) => ({ brokerId, brokerEpoch: getBrokerEpoch(brokerId) }));
    this.#sendAlterPartition(partition, members);
  }

  #sendAlterPartition(partition: Partition, members: IsrMembers): void {
    const { timers, nodeId, brokerEpoch } = this.#host;
    const requestEpoch = partition.partitionEpoch;
    const change = {
      partitionIndex: partition.index,
      leaderEpoch: partition.leaderEpoch,
      newIsr: [],
      newIsrWithEpochs: members,
      leaderRecoveryState: 0,
      partitionEpoch: requestEpoch,
    };
    const topics = [{ topicId: partition.topic.id, partitions: [change] }];
    const body = { brokerId: nodeId, brokerEpoch: brokerEpoch(), topics };
    this.#host.sendToController(alterPartitionApi, alterPartitionApi.maxVersion, body, (response) => {
      // Ignore the response if the result, or a leader change, has already arrived through the metadata log.
      if (partition.partitionEpoch !== requestEpoch || !partition.isrChangePending) return;
      switch (classifyIsrResponse(response)) {
        case 'rejected':
          partition.onIsrRejected();
          break;
        case 'unknown':
          timers.schedule(timers.now + isrRetryMs, () => {
            if (partition.partitionEpoch === requestEpoch && partition.isrChangePending)
              this.#sendAlterPartition(partition, members);
          });
          break;
        case 'decided':
          break;
      }
    });
  }

  #scheduleRetention(intervalMs: number): void {
    const { timers } = this.#host;
    timers.scheduleExpiry(timers.now + intervalMs, () => {
      this.enforceRetention();
      this.#scheduleRetention(intervalMs);
    });
  }

  #enforceRetention(partition: Partition): void {
    const previousStart = partition.log.logStartOffset;
    partition.log.enforceRetention(this.#host.timers.now, partition.highWatermark);
    if (partition.log.logStartOffset === previousStart) return;
    this.#host.limit.onMessagesRemoved();
    this.#onPartitionChange(partition);
    if (partition.role === 'leader') this.#host.messagesExpired?.(partition);
  }

  #onPartitionChange(partition: Partition): void {
    this.#host.purgatory.touch(partition.key);
    if (partition.role === 'follower') this.#fetchers.get(partition.leader)?.markChanged(partition);
  }

  #repeat(intervalMs: number, check: () => void): void {
    const { timers } = this.#host;
    timers.schedule(timers.now + intervalMs, () => {
      check();
      this.#repeat(intervalMs, check);
    });
  }

  #forEachPartition(check: (partition: Partition) => void): void {
    for (const partition of this.all()) check(partition);
  }
}

type IsrMembers = Decoded<
  typeof alterPartitionApi.request
>['topics'][number]['partitions'][number]['newIsrWithEpochs'];
type AlterPartitionResponse = Encodable<typeof alterPartitionApi.response>;

/**
 * Classifies an AlterPartition response, as in Kafka's Partition.
 * - `rejected`: the controller did not apply the change. Only this result cancels the proposed ISR.
 * - `unknown`: the change may have been applied, for example if the response was lost.
 * - `decided`: the controller has newer state, which will arrive through the metadata log.
 */
function classifyIsrResponse(
  response: AlterPartitionResponse | undefined,
): 'rejected' | 'unknown' | 'decided' {
  if (response === undefined || response.errorCode !== errorCodes.NONE) return 'unknown';
  switch (response.topics[0]?.partitions[0]?.errorCode) {
    case errorCodes.INELIGIBLE_REPLICA:
    case errorCodes.INVALID_REQUEST:
      return 'rejected';
    case errorCodes.NONE:
    case errorCodes.FENCED_LEADER_EPOCH:
    case errorCodes.INVALID_UPDATE_VERSION:
    case errorCodes.NEW_LEADER_ELECTED:
    case errorCodes.UNKNOWN_TOPIC_ID:
    case errorCodes.UNKNOWN_TOPIC_OR_PARTITION:
      return 'decided';
    default:
      return 'unknown';
  }
}

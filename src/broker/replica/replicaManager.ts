/**
 * All replicas of one node: made, led, followed and removed as the metadata log says. It owns the fetchers
 * and the periodic checks, and asks the controller for ISR changes; reading and writing is for the handlers.
 */
import { errorCodes } from '../../protocol/errors.ts';
import { alterPartitionApi } from '../../protocol/messages/alterPartition.ts';
import type { Api, Decoded, Encodable } from '../../protocol/schema.ts';
import { type MetadataImage, type TopicImage, topicResource } from '../controller/metadataImage.ts';
import type { Disk } from '../disk.ts';
import type { LogConfig } from '../log/logConfig.ts';
import { topicLogConfig } from '../log/topicLogConfig.ts';
import type { MemoryLimit } from '../memoryLimit.ts';
import type { Reply } from '../peers.ts';
import type { Purgatory } from '../purgatory.ts';
import { type FetcherHost, ReplicaFetcher } from './fetcher.ts';
import { LogCleaner } from './logCleaner.ts';
import { Partition, type PartitionHost } from './partition.ts';

export interface ReplicaManagerHost extends FetcherHost {
  readonly disk: Disk;
  readonly image: MetadataImage;
  readonly purgatory: Purgatory;
  readonly memoryLimit: MemoryLimit;
  /** Sends to the active controller, wherever it is; undefined when it does not answer. */
  sendToController<A extends Api>(
    api: A,
    version: number,
    body: Decoded<A['request']>,
    reply: Reply<A>,
  ): void;
  /** A replica began or ceased to lead, or was removed: coordinators follow their partitions. */
  roleChanged(partition: Partition, removed: boolean): void;
}

const checkpointIntervalMs = 5_000;
/** How long after a request of unclear outcome the controller is asked again. */
const isrRetryMs = 50;

export class ReplicaManager {
  readonly #host: ReplicaManagerHost;
  readonly #byTopic = new Map<string, Map<number, Partition>>();
  readonly #fetchers = new Map<number, ReplicaFetcher>();
  readonly #fetchersToRestart = new Set<ReplicaFetcher>();
  /** By broker: when it last fetched from this one. */
  readonly #lastFetchMsByBroker = new Map<number, number>();
  readonly #partitionHost: PartitionHost;
  /** Those whose topic is compacted: most of thousands are not, and the cleaner looks every second. */
  readonly #compacted = new Set<Partition>();
  /** Whose high watermark is another than the disk has. */
  readonly #notCheckpointed = new Set<Partition>();
  #isCheckpointDue = false;
  /** Of topics that set nothing themselves. */
  #defaultLogConfig: LogConfig | undefined;

  constructor(host: ReplicaManagerHost) {
    this.#host = host;
    this.#partitionHost = {
      nodeId: host.nodeId,
      now: () => host.timers.now,
      lived: () => host.timers.activeMs,
      replicaLagTimeMaxMs: host.configs.number('replica.lag.time.max.ms'),
      isEligible: (broker) => host.image.mayLead(broker),
      getBrokerEpoch: (broker) => host.image.brokers.get(broker)?.epoch ?? -1,
      getLastFetchMs: (broker) => this.#lastFetchMsByBroker.get(broker) ?? -1,
      admit: (bytes, origin) => host.memoryLimit.admit(bytes, origin, host.timers.now),
      isAlive: (broker) => host.image.isActive(broker),
      onChange: (partition) => this.#onPartitionChange(partition),
      onHighWatermarkChange: (partition) => this.#notCheckpointed.add(partition),
      alterIsr: (partition, isr) => this.#alterIsr(partition, isr),
    };
  }

  /** Arms the periodic checks: ISR, high watermark checkpoints, retention, compaction. */
  start(): void {
    const { configs, timers } = this.#host;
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
    new LogCleaner({ configs, timers, partitions: () => this.#compacted, hasPartition }).start();
  }

  /** The replica of this node, whatever its role. */
  find(topicId: string, partition: number): Partition | undefined {
    return this.#byTopic.get(topicId)?.get(partition);
  }

  *all(): IterableIterator<Partition> {
    for (const partitions of this.#byTopic.values()) yield* partitions.values();
  }

  /** A partition's registration is new or has changed. Call `restartFetchers` after the last of a run of changes. */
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
  }

  /**
   * Lets go of the logs of partitions that this node is not known to hold; before it holds any, at a start.
   * @returns the directories that were put aside
   */
  moveStrayLogs(): readonly string[] {
    const { disk, image, nodeId } = this.#host;
    return disk.setStraysAside(({ topicId, partition }) => {
      return image.partition(topicId, partition)?.replicas.includes(nodeId) === true;
    });
  }

  topicConfigChanged(topic: TopicImage): void {
    const config = this.#getLogConfig(topic);
    for (const partition of this.#byTopic.get(topic.id)?.values() ?? []) {
      partition.updateConfigs(config);
      this.#updateCompactedSet(partition);
      // Whoever keeps less from now on waits to see it; Kafka would look within five minutes.
      this.#enforceRetention(partition);
    }
  }

  /** What topics inherit has changed, on this broker or on all. */
  brokerConfigChanged(): void {
    this.#defaultLogConfig = undefined;
    for (const topic of this.#host.image.topicsById.values()) this.topicConfigChanged(topic);
  }

  /** Another broker fetches from this one. */
  recordFetchFrom(brokerId: number): void {
    this.#lastFetchMsByBroker.set(brokerId, this.#host.timers.activeMs);
  }

  /**
   * Brokers came or went: who may be in sync is another, and who deletes records waits for those that are
   * alive only.
   */
  brokersChanged(): void {
    for (const partition of this.all()) {
      if (partition.role !== 'leader') continue;
      partition.reevaluateFollowers();
      this.#partitionHost.onChange(partition);
    }
  }

  /** Fetches anew wherever partitions came or went. */
  restartFetchers(): void {
    for (const fetcher of this.#fetchersToRestart) {
      if (fetcher.isIdle) this.#fetchers.delete(fetcher.leader);
      fetcher.restart();
    }
    this.#fetchersToRestart.clear();
  }

  /** Writes down the high watermarks, as a clean stop does. */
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
    // Read once a topic: one may have thousands of partitions.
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

  /** Most topics set nothing themselves: they share one. */
  #getLogConfig(topic: TopicImage): LogConfig {
    const { configs, image } = this.#host;
    const overrides = image.configsOf(topicResource, topic.name);
    if (overrides.size > 0) return topicLogConfig(configs, overrides);
    this.#defaultLogConfig ??= topicLogConfig(configs, overrides);
    return this.#defaultLogConfig;
  }

  #remove(topic: TopicImage, index: number): void {
    // It may have left while this node was away.
    this.#host.disk.deleteLog(topic.id, index);
    const partition = this.find(topic.id, index);
    if (partition === undefined) return;
    this.#stopFollowing(partition, partition.leader);
    this.#byTopic.get(topic.id)?.delete(index);
    this.#compacted.delete(partition);
    this.#notCheckpointed.delete(partition);
    // The next topic of this name must not find the old one's.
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
    // Those of this moment, however often it is asked: a broker that starts anew meanwhile has to show again
    // what it has.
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
      // The metadata log has told what became of it, or of the leadership.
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
      this.#forEachPartition((partition) => this.#enforceRetention(partition));
      this.#scheduleRetention(intervalMs);
    });
  }

  #enforceRetention(partition: Partition): void {
    const previousStart = partition.log.logStartOffset;
    partition.log.enforceRetention(this.#host.timers.now, partition.highWatermark);
    if (partition.log.logStartOffset !== previousStart) this.#onPartitionChange(partition);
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
 * What an answer says of an ISR change. One that was lost may have been made all the same, so only a refusal
 * ends it here; where the controller knows more than the leader, the metadata log will tell (Kafka's
 * Partition).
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

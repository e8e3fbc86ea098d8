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
  askController<A extends Api>(api: A, version: number, body: Decoded<A['request']>, reply: Reply<A>): void;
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
  readonly #restarting = new Set<ReplicaFetcher>();
  /** By broker: when it last fetched from this one. */
  readonly #lastFetches = new Map<number, number>();
  readonly #partitionHost: PartitionHost;
  /** Those whose topic is compacted: most of thousands are not, and the cleaner looks every second. */
  readonly #compacted = new Set<Partition>();
  /** Whose high watermark is another than the disk has. */
  readonly #notCheckpointed = new Set<Partition>();
  #isCheckpointDue = false;
  /** Of topics that set nothing themselves. */
  #inherited: LogConfig | undefined;

  constructor(host: ReplicaManagerHost) {
    this.#host = host;
    this.#partitionHost = {
      nodeId: host.nodeId,
      now: () => host.timers.now,
      lived: () => host.timers.activeMs,
      replicaLagTimeMaxMs: host.configs.number('replica.lag.time.max.ms'),
      isEligible: (broker) => host.image.mayLead(broker),
      epochOf: (broker) => host.image.brokers.get(broker)?.epoch ?? -1,
      lastFetchOf: (broker) => this.#lastFetches.get(broker) ?? -1,
      admit: (bytes, origin) => host.memoryLimit.admit(bytes, origin, host.timers.now),
      isAlive: (broker) => host.image.isActive(broker),
      touched: (partition) => this.#touched(partition),
      highWatermarkMoved: (partition) => this.#notCheckpointed.add(partition),
      alterIsr: (partition, isr) => this.#alterIsr(partition, isr),
    };
  }

  /** Arms the periodic checks: ISR, high watermark checkpoints, retention, compaction. */
  start(): void {
    const { configs, timers } = this.#host;
    this.#every(this.#partitionHost.replicaLagTimeMaxMs / 2, () =>
      this.#each((each) => {
        each.maybeShrinkIsr();
        each.reviewFollowers();
      }),
    );
    this.#every(checkpointIntervalMs, () => this.checkpointAll());
    this.#retainEvery(configs.number('log.retention.check.interval.ms'));
    const holds = ({ topic, index, log }: Partition): boolean => this.find(topic.id, index)?.log === log;
    new LogCleaner({ configs, timers, partitions: () => this.#compacted, holds }).start();
  }

  /** The replica of this node, whatever its role. */
  find(topicId: string, partition: number): Partition | undefined {
    return this.#byTopic.get(topicId)?.get(partition);
  }

  *all(): IterableIterator<Partition> {
    for (const partitions of this.#byTopic.values()) yield* partitions.values();
  }

  /** A partition's registration is new or has changed. Call `settle` after the last of a run of changes. */
  partitionChanged(topic: TopicImage, index: number): void {
    const registration = topic.partitions[index];
    if (registration === undefined) return;
    if (!registration.replicas.includes(this.#host.nodeId)) {
      this.#remove(topic, index);
      return;
    }
    const partition = this.find(topic.id, index) ?? this.#create(topic, index);
    const followedBefore = partition.leader;
    if (!partition.applyRegistration(registration)) return;
    this.#stopFollowing(partition, followedBefore);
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
  setStraysAside(): readonly string[] {
    const { disk, image, nodeId } = this.#host;
    return disk.setStraysAside(({ topicId, partition }) => {
      return image.partition(topicId, partition)?.replicas.includes(nodeId) === true;
    });
  }

  topicConfigChanged(topic: TopicImage): void {
    const config = this.#logConfigOf(topic);
    for (const partition of this.#byTopic.get(topic.id)?.values() ?? []) {
      partition.updateConfigs(config);
      this.#noteCompaction(partition);
      // Whoever keeps less from now on waits to see it; Kafka would look within five minutes.
      this.#retain(partition);
    }
  }

  /** What topics inherit has changed, on this broker or on all. */
  brokerConfigChanged(): void {
    this.#inherited = undefined;
    for (const topic of this.#host.image.topicsById.values()) this.topicConfigChanged(topic);
  }

  /** Another broker fetches from this one. */
  heardOf(brokerId: number): void {
    this.#lastFetches.set(brokerId, this.#host.timers.activeMs);
  }

  /**
   * Brokers came or went: who may be in sync is another, and who deletes records waits for those that are
   * alive only.
   */
  brokersChanged(): void {
    for (const partition of this.all()) {
      if (partition.role !== 'leader') continue;
      partition.reviewFollowers();
      this.#partitionHost.touched(partition);
    }
  }

  /** Fetches anew wherever partitions came or went. */
  settle(): void {
    for (const fetcher of this.#restarting) {
      if (fetcher.isIdle) this.#fetchers.delete(fetcher.leader);
      fetcher.restart();
    }
    this.#restarting.clear();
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
    const config = sibling?.log.configs ?? this.#logConfigOf(topic);
    const { log, highWatermark } = disk.openLog(topic, index, config);
    const partition = new Partition(this.#partitionHost, topic, index, log, highWatermark);
    partitions.set(index, partition);
    this.#noteCompaction(partition);
    this.#isCheckpointDue = true;
    return partition;
  }

  #noteCompaction(partition: Partition): void {
    if (partition.log.configs.cleanupPolicy.includes('compact')) this.#compacted.add(partition);
    else this.#compacted.delete(partition);
  }

  /** Most topics set nothing themselves: they share one. */
  #logConfigOf(topic: TopicImage): LogConfig {
    const { configs, image } = this.#host;
    const overrides = image.configsOf(topicResource, topic.name);
    if (overrides.size > 0) return topicLogConfig(configs, overrides);
    this.#inherited ??= topicLogConfig(configs, overrides);
    return this.#inherited;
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
    this.#restarting.add(fetcher);
  }

  #stopFollowing(partition: Partition, leader: number): void {
    const fetcher = this.#fetchers.get(leader);
    if (fetcher?.remove(partition) === true) this.#restarting.add(fetcher);
  }

  #alterIsr(partition: Partition, isr: readonly number[]): void {
    const { epochOf } = this.#partitionHost;
    // Those of this moment, however often it is asked: a broker that starts anew meanwhile has to show again
    // what it has.
    const members = isr.map((brokerId) => ({ brokerId, brokerEpoch: epochOf(brokerId) }));
    this.#askForIsr(partition, members);
  }

  #askForIsr(partition: Partition, members: IsrMembers): void {
    const { timers, nodeId, brokerEpoch } = this.#host;
    const asked = partition.partitionEpoch;
    const change = {
      partitionIndex: partition.index,
      leaderEpoch: partition.leaderEpoch,
      newIsr: [],
      newIsrWithEpochs: members,
      leaderRecoveryState: 0,
      partitionEpoch: asked,
    };
    const topics = [{ topicId: partition.topic.id, partitions: [change] }];
    const body = { brokerId: nodeId, brokerEpoch: brokerEpoch(), topics };
    this.#host.askController(alterPartitionApi, alterPartitionApi.maxVersion, body, (response) => {
      // The metadata log has told what became of it, or of the leadership.
      if (partition.partitionEpoch !== asked || !partition.isrChangePending) return;
      switch (isrOutcome(response)) {
        case 'rejected':
          partition.isrRefused();
          break;
        case 'unknown':
          timers.schedule(timers.now + isrRetryMs, () => {
            if (partition.partitionEpoch === asked && partition.isrChangePending)
              this.#askForIsr(partition, members);
          });
          break;
        case 'decided':
          break;
      }
    });
  }

  #retainEvery(intervalMs: number): void {
    const { timers } = this.#host;
    timers.scheduleExpiry(timers.now + intervalMs, () => {
      this.#each((each) => this.#retain(each));
      this.#retainEvery(intervalMs);
    });
  }

  #retain(partition: Partition): void {
    const before = partition.log.logStartOffset;
    partition.log.enforceRetention(this.#host.timers.now, partition.highWatermark);
    if (partition.log.logStartOffset !== before) this.#touched(partition);
  }

  #touched(partition: Partition): void {
    this.#host.purgatory.touch(partition.key);
    if (partition.role === 'follower') this.#fetchers.get(partition.leader)?.changed(partition);
  }

  #every(intervalMs: number, check: () => void): void {
    const { timers } = this.#host;
    timers.schedule(timers.now + intervalMs, () => {
      check();
      this.#every(intervalMs, check);
    });
  }

  #each(check: (partition: Partition) => void): void {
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
function isrOutcome(response: AlterPartitionResponse | undefined): 'rejected' | 'unknown' | 'decided' {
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

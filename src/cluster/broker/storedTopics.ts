/** Measures and trims topics across all nodes of the process, including the stopped ones. */
import type { Broker } from './broker.ts';
import type { TopicImage } from './controller/metadataImage.ts';
import type { Disk } from './disk.ts';
import { isInternalTopic } from './internalTopics.ts';
import type { Log } from './log/log.ts';
import { defaultLogConfig, hasUnlimitedRetention, type LogConfig } from './log/logConfig.ts';
import { findCutOffset, type SegmentCutter } from './log/segmentCutter.ts';
import type { Partition } from './replica/partition.ts';

/** A node's disk, and its broker if it is running. */
export interface StorageNode {
  readonly disk: Disk;
  readonly broker: Broker | undefined;
}

export interface MeasuredTopic {
  readonly id: string;
  readonly name: string;
  /** Each partition counts once: its leader, or its largest replica while it is offline. */
  readonly sizeBytes: number;
  readonly leaders: readonly Partition[];
  /** The configs of one of its partitions. */
  readonly configs: LogConfig;
  readonly hasOfflineRecords: boolean;
  /** True if a stopped node holds some of its records in memory. */
  readonly hasStoppedCopy: boolean;
  /** False for internal topics, and for unlimited retention. */
  readonly isTrimmable: boolean;
}

export class StoredTopics {
  readonly #nodes: () => Iterable<StorageNode>;
  /** The deleted topics of which a node may still have a copy, because it is down or isolated. */
  readonly #deleted = new Map<string, TopicImage>();

  constructor(nodes: () => Iterable<StorageNode>) {
    this.#nodes = nodes;
  }

  get nodeCount(): number {
    return [...this.#nodes()].length;
  }

  get runningBrokers(): readonly Broker[] {
    return [...this.#nodes()].flatMap(({ broker }) => broker ?? []);
  }

  /** Visits every log. The result omits deleted topics. */
  measure(): readonly MeasuredTopic[] {
    const topics = new Map<string, { readonly name: string; readonly logs: Map<number, Log> }>();
    for (const { disk } of this.#nodes()) {
      for (const { topic, topicId, partition, log } of disk.partitions) {
        if (log.sizeBytes === 0 || this.#deleted.has(topicId)) continue;
        const entry = topics.get(topicId) ?? { name: topic, logs: new Map<number, Log>() };
        topics.set(topicId, entry);
        if (log.sizeBytes > (entry.logs.get(partition)?.sizeBytes ?? 0)) entry.logs.set(partition, log);
      }
    }
    return Array.from(topics, ([id, { name, logs }]) => this.#measureTopic(id, name, logs));
  }

  /** Returns the logs of a partition on the running nodes. */
  listReplicaLogs(topicId: string, index: number): readonly Log[] {
    return [...this.#nodes()].flatMap(({ broker }) => broker?.replicas.find(topicId, index)?.log ?? []);
  }

  /** Returns the logs of a partition that stopped nodes hold in memory. No cleaner compacts them. */
  listStoppedLogs(topicId: string, index: number): readonly Log[] {
    return [...this.#nodes()]
      .filter(({ broker }) => broker === undefined)
      .flatMap(({ disk }) => disk.log(topicId, index) ?? [])
      .filter(({ source, sizeBytes }) => source === undefined && sizeBytes > 0);
  }

  wakeCleaners(): void {
    for (const { broker } of this.#nodes()) broker?.replicas.wakeCleaner();
  }

  /** Called by each broker that has removed its replicas of a deleted topic. */
  markDeleted(topic: TopicImage): void {
    if (this.#hasRecords(topic)) this.#deleted.set(topic.id, topic);
    else this.#deleted.delete(topic.id);
  }

  /** Frees the records that only remain because a node has missed their deletion. */
  releaseStaleCopies(topics: readonly MeasuredTopic[]): void {
    for (const topic of this.#deleted.values()) {
      for (const index of topic.partitions.keys()) this.#dropOnAllNodes(topic.id, index, Infinity);
      this.markDeleted(topic);
    }
    for (const { topic, index, log } of topics.flatMap(({ leaders }) => leaders))
      this.#dropOnAllNodes(topic.id, index, log.logStartOffset);
  }

  /** Starts a new segment with the leader's next batch, so that all replicas have the same segments. */
  roll({ topic, index, log }: Partition): void {
    for (const { disk } of this.#nodes()) disk.log(topic.id, index)?.rollAt(log.logEndOffset);
  }

  /** Deletes the committed batches that end before `offset` from all replicas, and returns their size. */
  trim(leader: Partition, offset: number, cutter: SegmentCutter): number {
    const { topic, index, log } = leader;
    const endOffset = findCutOffset(log.segments, offset);
    const sizeBefore = log.sizeBytes;
    leader.dropBefore(endOffset, cutter);
    for (const { broker } of this.#nodes()) {
      const replica = broker?.replicas.find(topic.id, index);
      // An in-sync follower has the committed records, but may not have received the high watermark yet.
      const isInSync =
        replica?.leaderEpoch === leader.leaderEpoch && leader.isr.includes(broker?.nodeId ?? -1);
      if (isInSync && replica.role === 'follower') replica.appendFetched([], endOffset, -1);
    }
    this.#dropOnAllNodes(topic.id, index, endOffset, cutter);
    return sizeBefore - log.sizeBytes;
  }

  /**
   * Includes stopped nodes, because their logs use the same buffers. After a restart, they would move to the
   * leader's log start offset anyway.
   */
  #dropOnAllNodes(topicId: string, index: number, endOffset: number, cutter?: SegmentCutter): void {
    for (const { disk, broker } of this.#nodes()) {
      const replica = broker?.replicas.find(topicId, index);
      const log = disk.log(topicId, index);
      if (replica !== undefined) replica.dropBefore(endOffset, cutter);
      else if (cutter !== undefined) log?.cutBefore(Math.min(endOffset, log.logEndOffset), cutter);
      else log?.advanceLogStartOffset(Math.min(endOffset, log.logEndOffset));
    }
  }

  #hasRecords({ id, partitions }: TopicImage): boolean {
    return [...this.#nodes()].some(({ disk }) =>
      partitions.some((_, index) => (disk.log(id, index)?.sizeBytes ?? 0) > 0),
    );
  }

  #measureTopic(id: string, name: string, largestLogs: ReadonlyMap<number, Log>): MeasuredTopic {
    const leaders: Partition[] = [];
    let sizeBytes = 0;
    let hasStoppedCopy = false;
    let configs = defaultLogConfig;
    let isTrimmable = !isInternalTopic(name);
    for (const [index, largestLog] of largestLogs) {
      const leader = this.#findLeader(id, index);
      if (leader !== undefined) leaders.push(leader);
      const log = leader?.log ?? largestLog;
      sizeBytes += log.sizeBytes;
      configs = log.configs;
      hasStoppedCopy ||= log.source === undefined && this.listStoppedLogs(id, index).length > 0;
      isTrimmable &&= !hasUnlimitedRetention(log.configs);
    }
    return {
      id,
      name,
      sizeBytes,
      leaders,
      configs: leaders[0]?.log.configs ?? configs,
      isTrimmable,
      hasOfflineRecords: leaders.length < largestLogs.size,
      hasStoppedCopy,
    };
  }

  /** An isolated node can still act as the leader of an older epoch. */
  #findLeader(topicId: string, index: number): Partition | undefined {
    let leader: Partition | undefined;
    for (const { broker } of this.#nodes()) {
      const replica = broker?.replicas.find(topicId, index);
      if (replica?.role === 'leader' && replica.leaderEpoch > (leader?.leaderEpoch ?? -1)) leader = replica;
    }
    return leader;
  }
}

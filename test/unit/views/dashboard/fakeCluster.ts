/** An in-memory fake cluster with the operations that the dashboard sessions use. */

import { setImmediate as nextTurn } from 'node:timers/promises';
import type { TopicPartition } from '../../../../src/base/kafka/topicPartition.ts';
import type {
  AdminService,
  Isolation,
  OffsetTime,
  TimedOffset,
} from '../../../../src/client/adminService.ts';
import type { ReadHandlers, Reading, ReadOptions, ReadRange } from '../../../../src/client/clusterService.ts';
import type {
  PracticeConsumer,
  PracticeConsumerOptions,
  PracticeState,
} from '../../../../src/client/consume/practiceConsumer.ts';
import { KafkaError, localError } from '../../../../src/client/errors.ts';
import type {
  ClusterInfo,
  GroupDetail,
  GroupMember,
  NewTopic,
  PartitionOffsets,
  SentRecord,
} from '../../../../src/client/model.ts';
import type { RecordToSend, StoredRecord } from '../../../../src/formats/messages/message.ts';
import type { PublishedRange } from '../../../../src/formats/protocol/publishedRange.ts';
import type { ReadableCluster } from '../../../../src/services/clusters/live/clusterSnapshot.ts';
import type { SessionConnection } from '../../../../src/views/dashboard/viewSession.ts';
import { partialService } from '../../client/partialService.ts';

export class FakeConsumer implements PracticeConsumer {
  readonly options: PracticeConsumerOptions;
  state: PracticeState;
  readonly #listeners: ((state: PracticeState) => void)[] = [];

  constructor(options: PracticeConsumerOptions) {
    this.options = options;
    this.state = {
      phase: 'joining',
      memberId: undefined,
      assignment: [],
      processed: 0,
      ranges: [],
      messagesPerSecond: options.messagesPerSecond,
      error: undefined,
    };
  }

  onChange(listener: (state: PracticeState) => void) {
    this.#listeners.push(listener);
    return { dispose: () => undefined };
  }

  change(change: Partial<PracticeState>): void {
    this.state = { ...this.state, ...change };
    for (const listener of this.#listeners) {
      listener(this.state);
    }
  }

  setMessagesPerSecond(rate: number): void {
    this.change({ messagesPerSecond: rate });
  }

  async kill(): Promise<void> {
    this.change({ phase: 'killed' });
  }

  /** Closes asynchronously, like a real consumer. */
  async close(): Promise<void> {
    await nextTurn();
    this.change({ phase: 'closed' });
  }
}

/** Delivers the stored records in its ranges, and then records that are added while it is open. */
class FakeReading implements Reading {
  readonly done: Promise<void>;
  readonly ranges: readonly ReadRange[];
  readonly #cluster: FakeCluster;
  readonly #options: ReadOptions;
  readonly #handlers: ReadHandlers;
  readonly #nextOffsets: Map<string, number>;
  #open = true;
  #deliveryQueue: Promise<void> = Promise.resolve();
  #finish: () => void = () => undefined;

  constructor(cluster: FakeCluster, options: ReadOptions, handlers: ReadHandlers, onClosed: () => void) {
    const { ranges } = options;
    this.#cluster = cluster;
    this.#options = options;
    this.ranges = ranges;
    this.#handlers = handlers;
    this.#nextOffsets = new Map(
      ranges.map(({ topic, partition, offset }) => [`${topic}/${partition}`, offset]),
    );
    this.done = new Promise((resolve) => {
      this.#finish = () => {
        onClosed();
        resolve();
      };
    });
  }

  deliver(): Promise<void> {
    this.#deliveryQueue = this.#deliveryQueue.then(async () => {
      const records = this.#cluster.stored.filter((record) => this.#shouldDeliver(record));
      for (const { topic, partition, offset } of records)
        this.#nextOffsets.set(`${topic}/${partition}`, offset + 1);
      const { batchSize } = this.#cluster;
      for (let at = 0; this.#open && at < records.length; at += batchSize) {
        await this.#handlers.onRecords(records.slice(at, at + batchSize));
        await nextTurn();
      }
      if (this.ranges.some(({ until }) => until === undefined)) return;
      // Tests of lag set end offsets without storing records. Such a range must not count as read.
      if (this.#open && this.#options.isPipelined)
        for (const range of this.ranges) this.#handlers.onEnd?.(range);
      await this.close();
    });
    return this.#deliveryQueue;
  }

  fail(error: KafkaError): void {
    this.#handlers.onError(error);
  }

  recover(): void {
    this.#handlers.onRecovered?.();
  }

  pause(): void {}

  resume(): void {}

  async close(): Promise<void> {
    this.#open = false;
    this.#finish();
  }

  #shouldDeliver({ topic, partition, offset, transaction }: StoredRecord): boolean {
    const { isolation, transactions } = this.#options;
    if (isolation === 'read_committed') {
      const isAborted = transaction?.outcome === 'aborted' && transactions === undefined;
      if (isAborted || offset >= this.#cluster.stableEnd(partition)) return false;
    }
    const range = this.ranges.find((target) => target.topic === topic && target.partition === partition);
    const next = this.#nextOffsets.get(`${topic}/${partition}`) ?? Number.POSITIVE_INFINITY;
    return range !== undefined && offset >= next && offset < (range.until ?? Number.POSITIVE_INFINITY);
  }
}

function untilCancelled(signal: AbortSignal | undefined): Promise<never> {
  return new Promise((_, reject) => {
    signal?.addEventListener('abort', () => reject(localError('CANCELLED', 'Cancelled.')));
  });
}

export class FakeCluster {
  completeness: ClusterInfo['completeness'] = 'complete';
  /** Partition numbers that have no leader, in any topic. */
  readonly leaderless = new Set<number>();
  /** The first offset of each partition's oldest open transaction. */
  readonly firstOpenOffsets = new Map<number, number>();
  readonly topics = new Map<string, number[]>();
  readonly committed = new Map<string, number[]>();
  readonly consumers: FakeConsumer[] = [];
  readonly stored: StoredRecord[] = [];
  /** The open readings. */
  readonly readings = new Set<FakeReading>();
  /** The maximum number of records per delivery. */
  batchSize = Number.POSITIVE_INFINITY;
  /** Every range that was requested, in order. */
  readonly ranges: ReadRange[] = [];
  members: readonly GroupMember[] = [];
  state = 'Stable';
  /** When set, describing any group fails with this error. */
  describeGroupError: KafkaError | undefined;
  /** When set, every request fails. */
  isDown = false;
  /** When set, produce requests stay pending until they are cancelled. */
  produceHangs = false;
  ownRanges: readonly PublishedRange[] = [];
  requestCount = 0;

  readonly connection: SessionConnection & { readonly service: ReadableCluster } = {
    service: partialService({
      profile: { id: 'embedded', name: 'Embedded', bootstrapServers: [] },
      metadata: () => this.#respond(() => this.#info()),
      listOwnRanges: async () => this.ownRanges,
      eddy: async () => undefined,
      read: (options, handlers) => this.#respond(() => this.#read(options, handlers)),
      admin: {
        describeQuorum: () => Promise.reject(new Error('nobody knows')),
        offsetsForTimes: (partitions: readonly TopicPartition[], time: OffsetTime) =>
          this.#respond(() => ({
            items: partitions.map((target) => this.#offsetAt(target, time)),
            failures: [],
          })),
        describeOpenTransactions: async () => [],
        listDeniedTopics: async () => [],
        featureLevel: async () => 1,
        describeBrokerConfigs: async () => ({ values: new Map(), errors: new Map() }),
      } as unknown as AdminService,
      offsets: (names, options) =>
        this.#respond(() => names.flatMap((name) => this.#offsets(name, options?.isolation))),
      groups: () =>
        this.#respond(() =>
          [...this.committed.keys()].map((groupId) => ({
            groupId,
            state: this.state,
            protocolType: 'consumer',
          })),
        ),
      describeGroups: () => this.#respond(() => [...this.committed.keys()].map((id) => this.#listGroup(id))),
      describeGroup: (groupId) =>
        this.#respond(() => {
          if (this.describeGroupError !== undefined) throw this.describeGroupError;
          return this.#detail(groupId);
        }),
      createTopic: (topic) => this.#respond(() => this.#create(topic)),
      produce: (records, options) =>
        this.produceHangs
          ? untilCancelled(options?.signal)
          : this.#respond(() => records.map((record) => this.#append(record))),
    }),
    startPracticeConsumer: (options) => {
      const consumer = new FakeConsumer(options);
      this.consumers.push(consumer);
      return consumer;
    },
  };

  /** Stores records, advances the end offsets in `topics`, and delivers the records to open readings. */
  async add(records: readonly StoredRecord[]): Promise<void> {
    for (const record of records) {
      const ends = this.topics.get(record.topic) ?? [];
      ends[record.partition] = Math.max(ends[record.partition] ?? 0, record.offset + 1);
    }
    this.stored.push(...records);
    await Promise.all([...this.readings].map((reading) => reading.deliver()));
  }

  stableEnd(partition: number): number {
    return this.firstOpenOffsets.get(partition) ?? Number.POSITIVE_INFINITY;
  }

  #read(options: ReadOptions, handlers: ReadHandlers): Reading {
    const reading = new FakeReading(this, options, handlers, () => this.readings.delete(reading));
    this.readings.add(reading);
    this.ranges.push(...options.ranges);
    void reading.deliver();
    return reading;
  }

  #offsetAt(target: TopicPartition, time: OffsetTime): TimedOffset {
    const records = this.stored
      .filter((record) => record.topic === target.topic && record.partition === target.partition)
      .sort((record, other) => record.offset - other.offset);
    const match =
      time === 'max-timestamp'
        ? records.toSorted((record, other) => other.timestamp - record.timestamp)[0]
        : records.find((record) => typeof time === 'number' && record.timestamp >= time);
    return { ...target, offset: match?.offset, timestamp: match?.timestamp, leaderEpoch: match && 0 };
  }

  async #respond<T>(answer: () => T): Promise<T> {
    this.requestCount++;
    await Promise.resolve();
    if (this.isDown) {
      throw new KafkaError({ code: -1, name: 'NETWORK', retriable: true, message: 'nobody answers' });
    }
    return answer();
  }

  #info(): ClusterInfo {
    const brokers = [1, 2, 3].map((id) => ({ id, host: '127.0.0.1', port: 9_091 + id, rack: undefined }));
    const topics = [...this.topics].map(([name, ends]) => ({
      name,
      id: name,
      internal: name.startsWith('__'),
      partitions: ends.map((_, partition) => ({
        partition,
        leader: 1 + (partition % 3),
        leaderEpoch: 0,
        replicas: [1, 2, 3],
        isr: [1, 2, 3],
        offlineReplicas: [],
        error: undefined,
      })),
    }));
    return { clusterId: 'fake', controllerId: 1, brokers, topics, completeness: this.completeness };
  }

  #offsets(topic: string, isolation?: Isolation): readonly PartitionOffsets[] {
    const end = (high: number, partition: number): number =>
      isolation === 'read_committed' ? Math.min(high, this.stableEnd(partition)) : high;
    return (this.topics.get(topic) ?? [])
      .map((high, partition) => ({ topic, partition, low: 0, high: end(high, partition) }))
      .filter(({ partition }) => !this.leaderless.has(partition));
  }

  #create({ name, partitions }: NewTopic): void {
    if (this.topics.has(name)) {
      throw new KafkaError({
        code: 36,
        name: 'TOPIC_ALREADY_EXISTS',
        retriable: false,
        message: `${name} exists`,
      });
    }
    this.topics.set(name, new Array<number>(partitions === -1 ? 1 : partitions).fill(0));
  }

  #append({ topic, partition = 0 }: RecordToSend): SentRecord {
    const ends = this.topics.get(topic) ?? [];
    const offset = ends[partition] ?? 0;
    ends[partition] = offset + 1;
    return { topic, partition, offset, inSync: 3, replicas: 3 };
  }

  #listGroup(groupId: string): GroupDetail {
    const { describeGroupError } = this;
    return {
      ...this.#detail(groupId),
      ...(describeGroupError && { members: [], partitions: [], failure: describeGroupError }),
    };
  }

  #detail(groupId: string): GroupDetail {
    const [topic, ends] = [...this.topics][0] ?? ['', []];
    const committed = this.committed.get(groupId) ?? [];
    return {
      groupId,
      state: this.state,
      protocolType: 'consumer',
      protocol: 'range',
      coordinator: 2,
      members: this.members,
      partitions: committed.map((offset, partition) => ({
        topic,
        partition,
        start: 0,
        end: ends[partition],
        committed: offset,
        lag: Math.max(0, (ends[partition] ?? 0) - offset),
        removed: 0,
        memberId: undefined,
      })),
    };
  }
}

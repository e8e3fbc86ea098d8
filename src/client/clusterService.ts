/**
 * The interface to an embedded or remote cluster. The views and their tests depend on these types, not on the
 * client that implements them. Every method rejects with a `KafkaError`.
 */

import type { TopicPartition } from '../base/kafka/topicPartition.ts';
import type {
  ReceivedRecord,
  RecordToSend,
  StoredBatch,
  StoredRecord,
  Transaction,
} from '../formats/messages/message.ts';
import type { PublishedRange } from '../formats/protocol/publishedRange.ts';
import type { RecordFilter } from '../formats/protocol/records.ts';
import type { AdminService, IsolationOption, ValidateOption } from './adminService.ts';
import type { EddyControl } from './eddyControl.ts';
import type { KafkaError } from './errors.ts';
import type {
  Acks,
  ClusterInfo,
  ClusterProfile,
  GroupDetail,
  GroupSummary,
  NewTopic,
  OffsetForTime,
  PartitionOffset,
  PartitionOffsets,
  SentRecord,
} from './model.ts';
import type { PollingService } from './pollingService.ts';
import type { CompressionChoice } from './produce/send/batchCompression.ts';
import type { PackedMessages } from './produce/send/packedMessages.ts';
import type { KeyRouting } from './produce/send/partitioner.ts';

export interface ClusterService {
  readonly profile: ClusterProfile;
  /** True if a broker failed to return its part of the last group list. */
  readonly isGroupListPartial?: boolean;
  /** True after the first metadata response. Only then can a send wait for a cluster that is down. */
  readonly hasResponded?: boolean;

  /** The admin API: configs, offsets by timestamp, changes to topics and groups, and cluster internals. */
  readonly admin: AdminService;

  readonly polling: PollingService;

  /**
   * Returns the brokers, the controller and all topics, including internal ones. Never creates a topic.
   * @param topics if set, only these topics must be current. The others may be outdated or missing.
   */
  metadata(topics?: readonly string[]): Promise<ClusterInfo>;

  /**
   * Returns the start and end offsets. Partitions that have no leader or were just deleted are omitted. With
   * `read_committed`, the end is the last stable offset.
   */
  offsets(topics: readonly string[], options?: IsolationOption): Promise<readonly PartitionOffsets[]>;

  /**
   * Returns each partition's first offset at or after `timestamp` (milliseconds since the epoch). Failed
   * partitions are omitted. Use `admin.offsetsForTimes` to get their errors.
   */
  offsetsForTime(partitions: readonly TopicPartition[], timestamp: number): Promise<readonly OffsetForTime[]>;

  /** The topics that this client created and has not deleted. */
  readonly ownTopics: ReadonlySet<string>;

  createTopic(topic: NewTopic, options?: ValidateOption): Promise<void>;
  deleteTopics(names: readonly string[]): Promise<void>;

  /**
   * Returns the results in the order of `records`. Records without a partition use Kafka's default
   * partitioner. An unknown topic is created if `auto.create.topics.enable` is on.
   */
  produce(records: readonly RecordToSend[], options?: ProduceOptions): Promise<readonly SentRecord[]>;
  /**
   * Like `produce`, for large inputs. It returns no offsets, so `listOwnRanges` includes these messages only
   * on an Eddy cluster.
   */
  producePacked(topic: string, messages: PackedMessages, options?: ProduceOptions): Promise<void>;

  /**
   * Returns the newest offsets that Eddy has published to the topic. An Eddy cluster reports those of all
   * editors and commands. On any other cluster, only those of this client are known.
   */
  listOwnRanges(topic: string): Promise<readonly PublishedRange[]>;

  groups(): Promise<readonly GroupSummary[]>;

  /**
   * Returns the members, and each partition's end offset, committed offset, lag and owner. An unknown group
   * has the state `Dead`.
   * @throws {KafkaError} while the group's coordinator is moving
   */
  describeGroup(groupId: string): Promise<GroupDetail>;

  /**
   * Describes all groups with a few batched requests, regardless of their number. With `omitsLag`, it does
   * not request the start and end offsets of their partitions.
   */
  describeGroups(options?: DescribeGroupsOptions): Promise<readonly GroupDetail[]>;

  /**
   * Starts consuming. Without `groupId`, it joins no group and commits nothing. With `groupId`, it joins as a
   * real member and commits each record after `onRecord` returns.
   */
  consume(options: ConsumeOptions, handlers: ConsumeHandlers): Promise<Consumption>;

  /**
   * Reads ranges in batches, as fast as `onRecords` accepts them, and finishes when each range reaches its
   * `until`. It joins no group and uses its own connections, which it closes at the end.
   */
  read(options: ReadOptions, handlers: ReadHandlers): Promise<Reading>;

  /** Returns the control API of an Eddy cluster, or undefined for any other cluster. */
  eddy(): Promise<EddyControl | undefined>;

  close(): Promise<void>;
}

export interface DescribeGroupsOptions {
  readonly omitsLag?: boolean;
  /** If set, the other groups are omitted. */
  readonly groupIds?: ReadonlySet<string>;
}

export interface ProduceOptions {
  /**
   * Defaults to `all`, which uses an idempotent producer. With `1` or `0`, a retry can duplicate a record, as
   * in Kafka's producer.
   */
  readonly acks?: Acks | undefined;
  /** Defaults to `none`. */
  readonly compression?: CompressionChoice | undefined;
  /** Routes the keys of records without a partition. Defaults to murmur2. Must not reject. */
  readonly choosePartitioner?: ((topic: string, partitionCount: number) => Promise<KeyRouting>) | undefined;
  /**
   * If true, a cluster that is down when the call starts is retried until the delivery timeout. An address
   * that has never responded still fails immediately.
   */
  readonly awaitsRecovery?: boolean | undefined;
  /** Makes the call fail with `CANCELLED`. Records that are not yet acknowledged may still be written. */
  readonly signal?: AbortSignal | undefined;
  /** Called before records are sent again after a retriable error. */
  onRetry?(reason: KafkaError): void;
}

/** The start position for partitions without a committed offset. */
export type ConsumeFrom = 'earliest' | 'latest';

export interface ConsumeOptions {
  readonly groupId?: string | undefined;
  readonly topics: readonly string[];
  readonly from: ConsumeFrom;
  /** The exact partitions to read, each with its start offset. Used only without `groupId`. */
  readonly partitions?: readonly PartitionOffset[] | undefined;
}

export interface ConsumeHandlers {
  /**
   * Awaited before each record, so that a slow or paused caller can apply backpressure. Used only without
   * `groupId`.
   */
  beforeRecord?(): Promise<void> | undefined;
  onRecord(record: ReceivedRecord): void;
  /**
   * Receives retriable errors and fatal errors. Reading continues after a retriable error and ends after a
   * fatal one.
   */
  onError(error: KafkaError): void;
}

export interface Consumption {
  /** Stops reading and leaves the group, if any. No handler is called after this resolves. */
  close(): Promise<void>;
}

/**
 * The offsets from `offset` up to, but not including, `until`. Without `until`, new records are followed
 * indefinitely.
 */
export interface ReadRange extends PartitionOffset {
  readonly until?: number | undefined;
}

/** Open transactions, keyed by partition and producer. */
export type OpenTransactions = Map<string, Transaction>;

export interface ReadOptions extends IsolationOption {
  readonly ranges: readonly ReadRange[];
  /**
   * If set, aborted records are delivered too, and each record has information about its transaction. The
   * reader stores the open transactions in this map. If a `read_uncommitted` read continues from the end of a
   * `read_committed` read, pass the same map to both.
   */
  readonly transactions?: OpenTransactions | undefined;
  /**
   * The last stable offsets, by `partitionKey`. Earlier offsets are fetched with `read_committed`, because
   * only then do brokers list the aborted transactions. Requires `transactions`.
   */
  readonly stableOffsets?: ReadonlyMap<string, number> | undefined;
  /** The maximum size of a fetch response before decompression, which bounds memory use. Defaults to 4 MB. */
  readonly maxBytes?: number | undefined;
  /** The maximum size per partition in a fetch response. Defaults to 256 KB. */
  readonly maxPartitionBytes?: number | undefined;
  /**
   * If true, the next fetch is sent before a response is decoded, and a response is delivered in slices.
   * The event loop runs between them. A partition that `shouldFetch` pauses is not decoded further.
   * Missing leaders and retriable partition errors are reported too, so that a search can time out.
   */
  readonly isPipelined?: boolean | undefined;
  /**
   * How long a broker may hold a fetch after an empty response. Defaults to 500 ms. A record ends the wait,
   * but a partition that moves to this broker does not. It must be below the response timeout of 10 s.
   */
  readonly idleWaitMs?: number | undefined;
  /** If set, a steady stream of new records is fetched once per interval. A backlog is not delayed. */
  readonly batchIntervalMs?: number | undefined;
  /** Returns the filter for a batch. Records that it rejects are not delivered. */
  readonly selectFilter?:
    | ((topic: string, batch: StoredBatch, partition: number, bytes: Buffer) => RecordFilter | undefined)
    | undefined;
}

export interface ReadHandlers {
  /**
   * Receives the records of a fetch response, ordered within each partition and interleaved across
   * partitions. While its promise is pending, nothing more is delivered and at most one response per broker
   * is prefetched.
   */
  onRecords(records: readonly StoredRecord[]): Promise<void> | void;
  /**
   * Returns false to pause fetching a partition while the others continue. Checked again after each
   * `onRecords`.
   */
  shouldFetch?(partition: TopicPartition): boolean;
  /**
   * Called when a partition has advanced to `offset` past entries that are not delivered, such as transaction
   * markers and filtered records. All earlier records have been delivered.
   */
  onSkipped?(position: PartitionOffset): void;
  /** Called after the last records of a partition, when it has reached its `until`. */
  onEnd?(partition: TopicPartition): void;
  /**
   * Reading continues after a retriable error, `OFFSET_OUT_OF_RANGE` or an unreadable batch. Any other
   * broker error ends the reading of one partition or of all partitions.
   */
  onError(error: KafkaError): void;
  /** Called when all partitions are being fetched again after errors, even if there are no new records. */
  onRecovered?(): void;
  /** Receives the topics after each lookup of their leaders, before they are fetched from those leaders. */
  onMetadata?(cluster: ClusterInfo): void;
}

export interface Reading {
  /** Resolves when every range has ended or failed permanently, or when the read is closed. Never rejects. */
  readonly done: Promise<void>;
  /** Stops delivery until `resume` is called. */
  pause(): void;
  resume(): void;
  /** No handler is called after this resolves. */
  close(): Promise<void>;
}

/**
 * What an administrator asks of a cluster, embedded and remote alike. Types only. A call rejects with a
 * `KafkaError` when nothing of it could be done; where only parts fail, the parts that work are answered and
 * the others stand beside them with their errors.
 */
import type { KafkaError } from './errors.ts';
import type { PartitionOffset, TopicPartition } from './model.ts';

export interface AdminService {
  /**
   * Every config of each topic, sorted by name. Asked in pieces, so that 10,000 topics stay small answers.
   * `values` and `errors` are by topic name; e.g. `UNKNOWN_TOPIC_OR_PARTITION`.
   */
  describeTopicConfigs(
    topics: readonly string[],
    options?: DescribeConfigsOptions,
  ): Promise<PartialResult<string, readonly ConfigEntry[]>>;

  /** Every config of each broker, by node id; each broker is asked itself. */
  describeBrokerConfigs(
    brokers: readonly number[],
    options?: DescribeConfigsOptions,
  ): Promise<PartialResult<number, readonly ConfigEntry[]>>;

  /** Every config of a group, which it may never have had a member for. */
  describeGroupConfigs(groupId: string, options?: DescribeConfigsOptions): Promise<readonly ConfigEntry[]>;

  /**
   * Sets and removes (so that the default holds again) configs of a topic; all others stay (KIP-339).
   * @throws {KafkaError} `INVALID_CONFIG`, `UNKNOWN_TOPIC_OR_PARTITION` …; then nothing was changed
   */
  alterTopicConfigs(topic: string, change: ConfigChange, options?: ValidateOption): Promise<void>;

  /**
   * As `alterTopicConfigs`, for one broker or, with `'all'`, the dynamic default of all brokers.
   * @throws {KafkaError} `INVALID_REQUEST` for a config that brokers read only when they start
   */
  alterBrokerConfigs(broker: number | 'all', change: ConfigChange, options?: ValidateOption): Promise<void>;

  /**
   * Partitions are only ever added: `total` is how many there are afterwards.
   * @throws {KafkaError} `INVALID_PARTITIONS` when the topic has as many or more
   */
  createPartitions(topic: string, total: number, options?: ValidateOption): Promise<void>;

  /**
   * Deletes what lies before each offset; -1 = everything up to the high watermark. Answers the new starts of
   * the logs.
   */
  deleteRecords(offsets: readonly PartitionOffset[]): Promise<PartitionResults<LowWatermark>>;

  /** Partitions on their way to other brokers. */
  listReassignments(): Promise<readonly PartitionReassignmentInfo[]>;

  /** Calls their moves off: they stay where they were. */
  cancelReassignments(partitions: readonly TopicPartition[]): Promise<PartitionResults<TopicPartition>>;

  /**
   * Leadership goes back to the first replica of each partition, of one topic or of all. Answers those that
   * have another leader now, and those whose preferred leader cannot lead; nothing of the others.
   */
  electPreferredLeaders(topic?: string): Promise<PartitionResults<TopicPartition>>;

  /** The first record at or after a time, or a special place, of each partition. */
  offsetsForTimes(
    partitions: readonly TopicPartition[],
    time: OffsetTime,
    options?: IsolationOption,
  ): Promise<PartitionResults<TimedOffset>>;

  /**
   * Commits offsets for a group from outside. Creates the group when there is none.
   * A group that has members refuses: the error is `UNKNOWN_MEMBER_ID` and says so in words.
   */
  alterGroupOffsets(
    groupId: string,
    offsets: readonly PartitionOffset[],
  ): Promise<PartitionResults<TopicPartition>>;

  /** Forgets committed offsets. `GROUP_SUBSCRIBED_TO_TOPIC` for a topic that members of the group read. */
  deleteGroupOffsets(
    groupId: string,
    partitions: readonly TopicPartition[],
  ): Promise<PartitionResults<TopicPartition>>;

  /** Sets the start offsets of a share group. One that has members refuses: `NON_EMPTY_GROUP`. */
  alterShareOffsets(
    groupId: string,
    offsets: readonly PartitionOffset[],
  ): Promise<PartitionResults<TopicPartition>>;

  /** A share group without members forgets how far it was in these topics. */
  deleteShareOffsets(groupId: string, topics: readonly string[]): Promise<void>;

  /** Answers the groups that could not be deleted: `NON_EMPTY_GROUP`, `GROUP_ID_NOT_FOUND` … */
  deleteGroups(groupIds: readonly string[]): Promise<ReadonlyMap<string, KafkaError>>;

  /**
   * Makes members leave, as if they had asked to. A member that is alive joins again by itself.
   * Answers those that could not be removed, in the order of `members`; e.g. `UNKNOWN_MEMBER_ID`.
   * @throws {KafkaError} when the group as a whole refuses
   */
  removeMembers(
    groupId: string,
    members: readonly MemberIdentity[],
    reason?: string,
  ): Promise<readonly (MemberIdentity & { readonly error: KafkaError })[]>;

  /**
   * Who may do what, by resource; undefined where nobody looks at rights (`SECURITY_DISABLED`).
   * @throws {KafkaError} `CLUSTER_AUTHORIZATION_FAILED` without the right to describe the cluster
   */
  describeAcls(): Promise<readonly AclResource[] | undefined>;

  /** Adds to what is there. @throws {KafkaError} `SECURITY_DISABLED` where nobody looks at rights */
  createAcls(target: AclTarget, operations: readonly string[]): Promise<void>;

  /** Whatever the user was given, or denied, from there. */
  deleteAcls(target: AclTarget): Promise<void>;

  /** Of a feature such as `group.version`: 0 where it is off, undefined where brokers do not know it. */
  featureLevel(feature: string): Promise<number | undefined>;

  /** @throws {KafkaError} `UNSUPPORTED` where there is no quorum to ask (before Kafka 3.3, ZooKeeper) */
  describeQuorum(): Promise<QuorumInfo>;

  /** What lies in each broker's directories; all topics unless told. By node id. */
  describeLogDirs(topics?: readonly string[]): Promise<PartialResult<number, readonly LogDir[]>>;

  /**
   * Who has produced to each partition lately, with idempotence or in transactions; asked from the leaders.
   */
  describeProducers(partitions: readonly TopicPartition[]): Promise<PartitionResults<PartitionProducers>>;

  /**
   * Transactions that began at least so long ago (ms) and have not ended, the oldest first. Kafka leaves out
   * those that the user may not describe.
   * @throws {KafkaError} `UNSUPPORTED` before Kafka 3.0
   */
  describeOpenTransactions(minAgeMs: number): Promise<readonly OpenTransaction[]>;

  /**
   * Ends it without its messages, and fences the producer: it can write nothing more with that transactional
   * id. Resolves when readers go on.
   */
  abortTransaction(transactionalId: string): Promise<void>;
}

/** What worked and what did not, by key; every key that was asked for is in one of the two. */
export interface PartialResult<Key, Value> {
  readonly values: ReadonlyMap<Key, Value>;
  readonly errors: ReadonlyMap<Key, KafkaError>;
}

export interface PartitionFailure extends TopicPartition {
  readonly error: KafkaError;
}

/** What worked and what did not; every partition that was asked for is in one of the two. */
export interface PartitionResults<Item extends TopicPartition> {
  readonly items: readonly Item[];
  readonly failures: readonly PartitionFailure[];
}

export interface DescribeConfigsOptions {
  /** Only these; every config unless told. */
  readonly names?: readonly string[] | undefined;
  /** Kafka's English documentation of each config; false unless told, since it is long. */
  readonly documentation?: boolean | undefined;
}

export interface ValidateOption {
  /** Only checks whether the change would be accepted. */
  readonly validateOnly?: boolean | undefined;
}

/** `read_committed` sees nothing of transactions that are open or were aborted. */
export type Isolation = 'read_uncommitted' | 'read_committed';

export interface IsolationOption {
  /** `read_uncommitted` unless told. */
  readonly isolation?: Isolation | undefined;
}

export interface ConfigChange {
  readonly set?: Readonly<Record<string, string>> | undefined;
  /** Back to the default. */
  readonly delete?: readonly string[] | undefined;
}

/** Where a value comes from; the first of these that has one wins, from above. */
export type ConfigSource =
  | 'dynamic-topic'
  | 'dynamic-broker-logger'
  | 'dynamic-broker'
  | 'dynamic-default-broker'
  | 'static-broker'
  | 'default'
  | 'dynamic-client-metrics'
  | 'group'
  | 'unknown';

export type ConfigType =
  | 'boolean'
  | 'string'
  | 'int'
  | 'short'
  | 'long'
  | 'double'
  | 'list'
  | 'class'
  | 'password'
  | 'unknown';

export interface ConfigSynonym {
  readonly name: string;
  readonly value: string | undefined;
  readonly source: ConfigSource;
}

export interface ConfigEntry {
  readonly name: string;
  /** undefined for sensitive configs, and where there is no value. */
  readonly value: string | undefined;
  readonly source: ConfigSource;
  /** Nobody has set it: its source is `default`. */
  readonly isDefault: boolean;
  readonly sensitive: boolean;
  readonly readOnly: boolean;
  readonly type: ConfigType;
  /** Every place that has a value, the one that wins first. */
  readonly synonyms: readonly ConfigSynonym[];
  readonly documentation: string | undefined;
}

export interface LowWatermark extends TopicPartition {
  readonly lowWatermark: number;
}

/**
 * Milliseconds since the epoch, or a place; `max-timestamp` is the record with the latest timestamp (Kafka
 * 3.0).
 */
export type OffsetTime = number | 'earliest' | 'latest' | 'max-timestamp';

export interface TimedOffset extends TopicPartition {
  /** undefined when no record is that late, or there is none at all. */
  readonly offset: number | undefined;
  /** Of that record; undefined for `earliest` and `latest`. */
  readonly timestamp: number | undefined;
  /** Epoch of the leader that wrote the record; undefined when the broker does not know. */
  readonly leaderEpoch: number | undefined;
}

/** A static member is named by its instance id alone, any other by its member id. */
export interface MemberIdentity {
  readonly memberId?: string | undefined;
  readonly groupInstanceId?: string | undefined;
}

export interface AclResource {
  readonly type:
    | 'topic'
    | 'group'
    | 'cluster'
    | 'transactional-id'
    | 'delegation-token'
    | 'user'
    | 'any'
    | 'unknown';
  readonly name: string;
  /** All resources are meant whose names begin like that. */
  readonly isPrefix: boolean;
  readonly rules: readonly AclRule[];
}

/** Whose rights are meant, on what. */
export interface AclTarget
  extends Pick<AclResource, 'type' | 'name' | 'isPrefix'>,
    Omit<AclRule, 'operation'> {}

export interface AclRule {
  /** E.g. `User:alice`. */
  readonly principal: string;
  /** An address; `*` is any. */
  readonly host: string;
  /** E.g. `DescribeConfigs`. */
  readonly operation: string;
  readonly isDenied: boolean;
}

export interface QuorumReplica {
  readonly id: number;
  /** The end of its metadata log as the leader knows it; undefined when it does not. */
  readonly logEndOffset: number | undefined;
  /** Records behind the leader. */
  readonly lag: number | undefined;
  /** Milliseconds since the epoch; undefined before the first fetch, and from before Kafka 3.5. */
  readonly lastFetchTimestamp: number | undefined;
  readonly lastCaughtUpTimestamp: number | undefined;
}

export interface QuorumInfo {
  readonly leader: number;
  readonly epoch: number;
  readonly highWatermark: number;
  readonly voters: readonly QuorumReplica[];
  readonly observers: readonly QuorumReplica[];
}

export interface LogDir {
  readonly path: string;
  /** This directory cannot be read, e.g. `KAFKA_STORAGE_ERROR`; then it has no replicas here. */
  readonly error: KafkaError | undefined;
  /** Bytes of the disk; undefined before Kafka 3.3. */
  readonly totalBytes: number | undefined;
  readonly usableBytes: number | undefined;
  readonly replicas: readonly ReplicaSize[];
}

export interface PartitionReassignmentInfo extends TopicPartition {
  /** Brokers that get a replica, and those that lose one. */
  readonly to: readonly number[];
  readonly from: readonly number[];
}

export interface ReplicaSize extends TopicPartition {
  readonly bytes: number;
  /** How far (offsets) this replica is behind the high watermark. */
  readonly lag: number;
  /** It is being moved here from another directory. */
  readonly future: boolean;
}

export interface ActiveProducer {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly lastSequence: number;
  readonly lastTimestamp: number;
  /** First offset of its open transaction; undefined without one. */
  readonly transactionStart: number | undefined;
}

export interface PartitionProducers extends TopicPartition {
  readonly producers: readonly ActiveProducer[];
}

export interface OpenTransaction {
  readonly transactionalId: string;
  /** Committed or aborted, it stays open until every partition has been told. */
  readonly state: 'open' | 'committing' | 'aborting';
  /** Milliseconds since the epoch, by the clock of its coordinator. */
  readonly startedAt: number;
  /** What it has written to; those that the user may not describe are left out. */
  readonly topics: readonly { readonly topic: string; readonly partitions: readonly number[] }[];
}

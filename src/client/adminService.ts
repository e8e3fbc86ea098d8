/**
 * The types of the admin API for embedded and remote clusters. A call rejects with a `KafkaError` if it fails
 * completely. After a partial failure, it returns the successful results together with the errors.
 */

import type { TopicPartition } from '../base/kafka/topicPartition.ts';
import type { KafkaError } from './errors.ts';
import type { PartitionOffset } from './model.ts';

export interface AdminService {
  /**
   * Returns the configs of each topic, sorted by name. Requests are chunked, so responses stay small even for
   * 10,000 topics. Results and errors, such as `UNKNOWN_TOPIC_OR_PARTITION`, are keyed by topic name.
   */
  describeTopicConfigs(
    topics: readonly string[],
    options?: DescribeConfigsOptions,
  ): Promise<PartialResult<string, readonly ConfigEntry[]>>;

  /** Returns the configs of each broker by node ID. Each broker is queried directly. */
  describeBrokerConfigs(
    brokers: readonly number[],
    options?: DescribeConfigsOptions,
  ): Promise<PartialResult<number, readonly ConfigEntry[]>>;

  /** Returns the configs of a group. The group does not have to exist. */
  describeGroupConfigs(groupId: string, options?: DescribeConfigsOptions): Promise<readonly ConfigEntry[]>;

  /**
   * Sets configs of a topic or resets them to their defaults. Other configs are unchanged (KIP-339).
   * @throws {KafkaError} e.g. `INVALID_CONFIG` or `UNKNOWN_TOPIC_OR_PARTITION`. Nothing is changed in that
   * case.
   */
  alterTopicConfigs(topic: string, change: ConfigChange, options?: ValidateOption): Promise<void>;

  /**
   * Like `alterTopicConfigs`, for one broker. `'all'` changes the cluster-wide dynamic default.
   * @throws {KafkaError} `INVALID_REQUEST` for a config that brokers read only at startup
   */
  alterBrokerConfigs(broker: number | 'all', change: ConfigChange, options?: ValidateOption): Promise<void>;

  /**
   * Increases the partition count to `total`.
   * @throws {KafkaError} `INVALID_PARTITIONS` if the topic already has at least that many
   */
  createPartitions(topic: string, total: number, options?: ValidateOption): Promise<void>;

  /**
   * Deletes the records before each offset. An offset of -1 means the high watermark. Returns the new log
   * start offsets.
   */
  deleteRecords(offsets: readonly PartitionOffset[]): Promise<PartitionResults<LowWatermark>>;

  /** Returns the partition reassignments in progress. */
  listReassignments(): Promise<readonly PartitionReassignmentInfo[]>;

  /** Cancels reassignments. The partitions keep their original replicas. */
  cancelReassignments(partitions: readonly TopicPartition[]): Promise<PartitionResults<TopicPartition>>;

  /**
   * Moves leadership back to the first replica of each partition, for one topic or all topics. The result
   * lists only partitions whose leader changed or whose preferred leader is unavailable.
   */
  electPreferredLeaders(topic?: string): Promise<PartitionResults<TopicPartition>>;

  /**
   * Returns each partition's first offset at or after a timestamp, or a special offset such as `earliest`.
   */
  offsetsForTimes(
    partitions: readonly TopicPartition[],
    time: OffsetTime,
    options?: IsolationOption,
  ): Promise<PartitionResults<TimedOffset>>;

  /**
   * Commits offsets on behalf of a group, and creates the group if necessary. If the group has members, the
   * error is `UNKNOWN_MEMBER_ID` with an explanatory message.
   * @param metadata the text that Kafka stores with each offset. It is empty by default.
   */
  alterGroupOffsets(
    groupId: string,
    offsets: readonly PartitionOffset[],
    metadata?: string,
  ): Promise<PartitionResults<TopicPartition>>;

  /**
   * Deletes committed offsets. Fails with `GROUP_SUBSCRIBED_TO_TOPIC` for a topic that members subscribe to.
   */
  deleteGroupOffsets(
    groupId: string,
    partitions: readonly TopicPartition[],
  ): Promise<PartitionResults<TopicPartition>>;

  /** Sets the start offsets of a share group. Fails with `NON_EMPTY_GROUP` if the group has members. */
  alterShareOffsets(
    groupId: string,
    offsets: readonly PartitionOffset[],
  ): Promise<PartitionResults<TopicPartition>>;

  /** Deletes the offsets of an empty share group for these topics. */
  deleteShareOffsets(groupId: string, topics: readonly string[]): Promise<void>;

  /**
   * Returns an error, such as `NON_EMPTY_GROUP` or `GROUP_ID_NOT_FOUND`, for each group that could not be
   * deleted.
   */
  deleteGroups(groupIds: readonly string[]): Promise<ReadonlyMap<string, KafkaError>>;

  /**
   * Removes members from a group. A member that is still running rejoins automatically. Returns the members
   * that could not be removed (e.g. `UNKNOWN_MEMBER_ID`), in the order of `members`.
   * @throws {KafkaError} if the whole request is rejected
   */
  removeMembers(
    groupId: string,
    members: readonly MemberIdentity[],
    reason?: string,
  ): Promise<readonly (MemberIdentity & { readonly error: KafkaError })[]>;

  /**
   * Returns the ACLs by resource, or undefined if the cluster has no authorizer (`SECURITY_DISABLED`).
   * @throws {KafkaError} `CLUSTER_AUTHORIZATION_FAILED` without the Describe permission on the cluster
   */
  describeAcls(): Promise<readonly AclResource[] | undefined>;

  /**
   * Adds one ACL per operation.
   * @throws {KafkaError} `SECURITY_DISABLED` if the cluster has no authorizer
   */
  createAcls(target: AclTarget, operations: readonly string[]): Promise<void>;

  /** Deletes all ACLs that match `target`, for any operation. */
  deleteAcls(target: AclTarget): Promise<void>;

  /**
   * Returns the level of a feature such as `group.version`: 0 if it is off, undefined if the brokers do not
   * support it.
   */
  featureLevel(feature: string): Promise<number | undefined>;

  /**
   * Returns the names for which the user lacks the Describe permission, whether or not their topics exist.
   * Patterns and invalid names are ignored. Never creates a topic.
   */
  listDeniedTopics(names: readonly string[]): Promise<readonly string[]>;

  /** @throws {KafkaError} `UNSUPPORTED` before Kafka 3.3 and on ZooKeeper clusters */
  describeQuorum(): Promise<QuorumInfo>;

  /** Returns each broker's log directories by node ID. By default, all topics are included. */
  describeLogDirs(topics?: readonly string[]): Promise<PartialResult<number, readonly LogDir[]>>;

  /**
   * Returns the recent idempotent and transactional producers of each partition, as reported by its leader.
   */
  describeProducers(partitions: readonly TopicPartition[]): Promise<PartitionResults<PartitionProducers>>;

  /**
   * Returns the open transactions that are at least `minAgeMs` old, oldest first. Kafka omits a transaction
   * if the user lacks the Describe permission for it.
   * @throws {KafkaError} `UNSUPPORTED` before Kafka 3.0
   */
  describeOpenTransactions(minAgeMs: number): Promise<readonly OpenTransaction[]>;

  /**
   * Queries the coordinator of one transactional ID. Returns undefined if it has no open transaction.
   * @throws {KafkaError} if the coordinator is unavailable, which `describeOpenTransactions` ignores
   */
  findOpenTransaction(transactionalId: string): Promise<OpenTransaction | undefined>;

  /**
   * Aborts the transaction and fences its producer, which can no longer write with that transactional ID.
   * Resolves when consumers are unblocked. If `awaitsMarkers` is false, it resolves when the abort starts.
   */
  abortTransaction(transactionalId: string, options?: { readonly awaitsMarkers: boolean }): Promise<void>;
}

/** Results and errors by key. Every requested key is in exactly one of the maps. */
export interface PartialResult<Key, Value> {
  readonly values: ReadonlyMap<Key, Value>;
  readonly errors: ReadonlyMap<Key, KafkaError>;
}

export interface PartitionFailure extends TopicPartition {
  readonly error: KafkaError;
}

/** Results and errors by partition. Every requested partition is in exactly one of the lists. */
export interface PartitionResults<Item extends TopicPartition> {
  readonly items: readonly Item[];
  readonly failures: readonly PartitionFailure[];
}

export interface DescribeConfigsOptions {
  /**
   * If true, adds the synonyms that Kafka omits, such as `log.retention.hours` for `retention.ms`.
   * The overrides of topics can need one more request.
   */
  readonly allSynonyms?: boolean;
  /** The configs to return. Defaults to all. */
  readonly names?: readonly string[] | undefined;
  /** Whether to include Kafka's English documentation. Defaults to false, because it is long. */
  readonly documentation?: boolean | undefined;
}

export interface ValidateOption {
  /** Only checks whether the change would be accepted. */
  readonly validateOnly?: boolean | undefined;
}

/** `read_committed` hides the records of open and aborted transactions. */
export type Isolation = 'read_uncommitted' | 'read_committed';

export interface IsolationOption {
  /** Defaults to `read_uncommitted`. */
  readonly isolation?: Isolation | undefined;
}

export interface ConfigChange {
  readonly set?: Readonly<Record<string, string>> | undefined;
  /** The configs to reset to their defaults. */
  readonly delete?: readonly string[] | undefined;
}

/** The source of a config value, in order of precedence. */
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
  'boolean' | 'string' | 'int' | 'short' | 'long' | 'double' | 'list' | 'class' | 'password' | 'unknown';

export interface ConfigSynonym {
  readonly name: string;
  readonly value: string | undefined;
  readonly source: ConfigSource;
}

export interface ConfigEntry {
  readonly name: string;
  /** Undefined if the config is sensitive or has no value. */
  readonly value: string | undefined;
  readonly source: ConfigSource;
  /** True if the source is `default`. */
  readonly isDefault: boolean;
  readonly sensitive: boolean;
  readonly readOnly: boolean;
  readonly type: ConfigType;
  /** The values from all sources, in order of precedence. */
  readonly synonyms: readonly ConfigSynonym[];
  /** The reason why `allSynonyms` could not read the broker's configs. */
  readonly synonymsError?: KafkaError;
  readonly documentation: string | undefined;
}

export interface LowWatermark extends TopicPartition {
  readonly lowWatermark: number;
}

/**
 * Milliseconds since the epoch, or a special offset. `max-timestamp` selects the record with the highest
 * timestamp (Kafka 3.0).
 */
export type OffsetTime = number | 'earliest' | 'latest' | 'max-timestamp';

export interface TimedOffset extends TopicPartition {
  /** Undefined if the partition has no record at or after the timestamp. */
  readonly offset: number | undefined;
  /** The record's timestamp. Undefined for `earliest` and `latest`. */
  readonly timestamp: number | undefined;
  /** The epoch of the leader that wrote the record, if the broker knows it. */
  readonly leaderEpoch: number | undefined;
}

/** A static member is identified by its instance ID, and a dynamic member by its member ID. */
export interface MemberIdentity {
  readonly memberId?: string | undefined;
  readonly groupInstanceId?: string | undefined;
  /** The group's type if LeaveGroup cannot remove the member. Its last heartbeat is sent on its behalf. */
  readonly heartbeatType?: 'consumer' | 'share' | 'streams' | undefined;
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
  /** If true, the rules apply to all resources whose names start with `name`. */
  readonly isPrefix: boolean;
  readonly rules: readonly AclRule[];
}

/** An ACL without its operation: resource, principal, host and permission type. */
export interface AclTarget
  extends Pick<AclResource, 'type' | 'name' | 'isPrefix'>,
    Omit<AclRule, 'operation'> {}

export interface AclRule {
  /** E.g. `User:alice`. */
  readonly principal: string;
  /** An IP address, or `*` for any host. */
  readonly host: string;
  /** E.g. `DescribeConfigs`. */
  readonly operation: string;
  readonly isDenied: boolean;
}

export interface QuorumReplica {
  readonly id: number;
  /** The end offset of the replica's metadata log, if the leader knows it. */
  readonly logEndOffset: number | undefined;
  /** The number of records that the replica is behind the leader. */
  readonly lag: number | undefined;
  /** Milliseconds since the epoch. Undefined before the first fetch and before Kafka 3.5. */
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
  /** Set if the directory is unreadable, e.g. `KAFKA_STORAGE_ERROR`. `replicas` is then empty. */
  readonly error: KafkaError | undefined;
  /** The size of the volume. Undefined before Kafka 3.3. */
  readonly totalBytes: number | undefined;
  readonly usableBytes: number | undefined;
  readonly replicas: readonly ReplicaSize[];
}

export interface PartitionReassignmentInfo extends TopicPartition {
  /** `to` lists the brokers that gain a replica, and `from` those that lose one. */
  readonly to: readonly number[];
  readonly from: readonly number[];
}

export interface ReplicaSize extends TopicPartition {
  readonly bytes: number;
  /** The number of offsets that the replica is behind the high watermark. */
  readonly lag: number;
  /** True if the replica is being moved here from another directory. */
  readonly future: boolean;
}

export interface ActiveProducer {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly lastSequence: number;
  readonly lastTimestamp: number;
  /** The first offset of the producer's open transaction, if any. */
  readonly transactionStart: number | undefined;
}

export interface PartitionProducers extends TopicPartition {
  readonly producers: readonly ActiveProducer[];
}

export interface OpenTransaction {
  readonly transactionalId: string;
  /**
   * A transaction that is committing or aborting counts as open until every partition has the transaction
   * marker.
   */
  readonly state: 'open' | 'committing' | 'aborting';
  /** Milliseconds since the epoch, by the coordinator's clock. */
  readonly startedAt: number;
  /**
   * The partitions that the transaction wrote to. A topic is omitted if the user lacks the Describe
   * permission for it.
   */
  readonly topics: readonly { readonly topic: string; readonly partitions: readonly number[] }[];
}

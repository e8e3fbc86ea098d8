/**
 * The client's data model for embedded and remote clusters, shared by the explorer, the dashboard and the
 * tests. It contains only types.
 */

import type { Completeness } from '../base/kafka/completeness.ts';
import type { TopicPartition } from '../base/kafka/topicPartition.ts';
import type { GroupProgress } from '../cluster/diagnosis/progress/groupProgress.ts';
import type { ProjectGuard } from './produce/projectGuard.ts';

/**
 * A cluster's address, name and credentials. It contains secrets, so never store, show or log it as a whole.
 */
export interface ClusterProfile {
  /** A stable ID: `embedded`, or a nanoid for clusters that the user added. */
  readonly id: string;
  readonly name: string;
  /** `host:port` of at least one broker. */
  readonly bootstrapServers: readonly string[];
  readonly security?: ClusterSecurity;
  /** True if other people may use the cluster. The views then name it wherever they write to it. */
  readonly isRemote?: boolean;
  /** Returns the other clusters that the user can select in the same window. */
  readonly listOtherClusters?: () => readonly Pick<ClusterProfile, 'id' | 'name'>[];
  /** If true, all writes and changes are rejected. */
  readonly readOnly?: boolean;
  /** The error message for a rejected change. It explains how to allow changes. */
  readonly readOnlyReason?: string | undefined;
  /** Awaited before each request that can change the cluster. */
  readonly beforeWrite?: (() => Promise<void>) | undefined;
  /** Checks all publishing against the cluster file. Every connection of a front end has one. */
  readonly projectGuard?: ProjectGuard | undefined;
  /** If true, every new connection fails with `READ_ONLY` unless its broker belongs to an Eddy cluster. */
  readonly requiresEddy?: boolean;
  readonly schemaRegistry?: RegistryProfile;
}

/** A schema registry's address and credentials. */
export interface RegistryProfile {
  /** The URL, without credentials. With a `problem`, it can be the path of the settings. */
  readonly url: string;
  readonly login?:
    | { readonly username: string; readonly password: string }
    | Extract<SaslOptions, BearerOptions>;
  readonly tls?: TlsOptions;
  /** The reason why the settings could not be loaded. If set, no request is sent. */
  readonly problem?: string;
  /** Confluent Cloud requires these in addition to a token. */
  readonly logicalCluster?: string | undefined;
  readonly identityPool?: string | undefined;
  /** Apicurio 2 writes 8-byte schema IDs. */
  readonly idBytes?: 8 | undefined;
  /** The Apicurio ID in a message's prefix. By default, it is the global ID only if it has 8 bytes. */
  readonly idKind?: 'contentId' | 'globalId' | undefined;
}

export interface RegistryResponse {
  readonly status: number;
  readonly text: string;
  /** Undefined when the text is not JSON. */
  readonly json: unknown;
}

/**
 * The two parts of Kafka's `security.protocol`. Without `tls`, the connection is plaintext. Without `sasl`,
 * there is no login.
 */
export interface ClusterSecurity {
  readonly tls?: TlsOptions;
  readonly sasl?: SaslOptions;
}

export interface TlsOptions {
  /** `ca`, `cert` and `key` are PEM text. Without `ca`, the CAs of Node.js and of the system are trusted. */
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
  /** The passphrase of `key`. */
  readonly passphrase?: string;
  /** The name expected in the certificate, if it differs from the broker's address. */
  readonly serverName?: string;
  /** Skips host name verification, like an empty `ssl.endpoint.identification.algorithm` in Kafka. */
  readonly anyName?: boolean;
  /** Accepts any certificate. Used only to detect whether a server uses TLS, never to send data. */
  readonly insecure?: boolean;
}

export type SaslOptions =
  | {
      readonly mechanism: 'PLAIN' | 'SCRAM-SHA-256' | 'SCRAM-SHA-512';
      readonly username: string;
      readonly password: string;
    }
  | (BearerOptions & { readonly token: string })
  /** The token is fetched on demand with client credentials (RFC 6749, 4.4). */
  | (BearerOptions & {
      readonly tokenEndpoint: string;
      readonly clientId: string;
      readonly clientSecret: string;
      readonly scope?: string;
      /** Kafka's `sasl.oauthbearer.header.urlencode`, except that it defaults to true. */
      readonly headerUrlencode?: boolean;
    })
  | IamOptions;

interface BearerOptions {
  readonly mechanism: 'OAUTHBEARER';
  /** SASL extensions that are sent with the token (RFC 7628, 3.1), e.g. `logicalCluster`. */
  readonly extensions?: Readonly<Record<string, string>>;
}

/**
 * Amazon MSK IAM authentication. Without `keys` or `profile`, credentials are resolved as in the AWS tools.
 */
export interface IamOptions {
  readonly mechanism: 'AWS_MSK_IAM';
  readonly keys?: AwsKeys;
  /** A profile in the shared AWS config files. */
  readonly profile?: string;
  /** Used if the broker's host name does not contain a region. */
  readonly region?: string;
}

export interface AwsKeys {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  /** Set for temporary credentials. */
  readonly sessionToken?: string | undefined;
}

export interface BrokerInfo {
  readonly id: number;
  readonly host: string;
  readonly port: number;
  readonly rack: string | undefined;
  /** True if the broker is in the metadata but the last connection attempt failed. */
  readonly unreachable?: boolean;
}

export interface PartitionInfo {
  readonly partition: number;
  /** -1 when the partition has no leader. */
  readonly leader: number;
  readonly leaderEpoch: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  readonly offlineReplicas: readonly number[];
  /** The error name if the partition could not be described, e.g. `LEADER_NOT_AVAILABLE`. */
  readonly error: string | undefined;
}

export interface TopicInfo {
  readonly name: string;
  readonly id: string;
  readonly internal: boolean;
  readonly partitions: readonly PartitionInfo[];
}

export interface ClusterInfo {
  readonly clusterId: string;
  /** -1 if there is no controller or it is unknown. */
  readonly controllerId: number;
  /** True if the controller is unknown because the user lacks the Describe permission on the cluster. */
  readonly isControllerAccessDenied?: boolean;
  /** False before Kafka 3.3 and on ZooKeeper clusters, where the quorum cannot be described. */
  readonly hasQuorum?: false;
  readonly brokers: readonly BrokerInfo[];
  readonly topics: readonly TopicInfo[];
  /** Unless it is `complete`, even a request for all topics may have omitted some. */
  readonly completeness: Completeness;
}

export interface PartitionOffset extends TopicPartition {
  readonly offset: number;
}

/** The offsets of a partition: `low` is the log start offset, and `high` is the high watermark. */
export interface PartitionOffsets extends TopicPartition {
  readonly low: number;
  readonly high: number;
}

export interface GroupSummary {
  readonly groupId: string;
  /**
   * `Stable`, `PreparingRebalance`, `CompletingRebalance`, `Empty`, `Dead`; KIP-848: `Assigning`,
   * `Reconciling`.
   */
  readonly state: string;
  readonly protocolType: string;
}

export interface GroupMember {
  readonly memberId: string;
  readonly clientId: string;
  readonly host: string;
  readonly assignment: readonly { readonly topic: string; readonly partitions: readonly number[] }[];
  /** The name of the member's program. Only text for people has it. */
  readonly program?: string | undefined;
  /** Set for a static member (KIP-345). */
  readonly groupInstanceId?: string | undefined;
  /** Undefined if the group's protocol type is not `consumer`. */
  readonly subscribedTopics?: readonly string[] | undefined;
  /** The member's `client.rack`, if set. */
  readonly rackId?: string | undefined;
  /** The member epoch. Kafka does not expose the generation of a classic group. */
  readonly epoch?: number | undefined;
  /** The partitions that the member must release before they go to their next owner (KIP-848). */
  readonly revoking?: GroupMember['assignment'] | undefined;
  /** The regular expression that the member subscribed with (KIP-848). */
  readonly subscribedPattern?: string | undefined;
  /** True if the member still uses the classic protocol while its group migrates (KIP-848). */
  readonly isClassic?: boolean | undefined;
  /** The tasks of a Kafka Streams member (KIP-1071). */
  readonly tasks?: StreamsTasks | undefined;
  /** The `application.server` of a Kafka Streams member, as `host:port`. */
  readonly endpoint?: string | undefined;
}

/** Task IDs as in Kafka Streams: `0_1` is partition 1 of subtopology 0. */
export interface StreamsTasks {
  readonly active: readonly string[];
  readonly standby: readonly string[];
  /** Standby tasks that will become active once they have caught up. */
  readonly warmup: readonly string[];
}

/** A part of a topology whose tasks run independently. */
export interface Subtopology {
  readonly id: string;
  readonly sourceTopics: readonly string[];
  /** Internal topics that this subtopology reads and another one writes. */
  readonly repartitionTopics: readonly string[];
  /** Internal topics that back its state stores. */
  readonly changelogTopics: readonly string[];
}

/**
 * The metadata of the offsets that expectations commit to a group of their own. Any other commit replaces it,
 * so it needs no state outside the cluster.
 */
export const testGroupMark = 'eddy-expectation';

/** Returns true if the group is new, or if expectations have created it and made all its commits. */
export function hasOnlyTestCommits(partitions: readonly GroupPartition[]): boolean {
  return partitions.every(({ committed, hasTestMark }) => committed === undefined || hasTestMark);
}

export interface GroupPartition {
  readonly topic: string;
  readonly partition: number;
  /** The log start offset. Like `end`, it is undefined while the partition has no leader. */
  readonly start: number | undefined;
  /** The partition's high watermark. */
  readonly end: number | undefined;
  /** Undefined if the group has no committed offset for this partition. */
  readonly committed: number | undefined;
  /** True if the committed offset has the metadata `testGroupMark`. */
  readonly hasTestMark?: true;
  /**
   * The start offset of a share group, which is used instead of a committed offset. The group has finished
   * all records before this offset.
   */
  readonly startOffset?: number | undefined;
  /**
   * The number of uncommitted offsets that can still be read, including markers. For a share group, the
   * broker computes it.
   */
  readonly lag: number | undefined;
  /** The number of offsets that were deleted before the group read them. */
  readonly removed: number;
  /** The partition's current owner. For a share group, one of the members that read it. */
  readonly memberId: string | undefined;
}

export interface GroupDetail extends GroupSummary {
  /** The name of the group's program, if it differs from the group ID. Only text for people has it. */
  readonly program?: string | undefined;
  /**
   * Set if the group could not be described. Only the fields from ListGroups are then valid, and members and
   * offsets are unknown.
   */
  readonly failure?: { readonly name: string; readonly message: string; readonly retriable: boolean };
  /** The chosen assignor, e.g. `range`. */
  readonly protocol: string;
  readonly coordinator: number;
  /** The group type: `consumer` is defined in KIP-848, `share` in KIP-932, and `streams` in KIP-1071. */
  readonly type?: 'classic' | 'consumer' | 'share' | 'streams' | undefined;
  /** The group epoch. Kafka does not expose the generation of a classic group. */
  readonly epoch?: number | undefined;
  /** The topology of a Kafka Streams group, if available. */
  readonly topology?: readonly Subtopology[] | undefined;
  readonly members: readonly GroupMember[];
  readonly partitions: readonly GroupPartition[];
  /** How the group is doing. Only `ProgressReader` sets it. */
  readonly progress?: GroupProgress | undefined;
  /** True for a stopped temporary group, which the views fold into one row. Only `GroupFolding` sets it. */
  readonly isFolded?: boolean;
}

/**
 * Kafka's `acks`: which replicas must have a record before it is acknowledged. With `0`, the broker does not
 * respond.
 */
export type Acks = 'all' | '1' | '0';

export interface SentRecord {
  readonly topic: string;
  readonly partition: number;
  /** -1 with acks=0. */
  readonly offset: number;
  /** The number of in-sync replicas, out of `replicas`, according to the metadata at the time of sending. */
  readonly inSync: number;
  readonly replicas: number;
}

/** The first offset with a timestamp at or after the requested one, or undefined if there is none. */
export interface OffsetForTime extends TopicPartition {
  readonly offset: number | undefined;
}

export interface NewTopic {
  readonly name: string;
  readonly partitions: number;
  readonly replicationFactor: number;
  readonly configs?: Readonly<Record<string, string>>;
}

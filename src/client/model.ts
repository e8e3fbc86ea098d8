/**
 * What a cluster looks like from outside, embedded and remote alike: plain data that the explorer,
 * the panel and the tests share. No behaviour and no imports.
 */

/**
 * Where a cluster is, what to call it, and how to get in. It holds secrets: it is never stored, shown or
 * logged as a whole.
 */
export interface ClusterProfile {
  /** Stable id: `embedded`, or a nanoid for clusters the user added. */
  readonly id: string;
  readonly name: string;
  /** `host:port` of at least one broker. */
  readonly bootstrapServers: readonly string[];
  readonly security?: ClusterSecurity;
  /** Nothing may be written or changed, whatever the user presses. */
  readonly readOnly?: boolean;
  readonly schemaRegistry?: RegistryProfile;
}

/** Where a schema registry is, and how to get in. */
export interface RegistryProfile {
  /** Without credentials. */
  readonly url: string;
  readonly login?:
    | { readonly username: string; readonly password: string }
    | Extract<SaslOptions, BearerOptions>;
  readonly tls?: TlsOptions;
  /** Why `tls` is missing. No request is sent then. */
  readonly tlsProblem?: string;
  /** What Confluent Cloud requires beside a token. */
  readonly logicalCluster?: string | undefined;
  readonly identityPool?: string | undefined;
  /** Apicurio 2 writes ids of 8 bytes. */
  readonly idBytes?: 8 | undefined;
}

/**
 * Kafka's `security.protocol` in two halves: without `tls` it is PLAINTEXT, without `sasl` nobody logs in.
 */
export interface ClusterSecurity {
  readonly tls?: TlsOptions;
  readonly sasl?: SaslOptions;
}

export interface TlsOptions {
  /** PEM texts. Without `ca` the certificates that Node.js trusts. */
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
  /** Of `key`. */
  readonly passphrase?: string;
  /** The name the certificate must have, where it is not the broker's address. */
  readonly serverName?: string;
  /**
   * Any name will do, if only the authority is right: Kafka's empty `ssl.endpoint.identification.algorithm`.
   */
  readonly anyName?: boolean;
  /** Believes any certificate: to find out whether TLS is spoken at all, never to send anything. */
  readonly insecure?: boolean;
}

export type SaslOptions =
  | {
      readonly mechanism: 'PLAIN' | 'SCRAM-SHA-256' | 'SCRAM-SHA-512';
      readonly username: string;
      readonly password: string;
    }
  | (BearerOptions & { readonly token: string })
  /** A token is fetched with client credentials (RFC 6749, 4.4) when one is needed. */
  | (BearerOptions & {
      readonly tokenEndpoint: string;
      readonly clientId: string;
      readonly clientSecret: string;
      readonly scope?: string;
      /** Kafka's `sasl.oauthbearer.header.urlencode`, but true where nothing is said. */
      readonly headerUrlencode?: boolean;
    })
  | IamOptions;

interface BearerOptions {
  readonly mechanism: 'OAUTHBEARER';
  /** What the broker is told beside the token (RFC 7628, 3.1), e.g. `logicalCluster`. */
  readonly extensions?: Readonly<Record<string, string>>;
}

/** Amazon MSK. Without keys and profile they are taken from where Amazon's own tools would take them. */
export interface IamOptions {
  readonly mechanism: 'AWS_MSK_IAM';
  readonly keys?: AwsKeys;
  /** Of the files that Amazon's tools share. */
  readonly profile?: string;
  /** For brokers whose names do not tell it. */
  readonly region?: string;
}

export interface AwsKeys {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  /** Of temporary keys. */
  readonly sessionToken?: string | undefined;
}

export interface BrokerInfo {
  readonly id: number;
  readonly host: string;
  readonly port: number;
  readonly rack: string | undefined;
  /** The cluster lists it, and the last connection to it failed. */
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
  /** KafkaError name when this partition could not be described, e.g. `LEADER_NOT_AVAILABLE`. */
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
  /** -1 = there is none, or nobody says. */
  readonly controllerId: number;
  /** Who is the controller may not be asked: that takes Describe on the cluster. */
  readonly controllerRefused?: boolean;
  /**
   * Brokers answer, but none has said for seconds who is the controller: there is no majority to elect one.
   */
  readonly isQuorumSilent?: boolean;
  /** False where there is no quorum to ask (before Kafka 3.3, ZooKeeper). */
  readonly hasQuorum?: false;
  readonly brokers: readonly BrokerInfo[];
  readonly topics: readonly TopicInfo[];
}

export interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

export interface PartitionOffset extends TopicPartition {
  readonly offset: number;
}

/** Offsets of one partition; `low` is the log start offset, `high` the high watermark. */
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
  /** Of a static member (KIP-345). */
  readonly groupInstanceId?: string | undefined;
  /** What it asked for when it joined; undefined when the group's protocol is not the consumers'. */
  readonly subscribedTopics?: readonly string[] | undefined;
  /** Its `client.rack`, where it told one. */
  readonly rackId?: string | undefined;
  /** The epoch it has reached. A classic group's generation cannot be known from outside. */
  readonly epoch?: number | undefined;
  /** KIP-848: what it still has and shall give up, before the next owner gets it. */
  readonly revoking?: GroupMember['assignment'] | undefined;
  /** KIP-848: the regular expression that it has subscribed to. */
  readonly subscribedPattern?: string | undefined;
  /** KIP-848: it still speaks the classic protocol, while its group changes over. */
  readonly isClassic?: boolean | undefined;
  /** Of an application of Kafka Streams (KIP-1071). */
  readonly tasks?: StreamsTasks | undefined;
  /** `application.server` of Kafka Streams, `host:port`. */
  readonly endpoint?: string | undefined;
}

/** By the names that Kafka Streams gives them: `0_1` is partition 1 of subtopology 0. */
export interface StreamsTasks {
  readonly active: readonly string[];
  readonly standby: readonly string[];
  /** Standby tasks that are to become active elsewhere once they have caught up. */
  readonly warmup: readonly string[];
}

/** A part of a topology whose tasks run by themselves. */
export interface Subtopology {
  readonly id: string;
  readonly sourceTopics: readonly string[];
  /** Internal topics that it reads, and that another part writes. */
  readonly repartitionTopics: readonly string[];
  /** Internal topics that keep its state. */
  readonly changelogTopics: readonly string[];
}

export interface GroupPartition {
  readonly topic: string;
  readonly partition: number;
  /** The log start offset; undefined while the partition has no leader, as is its end. */
  readonly start: number | undefined;
  /** The partition's high watermark. */
  readonly end: number | undefined;
  /** undefined when the group has committed nothing here. */
  readonly committed: number | undefined;
  /** Of a share group, which commits nothing: every record before it is done with. */
  readonly startOffset?: number | undefined;
  /**
   * What is not committed and can still be read, as a distance of offsets; undefined where nobody can say
   * (`lag.ts`). A share group's cluster counts it.
   */
  readonly lag: number | undefined;
  /** What was removed before the group had read it. */
  readonly removed: number;
  /** The member that owns the partition now; of a share group one of those that read it. */
  readonly memberId: string | undefined;
}

export interface GroupDetail extends GroupSummary {
  /**
   * Why it could not be described: then it is as its coordinator lists it, and its members and offsets are
   * not known.
   */
  readonly failure?: { readonly name: string; readonly message: string; readonly retriable: boolean };
  /** The chosen assignor, e.g. `range`. */
  readonly protocol: string;
  readonly coordinator: number;
  /** `consumer` is the protocol of KIP-848, `share` of KIP-932, `streams` of KIP-1071. */
  readonly type?: 'classic' | 'consumer' | 'share' | 'streams' | undefined;
  /** The group's epoch. A classic group's generation cannot be known from outside. */
  readonly epoch?: number | undefined;
  /** Of an application of Kafka Streams; undefined while it cannot be told. */
  readonly topology?: readonly Subtopology[] | undefined;
  readonly members: readonly GroupMember[];
  readonly partitions: readonly GroupPartition[];
}

/** Kafka's `acks`: who has to have a record before it counts as sent. With `0` no broker answers at all. */
export type Acks = 'all' | '1' | '0';

export interface SentRecord {
  readonly topic: string;
  readonly partition: number;
  /** -1 when nobody said: acks=0. */
  readonly offset: number;
  /** Replicas that were in sync when it was sent, as the metadata had it, of all of them. */
  readonly inSync: number;
  readonly replicas: number;
}

/**
 * The first offset whose record has a timestamp at or after the one asked for; undefined when there is none.
 */
export interface OffsetForTime extends TopicPartition {
  readonly offset: number | undefined;
}

export interface NewTopic {
  readonly name: string;
  readonly partitions: number;
  readonly replicationFactor: number;
  readonly configs?: Readonly<Record<string, string>>;
}

/**
 * The API of `import { startCluster } from 'eddy-kafka'`, which starts a Kafka cluster for tests on free
 * local ports.
 */
/// <reference lib="esnext.disposable" />

export interface ClusterOptions {
  /**
   * The path of a cluster file, such as `.eddy/cluster.json`. The cluster starts with its topics, schemas,
   * ACLs and seed messages. The other options override the file, and its ports are ignored. Default: no file.
   */
  readonly file?: string;
  /**
   * Kafka broker configs, such as `{ 'message.max.bytes': 52428800 }`. The configs for listeners, node IDs,
   * directories and security cannot be set.
   */
  readonly configs?: Readonly<Record<string, string | number | boolean>>;
  /** The number of brokers, from 1 to 9. Default: 3. */
  readonly brokers?: number;
  /** The topics to create at startup, by name. */
  readonly topics?: Readonly<Record<string, TopicOptions>>;
  /** Also starts a schema registry with Confluent's REST API, at `schemaRegistryUrl`. Default: false. */
  readonly schemaRegistry?: boolean;
  /** Creates a topic when a client first uses it (`auto.create.topics.enable`). Default: true. */
  readonly autoCreateTopics?: boolean;
  /**
   * When a consumer joins a group, removes the members that have closed their connections. Kafka waits for
   * their session timeouts instead. Default: false.
   */
  readonly fastRejoin?: boolean;
  /** Looks up the process, program and working folder of each client, for the diagnosis. Default: true. */
  readonly processLookup?: boolean;
  /** The number of partitions of a topic that does not specify one. Default: 3. */
  readonly defaultPartitions?: number;
  /** The replication factor of a topic that does not specify one. Default: the number of brokers, up to 3. */
  readonly defaultReplicationFactor?: number;
  /** The memory for messages, in MiB. What does not fit goes to files. Default: 1024. */
  readonly memoryLimit?: number;
  /** Stores the cluster in this directory, so that it survives a restart. Default: in memory only. */
  readonly dataDirectory?: string;
  /**
   * The limit for the messages in files, in MiB. Replicas count once. With 0, a cluster without
   * `dataDirectory` uses no files. Default: 10240.
   */
  readonly diskLimit?: number;
  /**
   * Applies the changes of `file` that can delete the messages in `dataDirectory`, such as a lower retention.
   * By default, they are skipped with a process warning.
   */
  readonly allowDeletion?: boolean;
  /**
   * When files in `dataDirectory` are flushed to disk. With `os`, data survives a process crash. With
   * `always`, it also survives a power failure. Default: `os`.
   */
  readonly flush?: 'os' | 'always';
  /** Enables TLS. The values are in PEM format. With `clientCa`, clients need a certificate signed by it. */
  readonly tls?: { readonly cert: string; readonly key: string; readonly clientCa?: string };
  /** Requires clients to authenticate with SASL. */
  readonly sasl?: SaslOptions;
  /** Enables authorization with ACLs. */
  readonly authorizer?: {
    /** The names of the users who have all permissions. */
    readonly superUsers?: readonly string[];
    readonly allowEveryoneIfNoAclFound?: boolean;
  };
  /** The host name that brokers advertise to clients. Default: 127.0.0.1. */
  readonly advertisedHost?: string;
  /** Receives the cluster's log lines. */
  readonly log?: (line: string) => void;
  /** The startup timeout. If you set more than 10000, it also applies to `start(broker)`. Default: 60000. */
  readonly startTimeoutMs?: number;
}

export interface TopicOptions {
  readonly partitions?: number;
  readonly replicationFactor?: number;
  /** Kafka topic configs, such as `{ 'cleanup.policy': 'compact' }`. */
  readonly configs?: Readonly<Record<string, string | number | boolean>>;
}

export interface SaslOptions {
  readonly mechanisms: readonly ('PLAIN' | 'SCRAM-SHA-256' | 'SCRAM-SHA-512' | 'OAUTHBEARER')[];
  /** Passwords by user name. */
  readonly users?: Readonly<Record<string, string>>;
  /** The time after which a client must authenticate again. Default: never. */
  readonly maxReauthMs?: number;
  /** The rules for OAUTHBEARER tokens. Without `keys`, only unsigned tokens are accepted. */
  readonly tokens?: {
    /** The trusted keys, as JSON Web Keys. */
    readonly keys?: readonly object[];
    readonly issuer?: string;
    /** A token must have at least one of these audiences. */
    readonly audience?: readonly string[];
    /** A token must have all of these scopes. */
    readonly scope?: readonly string[];
    readonly principalClaim?: string;
    readonly scopeClaim?: string;
  };
}

/** A fault for client requests. Set exactly one of `error`, `disconnect`, `dropResponse`, `delayMs` and `duplicate`. */
export interface Fault {
  readonly api:
    | 'Produce'
    | 'Fetch'
    | 'ListOffsets'
    | 'Metadata'
    | 'FindCoordinator'
    | 'JoinGroup'
    | 'SyncGroup'
    | 'Heartbeat'
    | 'OffsetCommit'
    | 'OffsetFetch'
    | 'InitProducerId'
    | 'CreateTopics'
    | 'DeleteTopics';
  /** Responds with this Kafka error, such as NOT_LEADER_OR_FOLLOWER, without processing the request. */
  readonly error?: string;
  /** Closes the connection without processing the request. */
  readonly disconnect?: boolean;
  /** Processes the request, and then closes the connection instead of responding. */
  readonly dropResponse?: boolean;
  /** Processes the request after this delay. */
  readonly delayMs?: number;
  /** For `Produce`: writes each message twice, so that every consumer receives it twice. */
  readonly duplicate?: boolean;
  /** Limits the fault to the requests for this topic. */
  readonly topic?: string;
  /** Limits the fault to the requests that name this group. Fetch requests name no group. */
  readonly group?: string;
  /** Limits the fault to the requests with this client ID. */
  readonly clientId?: string;
  /** The probability that a request is affected, from 1 to 100. Default: 100. */
  readonly percent?: number;
  /** The number of affected requests per broker. Default: all requests until `heal`. */
  readonly times?: number;
  /** Limits the fault to this broker. Default: all brokers. */
  readonly broker?: number;
}

/** Makes the schema registry respond with 503 until `heal`. */
export interface RegistryFault {
  readonly registry: true;
}

export interface WaitForGroupOptions {
  /** With 0, also waits until the group has committed all messages. */
  readonly lag?: 0;
  /** Default: 30000. */
  readonly timeoutMs?: number;
}

/** A mistake in a producer or consumer that the cluster has observed. */
export interface Finding {
  /** The ID of the rule, such as `stuck-consumer`. */
  readonly rule: string;
  readonly severity: 'error' | 'warning';
  /** What happened, in English. */
  readonly message: string;
  /** What to change, in the terms of the client library. */
  readonly fix: string;
  readonly groupId?: string | undefined;
  readonly topic?: string | undefined;
  readonly partition?: number | undefined;
  /** Set if one message is the cause. */
  readonly offset?: number | undefined;
  readonly clientId?: string | undefined;
  /** The facts in `message` as JSON data. The fields depend on the rule. */
  readonly evidence: unknown;
}

/** A running cluster. Brokers are numbered from 1. */
export interface Cluster extends AsyncDisposable {
  /** The value for `bootstrap.servers`, such as `127.0.0.1:40001,127.0.0.1:40002`. */
  readonly bootstrapServers: string;
  /** The broker addresses as a list, in broker order. */
  readonly brokers: string[];
  /**
   * The value for `schema.registry.url`, such as `http://127.0.0.1:40004`. Reading it throws unless the
   * cluster was started with `schemaRegistry`.
   */
  readonly schemaRegistryUrl: string;
  /** Simulates a crash. The broker's connections close, and its leaderships move after it is fenced. */
  kill(broker: number): Promise<void>;
  /**
   * Restarts a killed or stopped broker on its port, and resolves when it is ready. It does not wait while no
   * majority of the brokers is running or a running broker is isolated, so you can start brokers one after
   * the other. Rejects if the broker is not ready within 10 seconds, or `startTimeoutMs` if you set a longer
   * time. The broker keeps running.
   */
  start(broker: number): Promise<void>;
  /** Stops one broker gracefully, moving its leaderships first. Without an argument, stops the cluster. */
  stop(broker?: number): Promise<void>;
  /** Disconnects a broker from the other brokers. Clients can still reach it. */
  isolate(broker: number): Promise<void>;
  /** Delays all traffic between a broker and the other brokers. Default: 200 ms. */
  slow(broker: number, delayMs?: number): Promise<void>;
  /** Injects a fault into client requests or the schema registry. */
  fault(fault: Fault | RegistryFault): Promise<void>;
  /** Undoes `isolate`, `slow` and `fault`, on one broker, on the registry, or everywhere. */
  heal(target?: number | 'registry'): Promise<void>;
  /**
   * Moves the cluster's clock forward by `7d`, `12h`, `10m`, `45s` or a number of milliseconds. This expires
   * group sessions and transactions, and triggers retention and compaction. The brokers stay up.
   * With `dataDirectory`, messages and offsets expire only if you set their retention.
   */
  advance(duration: string | number): Promise<void>;
  /**
   * Removes the messages of your topics, and publishes the seed messages of `file` again. Topics, configs,
   * schemas and ACLs stay, and connected clients keep working. Offsets continue instead of restarting at 0.
   * The internal topics of Kafka Connect and Debezium keep their messages, and `log` receives their names.
   */
  reset(): Promise<void>;
  /** Saves the topics, messages, offsets and schemas to a file. The cluster keeps running. */
  saveSnapshot(path: string): Promise<void>;
  /**
   * Replaces all data with a snapshot, and restarts the brokers on their ports. Create new clients afterwards.
   * If the file is damaged or has another broker count, it rejects and the cluster is unchanged.
   * Retention applies to the restored messages, and `log` receives the topics that lose some within minutes.
   */
  restoreSnapshot(path: string): Promise<void>;
  /**
   * Resolves when a consumer group has its partitions and has started fetching. It then receives the next
   * message, even with `auto.offset.reset=latest`. At the timeout, the error describes the group's state and
   * the related findings.
   */
  waitForGroup(name: string, options?: WaitForGroupOptions): Promise<void>;
  /**
   * Returns the current findings, errors first. Most rules report a mistake only after it has lasted for 10 to
   * 20 seconds. The list is empty while a fault is active, and for 5 seconds afterwards.
   */
  findings(): Promise<Finding[]>;
}

/**
 * Starts a cluster. It runs until `stop` is called, its `await using` scope ends, or the process exits. It
 * does not keep the process alive.
 */
export function startCluster(options?: ClusterOptions): Promise<Cluster>;

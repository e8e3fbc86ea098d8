/**
 * What `import { startCluster } from 'eddy-kafka'` gives: a real Kafka cluster on free ports of this machine,
 * for tests.
 */
/// <reference lib="esnext.disposable" />

export interface ClusterOptions {
  /** 1 to 9; default: 3. */
  readonly brokers?: number;
  /** Topics that exist from the start, by name. */
  readonly topics?: Readonly<Record<string, TopicOptions>>;
  /** Also starts a schema registry with Confluent's REST API, at `schemaRegistryUrl`; default: false. */
  readonly schemaRegistry?: boolean;
  /** Whether clients create topics by using them, as in Kafka; default: true. */
  readonly autoCreateTopics?: boolean;
  /** Of topics for which nobody says more; default: 3, and as many replicas as there are brokers, up to 3. */
  readonly defaultPartitions?: number;
  readonly defaultReplicationFactor?: number;
  /** What the messages of all brokers may take together, in MiB; default: 1024. The oldest go first. */
  readonly memoryLimit?: number;
  /** Keeps the cluster in this directory, for the next start; default: in memory only. */
  readonly dataDirectory?: string;
  /**
   * With `dataDirectory`: `os` survives the end of the process, `always` also a power failure; default: os.
   */
  readonly flush?: 'os' | 'always';
  /** PEM texts. With `clientCa`, clients need a certificate that it has signed. */
  readonly tls?: { readonly cert: string; readonly key: string; readonly clientCa?: string };
  /** Clients must log in. */
  readonly sasl?: SaslOptions;
  /** Users may only do what an ACL allows. */
  readonly authorizer?: {
    /** Names of users who may do everything. */
    readonly superUsers?: readonly string[];
    readonly allowEveryoneIfNoAclFound?: boolean;
  };
  /** The host that brokers tell clients to connect to; default: 127.0.0.1. */
  readonly advertisedHost?: string;
  /** Gets what the cluster says of itself, line by line. */
  readonly log?: (line: string) => void;
  /**
   * How long a start may take before it fails; default: 10000. A higher value also applies to
   * `start(broker)`.
   */
  readonly startTimeoutMs?: number;
}

export interface TopicOptions {
  readonly partitions?: number;
  readonly replicationFactor?: number;
  /** As in Kafka: `{ 'cleanup.policy': 'compact' }`. */
  readonly configs?: Readonly<Record<string, string | number | boolean>>;
}

export interface SaslOptions {
  readonly mechanisms: readonly ('PLAIN' | 'SCRAM-SHA-256' | 'SCRAM-SHA-512' | 'OAUTHBEARER')[];
  /** Passwords by user name. */
  readonly users?: Readonly<Record<string, string>>;
  /** How long a login holds; default: as long as its connection. */
  readonly maxReauthMs?: number;
  /** Which tokens OAUTHBEARER accepts. Without keys it accepts tokens without a signature, and no others. */
  readonly tokens?: {
    /** JSON Web Keys. */
    readonly keys?: readonly object[];
    readonly issuer?: string;
    /** One of them is enough. */
    readonly audience?: readonly string[];
    /** All of them are needed. */
    readonly scope?: readonly string[];
    readonly principalClaim?: string;
    readonly scopeClaim?: string;
  };
}

/** What requests of clients suffer. Exactly one of `error`, `cut`, `lostAnswer` and `delayMs` says how. */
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
  /** Answer with this error of Kafka, such as NOT_LEADER_OR_FOLLOWER, and do nothing. */
  readonly error?: string;
  /** Close the connection, and do nothing. */
  readonly cut?: boolean;
  /** Do what was asked, and close the connection instead of answering. */
  readonly lostAnswer?: boolean;
  /** Do what was asked so much later. */
  readonly delayMs?: number;
  /** How many requests each broker lets suffer; default: all until `heal`. */
  readonly times?: number;
  /** The only broker that does it; default: all. */
  readonly broker?: number;
}

/** Brokers are numbered from 1. */
export interface Cluster extends AsyncDisposable {
  /** `127.0.0.1:40001,127.0.0.1:40002`, as Kafka's `bootstrap.servers` wants it. */
  readonly bootstrapServers: string;
  /** The same as a list, in the order of the brokers. */
  readonly brokers: string[];
  /**
   * `http://127.0.0.1:40004`, for `schema.registry.url`. Reading it throws unless the cluster was started
   * with `schemaRegistry`.
   */
  readonly schemaRegistryUrl: string;
  /** A crash of one broker: its connections break, its leaders move once it is missed. */
  kill(broker: number): Promise<void>;
  /**
   * Restarts a killed or stopped broker on its port, and resolves when it is ready. It does not wait while no
   * majority of the brokers is running or a running broker is isolated, so you can start brokers one after
   * the other. Rejects if the broker is not ready within 10 seconds, or `startTimeoutMs` if that is longer.
   * The broker keeps running.
   */
  start(broker: number): Promise<void>;
  /** Stops one broker in order: its leaders move first. Without a number, stops the whole cluster. */
  stop(broker?: number): Promise<void>;
  /** Cuts a broker off from the others. Clients still reach it. */
  isolate(broker: number): Promise<void>;
  /** Delays everything between a broker and the others; default: 200 ms. */
  slow(broker: number, delayMs?: number): Promise<void>;
  fault(fault: Fault): Promise<void>;
  /** Ends isolate, slow and fault, on one broker or on all. */
  heal(broker?: number): Promise<void>;
  /**
   * Lets time pass at once: `7d`, `12h`, `10m`, `45s` or a number of milliseconds. Sessions of group members,
   * transactions, retention and compaction come due; the brokers stay up.
   */
  advance(duration: string | number): Promise<void>;
}

/**
 * Starts a cluster. It ends with `stop`, with `await using`, and with the process; it does not keep the
 * process from ending.
 */
export function startCluster(options?: ClusterOptions): Promise<Cluster>;

/**
 * The control channel between a host (the extension, the command line) and the worker that holds the
 * cluster. Small and typed; no user data crosses it: records travel only over Kafka's port.
 * `ui/` may import these types, and nothing else of `server/`.
 */
import type { JsonWebKey } from 'node:crypto';
import type { RequestTrace } from '../broker/clusterObserver.ts';
import type { NetworkFault } from '../broker/faultInjectingNetwork.ts';
import type { GroupEvent } from '../broker/group/groupEvents.ts';
import type { Fault } from '../broker/requestFaults.ts';
import type { TokenRules } from '../broker/sasl/tokenRules.ts';
import type { NamingPolicy } from '../naming/policy.ts';

export type { RequestTrace } from '../broker/clusterObserver.ts';
export type { GroupEvent, RebalanceReason } from '../broker/group/groupEvents.ts';
export type { Fault, FaultableApi as FaultyApi, FaultEffect } from '../broker/requestFaults.ts';
export type { ErrorName } from '../protocol/errors.ts';

/**
 * When written files are forced to disk. `os`: when the operating system does it, as Kafka has it; the
 * process may die at any moment, the machine may not. `always`: before anybody hears of what they hold.
 */
export type FlushPolicy = 'os' | 'always';

/** What became of stored data that could not be used: it is gone, or its folder was put aside. */
export type StorageLoss = 'gone' | 'aside';

export interface StorageOptions {
  /** Where the brokers' directories are, or will be. */
  readonly directory: string;
  readonly flush: FlushPolicy;
  /** Folders that earlier starts have put aside are taken in again. */
  readonly restoresStrays?: boolean;
}

export type SaslMechanismName = 'PLAIN' | 'SCRAM-SHA-256' | 'SCRAM-SHA-512' | 'OAUTHBEARER';

/** Which tokens let a user in by OAUTHBEARER. */
export interface TokenSettings extends TokenRules {
  /**
   * Keys of those who sign tokens, secrets among them. Without any, tokens without a signature are taken, and
   * no others.
   */
  readonly keys?: readonly JsonWebKey[];
}

/** Whose rights the brokers look at, as Kafka's StandardAuthorizer does. */
export interface AuthorizerSettings {
  /** Kafka's `super.users`: principals such as `User:admin`. */
  readonly superUsers: readonly string[];
  /** Kafka's `allow.everyone.if.no.acl.found`. */
  readonly allowsWithoutAcl: boolean;
}

/**
 * How clients reach the brokers, and what they may do there: Kafka's listeners are PLAINTEXT, SSL,
 * SASL_PLAINTEXT or SASL_SSL by what is there.
 */
export interface ListenerSecurity {
  /** PEM texts. With `clientCa` clients need a certificate that it has signed. */
  readonly tls?: { readonly cert: string; readonly key: string; readonly clientCa?: string };
  readonly sasl?: {
    readonly mechanisms: readonly SaslMechanismName[];
    readonly users: readonly { readonly name: string; readonly password: string }[];
    /** Kafka's `connections.max.reauth.ms`; 0 = a login holds for as long as its connection. */
    readonly maxReauthMs: number;
    /** With OAUTHBEARER. */
    readonly tokens?: TokenSettings;
  };
  /** Everybody who is let in may do everything when left out. */
  readonly authorizer?: AuthorizerSettings;
}

/** What a cluster is started with. */
export interface ServerOptions {
  /** Ports of the brokers, one each, in order of node id (node ids start at 1); 0 lets the system choose. */
  readonly ports: readonly number[];
  /** Port of the schema registry; 0 lets the system choose. There is none when left out. */
  readonly schemaRegistryPort?: number | undefined;
  /** Kafka's `auto.create.topics.enable`. */
  readonly autoCreateTopics: boolean;
  /** Kafka's `num.partitions` and `default.replication.factor`. */
  readonly defaultPartitions: number;
  readonly defaultReplicationFactor: number;
  /**
   * What the logs of all brokers together may hold in memory; at the cap old records go, then producers are
   * refused.
   */
  readonly memoryLimitMebibytes: number;
  /** Everybody on this machine is served, in plain text, when left out. */
  readonly security?: ListenerSecurity;
  /**
   * The host that brokers tell their clients to connect to: Kafka's advertised.listeners. 127.0.0.1 when left
   * out.
   */
  readonly advertisedHost?: string;
  /** Where the cluster is kept; in memory only when left out. */
  readonly storage?: StorageOptions;
  /**
   * Where a cluster in memory is written when its window closes, and begins again when the next one starts
   * it; it ends with its process when left out.
   */
  readonly memoryFile?: string;
  /** What topics may be called; whatever Kafka allows when left out. */
  readonly naming?: NamingPolicy;
  /** Topics to create once the cluster serves. */
  readonly topics: readonly InitialTopic[];
}

export interface InitialTopic {
  readonly name: string;
  readonly partitions: number;
  /** `defaultReplicationFactor` when left out. */
  readonly replicationFactor?: number;
  readonly configs?: Readonly<Record<string, string>>;
}

export interface BrokerAddress {
  readonly nodeId: number;
  readonly host: '127.0.0.1';
  readonly port: number;
}

/** Where the schema registry listens, or the port that it could not have. */
export type RegistryStatus =
  | { readonly url: string; readonly takenPort?: undefined }
  | { readonly takenPort: number; readonly url?: undefined };

/** `killed` is a crash, `stopped` a controlled shutdown. */
export type NodeState = 'running' | 'stopped' | 'killed';

export interface NodeStatus {
  readonly nodeId: number;
  readonly port: number;
  readonly state: NodeState;
  /** What the network does to the node at the moment; it outlasts the node's crashes and starts. */
  readonly drill?: NetworkFault;
  /** What its clients suffer at the moment; they outlast crashes and starts as well. */
  readonly faults?: readonly Fault[];
}

/**
 * What can be done to a node. `isolateNode`, `slowNode` and `injectFault` last until `healNode`, or `healAll`
 * for every node.
 */
export type NodeRequest =
  | {
      readonly type: 'stopNode' | 'killNode' | 'startNode' | 'isolateNode' | 'healNode';
      readonly nodeId: number;
    }
  | { readonly type: 'slowNode'; readonly nodeId: number; readonly delayMs: number }
  | { readonly type: 'injectFault'; readonly nodeId: number; readonly fault: Fault }
  | { readonly type: 'healAll' };

/** Why a broker is out of touch with the controller, or leads no longer. */
export type BrokerAbsenceReason = 'stops' | 'notHeard' | 'startedAnew' | 'gone' | 'gaveUp';

/**
 * Why a partition has another leader: the one before is absent, or the first of its replicas gets it back.
 */
export type LeaderChangeReason = BrokerAbsenceReason | 'preferred';

/** What has happened in the cluster, for a timeline. `at` is in milliseconds since the epoch. */
export type ClusterEvent =
  | { readonly type: 'drill'; readonly at: number; readonly request: NodeRequest }
  /** `before` -1 = the first one. */
  | { readonly type: 'controller'; readonly at: number; readonly nodeId: number; readonly before: number }
  | {
      readonly type: 'fenced';
      readonly at: number;
      readonly nodeId: number;
      readonly why: BrokerAbsenceReason;
    }
  | { readonly type: 'unfenced'; readonly at: number; readonly nodeId: number }
  /** -1 = nobody. */
  | {
      readonly type: 'leader';
      readonly at: number;
      readonly leader: number;
      readonly before: number;
      readonly why: LeaderChangeReason;
      readonly partitions: readonly string[];
    }
  | {
      readonly type: 'isr';
      readonly at: number;
      readonly change: 'shrinks' | 'grows';
      readonly replicas: readonly number[];
      readonly partitions: readonly string[];
    }
  | {
      readonly type: 'topic';
      readonly at: number;
      readonly change: 'created' | 'deleted';
      readonly topic: string;
      /** Only of one that was created: it had been deleted before. */
      readonly again?: true;
      /** The client that has asked for the topic, where it was created for that. */
      readonly client?: string;
    }
  /** Every partition has a leader and enough replicas in sync again. */
  | { readonly type: 'healthy'; readonly at: number }
  | { readonly type: 'group'; readonly at: number; readonly event: GroupEvent };

export interface MemoryStatus {
  /** Sizes of all replicas' logs, summed. */
  readonly logBytes: number;
  /** Of the whole process. */
  readonly residentBytes: number;
  readonly limitBytes: number;
  /** What all logs keep alive, each shared piece counted once: what the limit is about. */
  readonly heldBytes: number;
  /** Bytes of records that were removed because of the limit, since the start. */
  readonly droppedBytes: number;
  /** Whether producers are refused because nothing more can be removed. */
  readonly refusing: boolean;
}

export type ControlRequest =
  | { readonly type: 'start'; readonly options: ServerOptions }
  /** With `save` a cluster in memory is written to its `memoryFile`. */
  | { readonly type: 'stop'; readonly save: boolean }
  | NodeRequest
  /** From now on, in place of what was enforced before; undefined = nothing is. */
  | { readonly type: 'enforceNaming'; readonly policy: NamingPolicy | undefined }
  /** Lets time pass at once: `7d`, or a number of milliseconds. */
  | { readonly type: 'advance'; readonly by: string | number }
  /** From now on every client's request is told, or none. */
  | { readonly type: 'traceRequests'; readonly on: boolean }
  | { readonly type: 'status' };

/**
 * Every request is answered by one event of the same `id`; `failed` events without `id` end the cluster, the
 * others are news.
 */
export type ControlEvent =
  | {
      readonly type: 'listening';
      readonly id: number;
      readonly brokers: readonly BrokerAddress[];
      readonly schemaRegistry?: RegistryStatus | undefined;
      /** Whether it goes on with what the memory file had. */
      readonly isRestored: boolean;
    }
  | { readonly type: 'done'; readonly id: number }
  /** One line for the output channel; of a loss a person is to hear without looking there. */
  | {
      readonly type: 'log';
      readonly id?: undefined;
      readonly message: string;
      readonly loss?: StorageLoss;
    }
  /** What has happened since the last of these; a few times a second at most. */
  | {
      readonly type: 'news';
      readonly id?: undefined;
      readonly events: readonly ClusterEvent[];
      readonly requests: readonly RequestTrace[];
    }
  /** The use of memory has changed; at most once a second. */
  | { readonly type: 'memory'; readonly id?: undefined; readonly memory: MemoryStatus }
  | {
      readonly type: 'status';
      readonly id: number;
      readonly nodes: readonly NodeStatus[];
      /** Whether every node that runs serves, and the others know it. */
      readonly isReady: boolean;
      /** The nodes that are registered and unfenced according to their own metadata. */
      readonly readyNodeIds: readonly number[];
      readonly memory: MemoryStatus;
      /**
       * How many requests of clients each node has taken since the cluster started, in order of the nodes.
       */
      readonly requests: readonly number[];
      /** The client ids of all who are connected. */
      readonly clients: readonly string[];
    }
  | {
      readonly type: 'failed';
      readonly id?: number;
      /** `EADDRINUSE` with the port, files that cannot be read or written, or a broken invariant. */
      readonly code: 'EADDRINUSE' | 'BAD_REQUEST' | 'STORAGE' | 'INTERNAL';
      readonly port?: number;
      readonly reason: string;
    };

export type ControlMessage = ControlRequest & { readonly id: number };

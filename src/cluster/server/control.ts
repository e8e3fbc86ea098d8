/**
 * The messages between the cluster's worker thread and its host, which is the extension or the command line.
 * Kafka records never pass through this channel, only through the Kafka ports. These types are the only part
 * of `server/` that `editor/` may import.
 */

import type { FrontEnd, LimitUsage } from '../../base/kafka/limitStatus.ts';
import type { PortDenial } from '../../base/process/describePortDenial.ts';
import type { SaveSummary } from '../../base/storedData/saveSummary.ts';
import type { Fault } from '../../formats/faults/fault.ts';
import type { NamingPolicy } from '../../formats/naming/policy.ts';
import type { PublishedRange } from '../../formats/protocol/publishedRange.ts';
import type { RequestTrace } from '../broker/clusterObserver.ts';
import type { NetworkFault } from '../broker/faultInjectingNetwork.ts';
import type { GroupEvent } from '../broker/group/groupEvents.ts';
import type { ClientHeldEvent, ConsumerHold } from '../broker/hold/clientHold.ts';
import type { PartitionReplicas } from '../broker/replica/partitionReplicas.ts';
import type { ClientList, PublisherList } from '../diagnosis/clientList.ts';
import type { PartitionMessageCount } from '../diagnosis/clusterState.ts';
import type { StoppedMembers } from '../diagnosis/connections/judgeConsumer.ts';
import type { FailureOverview } from '../diagnosis/history/deadLetterLinks.ts';
import type {
  MessageHistory,
  PartitionExceptions,
  PartitionSpans,
} from '../diagnosis/history/messageHistory.ts';
import type { LagPeriod } from '../diagnosis/lag/lagSeries.ts';
import type { GroupProgress } from '../diagnosis/progress/groupProgress.ts';
import type { DiagnosisReport } from '../diagnosis/report.ts';
import type { ClusterChanges, ClusterRevision } from './clusterChanges.ts';
import type { AdditionalListener, ContainerListenerOptions } from './network/listenerOptions.ts';
import type { ListenerSecurity } from './security/listenerSecurity.ts';
import type { StorageLoss, StorageOptions } from './storage/storageOptions.ts';

export type { Fault, FaultableApi, FaultEffect } from '../../formats/faults/fault.ts';
export type { ErrorName } from '../../formats/protocol/errors.ts';
export type { RequestTrace } from '../broker/clusterObserver.ts';
export type { GroupEvent, RebalanceReason } from '../broker/group/groupEvents.ts';
export type { PartitionReplicas, ReplicaOffset } from '../broker/replica/partitionReplicas.ts';
export type {
  AdditionalListener,
  ContainerListenerOptions,
  ContainerPort,
} from './network/listenerOptions.ts';
export type {
  AuthorizerSettings,
  JsonWebKey,
  ListenerSecurity,
  SaslMechanismName,
  TokenSettings,
} from './security/listenerSecurity.ts';
export type { FlushPolicy, StorageLoss, StorageOptions } from './storage/storageOptions.ts';

/** The options for starting a cluster. */
export interface ServerOptions {
  /** One port per broker, in order of node ID, starting at 1. 0 selects a free port. */
  readonly ports: readonly number[];
  /** The port of the schema registry. 0 selects a free port. If omitted, no registry is started. */
  readonly schemaRegistryPort?: number | undefined;
  /** Kafka's `auto.create.topics.enable`. */
  readonly autoCreateTopics: boolean;
  /** A new group member replaces the members that have closed their connections. Off if omitted. */
  readonly fastRejoin?: boolean | undefined;
  /** Kafka's `num.partitions` and `default.replication.factor`. */
  readonly defaultPartitions: number;
  readonly defaultReplicationFactor: number;
  /** The memory for the messages of all brokers. For a stored cluster, it is the size of the cache. */
  readonly memoryLimitMebibytes: number;
  /** The limit for the messages in files. Replicas count once. With 0, a temporary cluster uses no files. */
  readonly diskLimitMebibytes?: number | undefined;
  /** The notice of a full cluster names the settings of this front end. */
  readonly startedBy?: FrontEnd | undefined;
  /** If omitted, every local client can connect in plain text. */
  readonly security?: ListenerSecurity;
  /** The host name in Kafka's advertised.listeners. Defaults to 127.0.0.1. */
  readonly advertisedHost?: string;
  /** The additional listeners for programs on this machine. */
  readonly listeners?: readonly AdditionalListener[] | undefined;
  /** If omitted, there is no listener for containers. */
  readonly containers?: ContainerListenerOptions | undefined;
  /** If omitted, the cluster exists only in memory. */
  readonly storage?: StorageOptions;
  /** The absolute path of the cluster file. The server only reports it, in its status. */
  readonly clusterFile?: string | undefined;
  readonly hasSeedFiles?: boolean | undefined;
  /** The naming policy for new topics. If omitted, any valid Kafka name is allowed. */
  readonly naming?: NamingPolicy;
  /** Kafka's broker configs. They override the options above. */
  readonly configs?: Readonly<Record<string, string>>;
  /** The IDs of the diagnosis rules that do not run. */
  readonly disabledRules?: readonly string[] | undefined;
  /** False turns off the look-up of the clients' processes. */
  readonly processLookup?: boolean | undefined;
  /** The topics to create at startup. */
  readonly topics: readonly InitialTopic[];
}

export interface InitialTopic {
  readonly name: string;
  readonly partitions: number;
  /** Defaults to `defaultReplicationFactor`. */
  readonly replicationFactor?: number;
  readonly configs?: Readonly<Record<string, string>>;
}

export interface BrokerAddress {
  readonly nodeId: number;
  readonly host: '127.0.0.1';
  readonly port: number;
}

/**
 * The URL of the schema registry, or its port if that was in use or denied. `isUnavailable` is an injected
 * fault.
 */
export type RegistryStatus =
  | {
      readonly url: string;
      readonly takenPort?: undefined;
      readonly denial?: undefined;
      readonly isUnavailable?: true;
    }
  | {
      readonly takenPort: number;
      readonly denial?: PortDenial;
      readonly url?: undefined;
      readonly isUnavailable?: undefined;
    };

/** `killed` is a crash, `stopped` a controlled shutdown. */
export type NodeState = 'running' | 'stopped' | 'killed';

export interface NodeStatus {
  readonly nodeId: number;
  readonly port: number;
  /** The advertised addresses of the additional listeners, including those for containers. */
  readonly additionalAddresses?: readonly string[];
  readonly state: NodeState;
  /** The node's active network fault. It persists across restarts of the node. */
  readonly networkFault?: NetworkFault;
  /** The node's active request faults. They also persist across restarts. */
  readonly faults?: readonly Fault[];
}

/** An action on a node. `isolateNode`, `slowNode` and `injectFault` last until `healNode` or `healAll`. */
export type NodeRequest =
  | {
      readonly type: 'stopNode' | 'killNode' | 'startNode' | 'isolateNode' | 'healNode';
      readonly nodeId: number;
    }
  | { readonly type: 'slowNode'; readonly nodeId: number; readonly delayMs: number }
  | { readonly type: 'injectFault'; readonly nodeId: number; readonly fault: Fault }
  | { readonly type: 'injectFaultIntoAll'; readonly fault: Fault }
  /** The registry responds with 503 from `failRegistry` until `healRegistry` or `healAll`. */
  | { readonly type: 'failRegistry' }
  | { readonly type: 'healRegistry' }
  | { readonly type: 'healAll' };

/** The reason why a broker was fenced or is no longer a partition's leader. */
export type BrokerAbsenceReason =
  'shuttingDown' | 'heartbeatTimeout' | 'restarted' | 'unregistered' | 'leadershipMoved';

/** The reason for a leader change: the previous leader is unavailable, or the preferred replica took over. */
export type LeaderChangeReason = BrokerAbsenceReason | 'preferred';

/** An event in the cluster's timeline. `at` is in milliseconds since the epoch. */
export type ClusterEvent =
  | { readonly type: 'nodeAction'; readonly at: number; readonly request: NodeRequest }
  /** `before` is -1 for the first controller. */
  | { readonly type: 'controller'; readonly at: number; readonly nodeId: number; readonly before: number }
  | {
      readonly type: 'fenced';
      readonly at: number;
      readonly nodeId: number;
      readonly why: BrokerAbsenceReason;
    }
  | { readonly type: 'unfenced'; readonly at: number; readonly nodeId: number }
  /** `leader` and `before` are -1 if there is no leader. */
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
      /** Set on creation if a topic with this name was deleted earlier. */
      readonly again?: true;
      /** The client whose request caused the auto-creation. */
      readonly client?: string;
    }
  /** Every partition has a leader and enough in-sync replicas again. */
  | { readonly type: 'healthy'; readonly at: number }
  | ClientHeldEvent
  | { readonly type: 'group'; readonly at: number; readonly event: GroupEvent };

export interface UsageStatus extends LimitUsage {
  /** The total size of all replicas' logs. */
  readonly logBytes: number;
  /** The resident set size of the whole process. */
  readonly residentBytes: number;
}

/** The facts that another process needs to reset the cluster. */
export interface DataOrigin {
  /** True if the data ends with the cluster. */
  readonly isTemporary: boolean;
  /** The absolute path of the cluster file at startup, which lists the seed files. */
  readonly clusterFile: string | undefined;
}

/** The silent clients that do not time out. It is `all` while a debug session of the editor is paused. */
export type HoldScope = 'all' | 'debuggedProcesses' | 'none';

/** The processes that the editor debugs. It reports their pauses, so they need no hold of their own. */
export interface DebugTargets {
  readonly pids: readonly number[];
  /** True during a Node debug session, which reports no PID. All Node programs then count as targets. */
  readonly includesNode: boolean;
}

export interface MessagePosition {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

/** A group meets the condition when it has its partitions and receives new messages from them. */
export interface GroupCondition {
  readonly groupId: string;
  /** If true, the group must also have committed all messages. */
  readonly isCaughtUp: boolean;
}

/** The requests that other processes can also send, with the EddyControl API. None of them names a file. */
export type ClusterRequest =
  | NodeRequest
  /** Moves the cluster's clock forward by a duration such as `7d`, or by milliseconds. */
  | { readonly type: 'advance'; readonly by: string | number }
  /** Empties the user topics, and does not seed. The response lists Connect's topics as `keptTopics`. */
  | { readonly type: 'reset' }
  | ({ readonly type: 'holdConsumer' } & ConsumerHold)
  | { readonly type: 'checkGroup'; readonly condition: GroupCondition }
  | { readonly type: 'listStoppedMembers'; readonly groupId: string }
  /** Declares an absent consumer stopped. It has no effect on a member that sends heartbeats. */
  | { readonly type: 'declareStopped'; readonly groupId: string; readonly memberId: string }
  /** Without `groupId`, it reads all groups. Share groups are omitted. With `since`, it returns `changes`. */
  | { readonly type: 'readProgress'; readonly groupId?: string | undefined; readonly since?: ClusterRevision }
  /** Reads the lag of the last `spanMs`, up to 15 minutes. A share group has no recorded lag. */
  | { readonly type: 'readLag'; readonly groupId: string; readonly topic: string; readonly spanMs: number }
  /** Reads at most 100 partitions. */
  | { readonly type: 'readReplicas'; readonly topic: string; readonly partitions: readonly number[] }
  /** Without `topics`, it counts all topics except Kafka's internal ones. */
  | { readonly type: 'countMessages'; readonly topics?: readonly string[] | undefined }
  /** Lists the newest offsets of the topic that Eddy's own clients have published. */
  | { readonly type: 'listOwnRanges'; readonly topic: string }
  /** Reads the history of at most `maxHistoryOffsets` offsets. */
  | { readonly type: 'readHistory'; readonly partitions: readonly PartitionSpans[] }
  | { readonly type: 'listExceptions'; readonly topics: readonly string[] }
  | { readonly type: 'readFailures' }
  | { readonly type: 'diagnose' }
  | { readonly type: 'listClients' }
  | { readonly type: 'listPublishers' }
  | { readonly type: 'findPublishers'; readonly positions: readonly MessagePosition[] }
  | { readonly type: 'status' };

export type ClusterResponse =
  | {
      readonly type: 'done';
      readonly keptTopics?: readonly string[];
      readonly expiringTopics?: readonly string[];
    }
  /** `obstacle` describes the state of a group that does not meet the condition. */
  | { readonly type: 'groupChecked'; readonly obstacle: string | undefined }
  | { readonly type: 'progress'; readonly groups: readonly GroupProgress[] }
  | { readonly type: 'changes'; readonly changes: ClusterChanges | undefined }
  | ({ readonly type: 'stoppedMembers' } & StoppedMembers)
  | { readonly type: 'lag'; readonly periods: readonly LagPeriod[] }
  /** Omits the partitions that do not exist. */
  | { readonly type: 'replicas'; readonly partitions: readonly PartitionReplicas[] }
  | { readonly type: 'messageCounts'; readonly counts: readonly PartitionMessageCount[] }
  | { readonly type: 'ownRanges'; readonly ranges: readonly PublishedRange[] }
  /** One history for each offset, in request order. A large response ends early, after one or more. */
  | { readonly type: 'history'; readonly histories: readonly MessageHistory[] }
  /** Omits the partitions that are known to have no exceptional message. */
  | { readonly type: 'exceptions'; readonly partitions: readonly PartitionExceptions[] }
  /** `now` is the wall time of the cluster's machine. */
  | { readonly type: 'failures'; readonly overview: FailureOverview; readonly now: number }
  | { readonly type: 'diagnosis'; readonly report: DiagnosisReport }
  | { readonly type: 'clients'; readonly list: ClientList }
  /** The client ID for each requested position. */
  | { readonly type: 'publishers'; readonly clientIds: readonly (string | undefined)[] }
  | ({ readonly type: 'topicPublishers'; readonly membershipHash?: string | undefined } & PublisherList)
  | {
      readonly type: 'status';
      readonly nodes: readonly NodeStatus[];
      /** True if every running node is ready and known to the others. */
      readonly isReady: boolean;
      /** The nodes that are registered and unfenced according to their own metadata. */
      readonly readyNodeIds: readonly number[];
      readonly schemaRegistry?: RegistryStatus | undefined;
      readonly memory: UsageStatus;
      /** The number of client requests that each node has received since startup, in node order. */
      readonly requests: readonly number[];
      /** The IDs of all connected clients. */
      readonly clients: readonly string[];
      /** Only other processes receive it. */
      readonly origin?: DataOrigin | undefined;
    };

export type StatusResponse = Extract<ClusterResponse, { readonly type: 'status' }>;

/** A copy of a stopped cluster's data, from a saved file to a data directory or back. */
export interface DataConversion {
  readonly to: 'directory' | 'file';
  readonly file: string;
  readonly directory: string;
}

export type ControlRequest =
  | { readonly type: 'start'; readonly options: ServerOptions }
  | { readonly type: 'stop'; readonly cause: SaveSummary['cause'] }
  | { readonly type: 'convertData'; readonly conversion: DataConversion }
  | ClusterRequest
  /** Replaces the naming policy. Undefined disables it. */
  | { readonly type: 'enforceNaming'; readonly policy: NamingPolicy | undefined }
  /** Writes the running cluster to a file. The folder is created, and an existing file is replaced. */
  | { readonly type: 'saveSnapshot'; readonly path: string }
  | RestoreRequest
  | { readonly type: 'holdPausedClients'; readonly scope: HoldScope; readonly targets: DebugTargets }
  /** Turns the tracing of client requests on or off. */
  | { readonly type: 'traceRequests'; readonly on: boolean }
  | { readonly type: 'listGroupTopics'; readonly groupId: string };

export type DataRequest = Extract<ControlRequest, { readonly type: 'saveSnapshot' | 'restoreSnapshot' }>;

/**
 * Restarts all brokers and the registry from a snapshot, on the same ports and without faults. If the
 * snapshot is rejected, the cluster is unchanged.
 */
export interface RestoreRequest {
  readonly type: 'restoreSnapshot';
  readonly path: string;
  /**
   * Applies if retention would delete restored messages. `report` restores nothing, and responds with their
   * topics as `expiringTopics`. `keep` gives these topics unlimited retention, and `expire` logs them.
   */
  readonly expiringMessages: 'report' | 'keep' | 'expire';
}

/**
 * A message from the worker. Each request gets one response with the same `id`. Messages without an `id` are
 * notifications, and `failed` without an `id` means that the cluster has stopped.
 */
export type ControlEvent =
  | {
      readonly type: 'listening';
      readonly id: number;
      readonly brokers: readonly BrokerAddress[];
      readonly nodes: readonly NodeStatus[];
      readonly schemaRegistry?: RegistryStatus | undefined;
    }
  | (ClusterResponse & { readonly id: number })
  | { readonly type: 'converted'; readonly id: number; readonly clusterId: string }
  | { readonly type: 'groupTopics'; readonly id: number; readonly topics: readonly string[] }
  /** One line for the output channel. If `loss` is set, the user should also be notified. */
  | {
      readonly type: 'log';
      readonly id?: undefined;
      readonly message: string;
      readonly loss?: StorageLoss;
    }
  /** The events and requests since the previous batch. Sent at most a few times per second. */
  | {
      readonly type: 'activity';
      readonly id?: undefined;
      readonly events: readonly ClusterEvent[];
      readonly requests: readonly RequestTrace[];
    }
  /** A stopping cluster has written more files. Sent at most a few times per second. */
  | { readonly type: 'stopProgress'; readonly id?: undefined }
  /** Memory usage has changed. Sent at most once per second. */
  | { readonly type: 'memory'; readonly id?: undefined; readonly memory: UsageStatus }
  | {
      readonly type: 'failed';
      readonly id?: number;
      /** `STORAGE` is a file error, and `INTERNAL` is a broken invariant. */
      readonly code: 'EADDRINUSE' | 'EACCES' | 'BAD_REQUEST' | 'STORAGE' | 'INTERNAL';
      /** Set for `EADDRINUSE` and `EACCES`. */
      readonly port?: number;
      readonly denial?: PortDenial | undefined;
      /** Set if the saved data belongs to another number of brokers. */
      readonly storedBrokerCount?: number | undefined;
      readonly reason: string;
    };

export type ControlMessage = ControlRequest & { readonly id: number };

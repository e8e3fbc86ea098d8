/** The messages that the host sends to the Cluster view. The view's requests are in `clusterRequests.ts`. */
import type { ClientList } from '../../../cluster/diagnosis/clientList.ts';
import type { ClusterEvent, RequestTrace } from '../../../cluster/server/control.ts';
import type { GroupRestart } from '../groups/groupsProtocol.ts';
import type { TopicPicture } from './pictureProtocol.ts';

export type { ClientList, ClientSummary } from '../../../cluster/diagnosis/clientList.ts';
export type { ClusterEvent, RequestTrace } from '../../../cluster/server/control.ts';

export interface TimelineRestart extends GroupRestart {
  readonly groupId: string;
}

/** A message from the host to the Cluster view. */
export type ClusterUpdate =
  | { readonly type: 'clusterView'; readonly view: ClusterView }
  | { readonly type: 'topicPicture'; readonly picture: TopicPicture | null }
  | { readonly type: 'transactions'; readonly transactions: TransactionList }
  | { readonly type: 'clients'; readonly list: ClientList }
  /** Events are sorted oldest first. If `reset` is true, they replace the events that the webview has. */
  | { readonly type: 'clusterEvents'; readonly events: readonly ClusterEvent[]; readonly reset: boolean }
  | { readonly type: 'restarts'; readonly restarts: readonly TimelineRestart[] }
  | { readonly type: 'requests'; readonly requests: readonly RequestTrace[]; readonly reset: boolean };

export interface ClusterView {
  /** True for the embedded cluster, the only one that supports events and request tracing. */
  readonly embedded: boolean;
  /** True for the embedded cluster and an attached Eddy, which support faults and report their clients. */
  readonly isControllable: boolean;
  /** True while an injected fault makes the schema registry unavailable. */
  readonly isRegistryUnavailable?: true;
  /**
   * False if the cluster uses ZooKeeper, and therefore has no quorum. Also false before Kafka 3.3, which
   * cannot describe its quorum.
   */
  readonly hasQuorum: boolean;
  /** The ID of the quorum leader or the controller, or -1 if there is none or it is unknown. */
  readonly leader: number;
  /** True if the user lacks the Describe permission on the cluster, which is required to see the leader. */
  readonly isLeaderForbidden: boolean;
  readonly epoch: number;
  readonly voters: readonly number[];
  /** The voters that are down or have not fetched from the leader recently. */
  readonly unresponsiveVoters: readonly number[];
  /** Sorted by ID. Brokers that are down stay in the list. */
  readonly brokers: readonly BrokerSummary[];
  /** The number of partitions that are being reassigned. */
  readonly moving: number;
  /**
   * The number of partitions with an out-of-sync replica. The target replicas of a reassignment do not count.
   */
  readonly underReplicated: PartitionCounts;
  /** The number of partitions that have no leader, or whose leader is down. */
  readonly withoutLeader: PartitionCounts;
}

export interface PartitionCounts {
  readonly user: number;
  readonly internal: number;
}

/** Long-running transactions. Most transactions end too quickly to appear here. */
export interface TransactionList {
  /** Sorted oldest first. */
  readonly rows: readonly TransactionRow[];
  /**
   * The reason why the cluster rejected the request to list transactions. null if the request succeeded or
   * got no response.
   */
  readonly unavailableReason: 'unsupported' | 'forbidden' | null;
}

export interface TransactionRow {
  readonly transactionalId: string;
  /** A committed or aborted transaction stays open until its marker is written to every partition. */
  readonly state: 'open' | 'committing' | 'aborting';
  /** The time since the transaction started. */
  readonly seconds: number;
  /** The partitions that the transaction has written to. */
  readonly topics: readonly { readonly topic: string; readonly partitions: readonly number[] }[];
}

export interface BrokerSummary {
  readonly id: number;
  readonly address: string;
  readonly state: 'running' | 'stopped' | 'killed' | 'unreachable';
  readonly controller: boolean;
  readonly networkFault:
    | { readonly kind: 'isolated' }
    | { readonly kind: 'slow'; readonly delayMs: number }
    | null;
  /** Descriptions of the faults that are injected into client requests. */
  readonly faults: readonly string[];
  /** The rate of client requests, or null if unknown. */
  readonly requestsPerSecond: number | null;
  /**
   * The lag of this broker's copy of the metadata log. null if the lag is unknown or the broker is not a
   * voter.
   */
  readonly quorumLag: number | null;
  /**
   * The number of replicas on this broker, without those of internal topics. `leads` counts those that are
   * leaders, and `inSync` counts those that are in the ISR.
   */
  readonly replicas: number;
  readonly leads: number;
  readonly inSync: number;
  readonly topics: readonly BrokerTopic[];
}

export interface BrokerTopic {
  readonly name: string;
  /**
   * The partitions that have a replica on this broker. The list is empty if the topic is internal, or if
   * there are too many partitions to show.
   */
  readonly partitions: readonly { readonly partition: number; readonly role: ReplicaRole }[];
  readonly counts: { readonly leads: number; readonly follows: number; readonly out: number };
}

export type ReplicaRole = 'leads' | 'follows' | 'out' | 'off';

/** The messages that the host sends to the Cluster view. The view's requests are in `clusterRequests.ts`. */
import type { ClusterEvent, RequestTrace } from '../../server/control.ts';

export type { ClusterEvent, RequestTrace } from '../../server/control.ts';

/** To the webview. */
export type ClusterUpdate =
  | { readonly type: 'clusterView'; readonly view: ClusterView }
  | { readonly type: 'transactions'; readonly transactions: TransactionList }
  /** Oldest first; `reset` = they replace what the webview has. */
  | { readonly type: 'clusterEvents'; readonly events: readonly ClusterEvent[]; readonly reset: boolean }
  | { readonly type: 'requests'; readonly requests: readonly RequestTrace[]; readonly reset: boolean };

export interface ClusterView {
  /** Drills, events and requests are there only on the embedded cluster. */
  readonly embedded: boolean;
  /** ZooKeeper's clusters have a controller and no quorum; Kafka before 3.3 does not tell of its own. */
  readonly hasQuorum: boolean;
  /** The quorum's leader, or the controller; -1 = none, or not known. */
  readonly leader: number;
  /** The user may not ask who leads: that takes Describe on the cluster. */
  readonly isLeaderForbidden: boolean;
  readonly epoch: number;
  readonly voters: readonly number[];
  /** Those of them that are down, or that the leader has not heard from. */
  readonly unresponsiveVoters: readonly number[];
  /** In order of their ids; a broker that is down keeps its place. */
  readonly brokers: readonly BrokerCard[];
  /** Partitions on their way to other brokers. */
  readonly moving: number;
  /** Partitions of which a replica is out of sync, those aside that are being made by a move. */
  readonly underReplicated: number;
  /** Partitions that nobody leads, or a broker that is down. */
  readonly withoutLeader: number;
}

/** Those that stay open; most are over before anybody sees them. */
export interface TransactionList {
  /** The oldest first. */
  readonly rows: readonly TransactionRow[];
  /** Why the cluster does not list them; null = it does, or did not answer. */
  readonly unavailableReason: 'unsupported' | 'forbidden' | null;
}

export interface TransactionRow {
  readonly transactionalId: string;
  /** Committed or aborted, it stays open until every partition has been told. */
  readonly state: 'open' | 'committing' | 'aborting';
  /** Since it began. */
  readonly seconds: number;
  /** What it has written to. */
  readonly topics: readonly { readonly topic: string; readonly partitions: readonly number[] }[];
}

export interface BrokerCard {
  readonly id: number;
  readonly address: string;
  readonly state: 'running' | 'stopped' | 'killed' | 'unreachable';
  readonly controller: boolean;
  readonly networkFault:
    | { readonly kind: 'isolated' }
    | { readonly kind: 'slow'; readonly delayMs: number }
    | null;
  /** What requests of its clients suffer, in words. */
  readonly faults: readonly string[];
  /** Of its clients; null = not known. */
  readonly requestsPerSecond: number | null;
  /** null = not known, or no voter. */
  readonly quorumLag: number | null;
  /** Replicas on it, how many of them lead, and how many are in sync. */
  readonly replicas: number;
  readonly leads: number;
  readonly inSync: number;
  readonly topics: readonly TopicChips[];
}

export interface TopicChips {
  readonly name: string;
  /**
   * One for each partition that has a replica here; empty where there are too many, or for internal topics.
   */
  readonly partitions: readonly { readonly partition: number; readonly role: ReplicaRole }[];
  readonly counts: { readonly leads: number; readonly follows: number; readonly out: number };
}

export type ReplicaRole = 'leads' | 'follows' | 'out' | 'off';

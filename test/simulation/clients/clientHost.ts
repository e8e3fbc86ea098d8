/** The services that the simulation provides to its clients: time, randomness, connections and checkers. */
import type { Timers } from '../../../src/cluster/broker/timers.ts';
import type { ReplicaId } from '../checkers/clusterInspector.ts';
import type { CompactionChecker } from '../checkers/compactionChecker.ts';
import type { OffsetsChecker } from '../checkers/offsetsChecker.ts';
import type { OwnerChecker } from '../checkers/ownerChecker.ts';
import type { RecordsChecker } from '../checkers/recordsChecker.ts';
import type { TransactionLedger } from '../checkers/transactionLedger.ts';
import type { ClientNetwork } from './clientNetwork.ts';

export interface ClientHost {
  readonly timers: Timers;
  readonly network: ClientNetwork;
  readonly nodeIds: readonly number[];
  readonly records: RecordsChecker;
  readonly owners: OwnerChecker;
  readonly offsets: OffsetsChecker;
  readonly compaction: CompactionChecker;
  readonly transactions: TransactionLedger;
  random(): number;
  /** Adds an event to the trace. */
  note(event: string): void;
  /**
   * Returns the leader epoch if this node leads the partition in the latest metadata. Returns undefined for
   * any other node, including a stale leader.
   */
  leaderEpoch(nodeId: number, topic: string, partition: number): number | undefined;
  /**
   * Returns true if compaction may have removed a producer's batch from a replica: the batch is missing, but
   * later ones exist.
   */
  isCompactedAway(replica: ReplicaId, producerId: number, baseSequence: number): boolean;
  /**
   * Returns the leader epoch if this node is the group's current coordinator. Returns undefined for any other
   * node, whose responses may be stale.
   */
  coordinatorEpoch(nodeId: number, groupId: string): number | undefined;
}

/** How long a client waits for a response before it closes the connection. */
export const requestTimeoutMs = 3_000;
/** The initial retry backoff. */
export const backoffMs = 40;
const maxBackoffMs = 500;

/**
 * Doubles the backoff after each consecutive failure, as Kafka's clients do. Otherwise retries would dominate
 * a history.
 */
export function exponentialBackoffMs(failures: number): number {
  return Math.min(maxBackoffMs, backoffMs * 2 ** failures);
}

/** Returns a random integer from 0 to `limit`, exclusive. */
export function randomInt(host: ClientHost, limit: number): number {
  return Math.floor(host.random() * limit);
}

export function schedule(host: ClientHost, delayMs: number, run: () => void): void {
  host.timers.schedule(host.timers.now + delayMs, run);
}

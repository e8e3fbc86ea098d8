/** What the simulation gives its clients: time, chance, connections, and the checkers that they report to. */
import type { Timers } from '../../../src/broker/timers.ts';
import type { ReplicaId } from '../checkers/clusterEye.ts';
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
  /** For the trace. */
  note(event: string): void;
  /**
   * The epoch in which this node leads a partition; undefined when another does, of whom it may not have
   * heard.
   */
  leaderEpoch(nodeId: number, topic: string, partition: number): number | undefined;
  /**
   * Whether compaction may have removed a batch of a producer from a node's log: later ones are there, and
   * this one is not.
   */
  isCompactedAway(replica: ReplicaId, producerId: number, baseSequence: number): boolean;
  /**
   * The leader epoch in which this node coordinates a group; undefined when another does: old news may come
   * from it.
   */
  coordinatorEpoch(nodeId: number, groupId: string): number | undefined;
}

/** How long clients wait for an answer before they give the connection up. */
export const requestTimeoutMs = 3_000;
/** How long clients wait before they try again, at first. */
export const backoffMs = 40;
const maxBackoffMs = 500;

/**
 * Longer after each failure in a row, as Kafka's clients wait: a history is about more than being refused.
 */
export function exponentialBackoffMs(failures: number): number {
  return Math.min(maxBackoffMs, backoffMs * 2 ** failures);
}

/** A whole number from 0 to `limit`, exclusive. */
export function randomInt(host: ClientHost, limit: number): number {
  return Math.floor(host.random() * limit);
}

export function schedule(host: ClientHost, delayMs: number, run: () => void): void {
  host.timers.schedule(host.timers.now + delayMs, run);
}

/**
 * Which transaction a batch belongs to, as far as a reader must know: one that was aborted, or one that has
 * not ended yet.
 */
import type { Transaction } from '../../messages/message.ts';
import { readEndTransactionMarker } from '../../protocol/controlRecords.ts';
import { isControl, isTransactional, readLastOffset, readProducerId } from '../../protocol/recordBatch.ts';
import type { IsolationOption } from '../adminService.ts';
import type { OpenTransactions } from '../clusterService.ts';
import { partitionKey } from '../connection/metadata.ts';
import type { TopicPartition } from '../model.ts';

/** A transaction of a producer that was aborted; its records begin at or after `firstOffset`. */
export interface AbortedTransaction {
  readonly producerId: number;
  readonly firstOffset: number;
}

export interface TransactionOptions extends IsolationOption {
  /** What Kafka says was aborted, for a reader of committed records only. */
  readonly aborted?: readonly AbortedTransaction[];
  /** Kept up as transactions begin and end; without it nobody asks for open ones. */
  readonly open?: OpenTransactions | undefined;
}

/** To be asked of every batch of an answer, in order; undefined = committed, or of no transaction. */
export type TransactionLookup = (batch: Buffer) => Transaction | undefined;

const abortedTransaction: Transaction = { outcome: 'aborted' };

export function createTransactionLookup(
  partition: TopicPartition,
  options: TransactionOptions,
): TransactionLookup {
  const { isolation, aborted = [], open } = options;
  const isAborted = createAbortedFilter(aborted);
  const trackOpen = open === undefined ? () => undefined : trackOpenTransactions(partition, open);
  return (batch) => {
    const ongoing = trackOpen(batch);
    if (isAborted(batch)) return abortedTransaction;
    return isolation === 'read_committed' ? undefined : ongoing;
  };
}

/** Whether a batch belongs to an aborted transaction. */
function createAbortedFilter(transactions: readonly AbortedTransaction[]): (batch: Buffer) => boolean {
  if (transactions.length === 0) return () => false;
  const sorted = transactions.toSorted((a, b) => a.firstOffset - b.firstOffset);
  const producers = new Set<number>();
  let next = 0;
  return (batch) => {
    const last = readLastOffset(batch, 0);
    for (; next < sorted.length; next++) {
      const transaction = sorted[next] as AbortedTransaction;
      if (transaction.firstOffset > last) break;
      producers.add(transaction.producerId);
    }
    const producerId = readProducerId(batch, 0);
    if (readEndTransactionMarker(batch, 0)?.type === 'abort') producers.delete(producerId);
    return isTransactional(batch, 0) && producers.has(producerId);
  };
}

/** A producer has one transaction at a time: its records share it until the marker that ends it. */
function trackOpenTransactions(
  { topic, partition }: TopicPartition,
  open: OpenTransactions,
): TransactionLookup {
  return (batch) => {
    if (!isTransactional(batch, 0)) return undefined;
    const key = `${partitionKey(topic, partition)}/${readProducerId(batch, 0)}`;
    const tracked = open.get(key);
    if (!isControl(batch, 0)) {
      const transaction: Transaction = tracked ?? { outcome: 'open' };
      open.set(key, transaction);
      return transaction;
    }
    const marker = readEndTransactionMarker(batch, 0);
    if (marker !== undefined && tracked !== undefined) {
      tracked.outcome = marker.type === 'abort' ? 'aborted' : 'committed';
      open.delete(key);
    }
    return undefined;
  };
}

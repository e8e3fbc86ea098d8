/** Determines whether a batch belongs to an aborted or open transaction. */

import { partitionKey, type TopicPartition } from '../../base/kafka/topicPartition.ts';
import type { Transaction } from '../../formats/messages/message.ts';
import { readEndTransactionMarker } from '../../formats/protocol/controlRecords.ts';
import {
  isControl,
  isTransactional,
  readLastOffset,
  readProducerId,
} from '../../formats/protocol/recordBatch.ts';
import type { IsolationOption } from '../adminService.ts';
import type { OpenTransactions } from '../clusterService.ts';

/** An aborted transaction. Its records start at or after `firstOffset`. */
export interface AbortedTransaction {
  readonly producerId: number;
  readonly firstOffset: number;
}

export interface TransactionOptions extends IsolationOption {
  /** The aborted transactions from the Fetch response. Brokers return them only for `read_committed`. */
  readonly aborted?: readonly AbortedTransaction[];
  /** Updated as transactions start and end. If omitted, open transactions are not tracked. */
  readonly open?: OpenTransactions | undefined;
}

/**
 * Must be called for every batch of a response, in order. Returns undefined for committed and
 * non-transactional batches.
 */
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

/** Returns a function that tests whether a batch belongs to an aborted transaction. */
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

/**
 * Tracks the open transaction of each producer in `open`. A producer has only one transaction at a time. All
 * of its records up to the next transaction marker therefore share one `Transaction` object.
 */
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

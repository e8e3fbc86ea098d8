/** The records of `__transaction_state`, in Kafka's own encoding: a transactional id and how it stands. */
import { Reader } from '../../protocol/bytes.ts';
import { transactionLogKey, transactionLogValue } from '../../protocol/messages/transactionLogRecord.ts';
import { decodeVersioned, encodePrefixed } from '../../protocol/prefixedMessage.ts';
import { decodeMessage } from '../../protocol/schema.ts';
import type { CoordinatorRecord } from '../group/coordinatorLog.ts';
import { type TransactionMetadata, transactionStates } from './transaction.ts';

const keyVersion = 0;
/** Which Kafka 4.4 writes where `transaction.version` is above 0. */
const valueVersion = 1;

export function transactionRecord(transaction: TransactionMetadata): CoordinatorRecord {
  const { partitions, startedAt, updatedAt, timeoutMs, version, previousProducerId, nextProducerId, state } =
    transaction;
  const value = encodePrefixed(valueVersion, transactionLogValue, valueVersion, {
    producerId: transaction.producerId,
    producerEpoch: transaction.producerEpoch,
    previousProducerId,
    nextProducerId,
    transactionTimeoutMs: timeoutMs,
    transactionStatus: transactionStates.indexOf(state),
    // Kafka has none, not an empty list, where no transaction is open.
    transactionPartitions:
      state === 'Empty'
        ? null
        : [...partitions].map(([topic, indexes]) => ({ topic, partitionIds: [...indexes] })),
    transactionLastUpdateTimestampMs: updatedAt,
    transactionStartTimestampMs: startedAt,
    clientTransactionVersion: version,
  });
  return { key: encodeKey(transaction.transactionalId), value };
}

/** A transactional id that nobody has used for long. */
export function transactionTombstone(transactionalId: string): CoordinatorRecord {
  return { key: encodeKey(transactionalId), value: null };
}

/** @returns undefined for what a later version may write there */
export function decodeTransaction(
  key: Buffer,
  value: Buffer | null,
): { readonly transactionalId: string; readonly transaction: TransactionMetadata | undefined } | undefined {
  const keyReader = new Reader(key);
  if (keyReader.int16() !== keyVersion) return undefined;
  const { transactionalId } = decodeMessage(transactionLogKey, keyVersion, keyReader);
  if (value === null) return { transactionalId, transaction: undefined };
  const decoded = decodeVersioned(transactionLogValue, value);
  const transaction: TransactionMetadata = {
    transactionalId,
    producerId: decoded.producerId,
    producerEpoch: decoded.producerEpoch,
    previousProducerId: decoded.previousProducerId,
    nextProducerId: decoded.nextProducerId,
    // Not written down: a retry over a change of the coordinator is refused, as in Kafka.
    previousEpoch: -1,
    timeoutMs: decoded.transactionTimeoutMs,
    state: transactionStates[decoded.transactionStatus] ?? 'Empty',
    partitions: new Map(
      decoded.transactionPartitions?.map(({ topic, partitionIds }) => [topic, new Set(partitionIds)]),
    ),
    startedAt: decoded.transactionStartTimestampMs,
    updatedAt: decoded.transactionLastUpdateTimestampMs,
    version: decoded.clientTransactionVersion,
  };
  return { transactionalId, transaction };
}

function encodeKey(transactionalId: string): Buffer {
  return encodePrefixed(keyVersion, transactionLogKey, keyVersion, { transactionalId });
}

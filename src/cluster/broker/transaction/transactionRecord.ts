/** Encodes and decodes the records of `__transaction_state` in Kafka's format. */
import { Reader } from '../../../formats/protocol/bytes.ts';
import {
  transactionLogKey,
  transactionLogValue,
  transactionStates,
} from '../../../formats/protocol/messages/transactionLogRecord.ts';
import { decodeVersioned, encodePrefixed } from '../../../formats/protocol/prefixedMessage.ts';
import { decodeMessage } from '../../../formats/protocol/schema.ts';
import type { CoordinatorRecord } from '../group/coordinatorLog.ts';
import type { TransactionMetadata } from './transactionMetadata.ts';

const keyVersion = 0;
/** The version that Kafka 4.4 writes when `transaction.version` is above 0. */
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
    // Kafka writes null instead of an empty list in the Empty state.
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

/** Returns the tombstone for an expired transactional ID. */
export function transactionTombstone(transactionalId: string): CoordinatorRecord {
  return { key: encodeKey(transactionalId), value: null };
}

/** @returns undefined for an unknown key version */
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
    // The previous epoch is not persisted. As in Kafka, a producer that retries an epoch bump after a
    // coordinator change is therefore rejected.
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

/**
 * Decodes the record batches of a Fetch response. Like every consumer, it skips control batches (transaction
 * markers) and records before the requested offset.
 */
import { codecs } from '../../formats/compression/codecs.ts';
import type { StoredBatch, StoredRecord, Transaction } from '../../formats/messages/message.ts';
import { compressionCodec, compressionName } from '../../formats/protocol/compression.ts';
import {
  batchPositions,
  batchView,
  isControl,
  isLogAppendTime,
  isTransactional,
  readBaseOffset,
  readBatchSize,
  readCompressionCodec,
  readLastOffset,
  readLeaderEpoch,
  readMagic,
  readProducerId,
  readRecordCount,
} from '../../formats/protocol/recordBatch.ts';
import { type DecodedRecord, decodeRecords } from '../../formats/protocol/records.ts';
import { utf8Length } from '../../formats/protocol/recordVarints.ts';
import type { ReadOptions } from '../clusterService.ts';
import { SkippedBatchError } from './skippedBatchError.ts';
import { createTransactionLookup, type TransactionOptions } from './transactionReader.ts';

/**
 * Yields the records from `position.offset` up to, but not including, `position.until`. After each batch,
 * `position.offset` moves to the end of the batch. This skips the gaps from compaction and control batches.
 * With `selectFilter`, it also yields undefined after each batch, so that the caller can pause.
 * @param batches complete batches, possibly followed by a partial one
 * @param options without `options.open`, aborted records are skipped. With it, they are included,
 * and each record has information about its transaction.
 * @throws {SkippedBatchError} if a batch is unreadable. The position is then after that batch.
 * @throws {RecordError} if the bytes are not a batch. The position cannot advance past them.
 */
export function* readFetchedRecords(
  position: {
    readonly topic: string;
    readonly partition: number;
    offset: number;
    readonly until?: number | undefined;
  },
  batches: Buffer,
  options: TransactionOptions & Pick<ReadOptions, 'selectFilter'> = {},
): Iterator<StoredRecord | undefined> {
  const { topic, partition, until = Number.POSITIVE_INFINITY } = position;
  const findTransaction = createTransactionLookup(position, options);
  for (const batchPosition of batchPositions(batches)) {
    const batch = batchView(batches, batchPosition);
    const startOffset = position.offset;
    const end = batchEndOffset(batch, 0);
    try {
      const transaction = findTransaction(batch);
      const isSkipped = transaction?.outcome === 'aborted' && options.open === undefined;
      if (!isSkipped && !isControl(batch, 0) && startOffset < until) {
        const info = toStoredBatch(batch);
        const filter = options.selectFilter?.(topic, info, partition, batch);
        for (const record of decodeRecords(batch, codecs, undefined, filter)) {
          if (record.offset < startOffset) continue;
          if (record.offset >= until) break;
          yield toStoredRecord(topic, partition, record, info, transaction);
        }
      }
    } catch (error) {
      throw new SkippedBatchError({ topic, partition }, error);
    } finally {
      position.offset = Math.max(position.offset, end);
    }
    if (options.selectFilter !== undefined) yield undefined;
  }
}

/** Returns the offset after the last complete batch, but at least `offset`. */
export function findNextFetchOffset(batches: Buffer, offset: number): number {
  let next = offset;
  try {
    for (const position of batchPositions(batches)) next = Math.max(next, batchEndOffset(batches, position));
  } catch {
    // `readFetchedRecords` reports the malformed batch after the records before it.
  }
  return next;
}

/**
 * Returns the offset after the batch. Message formats before Kafka 0.11 store the last offset in the field
 * that now holds the base offset.
 */
function batchEndOffset(bytes: Buffer, at: number): number {
  return (readMagic(bytes, at) < 2 ? readBaseOffset(bytes, at) : readLastOffset(bytes, at)) + 1;
}

function toStoredRecord(
  topic: string,
  partition: number,
  { offset, timestamp, key, value, headers, storedSize }: DecodedRecord,
  batch: StoredBatch,
  transaction: Transaction | undefined,
): StoredRecord {
  let size = (key?.length ?? 0) + (value?.length ?? 0);
  for (const header of headers) size += utf8Length(header.key) + (header.value?.length ?? 0);
  const record = { topic, partition, offset, timestamp, key, value, headers, size, storedSize, batch };
  return transaction === undefined ? record : { ...record, transaction };
}

function toStoredBatch(batch: Buffer): StoredBatch {
  const codec = readCompressionCodec(batch, 0);
  const knownCodec = compressionCodec(codec);
  const producerId = readProducerId(batch, 0);
  return {
    baseOffset: readBaseOffset(batch, 0),
    lastOffset: readLastOffset(batch, 0),
    records: readRecordCount(batch, 0),
    bytes: readBatchSize(batch, 0),
    compression: codec === 0 ? 'none' : knownCodec === undefined ? 'unknown' : compressionName(knownCodec),
    leaderEpoch: readLeaderEpoch(batch, 0),
    timestampType: isLogAppendTime(batch, 0) ? 'LogAppendTime' : 'CreateTime',
    producerId: producerId < 0 ? undefined : producerId,
    transactional: isTransactional(batch, 0),
  };
}

/** Builds the dead letters of a share group, with the headers of Kafka 4.4 (KIP-1191). */
import {
  batchHeaderSize,
  batchView,
  RecordError,
  readLastOffset,
} from '../../../formats/protocol/recordBatch.ts';
import {
  type DecodedRecord,
  decodeRecords,
  measureRecordFields,
  measureRecordPrefix,
  type NewRecord,
  type RecordHeader,
} from '../../../formats/protocol/records.ts';
import { varintSize } from '../../../formats/protocol/recordVarints.ts';
import type { Partition } from '../replica/partition.ts';
import type { FailedRecord } from './sharePartition.ts';

export interface DeadLetterOptions {
  readonly groupId: string;
  readonly source: Partition;
  /** `errors.deadletterqueue.copy.record.enable` */
  readonly copiesRecord: boolean;
  /** `max.message.bytes` of the dead-letter topic. */
  readonly maxBytes: number;
  readonly timestamp: number;
}

/**
 * Returns the dead letters of the first failures, as many as fit into one batch, and at least one.
 * @param failures in ascending offset order
 */
export function buildDeadLetters(
  failures: Iterable<FailedRecord>,
  options: DeadLetterOptions,
): readonly NewRecord[] {
  const { source, copiesRecord, maxBytes, timestamp } = options;
  const readOriginal = createOriginalReader(source, maxBytes);
  const deadLetters: NewRecord[] = [];
  let batchBytes = batchHeaderSize;
  for (const failure of failures) {
    const { key = null, value = null } = (copiesRecord ? readOriginal(failure.offset) : undefined) ?? {};
    const deadLetter = { key, value, timestamp, headers: buildHeaders(failure, options) };
    const sizeBytes = measureRecordPrefix(0, deadLetters.length) + measureRecordFields(deadLetter);
    batchBytes += varintSize(sizeBytes) + sizeBytes;
    if (batchBytes > maxBytes && deadLetters.length > 0) break;
    deadLetters.push(deadLetter);
  }
  return deadLetters;
}

function buildHeaders(
  { offset, deliveryCount, isRejected }: FailedRecord,
  { groupId, source }: DeadLetterOptions,
): readonly RecordHeader[] {
  const values = {
    topic: source.topic.name,
    partition: source.index,
    offset,
    group: groupId,
    'delivery.count': deliveryCount,
    message: isRejected ? 'Offset rejected by client.' : 'Offset delivery count exceeded the threshold.',
  };
  return Object.entries(values).map(([name, value]) => ({
    key: `__dlq.errors.${name}`,
    value: Buffer.from(String(value)),
  }));
}

/**
 * Returns a function that reads records in ascending offset order, and decodes each batch once. As in Kafka,
 * it omits a record above `maxBytes`, and all records of a compressed batch that expands beyond it.
 */
function createOriginalReader(
  { log }: Partition,
  maxBytes: number,
): (offset: number) => DecodedRecord | undefined {
  const originals = new Map<number, DecodedRecord>();
  let lastOffset = -1;
  return (offset) => {
    if (offset <= lastOffset) return originals.get(offset);
    // A delivered record is committed, even if the high watermark is below it after a crash.
    const [bytes] = log.read(offset, 0, log.logEndOffset, true).records;
    if (bytes === undefined) return undefined;
    lastOffset = readLastOffset(bytes, 0);
    originals.clear();
    try {
      for (const record of decodeRecords(batchView(bytes, 0), log.host.compression, maxBytes))
        if (record.storedSize <= maxBytes) originals.set(record.offset, record);
    } catch (error) {
      if (!(error instanceof RecordError)) throw error;
    }
    return originals.get(offset);
  };
}

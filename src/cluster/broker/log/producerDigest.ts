/**
 * The batch headers and transaction markers of one segment that determine the producer state. Replaying the
 * digests of a log gives the same sequences, epochs, open transactions and aborted transactions as replaying
 * all its batches. Most committed transactions are omitted, as in Kafka's producer snapshots.
 */
import { readEndTransactionMarker } from '../../../formats/protocol/controlRecords.ts';
import {
  batchHeaderSize,
  isControl,
  isTransactional,
  readBaseSequence,
  readBatchSize,
  readProducerId,
  readRecordCount,
} from '../../../formats/protocol/recordBatch.ts';
import { maxCachedBatches } from './producerEntry.ts';

/** The positions of one producer's entries. */
interface ProducerHistory {
  /** The last batches with a sequence number, and their transactions. */
  readonly sequenced: { readonly position: number; readonly transaction: Transaction | undefined }[];
  last: number;
  openTransaction: Transaction | undefined;
  endedTransaction: Transaction | undefined;
}

/** The positions of a transaction's first batch and of its marker. Either can be in another segment. */
type Transaction = number[];

/** The minimum room for new entries after the obsolete ones have been removed. */
const minSpareBytes = 32 * batchHeaderSize;
const noBytes = Buffer.alloc(0);

export class ProducerDigest {
  #bytes: Buffer;
  #length: number;

  /** @param bytes an earlier result of `encode` */
  constructor(bytes: Buffer = noBytes) {
    this.#bytes = bytes;
    this.#length = bytes.length;
  }

  add(view: Buffer, position: number): void {
    if (readProducerId(view, position) < 0) return;
    // A marker that compaction has emptied has no effect.
    if (isControl(view, position) && readRecordCount(view, position) === 0) return;
    const size = readEntrySize(view, position);
    if (this.#length + size > this.#bytes.length) this.#prune(size + minSpareBytes + (this.#length >>> 1));
    this.#length += view.copy(this.#bytes, this.#length, position, position + size);
  }

  /** Visits the entries in offset order. Only the markers have records. */
  forEach(visit: (bytes: Buffer, position: number) => void): void {
    for (let position = 0; position < this.#length; position += readEntrySize(this.#bytes, position))
      visit(this.#bytes, position);
  }

  encode(): Buffer {
    this.#prune(0);
    return this.#bytes;
  }

  #prune(spareBytes: number): void {
    const bytes = this.#bytes;
    const positions = [...this.#findRequiredEntries()].sort((a, b) => a - b);
    const sizeBytes = positions.reduce((sum, position) => sum + readEntrySize(bytes, position), 0);
    this.#bytes = Buffer.allocUnsafeSlow(sizeBytes + spareBytes);
    this.#length = 0;
    for (const position of positions)
      this.#length += bytes.copy(
        this.#bytes,
        this.#length,
        position,
        position + readEntrySize(bytes, position),
      );
  }

  /** A batch requires the marker of its transaction. Otherwise, the replay would leave that open. */
  #findRequiredEntries(): ReadonlySet<number> {
    const required: number[] = [];
    const histories = new Map<number, ProducerHistory>();
    this.forEach((bytes, position) => {
      const producerId = readProducerId(bytes, position);
      const history = histories.get(producerId) ?? {
        sequenced: [],
        last: position,
        openTransaction: undefined,
        endedTransaction: undefined,
      };
      histories.set(producerId, history);
      history.last = position;
      if (isControl(bytes, position)) required.push(...recordMarker(history, bytes, position));
      else recordBatch(history, bytes, position);
    });
    for (const { sequenced, last, openTransaction = [], endedTransaction = [] } of histories.values()) {
      required.push(last, ...openTransaction, ...endedTransaction);
      for (const { position, transaction = [] } of sequenced) required.push(position, ...transaction);
    }
    return new Set(required);
  }
}

function recordBatch(history: ProducerHistory, bytes: Buffer, position: number): void {
  if (isTransactional(bytes, position)) history.openTransaction ??= [position];
  if (readBaseSequence(bytes, position) < 0) return;
  history.sequenced.push({ position, transaction: history.openTransaction });
  if (history.sequenced.length > maxCachedBatches) history.sequenced.shift();
}

/** Returns the entries that no later batch can make obsolete. */
function recordMarker(history: ProducerHistory, bytes: Buffer, position: number): readonly number[] {
  // A producer's first marker can end a transaction of an earlier segment.
  const isFirst = history.endedTransaction === undefined;
  const transaction = history.openTransaction ?? [];
  transaction.push(position);
  history.openTransaction = undefined;
  history.endedTransaction = transaction;
  return isFirst || readEndTransactionMarker(bytes, position)?.type === 'abort' ? transaction : [];
}

function readEntrySize(bytes: Buffer, position: number): number {
  return isControl(bytes, position) ? readBatchSize(bytes, position) : batchHeaderSize;
}

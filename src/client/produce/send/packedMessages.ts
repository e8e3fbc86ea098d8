/**
 * Stores messages that wait to be sent, without an object per message. Such objects would survive until their
 * acknowledgement, and the garbage collector would spend more time on them than the client needs to send
 * them.
 */
import { codecs } from '../../../formats/compression/codecs.ts';
import type { MessageToSend } from '../../../formats/messages/message.ts';
import { batchHeaderSize, noTimestamp } from '../../../formats/protocol/recordBatch.ts';
import {
  type BatchHeader,
  measureRecordFields,
  measureRecordPrefix,
  writeBatchHeader,
  writeRecordFields,
  writeRecordPrefix,
} from '../../../formats/protocol/records.ts';
import { VarintReader, VarintWriter, varintSize } from '../../../formats/protocol/recordVarints.ts';
import { hashKey } from './partitioner.ts';

/** Each message has one row of numbers. `start` and `size` locate its key, value and headers. */
const column = { start: 0, size: 1, timestamp: 2, partition: 3, keyHash: 4 } as const;
const rowLength = 5;
const absent = Number.NEGATIVE_INFINITY;

/** The content of `PackedMessages` in a form that can be serialized. */
export interface PackedData {
  readonly fields: Buffer;
  readonly rows: Float64Array;
}

export class PackedMessages {
  /** The keys, values and headers in the format of a record batch. */
  #fields = new VarintWriter(0);
  #rows: Float64Array = new Float64Array(rowLength);
  #count = 0;

  /** Restores at least one message, without copying the data. */
  static fromData({ fields, rows }: PackedData): PackedMessages {
    const messages = new PackedMessages();
    messages.#fields = new VarintWriter(0, fields.length);
    messages.#fields.buffer = fields;
    messages.#rows = rows;
    messages.#count = rows.length / rowLength;
    return messages;
  }

  toData(): PackedData {
    return {
      fields: this.#fields.buffer.subarray(0, this.#fields.position),
      rows: this.#rows.subarray(0, this.#count * rowLength),
    };
  }

  get count(): number {
    return this.#count;
  }

  /** The memory that the messages occupy, without unused capacity. */
  get sizeBytes(): number {
    return this.#fields.position + this.#count * rowLength * Float64Array.BYTES_PER_ELEMENT;
  }

  /** Copies the message. If `partition` is undefined, the sender chooses one. */
  add(message: MessageToSend, partition: number | undefined): void {
    const row = this.#count * rowLength;
    if (row === this.#rows.length) {
      const rows = new Float64Array(2 * row);
      rows.set(this.#rows);
      this.#rows = rows;
    }
    const size = measureRecordFields(message);
    this.#rows[row + column.start] = this.#fields.position;
    this.#rows[row + column.size] = size;
    this.#rows[row + column.timestamp] = Math.trunc(message.timestamp ?? absent);
    this.#rows[row + column.partition] = partition ?? absent;
    this.#rows[row + column.keyHash] = message.key === undefined ? absent : hashKey(message.key);
    this.#fields.reserve(size);
    writeRecordFields(this.#fields, message);
    this.#count += 1;
  }

  /** Returns the encoded size of the key, the value and the headers. */
  sizeAt(index: number): number {
    return this.#read(index, column.size);
  }

  partitionAt(index: number): number | undefined {
    const partition = this.#read(index, column.partition);
    return partition === absent ? undefined : partition;
  }

  /** Returns the murmur2 hash, or undefined if the message has no key. */
  keyHashAt(index: number): number | undefined {
    const hash = this.#read(index, column.keyHash);
    return hash === absent ? undefined : hash;
  }

  /** The message must have a key. */
  keyAt(index: number): Uint8Array {
    const fields = this.#fields.buffer.subarray(this.#read(index, column.start));
    const reader = new VarintReader(fields);
    const keyLength = reader.varint();
    return fields.subarray(reader.position, reader.position + keyLength);
  }

  /**
   * Encodes the messages at `indexes` as one batch, which is compressed if the header has a codec.
   * @param nowMs the timestamp of the messages that have none
   */
  encodeBatch(indexes: readonly number[], nowMs: number, header: BatchHeader): Buffer {
    const count = indexes.length;
    const baseTimestamp = this.#timestampAt(indexes[0] ?? 0, nowMs);
    let maxTimestamp = noTimestamp;
    let batchBytes = batchHeaderSize;
    for (let offsetDelta = 0; offsetDelta < count; offsetDelta++) {
      const index = indexes[offsetDelta] as number;
      const timestamp = this.#timestampAt(index, nowMs);
      const size = measureRecordPrefix(timestamp - baseTimestamp, offsetDelta) + this.sizeAt(index);
      batchBytes += varintSize(size) + size;
      maxTimestamp = Math.max(maxTimestamp, timestamp);
    }
    const writer = new VarintWriter(batchBytes, batchHeaderSize);
    for (let offsetDelta = 0; offsetDelta < count; offsetDelta++) {
      const index = indexes[offsetDelta] as number;
      const size = this.sizeAt(index);
      writeRecordPrefix(writer, this.#timestampAt(index, nowMs) - baseTimestamp, offsetDelta, size);
      writer.copy(this.#fields.buffer, this.#read(index, column.start), size);
    }
    let batch: Buffer = writer.buffer;
    if (header.codec !== undefined) {
      const compressed = codecs.compress(header.codec, batch.subarray(batchHeaderSize));
      batch = Buffer.concat([batch.subarray(0, batchHeaderSize), compressed]);
    }
    writeBatchHeader(batch, header, {
      count,
      maxOffsetDelta: count - 1,
      baseTimestamp,
      maxTimestamp,
    });
    return batch;
  }

  #timestampAt(index: number, nowMs: number): number {
    const timestamp = this.#read(index, column.timestamp);
    return timestamp === absent ? nowMs : timestamp;
  }

  #read(index: number, position: number): number {
    return this.#rows[index * rowLength + position] as number;
  }
}

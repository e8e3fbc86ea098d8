/**
 * Builds batches whose content identifies their place in a topic. It patches a template, because encoding
 * every message would take more CPU time than the broker needs.
 */
import assert from 'node:assert/strict';
import { crc32c } from '../../src/formats/protocol/crc32c.ts';
import {
  crcStart,
  readBaseOffset,
  readBaseSequence,
  readCrc,
  writeCrc,
  writeProducer,
  writeTimestamps,
} from '../../src/formats/protocol/recordBatch.ts';
import { encodeBatch } from '../../src/formats/protocol/records.ts';

/** The size of a message's key and value. */
export const messageBytes = 1_000;
/** A key consists of two 32-bit numbers: the partition and the key's number. */
const keyPlaceholder = Buffer.from('PPPPNNNN');

export class NumberedBatches {
  readonly messagesPerBatch: number;
  readonly #template: Buffer;
  readonly #keyPositions: number[] = [];

  constructor(messagesPerBatch: number) {
    this.messagesPerBatch = messagesPerBatch;
    const record = { key: keyPlaceholder, value: Buffer.alloc(messageBytes - keyPlaceholder.length, 'x') };
    this.#template = encodeBatch({ records: Array.from({ length: messagesPerBatch }, () => record) });
    let position = this.#template.indexOf(keyPlaceholder);
    while (position >= 0) {
      this.#keyPositions.push(position);
      position = this.#template.indexOf(keyPlaceholder, position + 1);
    }
  }

  /** The sequence number equals the offset. Each key occurs twice, so compaction removes half of a log. */
  build(producerId: number, partition: number, offset: number): Buffer {
    const batch = Buffer.from(this.#template);
    for (const [index, position] of this.#keyPositions.entries()) {
      batch.writeInt32BE(partition, position);
      batch.writeInt32BE(Math.floor((offset + index) / 2), position + 4);
    }
    const now = Date.now();
    writeTimestamps(batch, 0, now, now);
    writeProducer(batch, 0, producerId, 0, offset);
    writeCrc(batch, 0, crc32c(batch, crcStart));
    return batch;
  }

  /** Throws unless the batch is intact, and was built for this partition and offset. */
  verify(batch: Buffer, partition: number, offset: number): void {
    assert.equal(readCrc(batch, 0), crc32c(batch, crcStart));
    assert.equal(batch.readInt32BE(this.#keyPositions[0]), partition);
    assert.equal(readBaseOffset(batch, 0), offset);
    assert.equal(readBaseSequence(batch, 0), offset);
  }
}

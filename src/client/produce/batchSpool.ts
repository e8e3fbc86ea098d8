/** Stores validated batches in a temporary file. Reading them costs less than parsing the input again. */
import { deserialize, serialize } from 'node:v8';
import { ByteSpool } from './byteSpool.ts';
import { type PackedData, PackedMessages } from './send/packedMessages.ts';

const maxSpoolBytes = 512 * 2 ** 20;

export interface NumberedBatch {
  readonly messages: PackedMessages;
  /** The line number of each message. */
  readonly lines: number[];
  readonly tombstoneIndexes: number[];
}

interface StoredBatch extends Omit<NumberedBatch, 'messages'> {
  readonly data: PackedData;
}

export class BatchSpool implements Iterable<NumberedBatch> {
  readonly #bytes = new ByteSpool();
  readonly #batchSizesBytes: number[] = [];

  /** Returns false if the spool is full or its file cannot be written. The caller must then close it. */
  append({ messages, lines, tombstoneIndexes }: NumberedBatch): boolean {
    if (this.#bytes.sizeBytes + messages.sizeBytes > maxSpoolBytes) return false;
    const block = serialize({ data: messages.toData(), lines, tombstoneIndexes } satisfies StoredBatch);
    this.#bytes.append(block);
    this.#batchSizesBytes.push(block.length);
    return this.#bytes.isWritable;
  }

  *[Symbol.iterator](): Generator<NumberedBatch> {
    let position = 0;
    for (const sizeBytes of this.#batchSizesBytes) {
      const { data, lines, tombstoneIndexes }: StoredBatch = deserialize(
        this.#bytes.read(position, sizeBytes),
      );
      position += sizeBytes;
      yield { messages: PackedMessages.fromData(data), lines, tombstoneIndexes };
    }
  }

  close(): void {
    this.#bytes.close();
  }
}

/**
 * A snapshot on its way to a follower, piece by piece; it is nothing until the last piece is there and all of
 * it is whole.
 */
import { RecordError } from '../../protocol/recordBatch.ts';
import type { OffsetAndEpoch } from './messages.ts';
import { decodeSnapshot, type Snapshot } from './snapshot.ts';
import type { SnapshotChunk } from './snapshotMessages.ts';

export class SnapshotDownload {
  readonly id: OffsetAndEpoch;
  readonly #chunks: Buffer[] = [];
  #position = 0;

  constructor(id: OffsetAndEpoch) {
    this.id = id;
  }

  /** How much is here: where the next piece begins. */
  get position(): number {
    return this.#position;
  }

  /**
   * Takes the piece that was asked for.
   * @returns the snapshot when it is complete, `goOn` when there is more to fetch, `useless` when this
   * download
   *   leads nowhere
   */
  add(chunk: SnapshotChunk): Snapshot | 'incomplete' | 'invalid' {
    const { snapshotId, position, size, unalignedRecords } = chunk;
    const bytes = Buffer.isBuffer(unalignedRecords) ? unalignedRecords : Buffer.concat([...unalignedRecords]);
    const isNext = position === this.#position && bytes.length > 0 && position + bytes.length <= size;
    if (snapshotId.endOffset !== this.id.offset || snapshotId.epoch !== this.id.epoch || !isNext) {
      return 'invalid';
    }
    this.#chunks.push(bytes);
    this.#position += bytes.length;
    return this.#position < size ? 'incomplete' : this.#finish();
  }

  #finish(): Snapshot | 'invalid' {
    // One piece is taken as it is, so that nodes of one process share the bytes.
    const [firstChunk, ...otherChunks] = this.#chunks;
    const bytes =
      firstChunk !== undefined && otherChunks.length === 0 ? firstChunk : Buffer.concat(this.#chunks);
    const snapshot = { ...this.id, bytes };
    try {
      decodeSnapshot(snapshot);
      return snapshot;
    } catch (error) {
      if (error instanceof RecordError) return 'invalid';
      throw error;
    }
  }
}

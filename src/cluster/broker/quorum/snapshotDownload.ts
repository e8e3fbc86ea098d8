/**
 * Collects the chunks of a snapshot on a follower. The snapshot is used only after it is complete and
 * validated.
 */
import { RecordError } from '../../../formats/protocol/recordBatch.ts';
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

  /** The number of bytes received, which is the position of the next chunk. */
  get position(): number {
    return this.#position;
  }

  /**
   * Adds the next chunk. Returns the complete snapshot, `incomplete` if there is more to fetch, or `invalid`
   * if the download must be abandoned.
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
    // A single chunk is not copied, so that nodes in one process share the bytes.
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

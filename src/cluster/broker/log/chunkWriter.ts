/**
 * Copies a leader's batches into append-only buffers, called chunks. A new chunk is up to twice as large as
 * the last one, from 1 KB up to 1 MB. The writer never overwrites bytes, because queued responses and
 * follower logs hold views of them.
 */
import type { LogMemory } from './logMemory.ts';

const firstChunkBytes = 1024;
const maxChunkBytes = 1024 * 1024;
/** Retention frees only whole chunks, so a chunk has at most this fraction of its log's size. */
const maxChunkRatio = 1 / 8;
/**
 * A batch of at least this size gets its own chunk, because it could leave too much of a shared chunk unused.
 */
const dedicatedChunkMinBytes = 64 * 1024;

type Allocator = Pick<LogMemory, 'allocate'>;

export class ChunkWriter {
  readonly #memory: LogMemory;
  readonly #allocator: Allocator;
  #chunk: Buffer | undefined;
  #position = 0;
  #nextChunkSize = firstChunkBytes;

  constructor(memory: LogMemory, allocator: Allocator = memory) {
    this.#allocator = allocator;
    this.#memory = memory;
  }

  /**
   * Copies `source[start, start + size)` and returns a view of the copy. The caller may modify the view until
   * other code can read it.
   * @param logBytes the size of the log, which limits the size of a new chunk
   */
  copy(source: Buffer, start: number, size: number, logBytes = Number.POSITIVE_INFINITY): Buffer {
    const target =
      size >= dedicatedChunkMinBytes ? this.#allocator.allocate(size) : this.#reserve(size, logBytes);
    // `set` and `copy` write to a SharedArrayBuffer byte by byte. `fill` uses memcpy, seven times as fast.
    return target.fill(source.subarray(start, start + size));
  }

  /** Releases the current chunk when the log becomes empty. The next chunk has the initial size again. */
  release(): void {
    this.#replace(undefined);
    this.#nextChunkSize = firstChunkBytes;
  }

  #reserve(size: number, logBytes: number): Buffer {
    let chunk = this.#chunk;
    if (chunk === undefined || this.#position + size > chunk.length) {
      const batchCount = Math.floor(Math.max(firstChunkBytes, logBytes * maxChunkRatio) / size);
      const chunkSize = Math.max(Math.min(this.#nextChunkSize, batchCount * size), size);
      this.#nextChunkSize = Math.min(maxChunkBytes, chunkSize * 2);
      chunk = this.#replace(this.#allocator.allocate(chunkSize));
    }
    this.#position += size;
    return chunk.subarray(this.#position - size, this.#position);
  }

  #replace<Chunk extends Buffer | undefined>(chunk: Chunk): Chunk {
    if (this.#chunk !== undefined) this.#memory.release(this.#chunk.buffer);
    if (chunk !== undefined) this.#memory.retain(chunk.buffer);
    this.#chunk = chunk;
    this.#position = 0;
    return chunk;
  }
}

/**
 * Bounds the memory of all logs on disk. It holds the recently appended batches, and the blocks that were
 * recently read from files.
 *
 * Appended batches are grouped into generations. The oldest generation is released as a whole, but only after
 * its batches have been written. A read therefore never depends on a pending file operation.
 */
import { ChunkWriter } from './chunkWriter.ts';
import { CompactionThrottle } from './compactionThrottle.ts';
import type { LogMemory } from './logMemory.ts';
import type { Segment } from './segment.ts';
import type { Block } from './segmentSummary.ts';
import type { WriteProgress } from './writeProgress.ts';

/** The batches that all logs have appended during one period. */
export interface Generation {
  /** Each replica counts, although replicas usually share their buffers. */
  sizeBytes: number;
  /** One callback for each segment with batches in this generation. */
  readonly releases: (() => void)[];
}

const maxBlockBytes = 256 * 1024;
/** The cache has five equal shares: four generations, and the blocks. */
const maxGenerations = 4;
const minCachedBlocks = 2;

export class SegmentCache {
  readonly memory: LogMemory;
  readonly blockBytes: number;
  readonly compactionThrottle: CompactionThrottle;
  /** The total size of the blocks that were ever read from files. */
  loadedBytes = 0;
  readonly #shareBytes: number;
  readonly #progress: WriteProgress;
  #current: Generation = { sizeBytes: 0, releases: [] };
  /** Oldest first. A generation is in the files once `operationCount` operations have been performed. */
  readonly #sealed: (Generation & { readonly operationCount: number })[] = [];
  #sealedBytes = 0;
  readonly #chunkWriters = new Map<object, ChunkWriter>();
  /** Least recently used first. */
  readonly #blocks = new Map<Block, Segment>();
  #cachedBlockBytes = 0;

  constructor(sizeBytes: number, memory: LogMemory, progress: WriteProgress) {
    this.memory = memory;
    this.#progress = progress;
    this.compactionThrottle = new CompactionThrottle(progress);
    this.#shareBytes = sizeBytes / (maxGenerations + 1);
    this.blockBytes = Math.min(maxBlockBytes, this.#shareBytes / minCachedBlocks);
  }

  /** True while unwritten batches exceed the cache. Work that copies whole logs must wait. */
  get hasBacklog(): boolean {
    return this.#sealedBytes >= this.#shareBytes * maxGenerations;
  }

  /** Returns the generation for new batches. The caller must queue their write before it calls this again. */
  openGeneration(): Generation {
    if (this.#current.sizeBytes >= this.#shareBytes) this.trim();
    return this.#current;
  }

  /** Returns a log's writer for the current generation, so that an idle log retains no chunk. */
  chunkWriter(log: object): ChunkWriter {
    // Sealing releases the chunks, so it must not happen between the copy of a batch and its append.
    this.openGeneration();
    let writer = this.#chunkWriters.get(log);
    if (writer === undefined) {
      writer = new ChunkWriter(this.memory, this.memory.pool);
      this.#chunkWriters.set(log, writer);
    }
    return writer;
  }

  /** Releases the written batches that exceed the cache. The host calls it when writes have finished. */
  trim(): void {
    if (this.#current.sizeBytes >= this.#shareBytes) this.#seal();
    while (this.hasBacklog) {
      const [oldest] = this.#sealed;
      if (oldest === undefined || oldest.operationCount > this.#progress.writtenCount) return;
      this.#sealed.shift();
      this.#sealedBytes -= oldest.sizeBytes;
      for (const release of oldest.releases) release();
    }
  }

  /** Returns the batches that the block had when it was cached. The last block of a log can grow. */
  getBlock(block: Block): Segment | undefined {
    const batches = this.#blocks.get(block);
    if (batches === undefined) return undefined;
    this.#blocks.delete(block);
    this.#blocks.set(block, batches);
    return batches;
  }

  addBlock(block: Block, batches: Segment): void {
    this.#removeBlock(block);
    for (const oldest of this.#blocks.keys()) {
      if (this.#cachedBlockBytes + batches.sizeBytes <= this.#shareBytes) break;
      this.#removeBlock(oldest);
    }
    this.#blocks.set(block, batches);
    this.loadedBytes += batches.sizeBytes;
    this.#cachedBlockBytes += batches.sizeBytes;
  }

  #removeBlock(block: Block): void {
    const batches = this.#blocks.get(block);
    if (batches === undefined) return;
    this.#blocks.delete(block);
    this.#cachedBlockBytes -= batches.sizeBytes;
    batches.release();
  }

  #seal(): void {
    this.#sealed.push({ ...this.#current, operationCount: this.#progress.operationCount });
    this.#sealedBytes += this.#current.sizeBytes;
    this.#current = { sizeBytes: 0, releases: [] };
    for (const writer of this.#chunkWriters.values()) writer.release();
    this.#chunkWriters.clear();
  }
}

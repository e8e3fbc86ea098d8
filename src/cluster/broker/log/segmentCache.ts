/**
 * Bounds the memory of all logs on disk. It holds the recently appended batches, and the blocks that were
 * recently read from files.
 *
 * Appended batches are grouped into generations. The oldest generation is released as a whole, but only after
 * its batches have been written. A read therefore never depends on a pending file operation.
 */
import { ChunkWriter } from './chunkWriter.ts';
import { sumSizeBytes } from './cleanableRange.ts';
import { CompactionThrottle } from './compactionThrottle.ts';
import type { LogMemory } from './logMemory.ts';
import type { Segment } from './segment.ts';
import type { Block } from './segmentSummary.ts';
import type { WriteProgress } from './writeProgress.ts';

/** The batches that all logs have appended during one period. */
export interface Generation {
  /** Replicas usually share their buffers, and then count once. It is emptied when the generation is full. */
  readonly buffers: Set<ArrayBufferLike>;
  /** The size of the buffers. */
  sizeBytes: number;
  /** One callback for each segment with batches in this generation. */
  readonly releases: (() => void)[];
}

const maxBlockBytes = 256 * 1024;
/** The blocks get this share of the cache, and the generations get the rest. */
const blockRatio = 1 / 5;
/** A generation has the same share, up to this size. */
const maxGenerationBytes = 16 * 1024 * 1024;
const maxUnwrittenGenerations = 4;
const minCachedBlocks = 2;

export class SegmentCache {
  readonly memory: LogMemory;
  readonly blockBytes: number;
  readonly compactionThrottle: CompactionThrottle;
  /** The total size of the blocks that were ever read from files. */
  loadedBytes = 0;
  readonly #maxCachedBlockBytes: number;
  readonly #generationBytes: number;
  readonly #maxSealedBytes: number;
  readonly #progress: WriteProgress;
  #current = createGeneration();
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
    this.#maxCachedBlockBytes = sizeBytes * blockRatio;
    this.#maxSealedBytes = sizeBytes - this.#maxCachedBlockBytes;
    this.#generationBytes = Math.min(maxGenerationBytes, this.#maxCachedBlockBytes);
    this.blockBytes = Math.min(maxBlockBytes, this.#maxCachedBlockBytes / minCachedBlocks);
  }

  /** True while too many batches are unwritten. Work that copies whole logs must wait. */
  get hasBacklog(): boolean {
    const { writtenCount } = this.#progress;
    const firstUnwritten =
      this.#sealed.findLastIndex(({ operationCount }) => operationCount <= writtenCount) + 1;
    return (
      sumSizeBytes(this.#sealed.slice(firstUnwritten)) >= this.#generationBytes * maxUnwrittenGenerations
    );
  }

  /** Returns the generation for new batches. The caller must queue their write before it calls this again. */
  openGeneration(): Generation {
    if (this.#current.sizeBytes >= this.#generationBytes) this.trim();
    return this.#current;
  }

  /** Returns a log's writer for the current generation, so that an idle log retains no chunk. */
  chunkWriter(log: object): ChunkWriter {
    // Sealing releases the chunks, so it must not happen between the copy of a batch and its append.
    this.openGeneration();
    let writer = this.#chunkWriters.get(log);
    if (writer === undefined) {
      writer = new ChunkWriter(this.memory, {
        allocate: (sizeBytes) => this.memory.allocatePooled(sizeBytes),
      });
      this.#chunkWriters.set(log, writer);
    }
    return writer;
  }

  /** Releases the written batches that exceed the cache. The host calls it when writes have finished. */
  trim(): void {
    if (this.#current.sizeBytes >= this.#generationBytes) this.#seal();
    while (this.#sealedBytes >= this.#maxSealedBytes) {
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
    this.removeBlock(block);
    for (const oldest of this.#blocks.keys()) {
      if (this.#cachedBlockBytes + batches.sizeBytes <= this.#maxCachedBlockBytes) break;
      this.removeBlock(oldest);
    }
    this.#blocks.set(block, batches);
    this.loadedBytes += batches.sizeBytes;
    this.#cachedBlockBytes += batches.sizeBytes;
  }

  removeBlock(block: Block): void {
    const batches = this.#blocks.get(block);
    if (batches === undefined) return;
    this.#blocks.delete(block);
    this.#cachedBlockBytes -= batches.sizeBytes;
    batches.release();
  }

  #seal(): void {
    this.#current.buffers.clear();
    this.#sealed.push({ ...this.#current, operationCount: this.#progress.operationCount });
    this.#sealedBytes += this.#current.sizeBytes;
    this.#current = createGeneration();
    for (const writer of this.#chunkWriters.values()) writer.release();
    this.#chunkWriters.clear();
  }
}

export function countBuffer(generation: Generation, buffer: ArrayBufferLike): void {
  if (generation.buffers.has(buffer)) return;
  generation.buffers.add(buffer);
  generation.sizeBytes += buffer.byteLength;
}

function createGeneration(): Generation {
  return { buffers: new Set(), sizeBytes: 0, releases: [] };
}

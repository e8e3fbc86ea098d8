/**
 * Stores the messages of a temporary cluster that exceed its memory limit, with one file for each segment.
 * The messages that are already in memory stay there, because copying them would stall the clients.
 *
 * Nothing is recovered from these files. They therefore need no flush, index or checkpoint, and no response
 * waits for them.
 */
import type { FullCause } from '../../../base/kafka/limitStatus.ts';
import { readBatchSize } from '../../../formats/protocol/recordBatch.ts';
import { FileSegment } from '../log/fileSegment.ts';
import { LogMemory } from '../log/logMemory.ts';
import { type LogSegment, type Segment, segmentParts } from '../log/segment.ts';
import { SegmentCache } from '../log/segmentCache.ts';
import type { WriteProgress } from '../log/writeProgress.ts';

/** The files of all brokers. The host calls `Overflow.cache.trim` when writes have finished. */
export interface OverflowFiles extends WriteProgress {
  /** The reason why the queued writes fail. The host repeats them until they succeed. */
  readonly writeFailure: FullCause | undefined;
  readonly fileCount: number;
  create(): OverflowFile;
}

export interface OverflowFile {
  /** Queues a write. The bytes stay unchanged until they are written. */
  write(position: number, bytes: Buffer): void;
  /** Reads bytes that are already written. See `ReadFile`. */
  read(position: number, length: number, target?: Buffer): Buffer;
  /** Also discards the queued writes. */
  remove(): void;
  /** Returns the error that stops the cluster if the file has changed or is unreadable. */
  describeDamage(readError: unknown): Error;
}

export interface OverflowOptions {
  readonly files: OverflowFiles;
  /** Tracks the segments in memory. */
  readonly memory: LogMemory;
  readonly memoryLimitBytes: number;
  readonly cacheBytes: number;
}

export class Overflow {
  readonly files: OverflowFiles;
  /** Its memory is in addition to the memory limit. */
  readonly cache: SegmentCache;
  /** `ClusterLimit` updates it. */
  hasDiskRoom = true;
  readonly #memory: LogMemory;
  readonly #memoryLimitBytes: number;

  constructor({ files, memory, memoryLimitBytes, cacheBytes }: OverflowOptions) {
    this.files = files;
    this.#memory = memory;
    this.#memoryLimitBytes = memoryLimitBytes;
    // The pool is shared, because a follower in memory can retain the buffers of a leader in a file.
    this.cache = new SegmentCache(cacheBytes, new LogMemory({ pool: memory.pool }), files);
  }

  /** True while work that copies whole logs must wait for the files. */
  get hasBacklog(): boolean {
    return this.files.writeFailure === undefined && this.cache.hasBacklog;
  }

  /** Returns true if a follower must wait, because these batches fit neither into files nor into memory. */
  lacksRoomFor(batches: readonly Buffer[]): boolean {
    if (this.files.writeFailure === undefined || this.#memory.heldBytes < this.#memoryLimitBytes)
      return false;
    return batches.some(({ buffer }) => !this.#memory.holds(buffer));
  }

  /**
   * Returns true if the next batch of a log belongs in a file. A log stays in files while the disk has room.
   * Otherwise, each release of memory would split the segments of all logs.
   */
  takesNextBatch(activeSegment: LogSegment | undefined): boolean {
    const isMemoryFull = this.#memory.heldBytes >= this.#memoryLimitBytes;
    const staysInFiles = activeSegment instanceof FileSegment && this.hasDiskRoom;
    return (isMemoryFull || staysInFiles) && this.files.writeFailure === undefined;
  }

  createSegment(baseOffset: number, now: number, rollJitterMs = 0): FileSegment {
    return new OverflowSegment(baseOffset, now, rollJitterMs, this.cache, this.files.create());
  }

  /** Moves a compacted or restored segment into a file. */
  store(segment: Segment): FileSegment {
    const stored = this.createSegment(segment.baseOffset, segment.createdMs);
    stored.nextOffset = segment.nextOffset;
    stored.lastModifiedMs = segment.lastModifiedMs;
    segment.release();
    segment.transferTo(this.cache.memory);
    stored.adopt(segment);
    return stored;
  }
}

/** A segment that writes its own file. After a truncation, later batches overwrite the end of that file. */
class OverflowSegment extends FileSegment {
  readonly #file: OverflowFile;

  constructor(
    baseOffset: number,
    now: number,
    rollJitterMs: number,
    cache: SegmentCache,
    file: OverflowFile,
  ) {
    const source = {
      cache,
      compression: undefined,
      read: (_baseOffset: number, position: number, length: number, target?: Buffer) =>
        file.read(position, length, target),
      repair: (_segment: FileSegment, readError: unknown) => {
        throw file.describeDamage(readError);
      },
    };
    super(baseOffset, now, source, rollJitterMs);
    this.#file = file;
  }

  override append(view: Buffer, position: number): void {
    const filePosition = this.sizeBytes;
    super.append(view, position);
    this.#file.write(filePosition, view.subarray(position, position + readBatchSize(view, position)));
  }

  override adopt(batches: Segment): void {
    super.adopt(batches);
    let position = 0;
    for (const part of segmentParts(batches)) {
      this.#file.write(position, part);
      position += part.length;
    }
  }

  override release(): void {
    super.release();
    this.#file.remove();
  }
}

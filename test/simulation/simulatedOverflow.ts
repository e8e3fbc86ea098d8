/**
 * Simulates the files of a temporary cluster. Writes reach them late, so a broker that releases a batch too
 * early cannot read it back.
 */
import type { FullCause } from '../../src/base/kafka/limitStatus.ts';
import type { ClusterOptions } from '../../src/cluster/broker/clusterOptions.ts';
import type { DiskLimit } from '../../src/cluster/broker/limit/diskUsage.ts';
import { Overflow, type OverflowFile, type OverflowFiles } from '../../src/cluster/broker/limit/overflow.ts';
import { LogBufferPool } from '../../src/cluster/broker/log/logBufferPool.ts';
import { LogMemory } from '../../src/cluster/broker/log/logMemory.ts';
import { check } from './checkers/safetyViolation.ts';

export interface SimulatedOverflowOptions {
  readonly memoryLimitBytes: number;
  readonly cacheBytes: number;
  /** Unlimited if omitted. */
  readonly disk?: DiskLimit;
  /** Runs the queued writes later. If omitted, the test calls `writePending`. */
  schedule?(write: () => void): void;
}

/** A history crosses this limit after its first seconds. */
export const smallMemoryLimitBytes = 60_000;

const unlimitedDisk = { limitBytes: Number.POSITIVE_INFINITY, readFreeBytes: () => undefined };

export class SimulatedOverflow implements OverflowFiles {
  readonly clusterOptions: Required<Pick<ClusterOptions, 'memory' | 'limits'>>;
  operationCount = 0;
  writtenCount = 0;
  fileCount = 0;
  readCount = 0;
  /** While a test sets it, nothing is written. */
  writeFailure: FullCause | undefined;
  readonly #options: SimulatedOverflowOptions;
  readonly #overflow: Overflow;
  readonly #pendingWrites: (() => void)[] = [];

  constructor(options: SimulatedOverflowOptions) {
    const { memoryLimitBytes, cacheBytes, disk = unlimitedDisk } = options;
    const memory = new LogMemory({ pool: new LogBufferPool({ overwritesReleased: true }) });
    this.#options = options;
    this.#overflow = new Overflow({ files: this, memory, memoryLimitBytes, cacheBytes });
    this.clusterOptions = { memory, limits: { memoryLimitBytes, disk, overflow: this.#overflow } };
  }

  create(): OverflowFile {
    let contents = Buffer.alloc(0);
    let isRemoved = false;
    this.fileCount += 1;
    const write = (position: number, bytes: Buffer): void => {
      const end = position + bytes.length;
      if (end > contents.length) contents = Buffer.concat([contents], 2 * end);
      bytes.copy(contents, position);
    };
    return {
      write: (position, bytes) => this.#queue(() => write(position, bytes)),
      read: (position, length, target = Buffer.alloc(length)) => {
        check(!isRemoved, 'a removed file is read');
        this.readCount += 1;
        return target.subarray(0, contents.subarray(position, position + length).copy(target));
      },
      remove: () => {
        check(!isRemoved, 'a file is removed twice');
        isRemoved = true;
        this.fileCount -= 1;
      },
      describeDamage: (cause) => new Error('A file does not have the batches of its segment', { cause }),
    };
  }

  writePending(): void {
    if (this.writeFailure !== undefined) return;
    for (const write of this.#pendingWrites.splice(0)) write();
    this.writtenCount = this.operationCount;
    this.#overflow.cache.trim();
  }

  #queue(write: () => void): void {
    if (this.#pendingWrites.length === 0) this.#options.schedule?.(() => this.writePending());
    this.#pendingWrites.push(write);
    this.operationCount += 1;
  }
}

/**
 * Simulates the reads of brokers with a small cache. Writes reach the readable files late, so a broker that
 * releases a batch too early cannot read it back. Reads can be slow, fail, or return a flipped bit.
 */
import { dirname } from 'node:path';
import type { LogMemory } from '../../src/cluster/broker/log/logMemory.ts';
import { SegmentCache } from '../../src/cluster/broker/log/segmentCache.ts';
import type { NodeReader } from '../../src/cluster/broker/storage/partitionSource.ts';
import type { ReadFile } from '../../src/cluster/broker/storage/storage.ts';
import { StoredLogs } from '../../src/cluster/broker/storage/storedLogs.ts';
import { check } from './checkers/safetyViolation.ts';
import { flipRandomBit } from './diskDamage.ts';

export interface SimulatedReadsOptions {
  readonly cacheBytes: number;
  random(): number;
  schedule(delayMs: number, run: () => void): void;
  /** Blocks the process with all nodes. */
  pause(ms: number): void;
}

const maxWriteDelayMs = 20;
const maxReadDelayMs = 100;
const faultRate = 0.02;
/** A repair reads several files. If they failed too, the cluster would stop, and so would the history. */
const minReadsBetweenFaults = 20;

export class SimulatedReads {
  operationCount = 0;
  writtenCount = 0;
  readCount = 0;
  repairCount = 0;
  /** Every read in this partition directory fails, on all nodes. */
  unreadableDirectory: string | undefined;
  readonly #options: SimulatedReadsOptions;
  readonly #cache: SegmentCache;
  readonly #logs = new StoredLogs();
  readonly #pendingWrites: (() => void)[] = [];
  #faultCount = 0;
  #lastFaultyRead = 0;

  constructor(options: SimulatedReadsOptions, memory: LogMemory) {
    this.#options = options;
    this.#cache = new SegmentCache(options.cacheBytes, memory, this);
  }

  queueWrite(write: () => void): void {
    const { schedule, random } = this.#options;
    if (this.#pendingWrites.length === 0)
      schedule(Math.ceil(random() * maxWriteDelayMs), () => this.#write());
    this.#pendingWrites.push(write);
    this.operationCount += 1;
  }

  createReader(read: ReadFile): NodeReader {
    return {
      cache: this.#cache,
      logs: this.#logs,
      read: (path, position, length, target) => {
        if (dirname(path) === this.unreadableDirectory) throw new Error('EIO: simulated');
        const bytes = this.#disturb(read(path, position, length));
        return target?.subarray(0, bytes.copy(target)) ?? bytes;
      },
      report: (message, loss) => {
        if (this.unreadableDirectory !== undefined && message.startsWith(this.unreadableDirectory)) return;
        this.repairCount += 1;
        // A repair would otherwise hide a read of unwritten bytes, or a wrong summary.
        check(loss === undefined && this.repairCount <= this.#faultCount, `no fault explains: ${message}`);
      },
    };
  }

  #write(): void {
    for (const write of this.#pendingWrites.splice(0)) write();
    this.writtenCount = this.operationCount;
    this.#cache.trim();
  }

  #disturb(bytes: Buffer): Buffer {
    const { random, pause } = this.#options;
    this.readCount += 1;
    if (this.readCount - this.#lastFaultyRead < minReadsBetweenFaults || random() >= faultRate) return bytes;
    this.#lastFaultyRead = this.readCount;
    const kind = random();
    if (kind < 1 / 3) {
      pause(Math.ceil(random() * maxReadDelayMs));
      return bytes;
    }
    this.#faultCount += 1;
    if (kind < 2 / 3) throw new Error('EIO: simulated');
    return flipRandomBit(bytes, random);
  }
}

/**
 * Writes the files of a temporary cluster. The writes of one turn of the event loop follow its responses, and
 * are synchronous. That bounds the pending writes, because the next requests are read only afterwards.
 *
 * A write that fails stays queued, and is repeated until it succeeds or its segment is deleted.
 */
import { closeSync, openSync, writevSync } from 'node:fs';
import { join } from 'node:path';
import { errorCode } from '../../../base/errors.ts';
import { rm } from '../../../base/files/retryingFs.ts';
import { retryWhileBusySync } from '../../../base/files/retryWhileBusy.ts';
import type { FullCause } from '../../../base/kafka/limitStatus.ts';
import { Overflow, type OverflowFile, type OverflowFiles } from '../../broker/limit/overflow.ts';
import { LogMemory } from '../../broker/log/logMemory.ts';
import { createBufferPool, defaultCacheBytes, selectCacheBytes } from './cacheOptions.ts';
import { getParentFolder, OverflowFolder } from './overflowFolder.ts';
import { readFileRange } from './readFileRange.ts';
import { StorageError } from './storageError.ts';
import { skipBytes } from './writeFully.ts';

export interface LimitBytes {
  readonly memoryLimitBytes: number;
  readonly diskLimitBytes: number;
}

/** Adjacent bytes for one file. */
interface PendingWrite {
  readonly start: number;
  end: number;
  readonly parts: Buffer[];
}

/** The number of files that stay open between writes. */
const maxOpenFiles = 200;
const retryIntervalMs = 1_000;

/** Returns undefined if the cluster must use no files. */
export function createOverflowWriter(limits: LimitBytes): OverflowWriter | undefined {
  return limits.diskLimitBytes === 0 ? undefined : new OverflowWriter(limits.memoryLimitBytes);
}

export class OverflowWriter implements OverflowFiles {
  /** Tracks the segments in memory. */
  readonly memory = new LogMemory({ pool: createBufferPool() });
  readonly overflow: Overflow;
  readonly folder = new OverflowFolder();
  operationCount = 0;
  writtenCount = 0;
  writeFailure: FullCause | undefined;
  fileCount = 0;
  #nextFileNumber = 0;
  readonly #pending = new Map<string, PendingWrite[]>();
  readonly #createdPaths = new Set<string>();
  /** The file that was opened first is first. */
  readonly #descriptors = new Map<string, number>();
  #isWriteScheduled = false;
  #retryTimer: NodeJS.Timeout | undefined;
  /** Files are removed one at a time, so that the thread pool stays available. */
  #removals = Promise.resolve();

  constructor(memoryLimitBytes: number) {
    const cacheBytes = selectCacheBytes(Math.min(memoryLimitBytes, defaultCacheBytes));
    this.overflow = new Overflow({ files: this, memory: this.memory, memoryLimitBytes, cacheBytes });
  }

  create(): OverflowFile {
    const path = join(this.folder.path, `${this.#nextFileNumber++}.log`);
    this.fileCount += 1;
    return {
      write: (position, bytes) => this.#queue(path, position, bytes),
      read: (position, length, target) => readFileRange(path, position, length, target),
      remove: () => this.#remove(path),
      describeDamage: (readError) => {
        const code = errorCode(readError) ?? 'EIO';
        const reason = `A file with messages of this temporary cluster has changed or cannot be read: ${code}. Leave its folder alone while the cluster runs.`;
        return StorageError.withReason(path, code, reason);
      },
    };
  }

  /** Performs the queued writes, and sets `writeFailure` if one fails. */
  writePending(): void {
    this.#isWriteScheduled = false;
    clearTimeout(this.#retryTimer);
    try {
      for (const [path, writes] of this.#pending) {
        for (const write of writes) writeFully(this.#open(path), write);
        this.#pending.delete(path);
      }
    } catch (error) {
      this.writeFailure = describeFailure(error);
      this.#retryTimer = setTimeout(() => this.writePending(), retryIntervalMs).unref();
      return;
    }
    this.writeFailure = undefined;
    this.writtenCount = this.operationCount;
    this.overflow.cache.trim();
  }

  /** Removes all files. The logs must not be used afterwards. */
  async close(onProgress?: () => void): Promise<void> {
    this.#pending.clear();
    clearTimeout(this.#retryTimer);
    for (const path of this.#descriptors.keys()) this.#closeFile(path);
    const paths = [...this.#createdPaths];
    this.#createdPaths.clear();
    await Promise.allSettled(paths.map((path) => rm(path, { force: true }).then(onProgress)));
    await this.#removals;
    await this.folder.remove();
  }

  #queue(path: string, position: number, bytes: Buffer): void {
    const writes = this.#pending.get(path) ?? [];
    this.#pending.set(path, writes);
    const last = writes.at(-1);
    if (last?.end === position) {
      last.parts.push(bytes);
      last.end += bytes.length;
    } else writes.push({ start: position, end: position + bytes.length, parts: [bytes] });
    this.operationCount += 1;
    if (this.#isWriteScheduled || this.writeFailure !== undefined) return;
    this.#isWriteScheduled = true;
    setImmediate(() => this.writePending());
  }

  #remove(path: string): void {
    this.fileCount -= 1;
    this.#pending.delete(path);
    this.#closeFile(path);
    if (!this.#createdPaths.delete(path)) return;
    // A file that cannot be removed now is removed with the folder.
    this.#removals = this.#removals.then(() => rm(path, { force: true })).catch(() => {});
  }

  #open(path: string): number {
    const openDescriptor = this.#descriptors.get(path);
    if (openDescriptor !== undefined) return openDescriptor;
    const [oldest] = this.#descriptors.keys();
    if (oldest !== undefined && this.#descriptors.size >= maxOpenFiles) this.#closeFile(oldest);
    const isNew = !this.#createdPaths.has(path);
    if (isNew) this.folder.create();
    // The wait for a busy file blocks the brokers, so the repetitions of a failed write omit it.
    const timeoutMs = this.writeFailure === undefined ? undefined : 0;
    const descriptor = retryWhileBusySync(() => openSync(path, isNew ? 'w' : 'r+', 0o600), timeoutMs);
    this.#createdPaths.add(path);
    this.#descriptors.set(path, descriptor);
    return descriptor;
  }

  #closeFile(path: string): void {
    const descriptor = this.#descriptors.get(path);
    this.#descriptors.delete(path);
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

function describeFailure(error: unknown): FullCause {
  if (errorCode(error) === 'ENOSPC') return { type: 'freeSpace' };
  return { type: 'writeError', code: errorCode(error) ?? 'EIO', folder: getParentFolder() };
}

/** Writes at a stated position, so that it can be repeated after an error. */
function writeFully(descriptor: number, { start, end, parts }: PendingWrite): void {
  for (let position = start; position < end;)
    position += writevSync(descriptor, skipBytes(parts, position - start), position);
}

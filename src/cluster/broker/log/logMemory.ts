/**
 * Allocates and counts the memory that all logs of a process retain. Each buffer is counted once, even if
 * several replicas share it. Only the buffers from `pool` are reused. The garbage collector frees the others.
 */
import { assert } from '../assert.ts';
import { LogBufferPool } from './logBufferPool.ts';

/** V8 runs a full garbage collection after at most this many bytes of ordinary buffers. */
const collectionIntervalBytes = 66 * 1024 * 1024;
/** A smaller buffer would waste too much of its last page. */
const minMappedBytes = 64 * 1024;

export class LogMemory {
  /** Provides the buffers of logs on disk. */
  readonly pool: LogBufferPool;
  /** The number of references to each buffer, from segments and chunk writers. */
  readonly #refCounts = new Map<ArrayBufferLike, number>();
  #heldBytes = 0;
  /** The size of the released buffers that `allocate` has yet to replace with ordinary ones. */
  #releasedBytes = 0;
  readonly #isTransient: boolean;

  /** @param options `isTransient` is true if all buffers will soon be released */
  constructor({ isTransient = false, pool = new LogBufferPool() } = {}) {
    this.pool = pool;
    this.#isTransient = isTransient;
  }

  /** The total size of all retained buffers, including their unused parts. */
  get heldBytes(): number {
    return this.#heldBytes;
  }

  holds(buffer: ArrayBufferLike): boolean {
    return this.#refCounts.has(buffer);
  }

  /**
   * Allocates a buffer outside of Node's pool, which would keep other buffers alive.
   *
   * Ordinary buffers cause garbage collections, but V8 does not count a SharedArrayBuffer. Growing logs use
   * the latter, because there is nothing to collect. Ordinary buffers replace released ones, so that V8 frees
   * those in time. One collection is enough for a release of any size.
   */
  allocate(sizeBytes: number): Buffer {
    if (this.#isTransient) return Buffer.allocUnsafeSlow(sizeBytes);
    if (this.#releasedBytes <= 0) return createSharedBuffer(sizeBytes);
    this.#releasedBytes -= sizeBytes;
    return Buffer.allocUnsafeSlow(sizeBytes);
  }

  /** Allocates a buffer that the pool reuses. */
  allocatePooled(sizeBytes: number): Buffer {
    return this.pool.allocate(sizeBytes, (capacityBytes) => this.allocate(capacityBytes));
  }

  /** Adds a reference to the buffer. Each call needs one matching `release`. */
  retain(buffer: ArrayBufferLike): void {
    const refCount = this.#refCounts.get(buffer) ?? 0;
    if (refCount === 0) {
      this.#heldBytes += buffer.byteLength;
      this.pool.retain(buffer);
    }
    this.#refCounts.set(buffer, refCount + 1);
  }

  /** Removes a reference. The buffer is no longer counted after the last one. */
  release(buffer: ArrayBufferLike): void {
    const refCount = this.#refCounts.get(buffer);
    assert(refCount !== undefined, 'Only a retained buffer can be released');
    if (refCount > 1) {
      this.#refCounts.set(buffer, refCount - 1);
      return;
    }
    this.#refCounts.delete(buffer);
    this.pool.release(buffer);
    this.#heldBytes -= buffer.byteLength;
    this.#releasedBytes = Math.min(this.#releasedBytes + buffer.byteLength, collectionIntervalBytes);
  }
}

/**
 * V8 gives a growable buffer its own pages, and returns them to the system when it frees the buffer. Other
 * buffers come from `malloc`, and glibc retains their memory below any block that is still in use.
 */
function createSharedBuffer(sizeBytes: number): Buffer {
  if (sizeBytes < minMappedBytes) return Buffer.from(new SharedArrayBuffer(sizeBytes));
  // Without a length, the view would follow the buffer's size, which slows down all code that reads buffers.
  return Buffer.from(new SharedArrayBuffer(sizeBytes, { maxByteLength: sizeBytes }), 0, sizeBytes);
}

/**
 * Allocates and counts the memory that all logs of a process retain. Each buffer is counted once, even if
 * several replicas share it. Buffers are never reused. The garbage collector frees them.
 */
import { assert } from '../assert.ts';

export class LogMemory {
  /** The number of references to each buffer, from segments and chunk writers. */
  readonly #refCounts = new Map<ArrayBufferLike, number>();
  #heldBytes = 0;
  /** The size of the released buffers that `allocate` has not replaced yet. */
  #releasedBytes = 0;

  /** The total size of all retained buffers, including their unused parts. */
  get heldBytes(): number {
    return this.#heldBytes;
  }

  /**
   * Allocates a buffer outside of Node's pool, which would keep other buffers alive.
   *
   * V8 runs a full garbage collection after every 64 MB of ordinary buffers, but does not count a
   * SharedArrayBuffer. Growing logs use the latter, because there is nothing to collect. Ordinary buffers
   * replace released ones, so that V8 frees those in time.
   */
  allocate(sizeBytes: number): Buffer {
    if (this.#releasedBytes <= 0) return Buffer.from(new SharedArrayBuffer(sizeBytes));
    this.#releasedBytes -= sizeBytes;
    return Buffer.allocUnsafeSlow(sizeBytes);
  }

  /** Adds a reference to the buffer. Each call needs one matching `release`. */
  retain(buffer: ArrayBufferLike): void {
    const refCount = this.#refCounts.get(buffer) ?? 0;
    if (refCount === 0) this.#heldBytes += buffer.byteLength;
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
    this.#heldBytes -= buffer.byteLength;
    this.#releasedBytes += buffer.byteLength;
  }
}

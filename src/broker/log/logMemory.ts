/**
 * Counts the memory that all logs of a process retain. Each buffer is counted once, even if several replicas
 * share it. This is accounting only; the garbage collector frees the buffers.
 */
import { assert } from '../assert.ts';

export class LogMemory {
  /** The number of references to each buffer, from segments and chunk writers. */
  readonly #refCounts = new Map<ArrayBufferLike, number>();
  #heldBytes = 0;

  /** The total size of all retained buffers, including their unused parts. */
  get heldBytes(): number {
    return this.#heldBytes;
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
  }
}

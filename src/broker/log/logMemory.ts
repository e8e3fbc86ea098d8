/**
 * How much memory all logs of one process keep alive: each piece is counted once, however many replicas view
 * it. Segments and chunk writers say what they hold and what they let go; the rest is the garbage
 * collector's. Decides nothing.
 */
import { assert } from '../assert.ts';

export class LogMemory {
  /** How many extents and writers hold each piece. */
  readonly #refCounts = new Map<ArrayBufferLike, number>();
  #heldBytes = 0;

  /** Bytes of all pieces that somebody holds: whole pieces, also where only a part of one is in use. */
  get heldBytes(): number {
    return this.#heldBytes;
  }

  /** One more holder of `piece`; every holder lets go once. */
  retain(buffer: ArrayBufferLike): void {
    const refCount = this.#refCounts.get(buffer) ?? 0;
    if (refCount === 0) this.#heldBytes += buffer.byteLength;
    this.#refCounts.set(buffer, refCount + 1);
  }

  /** One holder less; the last one frees the piece. */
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

/**
 * Reuses the buffers of logs on disk. Without it, V8 runs a full garbage collection for about every 40 MB
 * that a cluster reads or writes.
 *
 * A buffer is reused when its last reference is released. The pool refers to a buffer in use only weakly, so
 * the garbage collector frees a buffer that is never released.
 */

const maxSpareBytes = 32 * 1024 * 1024;
const maxBufferBytes = 4 * 1024 * 1024;
/** The number of buffer sizes from one power of two to the next. */
const sizesPerDoubling = 8;
const overwriteByte = 0x5a;

export class LogBufferPool {
  readonly #refCounts = new WeakMap<ArrayBufferLike, number>();
  /** By size. The size that was released least recently is first. */
  readonly #spares = new Map<number, ArrayBufferLike[]>();
  #spareBytes = 0;
  readonly #overwritesReleased: boolean;

  /** @param options tests set `overwritesReleased` to detect the use of a released buffer */
  constructor({ overwritesReleased = false } = {}) {
    this.#overwritesReleased = overwritesReleased;
  }

  /** Returns a buffer with arbitrary contents, which has no references yet. */
  allocate(sizeBytes: number, allocateNew: (sizeBytes: number) => Buffer = Buffer.allocUnsafeSlow): Buffer {
    if (sizeBytes > maxBufferBytes) return allocateNew(sizeBytes);
    const capacityBytes = roundUpSize(sizeBytes);
    const buffer = this.#takeSpare(capacityBytes) ?? allocateNew(capacityBytes).buffer;
    this.#refCounts.set(buffer, 0);
    return Buffer.from(buffer, 0, sizeBytes);
  }

  /** Adds a reference. Like `release`, it ignores a buffer that does not belong to the pool. */
  retain(buffer: ArrayBufferLike): void {
    const refCount = this.#refCounts.get(buffer);
    if (refCount !== undefined) this.#refCounts.set(buffer, refCount + 1);
  }

  release(buffer: ArrayBufferLike): void {
    const refCount = this.#refCounts.get(buffer);
    if (refCount === undefined) return;
    this.#refCounts.set(buffer, refCount - 1);
    if (refCount === 1) this.#addSpare(buffer);
  }

  /** Leaves a buffer to the garbage collector, so that its views stay valid. */
  exclude(buffer: ArrayBufferLike): void {
    this.#refCounts.delete(buffer);
  }

  #takeSpare(capacityBytes: number): ArrayBufferLike | undefined {
    const spare = this.#spares.get(capacityBytes)?.pop();
    if (spare !== undefined) this.#spareBytes -= capacityBytes;
    return spare;
  }

  #addSpare(buffer: ArrayBufferLike): void {
    if (this.#overwritesReleased) Buffer.from(buffer).fill(overwriteByte);
    const { byteLength } = buffer;
    const spares = this.#spares.get(byteLength) ?? [];
    spares.push(buffer);
    this.#spares.delete(byteLength);
    this.#spares.set(byteLength, spares);
    this.#spareBytes += byteLength;
    for (const [capacityBytes, oldest] of this.#spares) {
      if (this.#spareBytes <= maxSpareBytes) return;
      while (oldest.length > 0 && this.#spareBytes > maxSpareBytes) this.#takeSpare(capacityBytes);
    }
  }
}

function roundUpSize(sizeBytes: number): number {
  const powerOfTwo = 2 ** (31 - Math.clz32(sizeBytes));
  const stepBytes = Math.ceil(powerOfTwo / sizesPerDoubling);
  return Math.ceil(sizeBytes / stepBytes) * stepBytes;
}

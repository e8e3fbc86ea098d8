/**
 * Reuses the memory of large responses. New memory costs page faults and garbage collections, which take
 * longer than receiving and searching the same number of bytes.
 */

const maxSpareBytes = 64 * 1024 * 1024;
/** The extra room lets a buffer hold the slightly larger responses that follow. */
const capacityFactor = 1.125;

export class ResponseBuffers {
  readonly #inUse = new WeakSet<ArrayBufferLike>();
  readonly #spares: ArrayBufferLike[] = [];

  /** Returns a buffer with arbitrary contents. Releasing it is optional. */
  take(sizeBytes: number): Buffer {
    let memory = this.#spares.pop();
    if (memory === undefined || memory.byteLength < sizeBytes)
      memory = Buffer.allocUnsafeSlow(Math.ceil(sizeBytes * capacityFactor)).buffer;
    this.#inUse.add(memory);
    return Buffer.from(memory, 0, sizeBytes);
  }

  /**
   * Releases the whole buffer that contains `part`. No view of it may be used afterward. Memory that is not
   * from `take` is ignored.
   */
  release(part: Buffer): void {
    if (!this.#inUse.delete(part.buffer)) return;
    const spareBytes = this.#spares.reduce((sum, { byteLength }) => sum + byteLength, 0);
    if (spareBytes + part.buffer.byteLength <= maxSpareBytes) this.#spares.push(part.buffer);
  }

  clear(): void {
    this.#spares.length = 0;
  }
}

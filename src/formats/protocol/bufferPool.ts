/**
 * Retains a few large buffers for reuse. V8 runs a full garbage collection after every 64 MB of new buffers,
 * which costs more than receiving those bytes.
 */

const maxSpareBuffers = 8;
const maxSpareBytes = 2 * 1024 * 1024;

export class BufferPool {
  readonly #spares: Buffer[] = [];

  /** Returns a buffer of at least `minBytes`, with arbitrary contents. */
  take(minBytes: number): Buffer {
    const spare = this.#spares.pop();
    if (spare !== undefined && spare.length >= minBytes) return spare;
    // A power of two also fits the slightly larger requests that follow.
    return Buffer.allocUnsafeSlow(minBytes > maxSpareBytes ? minBytes : 2 ** Math.ceil(Math.log2(minBytes)));
  }

  /** Makes a buffer from `take` available again. No view of it may be used afterward. */
  release(buffer: Buffer): void {
    if (buffer.length <= maxSpareBytes && this.#spares.length < maxSpareBuffers) this.#spares.push(buffer);
  }
}

/**
 * Keeps the records of a read valid until the reader releases them. A read without a lease is safe too, and
 * so is a lease that is never released. Both only prevent the reuse of their buffers.
 */
import type { LogBufferPool } from './logBufferPool.ts';

export class BufferLease {
  readonly #retained: { readonly pool: LogBufferPool; readonly buffer: ArrayBufferLike }[] = [];

  get isEmpty(): boolean {
    return this.#retained.length === 0;
  }

  add(pool: LogBufferPool, { buffer }: Buffer): void {
    pool.retain(buffer);
    this.#retained.push({ pool, buffer });
  }

  /** The records must not be used afterward. A second call has no effect. */
  release(): void {
    for (const { pool, buffer } of this.#retained.splice(0)) pool.release(buffer);
  }
}

/** Returns the lease of a response's records. Only the last receiver of the response may release it. */
export function getLease(response: object | null): BufferLease | undefined {
  return (response as { readonly lease?: BufferLease } | null)?.lease;
}

/** Adds the lease to a response. It is not part of the encoded message. */
export function withLease<Response extends object>(response: Response, lease: BufferLease): Response {
  return lease.isEmpty ? response : Object.assign(response, { lease });
}

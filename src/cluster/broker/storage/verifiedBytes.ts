/**
 * Caches how many bytes of a file have been verified. Replicas with identical files use the same buffer, so
 * the checksums are computed only once.
 */

const verifiedEnds = new WeakMap<ArrayBufferLike, Map<number, number>>();

/** Records that all batches before `end` are valid. */
export function markVerified(bytes: Buffer, end: number): void {
  const endsByOffset = verifiedEnds.get(bytes.buffer) ?? new Map<number, number>();
  verifiedEnds.set(bytes.buffer, endsByOffset.set(bytes.byteOffset, Math.max(end, getVerifiedEnd(bytes))));
}

/** Returns the position up to which the batches need no further verification. */
export function getVerifiedEnd(bytes: Buffer): number {
  return verifiedEnds.get(bytes.buffer)?.get(bytes.byteOffset) ?? 0;
}

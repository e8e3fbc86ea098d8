/**
 * Up to where the bytes of a file were found whole from their beginning. Replicas of one process share what
 * they have in common: the checksums of a gigabyte are worth computing once.
 */

const verifiedEnds = new WeakMap<ArrayBufferLike, Map<number, number>>();

/** Everything before `end` was found whole. */
export function markVerified(bytes: Buffer, end: number): void {
  const endsByOffset = verifiedEnds.get(bytes.buffer) ?? new Map<number, number>();
  verifiedEnds.set(bytes.buffer, endsByOffset.set(bytes.byteOffset, Math.max(end, getVerifiedEnd(bytes))));
}

/** Whole batches end here that need not be looked at again. */
export function getVerifiedEnd(bytes: Buffer): number {
  return verifiedEnds.get(bytes.buffer)?.get(bytes.byteOffset) ?? 0;
}

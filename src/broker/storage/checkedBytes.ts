/**
 * Up to where the bytes of a file were found whole from their beginning. Replicas of one process share what
 * they have in common: the checksums of a gigabyte are worth computing once.
 */

const checked = new WeakMap<ArrayBufferLike, Map<number, number>>();

/** Everything before `end` was found whole. */
export function rememberWhole(bytes: Buffer, end: number): void {
  const known = checked.get(bytes.buffer) ?? new Map<number, number>();
  checked.set(bytes.buffer, known.set(bytes.byteOffset, Math.max(end, wholeUpTo(bytes))));
}

/** Whole batches end here that need not be looked at again. */
export function wholeUpTo(bytes: Buffer): number {
  return checked.get(bytes.buffer)?.get(bytes.byteOffset) ?? 0;
}

/** The hash function with which Kafka's Java producer maps a key to a partition. */

/** murmur2 with Kafka's seed, as a signed 32-bit number. */
export function murmur2(data: Uint8Array): number {
  const multiplier = 0x5bd1e995;
  const alignedLength = data.length & ~3;
  let hash = 0x9747b28c ^ data.length;
  for (let index = 0; index < alignedLength; index += 4) {
    let block = Math.imul(readInt32LE(data, index), multiplier);
    block = Math.imul(block ^ (block >>> 24), multiplier);
    hash = Math.imul(hash, multiplier) ^ block;
  }
  if (alignedLength < data.length) {
    for (let index = data.length - 1; index >= alignedLength; index--) {
      hash ^= (data[index] ?? 0) << (8 * (index - alignedLength));
    }
    hash = Math.imul(hash, multiplier);
  }
  hash = Math.imul(hash ^ (hash >>> 13), multiplier);
  return hash ^ (hash >>> 15);
}

/** Creating a `DataView` would take longer than hashing a typical key. */
function readInt32LE(data: Uint8Array, index: number): number {
  return (
    (data[index] as number) |
    ((data[index + 1] as number) << 8) |
    ((data[index + 2] as number) << 16) |
    ((data[index + 3] as number) << 24)
  );
}

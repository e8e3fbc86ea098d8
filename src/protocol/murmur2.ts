/** The hash function with which Kafka's Java producer maps a key to a partition. */

/** murmur2 with Kafka's seed, as a signed 32-bit number. */
export function murmur2(data: Uint8Array): number {
  const multiplier = 0x5bd1e995;
  const view = new DataView(data.buffer, data.byteOffset, data.byteLength);
  const alignedLength = data.length & ~3;
  let hash = 0x9747b28c ^ data.length;
  for (let index = 0; index < alignedLength; index += 4) {
    let block = Math.imul(view.getInt32(index, true), multiplier);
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

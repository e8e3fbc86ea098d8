/**
 * The interface for record batch compression. Implementations are injected, because this layer has no
 * dependencies. The broker stores compressed batches unchanged, and only viewers, replay and compaction
 * decompress them.
 */

/** The codec ID in a batch's attributes: 1 is gzip, 2 is snappy, 3 is lz4 and 4 is zstd. */
export type CompressionCodec = 1 | 2 | 3 | 4;

export interface Compression {
  /**
   * Returns the uncompressed bytes. Never allocates much more than `maxBytes`.
   * @throws if the input is malformed or expands beyond `maxBytes`
   */
  decompress(codec: CompressionCodec, bytes: Buffer, maxBytes: number): Buffer;
  compress(codec: CompressionCodec, bytes: Buffer): Buffer;
  /** Allows the reuse of a result of `decompress`. No view of it may be used afterward. */
  release?(bytes: Buffer): void;
}

/**
 * Returns the codec for an ID, or undefined for 0 (no compression) and for the IDs 5 to 7, which Kafka does
 * not define.
 */
export function compressionCodec(codecId: number): CompressionCodec | undefined {
  return codecId === 1 || codecId === 2 || codecId === 3 || codecId === 4 ? codecId : undefined;
}

/** Returns the codec's name in `compression.type`. */
export function compressionName(codec: CompressionCodec): 'gzip' | 'snappy' | 'lz4' | 'zstd' {
  switch (codec) {
    case 1:
      return 'gzip';
    case 2:
      return 'snappy';
    case 3:
      return 'lz4';
    case 4:
      return 'zstd';
  }
}

/**
 * The four compression codecs of Kafka's record batches. Node provides gzip and zstd. Snappy and lz4 are
 * implemented here and are safe for untrusted input. The codecs are used only where batches are decoded
 * (views, replay, compaction). Storing and fetching batches does not need them.
 */
import { constants, gunzipSync, gzipSync, zstdCompressSync, zstdDecompressSync } from 'node:zlib';
import type { Compression } from '../protocol/compression.ts';
import { compressLz4, decompressLz4 } from './lz4.ts';
import { releaseOutput } from './slidingWindow.ts';
import { compressSnappy, decompressSnappy } from './snappy.ts';

const maxChunkBytes = 1024 * 1024;
const chunkMarginFactor = 1.1;
/** The compression ratio of the last batch, which predicts the size of the next one. */
let lastRatio = 4;

/**
 * `decompress` throws if the input is malformed or the output exceeds the limit. It never allocates much more
 * than the limit.
 */
export const codecs: Compression = {
  decompress(codec, bytes, maxBytes) {
    switch (codec) {
      case 1:
        return decompressNatively(gunzipSync, bytes, maxBytes);
      case 2:
        return decompressSnappy(bytes, maxBytes);
      case 3:
        return decompressLz4(bytes, maxBytes);
      case 4:
        return decompressNatively(zstdDecompressSync, bytes, maxBytes);
    }
  },
  compress(codec, bytes) {
    switch (codec) {
      case 1:
        return gzipSync(bytes);
      case 2:
        return compressSnappy(bytes);
      case 3:
        return compressLz4(bytes);
      case 4:
        // Kafka's default level for zstd.
        return zstdCompressSync(bytes, { params: { [constants.ZSTD_c_compressionLevel]: 3 } });
    }
  },
  release: releaseOutput,
};

/** Node copies the output again if it does not fit in one chunk. */
function decompressNatively(
  decompress: (bytes: Buffer, options: { chunkSize: number; maxOutputLength: number }) => Buffer,
  bytes: Buffer,
  maxBytes: number,
): Buffer {
  const expectedBytes = Math.ceil(bytes.length * lastRatio * chunkMarginFactor);
  const chunkSize = Math.max(constants.Z_DEFAULT_CHUNK, Math.min(expectedBytes, maxChunkBytes, maxBytes));
  const output = decompress(bytes, { chunkSize, maxOutputLength: maxBytes });
  lastRatio = output.length / Math.max(1, bytes.length);
  return output;
}

/** Unpacks a key or value that the application has compressed. */
import { gunzipSync, type Inflate, inflateSync, zstdDecompressSync } from 'node:zlib';
import { decompressLz4 } from '../../formats/compression/lz4.ts';
import { decompressSnappy } from '../../formats/compression/snappy.ts';
import { asBuffer } from '../../formats/messages/bytes.ts';
import { detectCompression } from '../../formats/messages/formats/detectCompression.ts';

export const maxUnpackedMb = 16;

/**
 * @throws if the data is damaged, unpacks to more than `maxUnpackedMb`, or has no supported compression
 */
export function unpackPayload(payload: Uint8Array): Buffer {
  const bytes = asBuffer(payload);
  const maxOutputLength = maxUnpackedMb * 1024 * 1024;
  switch (detectCompression(bytes)) {
    case 'gzip':
      return gunzipSync(bytes, { maxOutputLength });
    case 'zlib':
      return inflateOneStream(bytes, maxOutputLength);
    case 'zstd':
      // Without an error, Node returns a part of a truncated frame, and ignores all further frames.
      if (measureZstdFrame(bytes) !== bytes.length) throw new RangeError('Not exactly one zstd frame');
      return zstdDecompressSync(bytes, { maxOutputLength });
    case 'lz4':
      return decompressLz4(bytes, maxOutputLength);
    case 'snappy':
      return decompressSnappy(bytes, maxOutputLength);
    default:
      throw new RangeError('Unsupported compression');
  }
}

/** @throws if data follows the first stream, because Node ignores it */
function inflateOneStream(bytes: Buffer, maxOutputLength: number): Buffer {
  const result: unknown = inflateSync(bytes, { maxOutputLength, info: true });
  const { buffer, engine } = result as { readonly buffer: Buffer; readonly engine: Inflate };
  if (engine.bytesWritten !== bytes.length) throw new RangeError('Not exactly one zlib stream');
  return buffer;
}

/**
 * Returns the size in bytes that the headers of the first frame declare.
 * @throws if a block header is missing
 */
function measureZstdFrame(bytes: Buffer): number {
  const descriptor = bytes.readUInt8(4);
  const isSingleSegment = (descriptor & 0x20) !== 0;
  const hasChecksum = (descriptor & 0x04) !== 0;
  const contentSizeFlag = descriptor >> 6;
  const windowBytes = isSingleSegment ? 0 : 1;
  const dictionaryIdBytes = (1 << (descriptor & 3)) >> 1;
  const contentSizeBytes = isSingleSegment || contentSizeFlag > 0 ? 1 << contentSizeFlag : 0;
  let position = 5 + windowBytes + dictionaryIdBytes + contentSizeBytes;
  let isLastBlock = false;
  while (!isLastBlock) {
    const header = bytes.readUIntLE(position, 3);
    const repeatsOneByte = ((header >> 1) & 3) === 1;
    position += 3 + (repeatsOneByte ? 1 : header >> 3);
    isLastBlock = (header & 1) === 1;
  }
  return hasChecksum ? position + 4 : position;
}

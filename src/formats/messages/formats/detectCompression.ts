/** Recognises a key or value that the application has compressed, by its first bytes. */
import { asBuffer } from '../bytes.ts';

const signatures = [
  ['gzip', '1f8b08'],
  // Only the default level. The headers of the other levels can start a text.
  ['zlib', '789c'],
  ['zstd', '28b52ffd'],
  ['lz4', '04224d18'],
  // The stream of snappy-java, and the framing format. A single block has no signature.
  ['snappy', '82534e41505059'],
  ['snappy', 'ff060000734e61'],
  ['zip', '504b0304'],
  ['xz', 'fd377a585a00'],
] as const;

export type PayloadCompression = (typeof signatures)[number][0];

export const unpackableCompressions: readonly PayloadCompression[] = [
  'gzip',
  'zlib',
  'zstd',
  'lz4',
  'snappy',
];

/** A number or a UUID can start like a signature by chance. */
const maxScalarBytes = 16;

/** Indexed by the first byte, which is unique. Prefilters look it up for every message. */
const signatureTable = Array.from({ length: 256 }, (_, firstByte) => {
  const signature = signatures.find(([, hex]) => Number.parseInt(hex.slice(0, 2), 16) === firstByte);
  return signature && { name: signature[0], prefix: Buffer.from(signature[1], 'hex') };
});

/** Returns undefined unless `bytes[start, end)` starts with a known signature. */
export function detectCompression(
  bytes: Uint8Array,
  start = 0,
  end = bytes.length,
): PayloadCompression | undefined {
  if (end - start <= maxScalarBytes) return undefined;
  const signature = signatureTable[bytes[start] as number];
  if (signature === undefined) return undefined;
  const { name, prefix } = signature;
  for (let index = 1; index < prefix.length; index++)
    if (bytes[start + index] !== prefix[index]) return undefined;
  return name;
}

/** Returns the size that gzip data declares for its content, or 0 for other data. It can be wrong. */
export function estimateUnpackedBytes(bytes: Uint8Array | null): number {
  if (bytes === null || detectCompression(bytes) !== 'gzip') return 0;
  return asBuffer(bytes).readUInt32LE(bytes.length - 4);
}

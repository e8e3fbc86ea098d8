/** The compression of the batches that Eddy publishes. */
import type { CompressionCodec } from '../../../formats/protocol/compression.ts';

/** The values of `compression.type`, and `auto`, which compresses only an oversized message. */
export const compressionChoices = ['none', 'auto', 'gzip', 'snappy', 'lz4', 'zstd'] as const;

export type CompressionChoice = (typeof compressionChoices)[number];

/** `auto` uses gzip, because consumers can read it without an additional library. */
export const codecByChoice: Readonly<Record<CompressionChoice, CompressionCodec | undefined>> = {
  none: undefined,
  auto: 1,
  gzip: 1,
  snappy: 2,
  lz4: 3,
  zstd: 4,
};

/**
 * Encodes and decodes Kafka's checkpoint files: a version, an entry count, and one line per entry. They store
 * log start offsets, high watermarks and leader epochs. A damaged file is treated as missing, and recovery
 * derives its data from other files.
 */
import type { EpochEntry } from '../log/leaderEpochCache.ts';

const version = 0;

/** A line of an offset checkpoint. */
export interface OffsetCheckpointEntry {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

export function encodeOffsetCheckpoint(entries: readonly OffsetCheckpointEntry[]): Buffer {
  return encode(entries.map(({ topic, partition, offset }) => `${topic} ${partition} ${offset}`));
}

/** Returns undefined if the file is missing or malformed. */
export function decodeOffsetCheckpoint(
  bytes: Buffer | undefined,
): readonly OffsetCheckpointEntry[] | undefined {
  const lines = decode(bytes, /^(\S+) (\d+) (\d+)$/);
  return lines?.map(([topic = '', partition, offset]) => ({
    topic,
    partition: Number(partition),
    offset: Number(offset),
  }));
}

export function encodeEpochCheckpoint(entries: readonly EpochEntry[]): Buffer {
  return encode(entries.map(({ epoch, startOffset }) => `${epoch} ${startOffset}`));
}

/** Returns undefined if the file is missing or malformed. */
export function decodeEpochCheckpoint(bytes: Buffer | undefined): readonly EpochEntry[] | undefined {
  const lines = decode(bytes, /^(\d+) (\d+)$/);
  return lines?.map(([epoch, startOffset]) => ({
    epoch: Number(epoch),
    startOffset: Number(startOffset),
  }));
}

function encode(lines: readonly string[]): Buffer {
  return Buffer.from(`${[version, lines.length, ...lines].join('\n')}\n`);
}

function decode(bytes: Buffer | undefined, linePattern: RegExp): readonly (readonly string[])[] | undefined {
  const [fileVersion, count, ...lines] = bytes?.toString('utf8').trimEnd().split('\n') ?? [];
  if (fileVersion !== String(version) || count !== String(lines.length)) return undefined;
  const parsed = lines.map((text) => linePattern.exec(text)?.slice(1));
  return parsed.every((fields) => fields !== undefined) ? parsed : undefined;
}

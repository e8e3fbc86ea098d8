/**
 * Kafka's checkpoint files: a version, a count, and as many lines. They say where logs start, up to where
 * they are committed and where epochs begin; a file that is missing or damaged reads as none, and what it
 * said is found otherwise.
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

/** @returns undefined when there is no such file, or none that can be read */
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

/** @returns undefined when there is no such file, or none that can be read */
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

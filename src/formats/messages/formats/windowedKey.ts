/** Splits the keys that Kafka Streams writes for windowed aggregations into the key and its window. */
import { asBuffer } from '../bytes.ts';

/** The bytes that follow the application's key. Times are big-endian longs. */
const layouts = {
  /** The end and then the start. Changelog topics of session stores have the same layout. */
  'session-windowed': { suffixBytes: 16, startAt: 8, endAt: 0 },
  /** The start, and a 4-byte sequence number. */
  'windowed-changelog': { suffixBytes: 12, startAt: 0, endAt: undefined },
  /** Only the start. The window's size is not stored. */
  windowed: { suffixBytes: 8, startAt: 0, endAt: undefined },
} as const;

export type WindowKind = keyof typeof layouts;

/** Ordered from the longest suffix, because a session key also ends with a start time. */
export const windowKinds = Object.keys(layouts) as readonly WindowKind[];

export interface WindowedKey {
  readonly key: Uint8Array;
  readonly startMs: number;
  readonly endMs: number | undefined;
}

/** The last millisecond of the year 9999. */
const maxTimeMs = 253_402_300_799_999;

/** Returns undefined if the bytes do not end with a window. */
export function splitWindowedKey(bytes: Uint8Array, kind: WindowKind): WindowedKey | undefined {
  const { suffixBytes, startAt, endAt } = layouts[kind];
  const keyLength = bytes.length - suffixBytes;
  if (keyLength < 0) return undefined;
  const readTime = (at: number): number => Number(asBuffer(bytes).readBigUInt64BE(keyLength + at));
  const startMs = readTime(startAt);
  const endMs = endAt === undefined ? undefined : readTime(endAt);
  const isValid = startMs <= (endMs ?? startMs) && (endMs ?? startMs) <= maxTimeMs;
  return isValid ? { key: bytes.subarray(0, keyLength), startMs, endMs } : undefined;
}

/** Shortens the JSON of a windowed key to `u1 @ 2023-11-14T22:13:20Z`. Other text is returned unchanged. */
export function summarizeWindowedKey(text: string): string {
  const [, key, start] = /^\{"key":(.*),"windowStart":"([^"]+)"(?:,"windowEnd":"[^"]+")?\}$/.exec(text) ?? [];
  return key === undefined ? text : `${key.startsWith('"') ? JSON.parse(key) : key} @ ${start}`;
}

/** @param keyJson the decoded key of the application */
export function formatWindowedKey(keyJson: string, { startMs, endMs }: WindowedKey): string {
  const formatTime = (timeMs: number): string => `"${new Date(timeMs).toISOString().replace('.000', '')}"`;
  const end = endMs === undefined ? '' : `,"windowEnd":${formatTime(endMs)}`;
  return `{"key":${keyJson},"windowStart":${formatTime(startMs)}${end}}`;
}

/** The options that add a key, headers or a partition to each message of a file. */
import type { RecordHeader } from '../message.ts';

/** At most one of `key`, `keyField` and `keySeparator` is set. */
export interface MessageOverrides {
  /** Replaces the key of each message. */
  readonly key?: string | undefined;
  /** The path of the key in each JSON value, such as `customer.id` or `value.items[0].sku`. */
  readonly keyField?: string | undefined;
  /** Splits each line into key and value, as in Kafka's console tools. `\t` means a tab. */
  readonly keySeparator?: string | undefined;
  /** If true, each line starts with headers, as with `parse.headers` and `print.headers`. */
  readonly parsesHeaders?: boolean | undefined;
  /** The text that means null in a line that is split. */
  readonly nullMarker?: string | undefined;
  /** Replace the message's headers of the same names. */
  readonly headers?: readonly RecordHeader[] | undefined;
  /** Replaces the partition of each message. The sender must keep partitions. */
  readonly partition?: number | undefined;
}

/** Parses `NAME=VALUE`. Returns undefined if the name or the equals sign is missing. */
export function parseHeaderOption(text: string): RecordHeader | undefined {
  const index = text.indexOf('=');
  return index < 1 ? undefined : { key: text.slice(0, index), value: Buffer.from(text.slice(index + 1)) };
}

/** Returns true if the input is read as lines of Kafka's console tools, whatever it looks like. */
export function splitsLines({ keySeparator, parsesHeaders, nullMarker }: MessageOverrides): boolean {
  return keySeparator !== undefined || parsesHeaders === true || nullMarker !== undefined;
}

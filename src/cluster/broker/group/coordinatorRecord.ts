/** Encodes the records of a coordinator's internal topic. */
import { Reader } from '../../../formats/protocol/bytes.ts';
import { encodePrefixed } from '../../../formats/protocol/prefixedMessage.ts';
import type { AnyStruct, Encodable, Message } from '../../../formats/protocol/schema.ts';
import type { CoordinatorRecord } from './coordinatorLog.ts';

/** The schema version of the keys and values. So far, they have only version 0. */
const version = 0;

/** @param value null for a tombstone */
export function encodeCoordinatorRecord<K extends AnyStruct, V extends AnyStruct>(
  keyMessage: Message<K>,
  key: Encodable<K>,
  valueMessage: Message<V>,
  value: Encodable<V> | null,
): CoordinatorRecord {
  return {
    key: encodePrefixed(keyMessage.key ?? 0, keyMessage, version, key),
    value: value === null ? null : encodePrefixed(version, valueMessage, version, value),
  };
}

/**
 * Reads the epoch at the start of a consumer or share group's metadata value. Ignores the 64-bit hash that
 * Kafka writes after it.
 */
export function readGroupEpoch(value: Buffer): number {
  const reader = new Reader(value);
  reader.int16();
  return reader.int32();
}

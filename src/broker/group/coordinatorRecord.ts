/** One record of a coordinator's topic, from a message for the key and one for the value. */
import { Reader } from '../../protocol/bytes.ts';
import { encodePrefixed } from '../../protocol/prefixedMessage.ts';
import type { AnyStruct, Encodable, Message } from '../../protocol/schema.ts';
import type { CoordinatorRecord } from './coordinatorLog.ts';

/** Of keys and values that have one version so far. */
const version = 0;

/** @param value null: what the key says holds no longer */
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
 * The epoch with which the metadata of consumer and share groups begins. The hash that Kafka writes behind it
 * is a number of 64 bits, and of no use here.
 */
export function readGroupEpoch(value: Buffer): number {
  const reader = new Reader(value);
  reader.int16();
  return reader.int32();
}

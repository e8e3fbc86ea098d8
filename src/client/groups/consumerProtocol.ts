/**
 * Encodes and decodes the subscriptions and assignments that consumers exchange through the coordinator. Each
 * starts with a version, and newer versions only append fields.
 */
import { Reader } from '../../formats/protocol/bytes.ts';
import {
  consumerProtocolAssignment,
  consumerProtocolSubscription,
} from '../../formats/protocol/messages/consumerProtocol.ts';
import { type Decoded, decodeMessage, encodeMessage } from '../../formats/protocol/schema.ts';

type Assignment = Decoded<typeof consumerProtocolAssignment>['assignedPartitions'];

/**
 * Returns an empty list if the bytes are invalid. Brokers do not validate assignments, and some clients use a
 * different format.
 */
export function decodeAssignment(bytes: Buffer): Assignment {
  return (
    tryDecode(() => decodeMessage(consumerProtocolAssignment, 0, skipVersion(bytes)).assignedPartitions) ?? []
  );
}

/** Returns the sorted topics, or undefined if the bytes are invalid. */
export function decodeSubscription(bytes: Buffer): readonly string[] | undefined {
  return tryDecode(() =>
    decodeMessage(consumerProtocolSubscription, 0, skipVersion(bytes)).topics.toSorted(),
  );
}

export function encodeAssignment(assignedPartitions: Assignment): Buffer {
  return Buffer.concat([version0, ...encodeMessage(consumerProtocolAssignment, 0, { assignedPartitions })]);
}

export function encodeSubscription(topics: readonly string[]): Buffer {
  return Buffer.concat([version0, ...encodeMessage(consumerProtocolSubscription, 0, { topics })]);
}

const version0 = Buffer.alloc(2);

function skipVersion(bytes: Buffer): Reader {
  return new Reader(bytes, version0.length);
}

function tryDecode<Value>(decode: () => Value): Value | undefined {
  try {
    return decode();
  } catch {
    return undefined;
  }
}

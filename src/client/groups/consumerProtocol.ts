/**
 * What consumers tell each other through the coordinator: who wants which topics, and who gets which
 * partitions. In front stands the version, and what newer ones add comes last.
 */
import { Reader } from '../../protocol/bytes.ts';
import {
  consumerProtocolAssignment,
  consumerProtocolSubscription,
} from '../../protocol/messages/consumerProtocol.ts';
import { type Decoded, decodeMessage, encodeMessage } from '../../protocol/schema.ts';

type Assignment = Decoded<typeof consumerProtocolAssignment>['assignedPartitions'];

/** Empty when the bytes are none: they are the clients' own affair, and not every client writes Kafka's. */
export function decodeAssignment(bytes: Buffer): Assignment {
  return (
    tryDecode(() => decodeMessage(consumerProtocolAssignment, 0, skipVersion(bytes)).assignedPartitions) ?? []
  );
}

/** The topics, sorted; undefined when the bytes do not say. */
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

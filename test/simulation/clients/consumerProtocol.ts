/**
 * Encodes version 0 of the subscriptions and assignments that classic group members exchange through the
 * coordinator.
 */
import { Reader } from '../../../src/formats/protocol/bytes.ts';
import {
  consumerProtocolAssignment,
  consumerProtocolSubscription,
} from '../../../src/formats/protocol/messages/consumerProtocol.ts';
import { encodeMessage } from '../../../src/formats/protocol/schema.ts';

const version = Buffer.from([0, 0]);

export function encodeSubscription(topic: string): Buffer {
  return Buffer.concat([version, ...encodeMessage(consumerProtocolSubscription, 0, { topics: [topic] })]);
}

export function encodeAssignment(topic: string, partitions: readonly number[]): Buffer {
  const assignedPartitions = [{ topic, partitions }];
  return Buffer.concat([version, ...encodeMessage(consumerProtocolAssignment, 0, { assignedPartitions })]);
}

/** Returns the assigned partitions of the only topic. An empty assignment has no bytes. */
export function decodeAssignment(bytes: Buffer): readonly number[] {
  if (bytes.length === 0) return [];
  const { assignedPartitions } = consumerProtocolAssignment.read(0, new Reader(bytes, version.length));
  return assignedPartitions.flatMap(({ partitions }) => partitions);
}

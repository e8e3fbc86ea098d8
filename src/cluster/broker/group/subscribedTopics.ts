/**
 * Reads the subscribed topics of a classic group's members. Each subscription is decoded as version 0,
 * because every version of the consumer protocol starts with the same fields. The remaining bytes are only
 * needed by the client-side assignors.
 */
import { ProtocolError, Reader } from '../../../formats/protocol/bytes.ts';
import { consumerProtocolSubscription } from '../../../formats/protocol/messages/consumerProtocol.ts';
import { decodeMessage } from '../../../formats/protocol/schema.ts';
import type { ClassicMember } from './classicMember.ts';

/**
 * @param protocolName the group's protocol, or null if it has none
 * @returns null if there is no protocol or a subscription is not in the consumer protocol format
 */
export function subscribedTopics(
  members: Iterable<ClassicMember>,
  protocolName: string | null,
): ReadonlySet<string> | null {
  const topics = new Set<string>();
  for (const member of members) {
    const subscription = protocolName === null ? undefined : member.metadata(protocolName);
    if (subscription === undefined) return null;
    const memberTopics = decodeTopics(subscription);
    if (memberTopics === null) return null;
    for (const topic of memberTopics) topics.add(topic);
  }
  return topics;
}

/** kafka-go declares version 1 without its fields, so only version 0 can be decoded for every client. */
export function decodeTopics(subscription: Buffer): readonly string[] | null {
  const reader = new Reader(subscription);
  try {
    reader.int16();
    return decodeMessage(consumerProtocolSubscription, 0, reader).topics;
  } catch (error) {
    if (error instanceof ProtocolError) return null;
    throw error;
  }
}

/**
 * The topics that brokers keep for themselves (Kafka's Topic.INTERNAL_TOPICS): listed as internal, closed to
 * clients' writes.
 */
import { offsetsTopicName } from './group/coordinatorPartition.ts';

export const transactionTopicName = '__transaction_state';

/** What it is made with, whatever holds for other topics. */
export const transactionTopicConfigs: readonly { readonly name: string; readonly value: string }[] = [
  { name: 'cleanup.policy', value: 'compact' },
  { name: 'compression.type', value: 'uncompressed' },
  { name: 'segment.bytes', value: '104857600' },
  { name: 'unclean.leader.election.enable', value: 'false' },
];

/** How far share groups are (KIP-932). */
export const shareStateTopicName = '__share_group_state';

/** What it is made with. Its coordinators drop what is of no use any more themselves. */
export const shareStateTopicConfigs: readonly { readonly name: string; readonly value: string }[] = [
  { name: 'cleanup.policy', value: 'delete' },
  { name: 'compression.type', value: 'producer' },
  { name: 'retention.ms', value: '-1' },
  { name: 'segment.bytes', value: '104857600' },
];

export function isInternalTopic(name: string): boolean {
  return name === offsetsTopicName || name === transactionTopicName || name === shareStateTopicName;
}

/**
 * Kafka's internal topics (`Topic.INTERNAL_TOPICS`). They are listed as internal, and clients cannot write to
 * them.
 */
import { offsetsTopicName } from './group/coordinatorPartition.ts';

export const transactionTopicName = '__transaction_state';

/** The configs of the transaction state topic, which override the broker defaults. */
export const transactionTopicConfigs: readonly { readonly name: string; readonly value: string }[] = [
  { name: 'cleanup.policy', value: 'compact' },
  { name: 'compression.type', value: 'uncompressed' },
  { name: 'segment.bytes', value: '104857600' },
  { name: 'unclean.leader.election.enable', value: 'false' },
];

/** The topic that stores the progress of share groups (KIP-932). */
export const shareStateTopicName = '__share_group_state';

/**
 * The configs of the share state topic. Retention is off because the share coordinators delete obsolete
 * records themselves.
 */
export const shareStateTopicConfigs: readonly { readonly name: string; readonly value: string }[] = [
  { name: 'cleanup.policy', value: 'delete' },
  { name: 'compression.type', value: 'producer' },
  { name: 'retention.ms', value: '-1' },
  { name: 'segment.bytes', value: '104857600' },
];

export function isInternalTopic(name: string): boolean {
  return name === offsetsTopicName || name === transactionTopicName || name === shareStateTopicName;
}

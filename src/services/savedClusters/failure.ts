/**
 * Converts a Kafka error from running a `.kafka` file to a localized message with a suggested fix. The caller
 * displays it.
 */

import type { Localizer } from '../../base/localizer.ts';
import type { KafkaError } from '../../client/errors.ts';
import { countInDoubt } from '../../client/produce/send/sendError.ts';

/** The quick action to offer with the message. */
export type FailureRemedy = 'createTopic' | 'cluster' | 'none';

export interface ClusterFailure {
  readonly message: string;
  readonly remedy: FailureRemedy;
}

export function describeKafkaError(error: KafkaError, topic: string, l10n: Localizer): ClusterFailure {
  switch (error.name) {
    case 'UNKNOWN_TOPIC_OR_PARTITION':
      return unknownTopicFailure(topic, l10n);
    case 'CLOSED':
      return { message: error.message, remedy: 'cluster' };
    case 'NETWORK':
    case 'BROKER_NOT_AVAILABLE':
      return { message: l10n.t('The cluster is not responding: {0}', error.message), remedy: 'cluster' };
    case 'LEADER_NOT_AVAILABLE':
    case 'NOT_LEADER_OR_FOLLOWER':
      return {
        message: l10n.t('A partition of "{0}" has no leader. Start its brokers or try again later.', topic),
        remedy: 'cluster',
      };
    case 'NOT_ENOUGH_REPLICAS':
    case 'NOT_ENOUGH_REPLICAS_AFTER_APPEND':
      return {
        message: l10n.t(
          '"{0}" has fewer in-sync replicas than min.insync.replicas requires. Start the stopped brokers or lower min.insync.replicas.',
          topic,
        ),
        remedy: 'cluster',
      };
    case 'NO_MAJORITY':
      // Another attempt could duplicate a message that is possibly stored.
      if (countInDoubt(error) > 0)
        return {
          message: l10n.t('No majority: no leader can be elected. Start a stopped broker.'),
          remedy: 'cluster',
        };
      return {
        message: l10n.t('No majority: no leader can be elected. Start a stopped broker, then try again.'),
        remedy: 'cluster',
      };
    case 'CANCELLED':
      return {
        message: l10n.t('Cancelled. Messages that were not confirmed may still have arrived.'),
        remedy: 'none',
      };
    case 'INVALID_TOPIC_EXCEPTION':
      return { message: l10n.t('"{0}" is not a valid topic name.', topic), remedy: 'none' };
    case 'MESSAGE_TOO_LARGE':
    case 'RECORD_LIST_TOO_LARGE':
      return {
        message: l10n.t('The message is larger than topic "{0}" allows (max.message.bytes).', topic),
        remedy: 'none',
      };
    default:
      return { message: l10n.t('{0}: {1}', error.name, error.message), remedy: 'none' };
  }
}

export function unknownTopicFailure(topic: string, l10n: Localizer): ClusterFailure {
  return { message: l10n.t('Topic "{0}" does not exist.', topic), remedy: 'createTopic' };
}

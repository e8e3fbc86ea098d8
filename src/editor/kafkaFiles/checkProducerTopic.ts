/** Reports a missing topic or partition immediately. The client would retry for several seconds first. */
import * as vscode from 'vscode';
import type { ProducerPlan } from '../../formats/kafkaFile/plan.ts';
import { checkPartitionsExist } from '../../services/run/preconditions.ts';
import { unknownTopicFailure } from '../../services/savedClusters/failure.ts';
import { showNotice } from '../common/showNotice.ts';
import type { KnownTopics } from '../naming/knownTopics.ts';
import type { BlockCluster, FailureNotifier } from './failureNotifier.ts';

export async function checkProducerTopic(
  topics: KnownTopics,
  failures: FailureNotifier,
  origin: BlockCluster,
  plan: ProducerPlan,
  retry: () => void,
): Promise<boolean> {
  const name = plan.topic.text;
  const isCurrent = await topics.refresh(!topics.current.includes(name));
  origin.connection.signal.throwIfAborted();
  // Publishing reports a cluster that does not respond.
  if (!isCurrent) return true;
  const topic = topics.topic(name);
  const partitionError = checkPartitionsExist(plan.partition, topic, vscode.l10n);
  if (partitionError !== undefined) {
    void showNotice('error', partitionError);
    return false;
  }
  if (topic === undefined && origin.connection.autoCreatesTopics === false) {
    void failures.show(origin, unknownTopicFailure(name, vscode.l10n), name, retry);
    return false;
  }
  return true;
}

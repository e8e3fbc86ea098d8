/** Recognizes dead-letter and retry topics. A user who reads them still publishes to the original topic. */
import { isDeadLetterName, isRetryName } from '../../src/formats/naming/derivedTopics.ts';
import type { DashboardUpdate } from '../../src/views/dashboard/dashboardProtocol.ts';
import { clusterLifetime } from '../page/lifetime.ts';

/** The topic of the last dead letter that the user has opened. It can have any name. */
const deadLetterTopic = clusterLifetime.variable<string | undefined>(undefined);

export function trackDeadLetters(message: DashboardUpdate): void {
  if (message.type !== 'recordDetail' || !message.detail?.originalTopic) return;
  const { topic, originalTopic } = message.detail;
  if (originalTopic !== topic) deadLetterTopic.value = topic;
}

export function isFailureTopic(name: string): boolean {
  return isDeadLetterName(name) || isRetryName(name) || name === deadLetterTopic.value;
}

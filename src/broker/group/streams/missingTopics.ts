/**
 * Repartition topics and changelogs that are not there: the coordinator has them created for the member that
 * is told of them.
 */
import { clusterName } from '../../security/resources.ts';
import { getNumericGroupConfig } from '../groupConfigs.ts';
import type { RequestContext, ShardState } from '../shardState.ts';
import type { InternalTopic } from './configuredTopology.ts';

/** How many refusals are told. */
const maxReportedFailures = 3;

/** @returns what there is to say beside that they are missing; empty while they are on their way */
export function createMissingTopics(
  { configs, createTopics }: ShardState,
  groupId: string,
  missing: readonly InternalTopic[],
  { rights, clientId }: RequestContext,
): string {
  const canCreateAll = rights.may('create', 'cluster', clusterName);
  const forbidden = missing.filter(({ name }) => !canCreateAll && !rights.may('create', 'topic', name));
  if (forbidden.length > 0) {
    return `; Unauthorized to CREATE on topics ${forbidden.map(({ name }) => name).join()}.`;
  }
  const topics = missing.map(({ name, partitions, replicationFactor, topicConfigs }) => ({
    name,
    numPartitions: partitions,
    replicationFactor: replicationFactor || -1,
    configs: topicConfigs.map(({ key, value }) => ({ name: key, value })),
  }));
  // As in Kafka, who has heard of a refusal has had time to mend it before the next attempt.
  const retryAfterMs = 2 * getNumericGroupConfig(configs, groupId, 'streams.heartbeat.interval.ms');
  const failures = [...createTopics(topics, clientId, retryAfterMs)];
  if (failures.length === 0) return '';
  const reported = failures.slice(0, maxReportedFailures).map(([name, reason]) => `${name} (${reason})`);
  const more =
    failures.length > maxReportedFailures ? ` and ${failures.length - maxReportedFailures} more` : '';
  return `; Creation failed: ${reported.join()}${more}.`;
}

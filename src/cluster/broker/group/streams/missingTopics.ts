/** Creates missing repartition and changelog topics on behalf of the member that sent the heartbeat. */
import { clusterResourceName } from '../../security/resources.ts';
import { getNumericGroupConfig } from '../groupConfigs.ts';
import type { RequestContext, ShardState } from '../shardState.ts';
import type { InternalTopic } from './configuredTopology.ts';

const maxReportedFailures = 3;

/** @returns text to append to the status for missing topics, or an empty string if creation is in progress */
export function createMissingTopics(
  { configs, createTopics }: ShardState,
  groupId: string,
  missing: readonly InternalTopic[],
  { permissions, clientId }: RequestContext,
): string {
  const canCreateAll = permissions.allows('create', 'cluster', clusterResourceName);
  const forbidden = missing.filter(
    ({ name }) => !canCreateAll && !permissions.allows('create', 'topic', name),
  );
  if (forbidden.length > 0) {
    return `; Unauthorized to CREATE on topics ${forbidden.map(({ name }) => name).join()}.`;
  }
  const topics = missing.map(({ name, partitions, replicationFactor, topicConfigs }) => ({
    name,
    numPartitions: partitions,
    replicationFactor: replicationFactor || -1,
    configs: topicConfigs.map(({ key, value }) => ({ name: key, value })),
  }));
  // As in Kafka, wait two heartbeat intervals after a failed creation, so that the members receive the error
  // before the next attempt.
  const retryAfterMs = 2 * getNumericGroupConfig(configs, groupId, 'streams.heartbeat.interval.ms');
  const failures = [...createTopics(topics, clientId, retryAfterMs)];
  if (failures.length === 0) return '';
  const reported = failures.slice(0, maxReportedFailures).map(([name, reason]) => `${name} (${reason})`);
  const more =
    failures.length > maxReportedFailures ? ` and ${failures.length - maxReportedFailures} more` : '';
  return `; Creation failed: ${reported.join()}${more}.`;
}

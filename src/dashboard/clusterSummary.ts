/** What the panel's frame says of the cluster: its name, brokers, and the names to choose from. */
import type { ClusterInfo, TopicInfo } from '../client/model.ts';
import type { KnownGroup } from '../clusters/live/clusterReading.ts';
import type { ClusterSummary } from './panelProtocol.ts';

interface SummaryInput {
  readonly name: string;
  readonly cluster: ClusterInfo;
  readonly groups: readonly KnownGroup[];
  readonly withoutMajority: boolean;
}

const stoppedSummary: ClusterSummary = {
  status: 'stopped',
  name: '',
  brokers: 0,
  expectedBrokers: 0,
  withoutMajority: false,
  topics: [],
  groups: [],
  staleGroups: [],
};

/** undefined = no cluster runs. */
export function summarizeCluster(input: SummaryInput | undefined): ClusterSummary {
  if (input === undefined) return stoppedSummary;
  const { cluster, groups } = input;
  const alive = cluster.brokers.filter(({ unreachable }) => unreachable !== true).map(({ id }) => id);
  const replicas = cluster.topics.flatMap((topic) =>
    topic.partitions.flatMap((partition) => partition.replicas),
  );
  return {
    status: 'running',
    name: input.name,
    brokers: alive.length,
    expectedBrokers: new Set([...replicas, ...cluster.brokers.map((broker) => broker.id)]).size,
    withoutMajority: input.withoutMajority,
    topics: visibleTopics(cluster).map((topic) => ({
      name: topic.name,
      partitions: topic.partitions.length,
    })),
    groups: groups.map((group) => group.groupId).sort(),
    staleGroups: groups
      .filter(({ lastKnown, coordinator }) => lastKnown === true || !alive.includes(coordinator))
      .map((group) => group.groupId),
  };
}

/** Topics of the user, in order of name; Kafka's own are nothing to publish to or to watch. */
function visibleTopics(cluster: ClusterInfo): readonly TopicInfo[] {
  return cluster.topics
    .filter((topic) => !topic.internal && !topic.name.startsWith('__'))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

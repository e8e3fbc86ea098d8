/** What the panel's frame says of the cluster: its name, brokers, and the names to choose from. */
import type { ClusterInfo, TopicInfo } from '../client/model.ts';
import type { KnownGroup } from '../clusters/live/clusterReading.ts';
import type { ClusterSummary } from './panelProtocol.ts';

interface KnownCluster {
  readonly name: string;
  readonly cluster: ClusterInfo;
  readonly groups: readonly KnownGroup[];
  readonly withoutMajority: boolean;
}

const nothing: ClusterSummary = {
  status: 'stopped',
  name: '',
  brokers: 0,
  expectedBrokers: 0,
  withoutMajority: false,
  topics: [],
  groups: [],
  silentGroups: [],
};

/** undefined = no cluster runs. */
export function summaryOf(known: KnownCluster | undefined): ClusterSummary {
  if (known === undefined) return nothing;
  const { cluster, groups } = known;
  const alive = cluster.brokers.filter(({ unreachable }) => unreachable !== true).map(({ id }) => id);
  const replicas = cluster.topics.flatMap((topic) => topic.partitions.flatMap((one) => one.replicas));
  return {
    status: 'running',
    name: known.name,
    brokers: alive.length,
    expectedBrokers: new Set([...replicas, ...cluster.brokers.map((broker) => broker.id)]).size,
    withoutMajority: known.withoutMajority,
    topics: visibleTopics(cluster).map((one) => ({ name: one.name, partitions: one.partitions.length })),
    groups: groups.map((group) => group.groupId).sort(),
    silentGroups: groups
      .filter(({ lastKnown, coordinator }) => lastKnown === true || !alive.includes(coordinator))
      .map((group) => group.groupId),
  };
}

/** Topics of the user, in order of name; Kafka's own are nothing to publish to or to watch. */
function visibleTopics(cluster: ClusterInfo): readonly TopicInfo[] {
  return cluster.topics
    .filter((topic) => !topic.internal && !topic.name.startsWith('__'))
    .sort((one, other) => (one.name < other.name ? -1 : 1));
}

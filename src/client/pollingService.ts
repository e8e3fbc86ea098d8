/** The steps of describing groups, for a caller that retains the results and repeats only some steps. */
import { metadataApi } from '../formats/protocol/messages/metadata.ts';
import { describeCluster, findTopicInfo } from './connection/metadata.ts';
import { type KnownStart, listOffsets } from './consume/offsets.ts';
import { describeListedGroups, type GroupState, type ListedGroup } from './groups/groups.ts';
import type { PartitionOffsets } from './model.ts';
import type { OpenCluster } from './openCluster.ts';

/** The calls use the last metadata, regardless of its age. */
export interface PollingService {
  /** Logs in to all brokers in parallel, so that the first calls do not wait for one login after another. */
  connect(): Promise<void>;
  /** With `active`, brokers since Kafka 2.6 omit the groups without members. */
  listGroups(scope: 'all' | 'active'): Promise<readonly ListedGroup[]>;
  /** Omits deleted groups. A group that cannot be described has a `failure`. */
  describeGroups(groups: readonly ListedGroup[]): Promise<readonly GroupState[]>;
  /** Omits the partitions whose leader has changed or does not respond. */
  listOffsets(topics: readonly string[], getStart?: KnownStart): Promise<readonly PartitionOffsets[]>;
}

const activeStates = [
  'Stable',
  'PreparingRebalance',
  'CompletingRebalance',
  'Assigning',
  'Reconciling',
  'NotReady',
];

export function createPollingService(open: () => OpenCluster): PollingService {
  return {
    async connect() {
      const { pool } = open();
      const { brokers } = (await describeCluster(pool, [])).cluster;
      await Promise.all(brokers.map((broker) => pool.version(metadataApi, broker)));
    },
    async listGroups(scope) {
      const cluster = await open().lastMetadata();
      return await open().listGroups(cluster, scope === 'active' ? activeStates : []);
    },
    describeGroups: async (groups) => await describeListedGroups(open().pool, groups),
    async listOffsets(topics, getStart) {
      const cluster = await open().lastMetadata();
      const partitions = topics.flatMap(
        (topic) =>
          findTopicInfo(cluster, topic)?.partitions.map(({ partition }) => ({ topic, partition })) ?? [],
      );
      return await listOffsets(open().pool, cluster, partitions, 'read_uncommitted', getStart);
    },
  };
}

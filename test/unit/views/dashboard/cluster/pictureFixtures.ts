/** Builds the groups and the input for the tests of the Cluster view's picture. */
import { englishFormatter } from '../../../../../src/base/formattingLocalizer.ts';
import type { GroupDetail, GroupMember, TopicInfo } from '../../../../../src/client/model.ts';
import type { PictureInput } from '../../../../../src/views/dashboard/cluster/topicPicture.ts';
import type { GroupTopicSnapshot } from '../../../../../src/views/dashboard/groups/groupsProtocol.ts';
import { GroupWatcher } from '../../../../../src/views/dashboard/groups/groupWatcher.ts';
import { createSnapshot, partition, topic } from '../../sidebar/support.ts';
import { withProgress } from '../withProgress.ts';

export function createTopic(name: string, partitionCount = 3): TopicInfo {
  return topic(
    name,
    Array.from({ length: partitionCount }, (_, index) => partition(index, { leader: 1 })),
  );
}

export function createMember(name: string, partitions: readonly number[], topic = 'orders'): GroupMember {
  const assignment = partitions.length === 0 ? [] : [{ topic, partitions }];
  return { memberId: name, clientId: name, host: '', subscribedTopics: [topic], assignment };
}

/** @param lags the lag of each partition, by topic */
export function createGroup(
  change: Partial<GroupDetail>,
  lags: Readonly<Record<string, readonly number[]>> = { orders: [1, 2, 4] },
): GroupDetail {
  const partitions = Object.entries(lags).flatMap(([topic, values]) =>
    values.map((lag, partition) => {
      const owner = change.members?.find(({ assignment }) =>
        assignment.some((item) => item.topic === topic && item.partitions.includes(partition)),
      );
      return {
        topic,
        partition,
        start: 0,
        end: 10 + lag,
        committed: 10,
        lag,
        removed: 0,
        memberId: owner?.memberId,
      };
    }),
  );
  const summary = { groupId: 'billing', state: 'Stable', protocolType: 'consumer', protocol: 'range' };
  return withProgress({ ...summary, coordinator: 2, members: [], partitions, ...change });
}

/** Returns the snapshot that Groups shows for this topic. */
export function watchGroup(
  group: GroupDetail,
  shown = createTopic('orders'),
): Promise<GroupTopicSnapshot | null> {
  const source = { describeGroup: async () => group, offsets: async () => [], eddy: async () => undefined };
  const cluster = { ...createSnapshot().cluster, topics: [shown, createTopic('payments')] };
  const target = { group: group.groupId, topic: shown.name };
  return new GroupWatcher(englishFormatter).poll(
    source,
    cluster,
    target,
    () => new Map(),
    undefined,
    () => 0,
  );
}

export const defaultInput: PictureInput = {
  topic: createTopic('orders'),
  replicas: [],
  runningBrokers: new Set([1, 2, 3]),
  reassignments: [],
  growingPartitions: new Set(),
  publishers: [],
  groups: [],
  group: null,
  isGroupStale: false,
  asOf: null,
};

/** Finds the partitions that a group should read, but has never read. */
import { addTo } from '../../../base/collections/multimap.ts';
import { type GroupState, listSubscribedTopics, type ProgressSource } from '../clusterState.ts';
import { isOwnChangelog } from './isOwnChangelog.ts';
import { hasManualConsumer } from './manualConsumer.ts';
import type { PartitionView } from './measurePartition.ts';
import { PartitionHistory } from './partitionHistory.ts';

/**
 * Returns the partitions of the group's topics that `views` omits, unless they are known to be empty. They
 * have neither an owner nor a commit, so their lag depends on the `auto.offset.reset` of a future owner.
 */
export function listUnreadViews(
  source: ProgressSource,
  group: GroupState,
  views: readonly PartitionView[],
): readonly PartitionView[] {
  const listedByTopic = new Map<string, number[]>();
  for (const { history } of views) addTo(listedByTopic, history.topic, history.partition);
  const unread: PartitionView[] = [];
  for (const topic of listExpectedTopics(group, views)) {
    const listed = new Set(listedByTopic.get(topic));
    const count = source.countPartitions(topic);
    for (let partition = 0; partition < count; partition++) {
      if (listed.has(partition)) continue;
      const range = source.getRange({ topic, partition });
      if (range !== undefined && range.end <= range.start) continue;
      const history = new PartitionHistory(group.groupId, { topic, partition }, undefined);
      unread.push({ source, group, history, owner: undefined, readers: [], reportedLag: undefined });
    }
  }
  return unread;
}

/** Returns the topics of which the group should read every partition. */
function listExpectedTopics(group: GroupState, views: readonly PartitionView[]): Iterable<string> {
  if (group.members.length > 0)
    return listSubscribedTopics(group).filter((topic) => !isOwnChangelog(group, topic));
  return views.some(hasManualConsumer) ? [] : new Set(views.map(({ history }) => history.topic));
}

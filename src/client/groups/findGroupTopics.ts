/** Finds the topics of a reset that covers a whole group. */
import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import type { ClusterService } from '../clusterService.ts';
import { findTopicInfo } from '../connection/metadata.ts';
import type { ClusterInfo, GroupDetail, TopicInfo } from '../model.ts';
import { listOffsetTopics } from './groupPlan.ts';

export interface GroupTopics {
  readonly topics: readonly TopicInfo[];
  /** True if the user's permissions may hide further topics of the group. */
  readonly mayHideTopics?: boolean;
  /** The partitions of further topics in which the group's offset is unknown, because they have no leader. */
  readonly unknownPartitions?: readonly TopicPartition[];
}

/** A broker denies any name that no ACL allows, so this topic does not have to exist. */
const probeTopic = 'eddy-permission-check';

/** Returns the existing topics in which the group has an offset. The coordinator omits hidden topics. */
export async function findGroupTopics(service: ClusterService, group: GroupDetail): Promise<GroupTopics> {
  const cluster = await service.metadata();
  const topics = listOffsetTopics(group).flatMap((name) => findTopicInfo(cluster, name) ?? []);
  // The coordinator omits a share group's offset in a partition without a leader.
  const candidates = group.type === 'share' ? cluster.topics : [];
  const unknownPartitions = candidates
    .filter((topic) => !topic.internal && !topics.includes(topic))
    .flatMap(({ name, partitions }) =>
      partitions.filter(({ leader }) => leader < 0).map(({ partition }) => ({ topic: name, partition })),
    );
  return { topics, unknownPartitions, mayHideTopics: await isAnyTopicDenied(service, cluster) };
}

/** A user who may describe the cluster can still be denied most topics, or those of one ACL. */
async function isAnyTopicDenied({ admin }: ClusterService, cluster: ClusterInfo): Promise<boolean> {
  if (cluster.completeness === 'filtered') return true;
  if ((await admin.listDeniedTopics([probeTopic])).length > 0) return true;
  try {
    const resources = (await admin.describeAcls()) ?? [];
    const names = resources.filter(({ type }) => type === 'topic').map(({ name }) => name);
    return (await admin.listDeniedTopics(names)).length > 0;
  } catch {
    // Without the ACLs, a hidden topic cannot be ruled out.
    return true;
  }
}

/** Finds the topics of a reset that covers a whole group. */
import { explainIncompleteList } from '../../base/completeness.ts';
import type { Localizer } from '../../base/localizer.ts';
import type { ClusterService } from '../clusterService.ts';
import { findTopicInfo } from '../connection/metadata.ts';
import type { GroupDetail, TopicInfo } from '../model.ts';
import { listOffsetTopics } from './groupPlan.ts';

export interface GroupTopics {
  readonly topics: readonly TopicInfo[];
  /** Returns the reason why the group may have offsets in further topics. */
  readonly describeGap: (l10n: Localizer) => string | undefined;
}

/** A broker denies any name that no ACL allows, so this topic does not have to exist. */
const probeTopic = 'eddy-permission-check';

/** Returns the existing topics in which the group has an offset. The coordinator omits hidden topics. */
export async function findGroupTopics(service: ClusterService, group: GroupDetail): Promise<GroupTopics> {
  const cluster = await service.metadata();
  const topics = listOffsetTopics(group).flatMap((name) => findTopicInfo(cluster, name) ?? []);
  const mayHideTopics =
    cluster.completeness === 'filtered' || (await service.admin.listDeniedTopics([probeTopic])).length > 0;
  const isOffline = ({ partitions }: TopicInfo): boolean => partitions.some(({ leader }) => leader < 0);
  const describeGap = (l10n: Localizer): string | undefined => {
    if (mayHideTopics)
      return l10n.t('Your permissions may hide other topics of this group. They are not reset.');
    // The coordinator does not return the start offset of a partition without a leader.
    if (group.type === 'share' && cluster.topics.some((topic) => isOffline(topic) && !topics.includes(topic)))
      return explainIncompleteList('topics', 'unavailable', l10n);
    return undefined;
  };
  return { topics, describeGap };
}

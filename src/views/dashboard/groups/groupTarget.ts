/** The group that a dialog changes, and the prompt for one of its topics. */
import type { ClusterService } from '../../../client/clusterService.ts';
import type { GroupDetail } from '../../../client/model.ts';
import type { HostDialogs, PickItem } from '../host/dashboardHost.ts';

export interface GroupTarget {
  readonly service: ClusterService;
  readonly group: string;
  /** If the topic or the member is missing, a dialog that needs it prompts for it. */
  readonly topic?: string | undefined;
  readonly member?: string | undefined;
}

/**
 * Prompts for one of the group's topics, unless it has only one.
 * @param allItem the last entry, if the dialog can change all topics
 */
export async function pickGroupTopic<All = never>(
  host: HostDialogs,
  service: Pick<ClusterService, 'metadata'>,
  { groupId, partitions, type }: Pick<GroupDetail, 'groupId' | 'partitions' | 'type'>,
  title: string,
  allItem?: PickItem<All>,
): Promise<string | All | undefined> {
  const { l10n } = host;
  const topics = [...new Set(partitions.map(({ topic }) => topic))];
  if (topics.length === 0) {
    // The coordinator omits the offsets of hidden topics.
    const { completeness } = await service.metadata([]);
    let message = l10n.t('{0} has no committed offsets.', groupId);
    if (completeness !== 'complete') message = l10n.t('{0} has no offsets in visible topics.', groupId);
    else if (type === 'share') message = l10n.t('{0} has no start offsets.', groupId);
    void host.notify('info', message);
  }
  if (topics.length <= 1) return topics[0];
  const items = topics.map((topic) => ({ label: topic, value: topic }));
  if (allItem === undefined) {
    const placeholder = l10n.t('Select a topic. The offsets in the other topics do not change.');
    return await host.pick(items, { title, placeholder });
  }
  const placeholder = l10n.t('Select one topic, or all topics.');
  return await host.pick<string | All>([...items, allItem], { title, placeholder });
}

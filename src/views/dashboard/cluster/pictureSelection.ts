/** Selects the topic and the group of the picture. A default remains selected, so that the view is calm. */
import { readsTopic } from '../../../client/groups/groupsOfTopic.ts';
import type { TopicInfo } from '../../../client/model.ts';
import type { ClientList } from '../../../cluster/diagnosis/clientList.ts';
import { isUserTopic } from '../../../formats/naming/derivedTopics.ts';
import type { ClusterSnapshot, PolledGroup } from '../../../services/clusters/live/clusterSnapshot.ts';
import { rankGroups } from '../groups/rankGroups.ts';
import type { PictureTarget } from './clusterRequests.ts';

export interface SelectedPicture {
  readonly topic: TopicInfo;
  readonly group: PolledGroup | undefined;
  /** The IDs of the topic's groups, the preferred ones first. */
  readonly groups: readonly string[];
}

export class PictureSelection {
  #topic = '';
  #group = '';

  /** A default replaces a topic that does not exist, or a group that does not read the topic. */
  select(target: PictureTarget, snapshot: ClusterSnapshot, clients: ClientList): SelectedPicture | undefined {
    const findTopic = (name: string) => snapshot.cluster.topics.find((topic) => topic.name === name);
    const topic = findTopic(target.topic) ?? findTopic(this.#topic) ?? findDefaultTopic(snapshot, clients);
    if (topic === undefined) return undefined;
    if (topic.name !== this.#topic) this.#group = '';
    this.#topic = topic.name;
    const permitted = snapshot.groups.filter(({ failure }) => failure?.name !== 'GROUP_AUTHORIZATION_FAILED');
    // During a rebalance, a group without commits reports no topic.
    const readers = rankGroups(
      permitted.filter((group) => group.groupId === this.#group || readsTopic(group, topic.name)),
    );
    const findGroup = (id: string) => readers.find(({ groupId }) => groupId === id);
    const group = findGroup(target.group) ?? findGroup(this.#group) ?? readers[0];
    // A leftover group is replaced when an application starts.
    if (group !== undefined && group.members.length > 0) this.#group = group.groupId;
    return { topic, group, groups: readers.map(({ groupId }) => groupId) };
  }
}

/** Prefers the busiest topic, then one with a consumer, and then one with messages. */
function findDefaultTopic(snapshot: ClusterSnapshot, { clients }: ClientList): TopicInfo | undefined {
  const topics = new Map(snapshot.cluster.topics.filter(isUserTopic).map((topic) => [topic.name, topic]));
  const writes = clients
    .flatMap((client) => client.writes)
    .sort((a, b) => b.messagesPerSecond - a.messagesPerSecond || b.messageCount - a.messageCount);
  const assignments = snapshot.groups
    .flatMap(({ members }) => members)
    .flatMap((member) => member.assignment);
  const filled = snapshot.offsets.filter(({ low, high }) => high > low);
  const used = [...writes, ...assignments, ...filled].find(({ topic }) => topics.has(topic));
  if (used !== undefined) return topics.get(used.topic);
  // On a shared cluster, the first topic usually belongs to another team.
  return snapshot.topicsAt === undefined ? [...topics.values()][0] : undefined;
}

/** Selects the topic and the group of the picture. A default remains selected, so that the view is calm. */
import { readsTopic } from '../../../client/groups/groupsOfTopic.ts';
import type { TopicInfo } from '../../../client/model.ts';
import type { ClientList } from '../../../cluster/diagnosis/clientList.ts';
import { isUserTopic } from '../../../formats/naming/derivedTopics.ts';
import type { ClusterSnapshot, PolledGroup } from '../../../services/clusters/live/clusterSnapshot.ts';
import { rankGroups } from '../groups/rankGroups.ts';
import type { PictureTarget } from './clusterRequests.ts';
import { SuccessorFinder } from './successorFinder.ts';

export interface SelectedPicture {
  readonly topic: TopicInfo;
  readonly group: PolledGroup | undefined;
  /** The IDs of the topic's groups, the preferred ones first. */
  readonly groups: readonly string[];
  readonly successor: string | undefined;
}

export class PictureSelection {
  #topic = '';
  /** Empty while the default has no traffic, so that the first topic with traffic replaces it. */
  #retainedTopic = '';
  #group = '';
  readonly #successors = new SuccessorFinder();

  /** A default replaces a topic that does not exist, or a group that does not read the topic. */
  select(target: PictureTarget, snapshot: ClusterSnapshot, clients: ClientList): SelectedPicture | undefined {
    const findTopic = (name: string) => snapshot.cluster.topics.find((topic) => topic.name === name);
    const retained =
      findTopic(target.topic) ?? findTopic(this.#retainedTopic) ?? findBusyTopic(snapshot, clients);
    this.#retainedTopic = retained?.name ?? '';
    const topic = retained ?? findTopic(this.#topic) ?? findQuietTopic(snapshot);
    if (topic === undefined) return undefined;
    if (topic.name !== this.#topic) this.#group = '';
    this.#topic = topic.name;
    const permitted = snapshot.groups.filter(({ failure }) => failure?.name !== 'GROUP_AUTHORIZATION_FAILED');
    // During a rebalance, a group without commits reports no topic.
    const readers = rankGroups(
      permitted.filter((group) => group.groupId === this.#group || readsTopic(group, topic.name)),
    );
    // A folded group never runs again, because each run of its application generates another ID.
    const previous = readers.find(({ groupId, isFolded }) => groupId === this.#group && !isFolded);
    const group = readers.find(({ groupId }) => groupId === target.group) ?? previous ?? readers[0];
    // A leftover group is replaced when an application starts.
    if (group !== undefined && group.members.length > 0) this.#group = group.groupId;
    const successor = group && this.#successors.find(topic.name, group, readers, snapshot);
    return { topic, group, groups: readers.map(({ groupId }) => groupId), successor };
  }
}

/**
 * Returns a topic with known traffic. It prefers one with a consumer, and then the busiest one. Stored
 * messages count only with a consumer, because they can be days old.
 */
function findBusyTopic(snapshot: ClusterSnapshot, { clients }: ClientList): TopicInfo | undefined {
  const writes = clients
    .flatMap((client) => client.writes)
    .sort((a, b) => b.messagesPerSecond - a.messagesPerSecond || b.messageCount - a.messageCount);
  const written = listUserTopics(writes, snapshot);
  return findAssignedTopic([...written, ...listFilledTopics(snapshot)], snapshot) ?? written[0];
}

function findQuietTopic(snapshot: ClusterSnapshot): TopicInfo | undefined {
  const topics = snapshot.cluster.topics.filter(isUserTopic);
  // On a shared cluster, the first topic usually belongs to another team.
  const first = snapshot.topicsAt === undefined ? topics[0] : undefined;
  return listFilledTopics(snapshot)[0] ?? findAssignedTopic(topics, snapshot) ?? first;
}

function listFilledTopics(snapshot: ClusterSnapshot): readonly TopicInfo[] {
  const filled = snapshot.offsets.filter(({ low, high }) => high > low);
  return listUserTopics(filled, snapshot);
}

function listUserTopics(items: readonly { topic: string }[], { cluster }: ClusterSnapshot): TopicInfo[] {
  const topics = new Map(cluster.topics.filter(isUserTopic).map((topic) => [topic.name, topic]));
  return items.flatMap(({ topic }) => topics.get(topic) ?? []);
}

function findAssignedTopic(topics: readonly TopicInfo[], { groups }: ClusterSnapshot): TopicInfo | undefined {
  const assignments = groups.flatMap(({ members }) => members).flatMap(({ assignment }) => assignment);
  const names = new Set(assignments.map(({ topic }) => topic));
  return topics.find(({ name }) => names.has(name));
}

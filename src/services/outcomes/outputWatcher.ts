/** Finds the topics that applications write to after a send, and the new messages in failure topics. */
import type { ClusterService } from '../../client/clusterService.ts';
import { localError } from '../../client/errors.ts';
import type { GroupDetail, PartitionOffsets } from '../../client/model.ts';
import { queryEddy } from '../../client/queryEddy.ts';
import { isDefaultClientId, isEddyClientId } from '../../cluster/diagnosis/clientFamily.ts';
import type { PublisherList, TopicPublisher } from '../../cluster/diagnosis/clientList.ts';
import { isSamePartition } from '../../cluster/diagnosis/clusterState.ts';
import type { MessageRange } from '../../cluster/diagnosis/progress/singleOutMessage.ts';
import { isStreamsTopic } from '../../formats/naming/derivedTopics.ts';

export interface SendOutputs {
  /** The topics that each group's application has written to, by group ID. Empty on another Kafka. */
  readonly writtenTopics: ReadonlyMap<string, readonly string[]>;
  /** The new messages in the stated failure topics, from any publisher. */
  readonly statedFailures: readonly MessageRange[];
  /** The stated failure topics that the cluster does not list. The first failure can create them. */
  readonly missingTopics: readonly string[];
}

export class OutputWatcher {
  /** The topics in which, as the user has stated, a message means a failure. */
  readonly failureTopics: readonly string[];
  readonly #service: ClusterService;
  #initialOffsets: readonly PartitionOffsets[] = [];
  /** The time of the latest write before the send, on the cluster's clock. */
  #initialSentAt = 0;

  constructor(service: ClusterService, failureTopics: readonly string[]) {
    this.#service = service;
    this.failureTopics = [...new Set(failureTopics)];
  }

  /**
   * Call it before the send.
   * @throws {KafkaError} if the offsets of a failure topic are unknown
   */
  async start(): Promise<void> {
    this.#initialOffsets = await this.#readOffsets();
    const { publishers } = await this.#readPublishers();
    this.#initialSentAt = Math.max(0, ...publishers.map(({ lastSentAt = 0 }) => lastSentAt));
  }

  /** @throws {KafkaError} if the offsets of a failure topic are unknown */
  async read(groups: readonly GroupDetail[]): Promise<SendOutputs> {
    const offsets = await this.#readOffsets();
    const list = await this.#readPublishers();
    const writers = list.publishers.filter(({ lastSentAt = 0 }) => lastSentAt > this.#initialSentAt);
    const listTopics = (group: GroupDetail): readonly string[] => {
      const own = writers.filter((writer) => isOwnWriter(writer, group, list));
      const topics = new Set(own.flatMap(({ topic }) => topic ?? []));
      return [...topics].filter((topic) => !isStreamsTopic(topic)).sort();
    };
    return {
      writtenTopics: new Map(groups.map((group) => [group.groupId, listTopics(group)])),
      statedFailures: this.#listNewMessages(offsets),
      missingTopics: this.failureTopics.filter((name) => !offsets.some(({ topic }) => topic === name)),
    };
  }

  #listNewMessages(offsets: readonly PartitionOffsets[]): readonly MessageRange[] {
    return offsets.flatMap(({ topic, partition, high }) => {
      const initial = this.#initialOffsets.find((item) => isSamePartition(item, { topic, partition }));
      const first = initial?.high ?? 0;
      return high > first ? { topic, partition, first, last: high - 1 } : [];
    });
  }

  async #readOffsets(): Promise<readonly PartitionOffsets[]> {
    if (this.failureTopics.length === 0) return [];
    const cluster = await this.#service.metadata(this.failureTopics);
    const topics = cluster.topics.filter(({ name }) => this.failureTopics.includes(name));
    const offsets = await this.#service.offsets(topics.map(({ name }) => name));
    const unread = topics.find(
      ({ name, partitions }) => offsets.filter(({ topic }) => topic === name).length < partitions.length,
    );
    if (unread === undefined) return offsets;
    throw localError('NETWORK', `A partition of the failure topic ${unread.name} could not be read.`);
  }

  async #readPublishers(): Promise<PublisherList> {
    const response = await queryEddy(this.#service, { type: 'listPublishers' }, 'topicPublishers');
    return response ?? { publishers: [], members: [], readers: [] };
  }
}

/** A short connection closes before its process is found. A custom client ID then identifies it. */
function isOwnWriter(
  { clientId, process }: TopicPublisher,
  { groupId, members }: GroupDetail,
  list: PublisherList,
): boolean {
  if (isEddyClientId(clientId)) return false;
  const known = list.members.filter((member) => member.groupId === groupId);
  if (known.some((member) => member.process.id === process?.id)) return true;
  if (process !== undefined && known.length >= Math.max(1, members.length)) return false;
  const hasClientId = members.some((member) => member.clientId === clientId);
  return hasClientId && !isDefaultClientId(clientId);
}

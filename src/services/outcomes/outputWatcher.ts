/** Finds the topics that applications write to after a send, and the new messages in failure topics. */
import type { ClusterService } from '../../client/clusterService.ts';
import { localError } from '../../client/errors.ts';
import type { GroupDetail, PartitionOffset, PartitionOffsets } from '../../client/model.ts';
import { queryEddy } from '../../client/queryEddy.ts';
import { isDefaultClientId, isEddyClientId } from '../../cluster/diagnosis/clientFamily.ts';
import type { PublisherList, TopicPublisher } from '../../cluster/diagnosis/clientList.ts';
import { isSamePartition } from '../../cluster/diagnosis/clusterState.ts';

export interface SendOutputs {
  /** The topics that each group's application has written to, by group ID. Empty on another Kafka. */
  readonly writtenTopics: ReadonlyMap<string, readonly string[]>;
  /** The first new message in a stated failure topic, unless only other processes have written there. */
  readonly statedFailure: PartitionOffset | undefined;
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
    // In this order, the list contains the publisher of each new message.
    const offsets = await this.#readOffsets();
    const list = await this.#readPublishers();
    const writers = list.publishers.filter(({ lastSentAt = 0 }) => lastSentAt > this.#initialSentAt);
    const listTopics = (group: GroupDetail): readonly string[] => {
      const own = writers.filter((writer) => judgeOwner(writer, group, list) === 'own');
      return [...new Set(own.flatMap(({ topic }) => topic ?? []))].sort();
    };
    const isForeign = (writer: TopicPublisher): boolean =>
      groups.every((group) => judgeOwner(writer, group, list) === 'foreign');
    const statedFailure = this.#listFirstNewMessages(offsets).find((message) => {
      const topicWriters = writers.filter(({ topic }) => topic === message.topic);
      return topicWriters.length === 0 || !topicWriters.every(isForeign);
    });
    return {
      writtenTopics: new Map(groups.map((group) => [group.groupId, listTopics(group)])),
      statedFailure,
      missingTopics: this.failureTopics.filter((name) => !offsets.some(({ topic }) => topic === name)),
    };
  }

  #listFirstNewMessages(offsets: readonly PartitionOffsets[]): readonly PartitionOffset[] {
    return offsets.flatMap(({ topic, partition, high }) => {
      const initial = this.#initialOffsets.find((item) => isSamePartition(item, { topic, partition }));
      const offset = initial?.high ?? 0;
      return high > offset ? { topic, partition, offset } : [];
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
function judgeOwner(
  { clientId, process }: TopicPublisher,
  { groupId, members }: GroupDetail,
  list: PublisherList,
): 'own' | 'foreign' | 'unknown' {
  if (isEddyClientId(clientId)) return 'foreign';
  const known = list.members.filter((member) => member.groupId === groupId);
  if (known.some((member) => member.process.id === process?.id)) return 'own';
  if (process !== undefined && known.length >= Math.max(1, members.length)) return 'foreign';
  const hasClientId = members.some((member) => member.clientId === clientId);
  return hasClientId && !isDefaultClientId(clientId) ? 'own' : 'unknown';
}

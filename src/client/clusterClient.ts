/**
 * Implements `ClusterService` over the Kafka protocol, for both embedded and remote clusters. Metadata is
 * cached only briefly, so callers poll for changes.
 */

import { randomBytes } from 'node:crypto';
import { partitionKey, type TopicPartition } from '../base/kafka/topicPartition.ts';
import type { RecordToSend } from '../formats/messages/message.ts';
import { listGroupsApi } from '../formats/protocol/messages/listGroups.ts';
import type { PublishedRange } from '../formats/protocol/publishedRange.ts';
import { createAdminService } from './admin/clusterAdmin.ts';
import { createTopic, deleteTopics } from './admin/topicAdmin.ts';
import type { AdminService, IsolationOption, ValidateOption } from './adminService.ts';
import type {
  ClusterService,
  ConsumeHandlers,
  ConsumeOptions,
  Consumption,
  DescribeGroupsOptions,
  ProduceOptions,
  ReadHandlers,
  Reading,
  ReadOptions,
} from './clusterService.ts';
import { ConnectionPool } from './connection/connectionPool.ts';
import { browse } from './consume/browse.ts';
import { GroupReader } from './consume/groupReader.ts';
import { listOffsets } from './consume/offsets.ts';
import { TopicReader } from './consume/topicReader.ts';
import { type EddyControl, EddyControlClient } from './eddyControl.ts';
import { localError, toKafkaError } from './errors.ts';
import { type CoordinatorAddress, coordinatorErrors } from './groups/coordinator.ts';
import { withCoordinator } from './groups/groupAdmin.ts';
import { parseGroupKind } from './groups/groupKinds.ts';
import {
  describeAtCoordinator,
  describeListedGroups,
  type GroupState,
  listGroupPartitions,
  withLag,
} from './groups/groups.ts';
import type {
  ClusterInfo,
  ClusterProfile,
  GroupDetail,
  GroupSummary,
  NewTopic,
  OffsetForTime,
  PartitionOffsets,
  SentRecord,
} from './model.ts';
import { OpenCluster, type OpenClusterOptions } from './openCluster.ts';
import { createPollingService, type PollingService } from './pollingService.ts';
import { PackedMessages } from './produce/send/packedMessages.ts';
import { SentRanges } from './produce/send/sentRanges.ts';

interface ClusterClientOptions extends OpenClusterOptions {
  readonly profile: ClusterProfile;
  /** The client ID that brokers log. Defaults to `eddy`. */
  readonly clientId?: string;
  /** The error message for a request after `close`. */
  readonly closedReason?: string | undefined;
}

export class ClusterClient implements ClusterService {
  readonly profile: ClusterProfile;
  readonly admin: AdminService = createAdminService(() => this.#open());
  readonly polling: PollingService = createPollingService(() => this.#open());
  readonly #clientId: string;
  readonly #options: ClusterClientOptions;
  readonly #consumptions = new Set<Consumption>();
  readonly #ownTopics = new Set<string>();
  readonly #sentRanges = new SentRanges();
  #opened: OpenCluster | undefined;
  #control: EddyControlClient | undefined;
  #closed = false;

  /** Connections are opened on first use. */
  constructor(options: ClusterClientOptions) {
    this.profile = options.profile;
    this.#clientId = options.clientId ?? 'eddy';
    this.#options = options;
  }

  async metadata(topics?: readonly string[]): Promise<ClusterInfo> {
    return this.#open().metadata(topics);
  }

  async offsets(
    topics: readonly string[],
    { isolation }: IsolationOption = {},
  ): Promise<readonly PartitionOffsets[]> {
    const open = this.#open();
    const cluster = await open.cachedMetadata(topics);
    const requested = new Set(topics);
    const partitions = cluster.topics
      .filter((topic) => requested.has(topic.name))
      .flatMap((topic) => topic.partitions.map(({ partition }) => ({ topic: topic.name, partition })));
    return await listOffsets(open.pool, cluster, partitions, isolation);
  }

  async offsetsForTime(
    partitions: readonly TopicPartition[],
    timestamp: number,
  ): Promise<readonly OffsetForTime[]> {
    const { items, failures } = await this.admin.offsetsForTimes(partitions, timestamp);
    const [failure] = failures;
    if (items.length === 0 && failure !== undefined) {
      throw failure.error;
    }
    return items;
  }

  get ownTopics(): ReadonlySet<string> {
    return this.#ownTopics;
  }

  async createTopic(topic: NewTopic, options?: ValidateOption): Promise<void> {
    // The topic is added to `ownTopics` before the request is sent, because it can appear in the metadata
    // before the response arrives.
    if (options?.validateOnly !== true) this.#ownTopics.add(topic.name);
    await createTopic(this.#open(), topic, options);
  }

  async deleteTopics(names: readonly string[]): Promise<void> {
    for (const name of names) {
      this.#ownTopics.delete(name);
      this.#sentRanges.delete(name);
    }
    await deleteTopics(this.#open(), names);
  }

  async produce(records: readonly RecordToSend[], options?: ProduceOptions): Promise<readonly SentRecord[]> {
    const { sender } = this.#open();
    const messages = new PackedMessages();
    for (const record of records) messages.add(record, record.partition);
    const topics = records.map(({ topic }) => topic);
    const input = { messages, topics: [...new Set(topics)], topicAt: (index: number) => topics[index] ?? '' };
    const sent = (await sender.send(input, options)).listSent();
    this.#sentRanges.add(sent);
    return sent;
  }

  async producePacked(topic: string, messages: PackedMessages, options?: ProduceOptions): Promise<void> {
    await this.#open().sender.send({ messages, topics: [topic], topicAt: () => topic }, options);
  }

  async listOwnRanges(topic: string): Promise<readonly PublishedRange[]> {
    // The request fails without the Describe permission on the cluster.
    const response = await this.eddy()
      .then((control) => control?.request({ type: 'listOwnRanges', topic }, 'ownRanges'))
      .catch(() => undefined);
    return response?.ranges ?? this.#sentRanges.list(topic);
  }

  get hasResponded(): boolean {
    return Boolean(this.#opened?.pool.brokers.length);
  }

  get isGroupListPartial(): boolean {
    return this.#opened?.isGroupListPartial === true;
  }

  async groups(): Promise<readonly GroupSummary[]> {
    const open = this.#open();
    const listed = await open.listGroups(await open.cachedMetadata([]));
    return listed.map(({ groupId, state, protocolType }) => ({ groupId, state, protocolType }));
  }

  async describeGroups({ omitsLag, groupIds }: DescribeGroupsOptions = {}): Promise<readonly GroupDetail[]> {
    const open = this.#open();
    const listed = await open.listGroups(await open.cachedMetadata([]));
    const selected = listed.filter(({ groupId }) => groupIds?.has(groupId) ?? true);
    const groups = await describeListedGroups(open.pool, selected);
    if (omitsLag) return groups.map((group) => withLag(group, []));
    return await withOffsets(open, groups);
  }

  async describeGroup(groupId: string): Promise<GroupDetail> {
    const open = this.#open();
    const { address, described } = await withCoordinator(
      open.pool,
      groupId,
      'Describe',
      async (coordinator) => {
        const address = await coordinator.find();
        const described = describeOneGroup(open.pool, address, groupId);
        // Other errors are thrown after the retries, because each failed connection can take a whole timeout.
        const error = await described.then(() => undefined, toKafkaError);
        if (error !== undefined && coordinatorErrors.has(error.name)) coordinator.check(error.code);
        return { address, described };
      },
    );
    const [group] = await withOffsets(open, await described);
    return group ?? deadGroup(groupId, address.id);
  }

  async consume(options: ConsumeOptions, handlers: ConsumeHandlers): Promise<Consumption> {
    return this.#track(
      options.groupId === undefined
        ? await browse(this.#createPool(), options, handlers)
        : this.#join(options.groupId, options, handlers),
    );
  }

  async read(options: ReadOptions, handlers: ReadHandlers): Promise<Reading> {
    return this.#track(new TopicReader(this.#createPool(), options, handlers));
  }

  async eddy(): Promise<EddyControl | undefined> {
    this.requireOpen();
    this.#control ??= new EddyControlClient(this.profile);
    return (await this.#control.isSupported()) ? this.#control : undefined;
  }

  /** @throws {KafkaError} `CLOSED` */
  requireOpen(): void {
    if (this.#closed) throw localError('CLOSED', this.#options.closedReason ?? 'The connection was closed.');
  }

  async close(): Promise<void> {
    this.#closed = true;
    await Promise.all([...this.#consumptions].map((consumption) => consumption.close()));
    await this.#control?.close();
    await this.#opened?.close();
  }

  /**
   * Registers a running consumer or reader, so that it is closed when the client closes.
   * @throws {KafkaError} `CLOSED` if the client is already closed
   */
  #track<Tracked extends Consumption>(consumption: Tracked): Tracked {
    const close = consumption.close.bind(consumption);
    consumption.close = async () => {
      this.#consumptions.delete(consumption);
      await close();
    };
    if (this.#closed) void consumption.close();
    this.requireOpen();
    this.#consumptions.add(consumption);
    return consumption;
  }

  /** @throws {KafkaError} `CLOSED` */
  #createPool(): ConnectionPool {
    this.requireOpen();
    return new ConnectionPool(this.profile, { clientId: this.#clientId });
  }

  #join(groupId: string, options: ConsumeOptions, handlers: ConsumeHandlers): Consumption {
    const { topics, from } = options;
    const clientId = `${this.#clientId}-${randomBytes(6).toString('hex')}`;
    const isolation = 'read_committed';
    return new GroupReader({ profile: this.profile, groupId, topics, from, clientId, isolation }, handlers);
  }

  /** @throws {KafkaError} `CLOSED` */
  #open(): OpenCluster {
    this.requireOpen();
    this.#opened ??= new OpenCluster(this.profile, this.#clientId, this.#options);
    return this.#opened;
  }
}

/** Adds offsets and lag. Only the partitions that the groups use are queried. */
async function withOffsets(
  open: OpenCluster,
  groups: readonly GroupState[],
): Promise<readonly GroupDetail[]> {
  const requested = new Map<string, TopicPartition>();
  for (const item of groups.flatMap(listGroupPartitions)) {
    requested.set(partitionKey(item.topic, item.partition), item);
  }
  const cluster = await open.cachedMetadata([...requested.values()].map(({ topic }) => topic));
  // If no leader responds, the groups are returned without their lag.
  const ranges = await listOffsets(open.pool, cluster, [...requested.values()]).catch(() => []);
  const rangesByKey = new Map(ranges.map((range) => [partitionKey(range.topic, range.partition), range]));
  const findRange = ({ topic, partition }: TopicPartition) =>
    rangesByKey.get(partitionKey(topic, partition)) ?? [];
  return groups.map((group) => withLag(group, listGroupPartitions(group).flatMap(findRange)));
}

async function describeOneGroup(
  pool: ConnectionPool,
  address: CoordinatorAddress,
  groupId: string,
): Promise<readonly GroupState[]> {
  const listed = await pool.request(listGroupsApi, address, {});
  pool.check(listed.errorCode);
  const type = parseGroupKind(listed.groups.find((group) => group.groupId === groupId)?.groupType ?? '');
  return await describeAtCoordinator(pool, address, address.id, [{ groupId, type }], (error) => {
    throw error;
  });
}

function deadGroup(groupId: string, coordinator: number): GroupDetail {
  return { groupId, state: 'Dead', protocolType: '', protocol: '', coordinator, members: [], partitions: [] };
}

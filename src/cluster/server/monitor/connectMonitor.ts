/**
 * Finds the topics of Kafka Connect on the embedded cluster, and follows its status topics. It reads the logs
 * on request, so it also finds stored data. Of any other topic it reads only the first few records.
 */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import type { ClusterInspector } from '../../broker/clusterInspector.ts';
import type { Partition } from '../../broker/replica/partition.ts';
import type { GroupState, TopicState } from '../../diagnosis/clusterState.ts';
import type { ConnectState, ConnectTopicRole } from '../../diagnosis/connect/connectState.ts';
import { ConnectStore } from '../../diagnosis/connect/connectStore.ts';
import { parseConnectClientId } from '../../diagnosis/connect/parseConnectClientId.ts';
import { findRoleByClient, findRoleByRecord, provesWorker } from '../../diagnosis/connect/topicRole.ts';
import type { ObservedClient } from '../../diagnosis/events.ts';
import type { MessagePosition } from '../control.ts';
import { LogCursor } from './logCursor.ts';
import type { PublisherIndex } from './publisherIndex.ts';
import { ScanBudget } from './scanBudget.ts';

interface ConnectMonitorHost {
  readonly inspector: ClusterInspector;
  readonly publishers: PublisherIndex;
  /** The clients of the open connections. */
  readonly clients: ReadonlyMap<object, ObservedClient>;
  listFetchedTopics(connection: object): readonly string[];
}

interface WatchedTopic {
  readonly id: string;
  /** By partition. */
  readonly cursors: Map<number, LogCursor>;
  /** The number of sampled records that are not Connect's. */
  otherCount: number;
  hasUnread: boolean;
  /** True if only the shape of a stored record suggests source offsets. */
  isUnproven?: boolean;
}

interface OpenLog {
  readonly partition: number;
  readonly leader: Partition;
  readonly cursor: LogCursor;
}

/** A topic is ordinary after this many other records. Connect also writes a few that prove nothing. */
const maxOtherRecords = 5;
/** Updates run on the brokers' thread. The limit applies to sampling and to status records separately. */
const maxBytesPerUpdate = 4 * 1024 * 1024;
const maxCreators = 1_000;

export class ConnectMonitor {
  readonly #host: ConnectMonitorHost;
  readonly #store = new ConnectStore();
  readonly #topics = new Map<string, WatchedTopic>();
  /** The client IDs that have created topics automatically. A worker can do so before it joins its group. */
  readonly #creators = new BoundedMap<string, string>(maxCreators);
  #state: ConnectState | undefined;
  #isBehind = false;

  constructor(host: ConnectMonitorHost) {
    this.#host = host;
  }

  /** The result of the latest complete update. */
  get state(): ConnectState | undefined {
    return this.#state;
  }

  /** True if the latest update has reached its limit. */
  get isBehind(): boolean {
    return this.#isBehind;
  }

  onBatchAppended(topic: string): void {
    const watched = this.#topics.get(topic);
    if (watched !== undefined) watched.hasUnread = true;
  }

  onTopicAutoCreated(topic: string, clientId: string): void {
    if (parseConnectClientId(clientId)?.kind === 'store') this.#creators.set(topic, clientId);
  }

  update(groups: readonly GroupState[]): ConnectState | undefined {
    const topics = this.#host.inspector.listTopics();
    const workerGroups = groups.filter(({ protocolType }) => protocolType === 'connect');
    this.#removeDeleted(topics);

    const sampleBudget = new ScanBudget(maxBytesPerUpdate);
    for (const topic of this.#listUnsampled(topics)) this.#sample(topic, sampleBudget);
    this.#recognizeByClients(workerGroups.map(({ groupId }) => groupId));

    const statusBudget = new ScanBudget(maxBytesPerUpdate);
    for (const topic of topics) {
      if (this.#store.getRole(topic.name) === 'status') this.#readStatus(topic, statusBudget);
    }

    this.#isBehind = sampleBudget.isSpent || statusBudget.isSpent;
    // A part of a status topic can end with a failure that was fixed long ago.
    if (!statusBudget.isSpent) this.#state = this.#readState(workerGroups);
    return this.#state;
  }

  #removeDeleted(topics: readonly TopicState[]): void {
    const ids = new Set(topics.map(({ id }) => id));
    for (const [name, { id }] of this.#topics) {
      if (ids.has(id)) continue;
      this.#topics.delete(name);
      this.#store.deleteTopic(name);
    }
  }

  #watch({ name, id }: TopicState): WatchedTopic {
    let watched = this.#topics.get(name);
    if (watched === undefined) {
      watched = { id, cursors: new Map(), otherCount: 0, hasUnread: true };
      this.#topics.set(name, watched);
    }
    return watched;
  }

  #isUndecided(topic: string): boolean {
    const watched = this.#topics.get(topic);
    if (watched === undefined || this.#store.getRole(topic) !== undefined) return false;
    return watched.otherCount < maxOtherRecords;
  }

  /** Compacted topics come first, so that large stored topics do not delay the status. */
  #listUnsampled(topics: readonly TopicState[]): ReadonlySet<TopicState> {
    const unsampled = topics.filter((topic) => this.#watch(topic).hasUnread && this.#isUndecided(topic.name));
    const compacted = unsampled.filter(({ name }) => this.#findCleanupPolicy(name) === 'compact');
    return new Set([...compacted, ...unsampled]);
  }

  #sample(topic: TopicState, budget: ScanBudget): void {
    const watched = this.#watch(topic);
    const logs = this.#openLogs(topic);
    for (const { partition, leader, cursor } of logs) {
      for (const record of cursor.read(leader, budget)) {
        const role = findRoleByRecord(record);
        const position = { topic: topic.name, partition, offset: record.offset };
        if (role !== undefined) this.#adoptRole(role, position, watched);
        else if (record.value !== null) watched.otherCount++;
        if (!this.#isUndecided(topic.name)) return;
      }
    }
    const readLogs = logs.filter(({ leader, cursor }) => cursor.isAtEnd(leader));
    watched.hasUnread = readLogs.length < topic.partitionCount;
  }

  /** An application's composite key can have the shape of a source offset. */
  #adoptRole(role: ConnectTopicRole, position: MessagePosition, watched: WatchedTopic): void {
    if (role === 'offsets' && this.#findCleanupPolicy(position.topic) !== 'compact') {
      const clientId = this.#host.publishers.find(position);
      if (clientId !== undefined && parseConnectClientId(clientId)?.kind !== 'store') {
        watched.otherCount++;
        return;
      }
      watched.isUnproven = clientId === undefined;
    }
    this.#setRole(position.topic, role);
  }

  /** Finds the topics without records, such as the offsets topic of a worker that runs only sinks. */
  #recognizeByClients(workerGroupIds: readonly string[]): void {
    if (workerGroupIds.length === 0) return;
    for (const [topic, clientId] of this.#creators) {
      const role = findRoleByClient(clientId, workerGroupIds);
      if (role !== undefined && this.#isUndecided(topic)) this.#setRole(topic, role);
    }
    for (const [connection, { clientId }] of this.#host.clients) {
      const role = findRoleByClient(clientId, workerGroupIds);
      if (role === undefined) continue;
      const topics = this.#host.listFetchedTopics(connection);
      for (const topic of topics) if (this.#isUndecided(topic)) this.#setRole(topic, role);
    }
  }

  /** Also rewinds the topic, because a status topic must be applied from its start. */
  #setRole(topic: string, role: ConnectTopicRole): void {
    this.#store.setRole(topic, role);
    this.#creators.delete(topic);
    this.#topics.get(topic)?.cursors.clear();
  }

  #readStatus(topic: TopicState, budget: ScanBudget): void {
    if (this.#openLogs(topic).some(({ leader, cursor }) => cursor.hasLostRecords(leader))) {
      this.#store.deleteTopic(topic.name);
      this.#setRole(topic.name, 'status');
    }
    for (const { leader, cursor } of this.#openLogs(topic)) {
      for (const record of cursor.read(leader, budget)) this.#store.applyStatus(topic.name, record);
    }
  }

  /** Omits the partitions without a leader. */
  #openLogs(topic: TopicState): readonly OpenLog[] {
    const { cursors } = this.#watch(topic);
    const logs: OpenLog[] = [];
    for (let partition = 0; partition < topic.partitionCount; partition++) {
      const leader = this.#host.inspector.findLeader({ topic: topic.name, partition });
      if (leader === undefined) continue;
      const cursor = cursors.get(partition) ?? new LogCursor(leader);
      cursors.set(partition, cursor);
      logs.push({ partition, leader, cursor });
    }
    return logs;
  }

  #findCleanupPolicy(topic: string): string | undefined {
    return this.#host.inspector.findLeader({ topic, partition: 0 })?.log.configs.cleanupPolicy.join(',');
  }

  #readState(workerGroups: readonly GroupState[]): ConnectState | undefined {
    const state = this.#store.read();
    if (state === undefined) return undefined;
    const usesConnect = workerGroups.length > 0 || state.workerTopics.some(({ role }) => provesWorker(role));
    const workerTopics = state.workerTopics.filter(
      ({ topic }) => usesConnect || !this.#topics.get(topic)?.isUnproven,
    );
    if (workerTopics.length === 0) return undefined;
    return {
      ...state,
      workerTopics: workerTopics.map(({ topic, role }) => ({
        topic,
        role,
        cleanupPolicy: this.#findCleanupPolicy(topic),
      })),
      hasWorker: workerGroups.some(({ members }) => members.length > 0),
    };
  }
}

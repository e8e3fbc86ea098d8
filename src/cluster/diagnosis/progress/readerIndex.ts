/** Tracks where each connection reads a partition, and reports its deliveries to the history. */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import { formatPartition } from '../clusterState.ts';
import type { Connection } from '../connections/connection.ts';
import type { ConnectionIndex } from '../connections/connectionIndex.ts';
import { listGroupCandidates } from '../connections/listGroupCandidates.ts';
import type {
  ClientActivity,
  CommitSent,
  FetchCompleted,
  Fetched,
  ObservedClient,
  OffsetRead,
} from '../events.ts';
import type { DeliveryHistory } from '../history/deliveryHistory.ts';
import { Reader } from '../history/reader.ts';

/** The consumers of one partition that have the same client ID. */
interface Consumers {
  readonly topic: string;
  readonly readers: BoundedMap<number, Reader>;
  /** The offsets that groups have read, until their first fetch. */
  readonly expected: BoundedMap<string, OffsetRead>;
}

/** Returns the groups in which a member with this client ID owns the partition. It can be slow. */
export type OwnerLister = (partition: TopicPartition, clientId: string) => readonly string[];

const maxPartitions = 10_000;
const maxUnconfirmedReaders = 1_000;
const maxReadersPerPartition = 16;

export class ReaderIndex {
  readonly #consumers = new BoundedMap<string, Consumers>(maxPartitions);
  readonly #connections: ConnectionIndex;
  /**
   * The entries of `#consumers` by connection, topic and partition. Building their keys costs 2 % of a fetch.
   */
  #lookups = new WeakMap<ObservedClient, Map<string, Map<number, Consumers>>>();
  /** The first fetch of each reader whose inferred group a process can still disprove. */
  readonly #unconfirmed = new BoundedMap<Reader, Fetched>(maxUnconfirmedReaders);
  readonly #history: DeliveryHistory;
  readonly #listOwners: OwnerLister;

  constructor(connections: ConnectionIndex, history: DeliveryHistory, listOwners: OwnerLister) {
    this.#connections = connections;
    this.#listOwners = listOwners;
    this.#history = history;
  }

  observe(activity: ClientActivity): void {
    switch (activity.type) {
      case 'fetched':
        this.#addFetch(activity);
        break;
      case 'fetchCompleted':
        this.#addResponse(activity);
        break;
      case 'offsetRead':
        this.#getConsumers(activity, activity.client).expected.set(activity.groupId, activity);
        break;
      case 'commitSent':
        this.#addCommit(activity);
        break;
      case 'processFound':
        this.#moveDisprovedReaders();
        break;
      case 'topicDeleted':
        this.#deleteTopic(activity.topic);
        break;
      default:
    }
  }

  /**
   * Returns the readers that can belong to the group, oldest first. Readers of an unknown group are included
   * only while no reader of this group is connected.
   */
  list(partition: TopicPartition, clientId: string, groupId: string): readonly Reader[] {
    const readers = [...(this.#find(partition, clientId)?.readers.values() ?? [])];
    const isOwn = ({ connection }: Reader): boolean => connection.groupIds.includes(groupId);
    if (readers.some((reader) => isOwn(reader) && !reader.connection.isClosed)) return readers.filter(isOwn);
    const isPossible = ({ connection }: Reader): boolean =>
      connection.certainty === 'unknown' && !this.#connections.isForeign(connection, groupId);
    return readers.filter((reader) => isOwn(reader) || isPossible(reader));
  }

  /** Returns true if the connection has fetched the partition before. */
  hasReader(fetch: Fetched): boolean {
    return this.#getConsumers(fetch, fetch.client).readers.has(fetch.client.connectionId);
  }

  #deleteTopic(deleted: string): void {
    this.#lookups = new WeakMap();
    for (const [key, { topic }] of this.#consumers) if (topic === deleted) this.#consumers.delete(key);
    for (const [reader, { topic }] of this.#unconfirmed)
      if (topic === deleted) this.#unconfirmed.delete(reader);
  }

  #identify(connection: Connection, { readers, expected }: Consumers, fetch: Fetched): void {
    const predecessors = [...readers.values()]
      .filter(({ position, recorder }) => position === fetch.offset && !recorder?.isAbandoned)
      .map((reader) => reader.connection);
    const candidates = listGroupCandidates(fetch, {
      offsetReads: [...expected.values()],
      predecessors,
      listIdleOwners: () => (connection.certainty === 'unknown' ? this.#listIdleOwners(fetch) : []),
    });
    this.#connections.identify(connection, candidates);
  }

  #listIdleOwners(fetch: Fetched): readonly string[] {
    const { clientId } = fetch.client;
    if (this.#connections.findMemberGroup(clientId) === undefined) return [];
    return this.#listOwners(fetch, clientId).filter((groupId) => {
      const recorder = this.#history.find(fetch)?.recorders.get(groupId);
      return recorder?.reader?.client.clientId !== clientId || recorder.isAbandoned;
    });
  }

  #addFetch(fetch: Fetched): void {
    const { at, client, offset } = fetch;
    const consumers = this.#getConsumers(fetch, client);
    let reader = consumers.readers.get(client.connectionId);
    if (reader === undefined) {
      const connection = this.#connections.getOrCreate(client, at);
      this.#identify(connection, consumers, fetch);
      reader = new Reader(client, connection, offset, at);
      if (connection.certainty === 'inferred') this.#unconfirmed.set(reader, fetch);
      removeClosedReader(consumers);
      consumers.readers.set(client.connectionId, reader);
    }
    reader.fetch(offset, at);
    reader.readsCommitted = fetch.readsCommitted ?? false;
    this.#history.addFetch(reader, fetch);
    const { groupIds } = reader.connection;
    if (groupIds.length === 1) consumers.expected.delete(groupIds[0] as string);
  }

  /** In a fetch session, an idle consumer does not name its partitions again, so no fetch would move it. */
  #moveDisprovedReaders(): void {
    for (const [reader, fetch] of this.#unconfirmed) {
      const { certainty, isConfirmedByProcess, isClosed } = reader.connection;
      if (certainty === 'inferred' && !isConfirmedByProcess && !isClosed) continue;
      this.#unconfirmed.delete(reader);
      const isTracked =
        this.#find(fetch, fetch.client.clientId)?.readers.get(fetch.client.connectionId) === reader;
      if (certainty === 'unknown' && isTracked) this.#history.addFetch(reader, fetch);
    }
  }

  #addResponse({ at, client, delivered }: FetchCompleted): void {
    for (const range of delivered) {
      const consumers = this.#getConsumers(range, client);
      const reader = consumers.readers.get(client.connectionId);
      if (reader === undefined) this.#history.addUntracked(range);
      // A waiting fetch can complete after its connection has closed.
      if (reader === undefined || reader.connection.isClosed) continue;
      if (reader.connection.certainty === 'unknown') this.#matchOffsetReads(reader, consumers);
      this.#history.addDelivery(reader, range, at);
      reader.deliver(range, at);
    }
  }

  #matchOffsetReads(reader: Reader, consumers: Consumers): void {
    for (const read of consumers.expected.values())
      if (read.offset === reader.fetchOffset) this.#identifyLate(reader, consumers, read);
  }

  /** A consumer that retains its position when it rejoins does not read the group's offset. */
  #addCommit(commit: CommitSent): void {
    if (commit.isStandalone) return;
    const consumers = this.#getConsumers(commit, commit.client);
    for (const reader of consumers.readers.values()) {
      if (reader.connection.certainty !== 'unknown' || reader.connection.isClosed) continue;
      if (reader.position === commit.offset || reader.hasReceived(commit.offset))
        this.#identifyLate(reader, consumers, commit);
    }
  }

  /**
   * After a broker restart or a freeze, a consumer can fetch on a new connection before it rejoins. The
   * connection belongs to the member in its process, unless the group reads on another connection.
   */
  #identifyLate(reader: Reader, { readers }: Consumers, request: OffsetRead | CommitSent): void {
    const { groupId, client } = request;
    if (!this.#connections.isInMemberProcess(reader.connection, client)) return;
    const hasOtherReader = [...readers.values()].some(
      ({ connection, activeAt }) =>
        connection.groupIds.includes(groupId) && (!connection.isClosed || activeAt > reader.startedAt),
    );
    if (hasOtherReader) return;
    this.#connections.identify(reader.connection, [{ evidence: 'start', groupIds: [groupId] }]);
  }

  #find(partition: TopicPartition, clientId: string): Consumers | undefined {
    return this.#consumers.get(`${formatPartition(partition)} ${clientId}`);
  }

  #getConsumers({ topic, partition }: TopicPartition, client: ObservedClient): Consumers {
    const known = this.#lookups.get(client)?.get(topic)?.get(partition);
    if (known !== undefined) return known;
    const consumers = this.#consumers.getOrCreate(
      `${formatPartition({ topic, partition })} ${client.clientId}`,
      () => {
        // The new entry replaces an old one.
        if (this.#consumers.size >= maxPartitions) this.#lookups = new WeakMap();
        return {
          topic,
          readers: new BoundedMap(maxReadersPerPartition),
          expected: new BoundedMap(maxReadersPerPartition),
        };
      },
    );
    const topics = this.#lookups.get(client) ?? new Map<string, Map<number, Consumers>>();
    topics.set(topic, (topics.get(topic) ?? new Map<number, Consumers>()).set(partition, consumers));
    this.#lookups.set(client, topics);
    return consumers;
  }
}

/** Makes room for a reader, so that short connections do not displace a consumer that is still running. */
function removeClosedReader({ readers }: Consumers): void {
  if (readers.size < maxReadersPerPartition) return;
  const closed = [...readers.values()].find(({ connection }) => connection.isClosed);
  if (closed !== undefined) readers.delete(closed.client.connectionId);
}

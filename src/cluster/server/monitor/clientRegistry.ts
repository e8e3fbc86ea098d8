/**
 * Records what each client publishes, and its last error. A client that has published or received an error
 * stays listed after it disconnects, because many producers run only briefly.
 */

import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import type { ErrorName } from '../../../formats/protocol/errors.ts';
import type { ClientConnection } from '../../broker/clusterObserver.ts';
import type {
  ClientError,
  ClientList,
  ClientSummary,
  ConnectedProcess,
  LateStart,
  TopicPublisher,
  TopicWrites,
} from '../../diagnosis/clientList.ts';
import type { ClientProcess } from '../../diagnosis/connections/clientProcess.ts';
import type { BatchSent, ClientActivity, ObservedClient, Rejected } from '../../diagnosis/events.ts';
import { RateMeter } from './rateMeter.ts';
import { TopicSenders } from './topicSenders.ts';

const retentionMs = 60 * 60_000;
const maxDisconnectedClients = 200;
const maxListedClients = 500;
const maxListedPublishers = 5_000;
const maxTopicsPerClient = 500;
/** The limit in a `ClientSummary`. */
const maxListedTopics = 50;
/** The maximum length of a valid topic name. It also applies to the other names that clients send. */
const maxNameLength = 249;

/** The errors that clients receive in normal operation, and handle without the application. */
const routineErrors: ReadonlySet<ErrorName> = new Set([
  'CONCURRENT_TRANSACTIONS',
  'COORDINATOR_LOAD_IN_PROGRESS',
  'COORDINATOR_NOT_AVAILABLE',
  'FENCED_LEADER_EPOCH',
  'FETCH_SESSION_ID_NOT_FOUND',
  'INVALID_FETCH_SESSION_EPOCH',
  'INVALID_SHARE_SESSION_EPOCH',
  'LEADER_NOT_AVAILABLE',
  'MEMBER_ID_REQUIRED',
  'NOT_CONTROLLER',
  'NOT_COORDINATOR',
  'NOT_LEADER_OR_FOLLOWER',
  'OFFSET_NOT_AVAILABLE',
  'REBALANCE_IN_PROGRESS',
  'SHARE_SESSION_NOT_FOUND',
  'STALE_MEMBER_EPOCH',
  'TOPIC_ALREADY_EXISTS',
  'UNKNOWN_LEADER_EPOCH',
  'UNSTABLE_OFFSET_COMMIT',
]);

interface RegistrySources {
  /** Returns the names of the topics that the connection fetches. */
  listFetchedTopics(connection: ClientConnection): readonly string[];
  listTopicNames(): readonly string[];
  findProcess(connectionId: number): ClientProcess | undefined;
}

type Counters = {
  -readonly [Key in Exclude<keyof TopicWrites, 'messagesPerSecond' | 'isConnected'>]: TopicWrites[Key];
};

interface WritesEntry {
  readonly counters: Counters;
  readonly rate: RateMeter;
  readonly senders: TopicSenders;
  transactionalId: string | undefined;
}

/** Tracks whether a consumer without a group has skipped the existing messages. */
type StartState =
  /** The client has not fetched after offset 0. */
  | { readonly kind: 'undecided' }
  | { readonly kind: 'late'; readonly position: LateStart }
  /** The client has used a group or received a message. This state lasts until it disconnects. */
  | { readonly kind: 'normal' };

interface ClientEntry {
  readonly key: string;
  readonly identity: Pick<ClientSummary, 'clientId' | 'family' | 'library' | 'version'>;
  readonly connections: Map<ObservedClient, ClientConnection>;
  readonly writes: BoundedMap<string, WritesEntry>;
  disconnectedAt: number;
  start: StartState;
  lastError?: ClientError;
  /** This error is routine before a topic is created, so it counts only while the topic does not exist. */
  unknownTopicError?: ClientError;
}

export class ClientRegistry {
  readonly #sources: RegistrySources;
  readonly #byConnection = new Map<ObservedClient, ClientEntry>();
  readonly #connected = new Map<string, ClientEntry>();
  readonly #disconnected = new BoundedMap<string, ClientEntry>(maxDisconnectedClients);
  #hasSeenApplication = false;

  constructor(sources: RegistrySources) {
    this.#sources = sources;
  }

  addConnection(client: ObservedClient, connection: ClientConnection, now: number): void {
    const identity = {
      clientId: truncate(client.clientId),
      family: client.family,
      library: truncate(connection.software.name),
      version: truncate(connection.software.version),
    };
    const key = JSON.stringify(identity);
    const previous = this.#disconnected.get(key);
    const entry: ClientEntry = this.#connected.get(key) ??
      (previous !== undefined && isRetained(previous, now) ? previous : undefined) ?? {
        key,
        identity,
        connections: new Map(),
        writes: new BoundedMap(maxTopicsPerClient),
        disconnectedAt: 0,
        start: { kind: 'undecided' },
      };
    entry.connections.set(client, connection);
    this.#disconnected.delete(key);
    this.#connected.set(key, entry);
    this.#byConnection.set(client, entry);
    if (client.family !== 'eddy') this.#hasSeenApplication = true;
  }

  observe(activity: ClientActivity): void {
    if (activity.type === 'batchSent') this.#addBatch(activity);
    else if (activity.type === 'rejected') this.#addError(activity);
    else if (activity.type === 'disconnected') this.#removeConnection(activity.client, activity.at);
    else if ('client' in activity && activity.type !== 'processFound') this.#trackStart(activity);
  }

  list(now: number): ClientList {
    const topicNames = new Set(this.#sources.listTopicNames());
    const clients = this.#listEntries(now)
      .map((entry) => this.#summarize(entry, topicNames, now))
      .filter(({ connectionCount, writes, lastError }) => connectionCount + writes.length > 0 || lastError)
      .sort(compareClients);
    return {
      clients: clients.slice(0, maxListedClients),
      omittedCount: Math.max(0, clients.length - maxListedClients),
      hasSeenApplication: this.#hasSeenApplication,
    };
  }

  /** At the limit, connected clients take precedence. Topics that do not exist are omitted. */
  listPublishers(now: number): readonly TopicPublisher[] {
    const topicNames = new Set(this.#sources.listTopicNames());
    const publishers: TopicPublisher[] = [];
    for (const entry of this.#listEntries(now)) {
      publishers.push(...this.#toPublishers(entry, topicNames, now));
      if (publishers.length >= maxListedPublishers) break;
    }
    return publishers.slice(0, maxListedPublishers);
  }

  #toPublishers(
    { identity, connections, writes }: ClientEntry,
    topicNames: ReadonlySet<string>,
    now: number,
  ): readonly TopicPublisher[] {
    const { clientId, family } = identity;
    const idle = new Set(
      [...connections.keys()].map(({ connectionId }) => this.#sources.findProcess(connectionId)),
    );
    const publishers: TopicPublisher[] = [];
    for (const [topic, { rate, senders, transactionalId }] of writes) {
      if (!topicNames.has(topic)) continue;
      for (const [process, share] of senders.split(rate.getRatePerSecond(now), now)) {
        publishers.push({ clientId, topic, ...share, transactionalId, ...(process && { process }) });
        if (share.isConnected) idle.delete(process);
      }
    }
    if (family === 'eddy') return publishers;
    for (const process of idle)
      publishers.unshift({
        clientId,
        topic: undefined,
        rate: 0,
        isConnected: true,
        ...(process && { process }),
      });
    return publishers;
  }

  #listEntries(now: number): readonly ClientEntry[] {
    const disconnected = [...this.#disconnected.values()].filter((entry) => isRetained(entry, now));
    return [...this.#connected.values(), ...disconnected];
  }

  #addBatch(batch: BatchSent): void {
    const { client, at, topic: name, messageCount, sizeBytes, acks, producerId } = batch;
    const writes = this.#byConnection.get(client)?.writes;
    // The name is empty if the request has an unknown topic ID.
    if (writes === undefined || name === '') return;
    const topic = truncate(name);
    const entry = writes.getOrCreate(topic, () => createWrites(topic, this.#sources));
    const { counters, rate, senders } = entry;
    senders.add(client.connectionId, at, messageCount);
    entry.transactionalId = batch.transactionalId && truncate(batch.transactionalId);
    counters.messageCount += messageCount;
    counters.batchCount++;
    counters.sizeBytes += sizeBytes;
    counters.acks = acks;
    counters.isIdempotent = producerId >= 0;
    counters.lastSentAt = at;
    rate.add(at, messageCount);
  }

  #trackStart(activity: Extract<ClientActivity, { client: ObservedClient }>): void {
    const entry = this.#byConnection.get(activity.client);
    if (entry === undefined || entry.start.kind === 'normal') return;
    if (activity.type === 'fetched') {
      const { topic, partition, offset } = activity;
      if (offset > 0 && entry.start.kind === 'undecided')
        entry.start = { kind: 'late', position: { topic: truncate(topic), partition, offset } };
      return;
    }
    const isEmptyResponse = activity.type === 'fetchCompleted' && activity.delivered.length === 0;
    if (!isEmptyResponse) entry.start = { kind: 'normal' };
  }

  #addError({ client, at, api, error, topic, groupId }: Rejected): void {
    const entry = this.#byConnection.get(client);
    if (entry === undefined || routineErrors.has(error)) return;
    // Eddy's connection test sends this request to every listener, to find out whether it requires a login.
    if (client.family === 'eddy' && api === 'SaslHandshake') return;
    const details = {
      at,
      api,
      error,
      topic: topic && truncate(topic),
      groupId: groupId && truncate(groupId),
    };
    if (error === 'UNKNOWN_TOPIC_OR_PARTITION' && api !== 'Produce') entry.unknownTopicError = details;
    else entry.lastError = details;
  }

  #removeConnection(client: ObservedClient, at: number): void {
    const entry = this.#byConnection.get(client);
    this.#byConnection.delete(client);
    entry?.connections.delete(client);
    for (const { senders } of entry?.writes.values() ?? []) senders.close(client.connectionId);
    if (entry === undefined || entry.connections.size > 0) return;
    this.#connected.delete(entry.key);
    entry.disconnectedAt = at;
    entry.start = { kind: 'undecided' };
    if (entry.writes.size > 0 || (entry.lastError ?? entry.unknownTopicError) !== undefined)
      this.#disconnected.set(entry.key, entry);
  }

  #listProcesses({ connections }: ClientEntry): readonly ConnectedProcess[] {
    const counts = new Map<ClientProcess, number>();
    for (const { connectionId } of connections.keys()) {
      const owner = this.#sources.findProcess(connectionId);
      if (owner !== undefined) counts.set(owner, (counts.get(owner) ?? 0) + 1);
    }
    return Array.from(counts, ([owner, connectionCount]) => ({ ...owner, connectionCount }));
  }

  #summarize(entry: ClientEntry, topicNames: ReadonlySet<string>, now: number): ClientSummary {
    const { identity, connections, writes, start, lastError, unknownTopicError } = entry;
    const reads = [...connections.values()].flatMap((connection) =>
      this.#sources.listFetchedTopics(connection),
    );
    const processes = this.#listProcesses(entry);
    const isTopicMissing =
      unknownTopicError !== undefined &&
      !topicNames.has(unknownTopicError.topic ?? '') &&
      unknownTopicError.at >= (lastError?.at ?? 0);
    return {
      ...identity,
      connectionCount: connections.size,
      ...(processes.length > 0 && { processes }),
      writes: [...writes.values()]
        .slice(-maxListedTopics)
        .map(({ counters, rate, senders }) => ({
          ...counters,
          messagesPerSecond: rate.getRatePerSecond(now),
          isConnected: senders.isConnected,
        }))
        .sort((a, b) => compareNames(a.topic, b.topic)),
      reads: [...new Set(reads)]
        .filter((topic) => topicNames.has(topic))
        .sort()
        .slice(0, maxListedTopics),
      lateStart: start.kind === 'late' ? start.position : undefined,
      lastError: isTopicMissing ? unknownTopicError : lastError,
    };
  }
}

function createWrites(topic: string, sources: RegistrySources): WritesEntry {
  const totals = { messageCount: 0, batchCount: 0, sizeBytes: 0 };
  return {
    counters: { topic, ...totals, acks: 0, isIdempotent: false, lastSentAt: 0 },
    rate: new RateMeter(),
    senders: new TopicSenders((connectionId) => sources.findProcess(connectionId)),
    transactionalId: undefined,
  };
}

function isRetained({ disconnectedAt }: ClientEntry, now: number): boolean {
  return now - disconnectedAt < retentionMs;
}

function truncate(name: string): string {
  return name.slice(0, maxNameLength);
}

function compareNames(a: string, b: string): number {
  return Number(a > b) - Number(a < b);
}

function compareClients(a: ClientSummary, b: ClientSummary): number {
  return (
    Number(a.family === 'eddy') - Number(b.family === 'eddy') ||
    Number(a.connectionCount === 0) - Number(b.connectionCount === 0) ||
    compareNames(a.clientId, b.clientId)
  );
}

/** Tracks where each connection reads a partition, and whether it receives the same messages again. */
import { BoundedMap } from '../../base/boundedMap.ts';
import { formatPartition, type TopicPartition } from '../clusterState.ts';
import type { ClientActivity, Fetched, ObservedClient } from '../events.ts';

interface Connection {
  /** The time of the latest fetch response. */
  fetchedAt: number;
  isClosed: boolean;
}

/** One connection's progress in one partition. */
export interface Reader {
  readonly client: ObservedClient;
  readonly connection: Connection;
  readonly startedAt: number;
  readonly firstOffset: number;
  /** The offset of the latest fetch. Clients fetch ahead, so it can be beyond the processed messages. */
  position: number;
  /** The latest response with messages. They start at `offset`, and end at or before `end`. */
  delivery?: { readonly offset: number; readonly end: number; readonly at: number };
  /** The latest offset from which the connection received messages more than once. */
  retry?: { readonly offset: number; readonly count: number; readonly at: number };
}

const maxPartitions = 5_000;
const maxReadersPerPartition = 16;
const maxConnections = 5_000;
/** An idle fetch waits up to 5 s in KafkaJS and franz-go. */
const maxFetchAgeMs = 7_000;

export class ReaderIndex {
  readonly #partitions = new BoundedMap<string, BoundedMap<number, Reader>>(maxPartitions);
  readonly #connections = new BoundedMap<number, Connection>(maxConnections);

  observe(activity: ClientActivity): void {
    if (activity.type === 'fetched') this.#addFetch(activity);
    else if (activity.type === 'fetchCompleted') {
      const { at, client, delivered } = activity;
      const connection = this.#connections.get(client.connectionId);
      if (connection !== undefined) connection.fetchedAt = at;
      for (const partition of delivered) {
        const reader = this.#partitions.get(formatPartition(partition))?.get(client.connectionId);
        if (reader !== undefined) addDelivery(reader, partition.end, at);
      }
    } else if (activity.type === 'disconnected') {
      const connection = this.#connections.get(activity.client.connectionId);
      if (connection !== undefined) connection.isClosed = true;
      this.#connections.delete(activity.client.connectionId);
    }
  }

  /** Returns the oldest reader first. A fetch does not name its group, so other groups can be included. */
  list(partition: TopicPartition, clientId: string): readonly Reader[] {
    const readers = this.#partitions.get(formatPartition(partition))?.values() ?? [];
    return [...readers].filter(({ client }) => client.clientId === clientId);
  }

  #addFetch(fetch: Fetched): void {
    const { at, client, offset } = fetch;
    const reader = this.#partitions
      .getOrCreate(formatPartition(fetch), () => new BoundedMap(maxReadersPerPartition))
      .getOrCreate(client.connectionId, () => ({
        client,
        connection: this.#connections.getOrCreate(client.connectionId, () => ({
          fetchedAt: at,
          isClosed: false,
        })),
        startedAt: at,
        firstOffset: offset,
        position: offset,
      }));
    reader.position = offset;
  }
}

export function isFetching({ connection }: Reader, now: number): boolean {
  return !connection.isClosed && now - connection.fetchedAt <= maxFetchAgeMs;
}

/** Returns true if the message existed at the reader's latest delivery. */
export function canHaveReceived({ delivery }: Reader, offset: number): boolean {
  return delivery !== undefined && offset < delivery.end;
}

function addDelivery(reader: Reader, end: number, at: number): void {
  const { position: offset, delivery, retry } = reader;
  if (delivery !== undefined && offset <= delivery.offset)
    reader.retry = { offset, count: retry?.offset === offset ? retry.count + 1 : 2, at };
  reader.delivery = { offset, end, at };
}

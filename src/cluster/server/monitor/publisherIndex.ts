/**
 * Maps offsets to the clients and connections that published them. Consecutive batches of one connection
 * share an entry, so most appends change only one number. The index is not persisted.
 */
import { partitionPoint } from '../../../base/collections/partitionPoint.ts';
import type { AppendedBatch } from '../../broker/clusterObserver.ts';
import type { MessagePosition } from '../control.ts';

/** Run `i` starts at `startOffsets[i]`, and ends where the next one starts or at `endOffset`. */
interface PartitionRuns {
  readonly topicId: string;
  readonly startOffsets: number[];
  readonly clientIds: string[];
  readonly connectionIds: (number | undefined)[];
  endOffset: number;
  leaderEpoch: number;
}

/** A run takes 24 bytes. */
const defaultMaxRuns = 500_000;
const maxClientIds = 10_000;
const maxClientIdLength = 200;

export class PublisherIndex {
  readonly #maxRuns: number;
  readonly #topics = new Map<string, Map<number, PartitionRuns>>();
  /** Every request has its own copy of the client ID. The runs share one. */
  readonly #clientIds = new Map<string, string>();
  /** An upper bound, because it is not reduced when a log is truncated or a topic is created again. */
  #runCount = 0;

  constructor(maxRuns = defaultMaxRuns) {
    this.#maxRuns = maxRuns;
  }

  add(batch: AppendedBatch, connectionId?: number): void {
    const { leaderEpoch, firstOffset, lastOffset } = batch;
    const runs = this.#getRuns(batch);
    // An isolated former leader can still append, but its records are truncated when it rejoins.
    if (leaderEpoch < runs.leaderEpoch) return;
    // A new leader overwrites the offsets that were not replicated to it.
    while ((runs.startOffsets.at(-1) ?? -1) >= firstOffset) {
      runs.startOffsets.pop();
      runs.clientIds.pop();
      runs.connectionIds.pop();
    }
    runs.leaderEpoch = leaderEpoch;
    runs.endOffset = lastOffset + 1;
    const clientId = batch.clientId.slice(0, maxClientIdLength);
    if (runs.clientIds.at(-1) === clientId && runs.connectionIds.at(-1) === connectionId) return;
    runs.startOffsets.push(firstOffset);
    runs.connectionIds.push(connectionId);
    runs.clientIds.push(this.#intern(clientId));
    if (++this.#runCount > this.#maxRuns) this.#evict();
  }

  deleteTopic(topic: string): void {
    for (const { clientIds } of this.#topics.get(topic)?.values() ?? []) this.#runCount -= clientIds.length;
    this.#topics.delete(topic);
  }

  /** Returns undefined if the publisher is unknown or sent no client ID. */
  find(position: MessagePosition): string | undefined {
    const runs = this.#findRuns(position);
    return runs?.clientIds[findRunIndex(runs, position.offset)] || undefined;
  }

  findConnectionId(position: MessagePosition): number | undefined {
    const runs = this.#findRuns(position);
    return runs?.connectionIds[findRunIndex(runs, position.offset)];
  }

  #findRuns({ topic, partition, offset }: MessagePosition): PartitionRuns | undefined {
    const runs = this.#topics.get(topic)?.get(partition);
    return runs !== undefined && offset < runs.endOffset ? runs : undefined;
  }

  #getRuns({ topic, topicId, partition }: AppendedBatch): PartitionRuns {
    const partitions = this.#topics.get(topic) ?? new Map<number, PartitionRuns>();
    const existing = partitions.get(partition);
    if (existing?.topicId === topicId) return existing;
    const runs = {
      topicId,
      startOffsets: [],
      clientIds: [],
      connectionIds: [],
      endOffset: 0,
      leaderEpoch: -1,
    };
    this.#topics.set(topic, partitions.set(partition, runs));
    return runs;
  }

  #intern(clientId: string): string {
    const shared = this.#clientIds.get(clientId);
    if (shared !== undefined) return shared;
    if (this.#clientIds.size >= maxClientIds) this.#clientIds.clear();
    this.#clientIds.set(clientId, clientId);
    return clientId;
  }

  /** Removes the older half of the runs of the busier partitions, so that quiet partitions keep theirs. */
  #evict(): void {
    const all = [...this.#topics.values()].flatMap((partitions) => [...partitions.values()]);
    const total = all.reduce((sum, { clientIds }) => sum + clientIds.length, 0);
    this.#runCount = 0;
    for (const [topic, partitions] of this.#topics) {
      for (const [partition, { startOffsets, clientIds, connectionIds }] of partitions) {
        const count = clientIds.length * 2 >= total / all.length ? Math.ceil(clientIds.length / 2) : 0;
        startOffsets.splice(0, count);
        clientIds.splice(0, count);
        connectionIds.splice(0, count);
        this.#runCount += clientIds.length;
        if (clientIds.length === 0) partitions.delete(partition);
      }
      if (partitions.size === 0) this.#topics.delete(topic);
    }
  }
}

function findRunIndex({ startOffsets }: PartitionRuns, offset: number): number {
  return partitionPoint(startOffsets, (start) => start <= offset) - 1;
}

/**
 * Reads a changing subset of the topics, such as the exceptional messages. An old message can enter or leave
 * the subset at any time, so the reader polls its offsets, and fetches only those that are new in it.
 */

import { TaskQueue } from '../../../../base/async/taskQueue.ts';
import { type TopicPartition, toPartitionKey } from '../../../../base/kafka/topicPartition.ts';
import { readRanges } from '../../../../client/consume/readRanges.ts';
import { toKafkaError } from '../../../../client/errors.ts';
import type { StoredRecord } from '../../../../formats/messages/message.ts';
import type { MessagesPhase, MessagesProblem } from '../messagesProtocol.ts';
import { type MessagesReaderOptions, maxPartitionBytes, maxResponseBytes } from '../messagesReader.ts';
import { fetchPartitionBounds, type PartitionBounds } from '../partitionBounds.ts';
import type { SubsetGap } from './deliveriesProtocol.ts';
import type { Subset } from './findSubset.ts';
import { RangeSet } from './rangeSet.ts';

type SubsetFinder = (allBounds: readonly PartitionBounds[]) => Promise<Subset> | Subset;

/** The number of offsets that the list holds, from all partitions together. */
const maxOffsets = 5_000;
const pollIntervalMs = 1_000;
/** A poll requests the last stable offsets, which the scheduler does not read. */
const sharedPollIntervalMs = 15_000;

/** Has the same members as `MessagesReader`. */
export class SubsetReader {
  phase: MessagesPhase = 'loading';
  total = 0;
  readonly unsearched = 0;
  hasOpenTransaction = false;
  problems: readonly MessagesProblem[] = [];
  gap: SubsetGap | null = null;
  readonly #options: MessagesReaderOptions;
  readonly #findSubset: SubsetFinder;
  readonly #intervalMs: number;
  #partitions: readonly TopicPartition[];
  /** The offsets that need not be fetched again. */
  #loaded = new RangeSet();
  #controller = new AbortController();
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Serializes the polls, so that a resumed run does not add the records of an interrupted one again. */
  readonly #queue = new TaskQueue();

  constructor(options: MessagesReaderOptions, findSubset: SubsetFinder, isShared = false) {
    this.#intervalMs = isShared ? sharedPollIntervalMs : pollIntervalMs;
    this.#options = options;
    this.#findSubset = findSubset;
    this.#partitions = options.partitions;
  }

  get isActive(): boolean {
    return this.phase === 'loading' || this.phase === 'live';
  }

  async run(): Promise<void> {
    await this.interrupt();
    this.#controller = new AbortController();
    this.#enqueuePoll(this.#controller.signal);
  }

  include(partitions: readonly TopicPartition[]): void {
    this.#partitions = partitions;
  }

  async interrupt(): Promise<void> {
    this.#controller.abort();
    clearTimeout(this.#timer);
  }

  async cancel(): Promise<void> {
    await this.interrupt();
    this.phase = 'cancelled';
    this.#options.onChange();
  }

  #enqueuePoll(signal: AbortSignal): void {
    void this.#queue.run(() => this.#poll(signal));
  }

  async #poll(signal: AbortSignal): Promise<void> {
    const error = await this.#updateStore(signal).then(() => undefined, toKafkaError);
    if (signal.aborted) return;
    if (error !== undefined)
      this.problems = [{ partition: null, name: error.name, message: error.message, offset: null }];
    this.phase = error?.retriable === false ? 'failed' : 'live';
    if (this.isActive) this.#timer = setTimeout(() => this.#enqueuePoll(signal), this.#intervalMs);
    this.#options.onChange();
  }

  async #updateStore(signal: AbortSignal): Promise<void> {
    const { service, store } = this.#options;
    const allBounds = await fetchPartitionBounds(service, this.#partitions, false);
    this.hasOpenTransaction = allBounds.some(({ end, high }) => end < high);
    const { offsets, gap } = await this.#findSubset(allBounds);
    const wanted = offsets.limit(maxOffsets);
    const missing = wanted.subtract(this.#loaded);
    this.total = wanted.size;
    this.#loaded = wanted.subtract(missing);
    store.retainUnlessFrozen((record) => wanted.has(record));
    await this.#fetch(missing, signal);
    if (signal.aborted) return;
    this.#loaded = wanted;
    this.gap = wanted.size < offsets.size || store.list.hasEvicted ? 'limit' : gap;
    this.problems = this.#listLeaderless(allBounds);
  }

  async #fetch(missing: RangeSet, signal: AbortSignal): Promise<void> {
    if (missing.size === 0) return;
    const { service, store, onChange } = this.#options;
    // A paused list and an interrupted read can have left some of these records in the store.
    const stored = new Set(store.retained.map(toRecordKey));
    const take = async (records: readonly StoredRecord[]): Promise<boolean> => {
      if (signal.aborted) return false;
      const added = records.filter((record) => missing.has(record) && !stored.has(toRecordKey(record)));
      await store.add(added, this.phase === 'live');
      onChange();
      return true;
    };
    for (const ranges of missing.planReads()) {
      if (signal.aborted) return;
      await readRanges(service, ranges, {
        take,
        partitionBytes: maxPartitionBytes,
        responseBytes: maxResponseBytes,
      });
    }
  }

  #listLeaderless(allBounds: readonly PartitionBounds[]): readonly MessagesProblem[] {
    const available = new Set(allBounds.map(toPartitionKey));
    return this.#partitions
      .filter((partition) => !available.has(toPartitionKey(partition)))
      .map(({ topic, partition }) => ({
        topic,
        partition,
        name: 'LEADER_NOT_AVAILABLE',
        message: '',
        offset: null,
      }));
  }
}

function toRecordKey(record: StoredRecord): string {
  return `${toPartitionKey(record)}@${record.offset}`;
}

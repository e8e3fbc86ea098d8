/**
 * Reads topics from the requested start to their current end, then follows new records unless the query has
 * an end time. Reading can be interrupted and resumed. The reader joins no group and commits no offsets.
 *
 * Existing records are read with read_committed up to the last stable offset, because Kafka reports aborted
 * transactions only at that isolation level. A partition normally ends at that offset. If the query includes
 * uncommitted records, the remaining offsets and all new records are read with read_uncommitted.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { isTopicList } from '../../../base/kafka/topicList.ts';
import { type TopicPartition, toPartitionKey } from '../../../base/kafka/topicPartition.ts';
import type { OpenTransactions, ReadHandlers, Reading } from '../../../client/clusterService.ts';
import { type KafkaError, toKafkaError } from '../../../client/errors.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import type { MessagesPhase, MessagesProblem } from './messagesProtocol.ts';
import type { MessagesQuery } from './messagesRequests.ts';
import { fetchPartitionBounds, type MessageReadClient, type PartitionBounds } from './partitionBounds.ts';
import { readNewest } from './readNewest.ts';
import { ReadPositions, resolveStartOffset } from './readPositions.ts';
import { type ReadStep, type ReadStepResult, type RecordsHandler, splitByIsolation } from './readSteps.ts';
import type { RecordStore } from './recordStore.ts';

export interface MessagesReaderOptions extends Pick<ReadHandlers, 'onMetadata'> {
  readonly service: MessageReadClient;
  readonly query: MessagesQuery;
  /** The partitions that the query selects. */
  readonly partitions: readonly TopicPartition[];
  readonly store: RecordStore;
  readonly idleWaitMs?: number | undefined;
  /** Called when the phase, the problems or the records change. */
  readonly onChange: () => void;
}

/** The size limit of a fetch response. It is small because a response is decoded synchronously. */
export const maxResponseBytes = 512 * 1024;
export const maxPartitionBytes = 128 * 1024;

/** The interval at which a steady stream of new records is fetched, and therefore drawn. */
export const streamIntervalMs = 1_000;

/** The interval at which leaderless partitions are checked for a new leader. */
const leaderPollIntervalMs = 500;

/**
 * The maximum number of bytes that are read after the end of a time range, to find more records with
 * timestamps in that range.
 */
const maxSearchBytes = 128 * 1024 * 1024;

/** Limits the search for the latest record of each key, which may never fill the store. */
const maxLoadedRecords = 5_000_000;

export class MessagesReader {
  readonly #options: MessagesReaderOptions;
  readonly #transactions: OpenTransactions = new Map();
  readonly #positions = new ReadPositions();
  #partitions: readonly TopicPartition[];
  #phase: MessagesPhase = 'loading';
  #hasOpenTransaction = false;
  /** The problems by partition key. The key null is for the error that affects all partitions. */
  readonly #problems = new Map<string | null, MessagesProblem>();
  #total: number | undefined;
  #searchedBytes = 0;
  #activeRead: Reading | undefined;
  /** Identifies the current run. Callbacks of an interrupted run are ignored. */
  #runId = 0;
  /**
   * Resolves when the most recently fetched records are in the store. Adding them can be slow, because
   * decoding may have to wait for a schema. The read positions advance only afterwards.
   */
  #pendingAdd: Promise<unknown> = Promise.resolve();

  constructor(options: MessagesReaderOptions) {
    this.#options = options;
    this.#partitions = options.partitions;
  }

  get phase(): MessagesPhase {
    return this.#phase;
  }

  /** True if more records can arrive, unless reading is interrupted. */
  get isActive(): boolean {
    return this.#phase === 'loading' || this.#phase === 'searching' || this.#phase === 'live';
  }

  /** An upper bound of the number of records to load. It is not exact, because offsets can have gaps. */
  get total(): number {
    return this.#total ?? 0;
  }

  /**
   * The number of offsets after the time range that were not searched, although they may hold records in that
   * range.
   */
  get unsearched(): number {
    return this.#hasEndTime && this.#phase !== 'loading' ? this.#positions.remainingOffsets : 0;
  }

  get hasOpenTransaction(): boolean {
    return this.#hasOpenTransaction;
  }

  get problems(): readonly MessagesProblem[] {
    return [...this.#problems.values()];
  }

  /** Starts reading, or resumes after `interrupt`. Reports failures as problems, and never throws. */
  async run(): Promise<void> {
    const runId = ++this.#runId;
    try {
      await this.#pendingAdd;
      const allBounds = await this.#fetchBounds();
      await this.#addPositions(allBounds);
      if (runId !== this.#runId) return;
      const { remainingOffsets } = this.#positions;
      this.#total ??= this.#isTail
        ? Math.min(remainingOffsets, this.#options.store.bounds.records)
        : remainingOffsets;
      this.#problems.delete(null); // Clear the error that affects all partitions. If it persists, it is reported again.
      if (this.#isTail) for (const bounds of allBounds) this.#positions.extendToEnd(bounds);
      this.#options.onChange();
      void this.#continueReading(runId).catch((error: unknown) => this.#fail(error, runId));
    } catch (error) {
      this.#fail(error, runId);
    }
  }

  /** Extends the query to new topics, from the next `run`. The list must include the current partitions. */
  include(partitions: readonly TopicPartition[]): void {
    this.#partitions = partitions;
  }

  /** Pauses reading until `run` is called. */
  async interrupt(): Promise<void> {
    this.#runId++;
    const activeRead = this.#activeRead;
    this.#activeRead = undefined;
    await activeRead?.close();
  }

  /** Stops reading permanently. */
  async cancel(): Promise<void> {
    await this.interrupt();
    this.#phase = 'cancelled';
    this.#options.onChange();
  }

  /** Adds a position for each partition that has a leader and is not being read yet. */
  async #addPositions(allBounds: readonly PartitionBounds[]): Promise<void> {
    const { service, query, partitions: initialPartitions } = this.#options;
    const { from } = query;
    const added = allBounds.filter((bounds) => !this.#positions.has(bounds));
    const fetchOffsets = async (time: number | null) => {
      if (time === null || added.length === 0) return undefined;
      const { items } = await service.admin.offsetsForTimes(added, time);
      return new Map(items.map((item) => [toPartitionKey(item), item.offset]));
    };
    const starts = from.kind === 'time' ? await fetchOffsets(from.at) : undefined;
    const ends = from.kind === 'time' ? await fetchOffsets(from.until) : undefined;
    const initialTopics = new Set(initialPartitions.map(({ topic }) => topic));
    for (const bounds of added.filter((candidate) => !this.#positions.has(candidate))) {
      const key = toPartitionKey(bounds);
      // All records of a topic that was created later are new, so `latest` must not skip them.
      const isNewTopic = from.kind === 'latest' && !initialTopics.has(bounds.topic);
      const next = isNewTopic ? bounds.low : resolveStartOffset(from, bounds, starts?.get(key));
      this.#positions.add(bounds, next, ends?.get(key));
      this.#problems.delete(key);
      if (from.kind === 'offset' && next !== from.offset)
        this.#setPartitionProblem(bounds, 'OFFSET_OUT_OF_RANGE', next);
    }
    for (const partition of this.#leaderless)
      this.#setPartitionProblem(partition, 'LEADER_NOT_AVAILABLE', null);
  }

  async #continueReading(runId: number): Promise<void> {
    const { store, query } = this.#options;
    const exceedsLimit = this.#isTail && this.#positions.remainingOffsets > store.bounds.records;
    if (!(await (exceedsLimit ? this.#readNewest(runId) : this.#readForward(runId)))) return;
    if (this.#hasEndTime) {
      if (await this.#searchAfterRange(runId)) this.#setPhase('ended');
      return;
    }
    this.#setPhase('live');
    void this.#awaitLeaders(runId);
    const isolation = query.uncommitted ? 'read_uncommitted' : 'read_committed';
    const ranges = this.#positions.all.map(({ topic, partition, next }) => ({
      topic,
      partition,
      offset: next,
    }));
    if (ranges.length === 0) return;
    const result = await this.#read({ isolation, ranges }, runId, async (records) => {
      await store.add(records);
      this.#positions.advance(records);
      return true;
    });
    if (result === 'read') this.#setPhase('failed'); // A live read ends only if it fails.
  }

  /** Reads the existing records in offset order. Returns false if it stopped early. */
  async #readForward(runId: number): Promise<boolean> {
    const positions = this.#positions.all;
    const remaining = positions.map(({ topic, partition, next, end }) => ({
      topic,
      partition,
      offset: next,
      until: end,
    }));
    for (const step of splitByIsolation(remaining, positions)) {
      const result = await this.#read(step, runId, (records) => this.#addRecords(records));
      if (result === 'aborted') return false;
      if (result === 'enough' && this.#isAtLimit) {
        this.#setPhase('full');
        return false;
      }
      if (result === 'enough') return true;
      this.#positions.advanceToRangeEnds(step.ranges);
    }
    return true;
  }

  async #readNewest(runId: number): Promise<boolean> {
    return await readNewest({
      store: this.#options.store,
      positions: this.#positions.all,
      transactions: this.#transactions,
      read: (step, handleRecords, transactions) => this.#read(step, runId, handleRecords, transactions),
    });
  }

  async #addRecords(records: readonly StoredRecord[]): Promise<boolean> {
    const { store, query } = this.#options;
    const inRange = records.filter((record) => !isOutsideTimeRange(record, query));
    // At the limit, keep the earliest records. A record that replaces another one needs no capacity.
    const accepted =
      this.#isTail || store.bounds.latestPerKey ? inRange : inRange.slice(0, store.remainingCapacity);
    await store.add(accepted, false);
    this.#positions.advance(accepted.length < inRange.length ? accepted : records);
    if (this.#phase === 'searching') {
      this.#searchedBytes += records.reduce((sum, { storedSize }) => sum + storedSize, 0);
      this.#positions.extendForSearch();
      if (this.#positions.remainingOffsets === 0 || this.#searchedBytes >= maxSearchBytes) return false;
    }
    return this.#isTail || !this.#isAtLimit;
  }

  /**
   * Searches the offsets after a time range for more records in that range. Producer timestamps can be out of
   * order, because clocks differ and sends can be delayed. The search ends at the end of the partition or
   * after `maxSearchBytes`.
   */
  async #searchAfterRange(runId: number): Promise<boolean> {
    this.#positions.extendForSearch();
    if (this.#positions.remainingOffsets === 0) return true;
    this.#setPhase('searching');
    return await this.#readForward(runId);
  }

  /** Waits for leaderless partitions, and starts reading each one as soon as it has a leader. */
  async #awaitLeaders(runId: number): Promise<void> {
    while (runId === this.#runId && this.#leaderless.length > 0) {
      await sleep(leaderPollIntervalMs, undefined, { ref: false });
      const allBounds = await this.#fetchBounds().catch(() => []);
      if (runId !== this.#runId || allBounds.every((bounds) => this.#positions.has(bounds))) continue;
      await this.interrupt();
      await this.run();
    }
  }

  async #read(
    step: ReadStep,
    runId: number,
    handleRecords: RecordsHandler,
    transactions: OpenTransactions = this.#transactions,
  ): Promise<ReadStepResult> {
    const { service, query, idleWaitMs, onChange } = this.#options;
    const isCurrent = (): boolean => runId === this.#runId;
    let isEnough = false;
    const isLive = step.ranges.every(({ until }) => until === undefined);
    const batchIntervalMs = isLive ? streamIntervalMs : undefined;
    const options = { ...step, maxBytes: maxResponseBytes, maxPartitionBytes, idleWaitMs, batchIntervalMs };
    const activeRead = await service.read(query.uncommitted ? { ...options, transactions } : options, {
      onRecords: async (records) => {
        if (!isCurrent() || isEnough) return;
        const pendingAdd = handleRecords(records);
        this.#pendingAdd = pendingAdd;
        isEnough = !(await pendingAdd);
        this.#problems.delete(null); // Reading has recovered.
        onChange();
        if (isEnough) void this.#activeRead?.close(); // Awaiting the close inside this callback would deadlock.
      },
      onError: (error) => isCurrent() && this.#reportError(error),
      onMetadata: (cluster) => isCurrent() && this.#options.onMetadata?.(cluster),
      onRecovered: () => {
        if (isCurrent() && this.#problems.delete(null)) onChange();
      },
    });
    if (isCurrent()) this.#activeRead = activeRead;
    if (isEnough || !isCurrent()) await activeRead.close();
    await activeRead.done;
    if (!isCurrent()) return 'aborted';
    this.#activeRead = undefined;
    if (isEnough) return 'enough';
    // A read that ended early has failed permanently, and has already reported its error.
    if (this.#problems.has(null)) this.#setPhase('failed');
    return this.#phase === 'failed' ? 'aborted' : 'read';
  }

  get #leaderless(): readonly TopicPartition[] {
    return this.#partitions.filter((partition) => !this.#positions.has(partition));
  }

  /** True if no more existing records can be loaded. */
  get #isAtLimit(): boolean {
    const { store } = this.#options;
    return store.isFull || (this.#phase === 'loading' && store.read >= maxLoadedRecords);
  }

  get #isTail(): boolean {
    const { kind } = this.#options.query.from;
    return kind === 'tail' || kind === 'latest';
  }

  get #hasEndTime(): boolean {
    const { from } = this.#options.query;
    return from.kind === 'time' && from.until !== null;
  }

  async #fetchBounds(): Promise<readonly PartitionBounds[]> {
    const { service, query } = this.#options;
    const bounds = await fetchPartitionBounds(service, this.#partitions, query.uncommitted);
    this.#hasOpenTransaction = bounds.some(({ end, high }) => end < high);
    return bounds;
  }

  #setPhase(phase: MessagesPhase): void {
    this.#phase = phase;
    this.#options.onChange();
  }

  #reportError({ name, message }: KafkaError): void {
    this.#problems.set(null, { partition: null, name, message, offset: null });
    this.#options.onChange();
  }

  #fail(error: unknown, runId: number): void {
    if (runId === this.#runId) {
      this.#phase = 'failed';
      this.#reportError(toKafkaError(error));
    }
  }

  #setPartitionProblem({ topic, partition }: TopicPartition, name: string, offset: number | null): void {
    const problem = {
      partition,
      name,
      message: '',
      offset,
      ...(isTopicList(this.#options.query.topic) && { topic }),
    };
    this.#problems.set(toPartitionKey({ topic, partition }), problem);
  }
}

/** Timestamps can be out of order, so the offsets of a query can contain records outside its times. */
export function isOutsideTimeRange({ timestamp }: StoredRecord, { from }: MessagesQuery): boolean {
  return from.kind === 'time' && (timestamp < from.at || timestamp >= (from.until ?? Infinity));
}

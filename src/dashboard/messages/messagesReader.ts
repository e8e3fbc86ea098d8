/**
 * Reads a topic from the requested start to its current end, then follows new records unless the query has an
 * end time. Reading can be interrupted and resumed. The reader joins no group and commits no offsets.
 *
 * Existing records are read with read_committed up to the last stable offset, because Kafka reports aborted
 * transactions only at that isolation level. A partition normally ends at that offset. If the query includes
 * uncommitted records, the remaining offsets and all new records are read with read_uncommitted.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { OpenTransactions, Reading, ReadRange } from '../../client/clusterService.ts';
import { type KafkaError, toKafkaError } from '../../client/errors.ts';
import type { StoredRecord } from '../../messages/message.ts';
import type { MessagesPhase, MessagesProblem } from './messagesProtocol.ts';
import type { MessagesQuery } from './messagesRequests.ts';
import {
  fetchOffsetsForTime,
  fetchPartitionBounds,
  type MessageReadClient,
  type PartitionBounds,
} from './partitionBounds.ts';
import { readNewest } from './readNewest.ts';
import {
  type ReadPosition,
  type ReadStep,
  type ReadStepResult,
  type RecordsHandler,
  splitByIsolation,
} from './readSteps.ts';
import type { RecordStore } from './recordStore.ts';

export interface MessagesReaderOptions {
  readonly service: MessageReadClient;
  readonly query: MessagesQuery;
  /** The partitions that the query selects. */
  readonly partitions: readonly number[];
  readonly store: RecordStore;
  /** Called when the phase, the problems or the records change. */
  readonly onChange: () => void;
}

/** The size limit of a fetch response. It is small because a response is decoded synchronously. */
const maxResponseBytes = 512 * 1024;
const maxPartitionBytes = 128 * 1024;

/** The interval at which leaderless partitions are checked for a new leader. */
const leaderPollIntervalMs = 500;

/**
 * The maximum number of bytes that are read after the end of a time range, to find more records with
 * timestamps in that range.
 */
const maxSearchBytes = 128 * 1024 * 1024;

export class MessagesReader {
  readonly #options: MessagesReaderOptions;
  readonly #transactions: OpenTransactions = new Map();
  /** The partitions that use LogAppendTime. Their timestamps increase with the offset. */
  readonly #logAppendTimePartitions = new Set<number>();
  #positions: ReadPosition[] = [];
  #phase: MessagesPhase = 'loading';
  #problems = new Map<number | null, MessagesProblem>();
  #total = 0;
  #searchedBytes = 0;
  #activeRead: Reading | undefined;
  /** Identifies the current run. Callbacks of an interrupted run are ignored. */
  #runId = 0;
  #hasStarted = false;
  /**
   * Resolves when the most recently fetched records are in the store. Adding them can be slow, because
   * decoding may have to wait for a schema. The read positions advance only afterwards.
   */
  #pendingAdd: Promise<unknown> = Promise.resolve();

  constructor(options: MessagesReaderOptions) {
    this.#options = options;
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
    return this.#total;
  }

  /**
   * The number of offsets after the time range that were not searched, although they may hold records in that
   * range.
   */
  get unsearched(): number {
    return this.#hasEndTime && this.#phase !== 'loading' ? this.#remainingOffsets : 0;
  }

  get problems(): readonly MessagesProblem[] {
    return [...this.#problems.values()];
  }

  /** Starts reading, or resumes after `interrupt`. Reports failures as problems, and never throws. */
  async run(): Promise<void> {
    const runId = ++this.#runId;
    try {
      await this.#pendingAdd;
      const ends = await this.#fetchBounds();
      if (!this.#hasStarted) await this.#initPositions(ends);
      if (runId !== this.#runId) return;
      this.#hasStarted = true;
      this.#problems.delete(null); // Clear the error that affects all partitions. If it persists, it is reported again.
      if (this.#isTail)
        this.#positions = this.#positions.map((position) =>
          extendToEnd(position, ends.get(position.partition)),
        );
      this.#options.onChange();
      void this.#continueReading(runId).catch((error: unknown) => this.#fail(error, runId));
    } catch (error) {
      this.#fail(error, runId);
    }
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

  async #initPositions(ends: ReadonlyMap<number, PartitionBounds>): Promise<void> {
    const { service, query, partitions, store } = this.#options;
    const { from, topic } = query;
    const starts = await this.#fetchStartOffsets();
    for (const partition of partitions) {
      if (!ends.has(partition)) {
        this.#setProblem({ partition, name: 'LEADER_NOT_AVAILABLE', message: '', offset: null });
      }
    }
    const isRange = from.kind === 'time' && from.until !== null;
    const endOffsets = isRange
      ? await fetchOffsetsForTime(service, topic, partitions, from.until)
      : undefined;
    this.#positions = [...ends.values()].map((bounds) => {
      const position = this.#createPosition(bounds, starts);
      const until = Math.min(endOffsets?.get(bounds.partition) ?? bounds.end, bounds.end);
      return { ...position, end: Math.max(position.next, until) };
    });
    this.#total =
      from.kind === 'tail' ? Math.min(this.#remainingOffsets, store.bounds.records) : this.#remainingOffsets;
  }

  #createPosition(bounds: PartitionBounds, starts: ReadonlyMap<number, number> | undefined): ReadPosition {
    const { partition, end, lastStableOffset } = bounds;
    const next = this.#resolveStartOffset(bounds, starts);
    return { partition, next, end, initialEndOffset: end, lastStableOffset };
  }

  #resolveStartOffset(
    { partition, low, high, end }: PartitionBounds,
    starts: ReadonlyMap<number, number> | undefined,
  ): number {
    const { from } = this.#options.query;
    switch (from.kind) {
      case 'tail': // `#readNewest` decides how far back to read.
      case 'earliest':
        return low;
      case 'latest':
        return end;
      case 'time':
        return starts?.get(partition) ?? end;
      case 'offset': {
        const offset = Math.min(high, Math.max(low, from.offset));
        if (offset !== from.offset) {
          this.#setProblem({ partition, name: 'OFFSET_OUT_OF_RANGE', message: '', offset });
        }
        return offset;
      }
    }
  }

  async #continueReading(runId: number): Promise<void> {
    const { store, query } = this.#options;
    const exceedsLimit = this.#isTail && this.#remainingOffsets > store.bounds.records;
    if (!(await (exceedsLimit ? this.#readNewest(runId) : this.#readForward(runId)))) return;
    if (this.#hasEndTime) {
      if (await this.#searchAfterRange(runId)) this.#setPhase('ended');
      return;
    }
    this.#setPhase('live');
    void this.#awaitLeaders(runId);
    const isolation = query.uncommitted ? 'read_uncommitted' : 'read_committed';
    const ranges = this.#positions.map(({ partition, next }) => ({
      topic: query.topic,
      partition,
      offset: next,
    }));
    if (ranges.length === 0) return;
    const result = await this.#read({ isolation, ranges }, runId, async (records) => {
      await store.add(records);
      this.#advance(records);
      return true;
    });
    if (result === 'read') this.#setPhase('failed'); // A live read ends only if it fails.
  }

  /** Reads the existing records in offset order. Returns false if it stopped early. */
  async #readForward(runId: number): Promise<boolean> {
    const { store, query } = this.#options;
    const remaining = this.#positions.map(({ partition, next, end }) => ({
      partition,
      offset: next,
      until: end,
    }));
    for (const step of splitByIsolation(query.topic, remaining, this.#positions)) {
      const result = await this.#read(step, runId, (records) => this.#addRecords(records));
      if (result === 'aborted') return false;
      if (result === 'enough' && store.isFull) {
        this.#setPhase('full');
        return false;
      }
      if (result === 'enough') return true;
      this.#advanceToRangeEnds(step.ranges);
    }
    return true;
  }

  async #readNewest(runId: number): Promise<boolean> {
    const { store, query } = this.#options;
    return await readNewest({
      topic: query.topic,
      store,
      positions: this.#positions,
      transactions: this.#transactions,
      read: (step, handleRecords, transactions) => this.#read(step, runId, handleRecords, transactions),
    });
  }

  async #addRecords(records: readonly StoredRecord[]): Promise<boolean> {
    const { store, query } = this.#options;
    const inRange = records.filter((record) => !isOutsideTimeRange(record, query));
    const accepted = this.#isTail ? inRange : inRange.slice(0, store.remainingCapacity); // At the limit, keep the earliest records.
    await store.add(accepted, false);
    this.#advance(accepted.length < inRange.length ? accepted : records);
    if (this.#phase === 'searching') {
      this.#searchedBytes += records.reduce((sum, { storedSize }) => sum + storedSize, 0);
      this.#skipLogAppendTimePartitions();
      if (this.#remainingOffsets === 0 || this.#searchedBytes >= maxSearchBytes) return false;
    }
    return this.#isTail || !store.isFull;
  }

  /**
   * Searches the offsets after a time range for more records in that range. Producer timestamps can be out of
   * order, because clocks differ and sends can be delayed. The search ends at the end of the partition or
   * after `maxSearchBytes`.
   */
  async #searchAfterRange(runId: number): Promise<boolean> {
    for (const position of this.#positions) position.end = position.initialEndOffset;
    this.#skipLogAppendTimePartitions();
    if (this.#remainingOffsets === 0) return true;
    this.#setPhase('searching');
    return await this.#readForward(runId);
  }

  /**
   * Ends the search in partitions that use LogAppendTime. Their timestamps increase with the offset, so no
   * later record can be in the time range.
   */
  #skipLogAppendTimePartitions(): void {
    for (const position of this.#positions) {
      if (this.#logAppendTimePartitions.has(position.partition)) position.end = position.next;
    }
  }

  /** Waits for leaderless partitions, and starts reading each one as soon as it has a leader. */
  async #awaitLeaders(runId: number): Promise<void> {
    const hasPosition = (partition: number): boolean =>
      this.#positions.some((position) => position.partition === partition);
    while (runId === this.#runId && !this.#options.partitions.every(hasPosition)) {
      await sleep(leaderPollIntervalMs, undefined, { ref: false });
      const ends = await this.#fetchBounds().catch(() => new Map<number, PartitionBounds>());
      const recovered = [...ends.values()].filter(({ partition }) => !hasPosition(partition));
      if (runId !== this.#runId || recovered.length === 0) continue;
      const starts = await this.#fetchStartOffsets().catch(() => undefined);
      for (const bounds of recovered) {
        this.#problems.delete(bounds.partition);
        this.#positions.push(this.#createPosition(bounds, starts));
      }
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
    const { service, query, onChange } = this.#options;
    const isCurrent = (): boolean => runId === this.#runId;
    let isEnough = false;
    const options = { ...step, maxBytes: maxResponseBytes, maxPartitionBytes };
    const activeRead = await service.read(query.uncommitted ? { ...options, transactions } : options, {
      onRecords: async (records) => {
        if (!isCurrent() || isEnough) return;
        for (const { partition, batch } of records) {
          if (batch.timestampType === 'LogAppendTime') this.#logAppendTimePartitions.add(partition);
        }
        const pendingAdd = handleRecords(records);
        this.#pendingAdd = pendingAdd;
        isEnough = !(await pendingAdd);
        this.#problems.delete(null); // Reading has recovered.
        onChange();
        if (isEnough) void this.#activeRead?.close(); // Awaiting the close inside this callback would deadlock.
      },
      onError: (error) => isCurrent() && this.#reportError(error),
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

  get #isTail(): boolean {
    const { kind } = this.#options.query.from;
    return kind === 'tail' || kind === 'latest';
  }

  get #hasEndTime(): boolean {
    const { from } = this.#options.query;
    return from.kind === 'time' && from.until !== null;
  }

  /** The number of offsets that remain to be read. */
  get #remainingOffsets(): number {
    return this.#positions.reduce((sum, { next, end }) => sum + end - next, 0);
  }

  #advance(records: readonly StoredRecord[]): void {
    const positions = new Map(this.#positions.map((position) => [position.partition, position]));
    for (const { partition, offset } of records) {
      const position = positions.get(partition);
      if (position !== undefined) position.next = Math.max(position.next, offset + 1);
    }
  }

  /**
   * Moves the read positions to the ends of the ranges. `#advance` is not enough, because the last offsets of
   * a range may hold no records.
   */
  #advanceToRangeEnds(ranges: readonly ReadRange[]): void {
    const endOffsets = new Map(ranges.map(({ partition, until }) => [partition, until]));
    for (const position of this.#positions) {
      position.next = Math.max(position.next, endOffsets.get(position.partition) ?? 0);
    }
  }

  async #fetchBounds(): Promise<ReadonlyMap<number, PartitionBounds>> {
    const { service, query, partitions } = this.#options;
    return await fetchPartitionBounds(service, query, partitions);
  }

  async #fetchStartOffsets(): Promise<ReadonlyMap<number, number> | undefined> {
    const { service, query, partitions } = this.#options;
    const { from } = query;
    return from.kind === 'time'
      ? await fetchOffsetsForTime(service, query.topic, partitions, from.at)
      : undefined;
  }

  #setPhase(phase: MessagesPhase): void {
    this.#phase = phase;
    this.#options.onChange();
  }

  #reportError({ name, message }: KafkaError): void {
    this.#setProblem({ partition: null, name, message, offset: null });
    this.#options.onChange();
  }

  #fail(error: unknown, runId: number): void {
    if (runId === this.#runId) {
      this.#phase = 'failed';
      this.#reportError(toKafkaError(error));
    }
  }

  #setProblem(problem: MessagesProblem): void {
    this.#problems.set(problem.partition, problem);
  }
}

/**
 * Extends a position to the partition's current end, so that a live tail also reads the records that arrived
 * during an interruption.
 */
function extendToEnd(position: ReadPosition, ends: PartitionBounds | undefined): ReadPosition {
  if (ends === undefined) return position;
  const end = Math.max(position.next, ends.end);
  return { ...position, end, initialEndOffset: end, lastStableOffset: ends.lastStableOffset };
}

/** Returns true if the query has a time range and the record's timestamp is outside it. */
function isOutsideTimeRange({ timestamp }: StoredRecord, { from }: MessagesQuery): boolean {
  return from.kind === 'time' && from.until !== null && !(timestamp >= from.at && timestamp < from.until);
}

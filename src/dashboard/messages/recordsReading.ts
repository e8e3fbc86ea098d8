/**
 * One reading of a topic: from where it was asked to begin to where the topic ended at that moment, then,
 * unless an end was asked for, what comes. It can be interrupted and goes on where it was. It joins no group
 * and commits nothing.
 *
 * For who reads committed records a partition ends where its oldest open transaction begins. Who reads the
 * others, too, gets those up to there in the same way, since only then Kafka tells which were aborted, and
 * what lies behind as it stands.
 */
import { setTimeout as pause } from 'node:timers/promises';
import type { OpenTransactions, Reading, ReadRange } from '../../client/clusterService.ts';
import { type KafkaError, toKafkaError } from '../../client/errors.ts';
import type { StoredRecord } from '../../messages/message.ts';
import { readNewest } from './newestReading.ts';
import {
  fetchOffsetsForTime,
  fetchPartitionBounds,
  type PartitionBounds,
  type ReaderService,
} from './readingEnds.ts';
import {
  type ReadPosition,
  type ReadStep,
  type ReadStepResult,
  type RecordsHandler,
  splitByIsolation,
} from './readingParts.ts';
import type { RecordStore } from './recordStore.ts';
import type { MessagesPhase, MessagesProblem } from './recordsProtocol.ts';
import type { MessagesQuery } from './recordsRequests.ts';

export interface MessagesReaderOptions {
  readonly service: ReaderService;
  readonly query: MessagesQuery;
  /** Those of the topic that the query is about. */
  readonly partitions: readonly number[];
  readonly store: RecordStore;
  /** Something of it has changed. */
  readonly onChange: () => void;
}

/** Bytes of one answer: it is decoded without a pause. */
const maxResponseBytes = 512 * 1024;
const maxPartitionBytes = 128 * 1024;

/** Milliseconds between looks for partitions that have no leader. */
const leaderPollIntervalMs = 500;

/** Bytes that are searched behind a range of time for records whose timestamps lie in it. */
const maxSearchBytes = 128 * 1024 * 1024;

export class MessagesReader {
  readonly #options: MessagesReaderOptions;
  readonly #transactions: OpenTransactions = new Map();
  /** Partitions whose brokers stamp the records: there timestamps are in order. */
  readonly #logAppendTimePartitions = new Set<number>();
  #positions: ReadPosition[] = [];
  #phase: MessagesPhase = 'loading';
  #problems = new Map<number | null, MessagesProblem>();
  #total = 0;
  #searchedBytes = 0;
  #reading: Reading | undefined;
  /** Of the reading that counts; one that was interrupted says nothing any more. */
  #runId = 0;
  #hasStarted = false;
  /**
   * Records on their way into the store, which may wait for a schema: the positions are behind them only
   * afterwards.
   */
  #pendingAdd: Promise<unknown> = Promise.resolve();

  constructor(options: MessagesReaderOptions) {
    this.#options = options;
  }

  get phase(): MessagesPhase {
    return this.#phase;
  }

  /** There is more to come, unless it is interrupted. */
  get isActive(): boolean {
    return this.#phase === 'loading' || this.#phase === 'searching' || this.#phase === 'live';
  }

  /** The most records there can have been to read when it began: offsets have gaps. */
  get total(): number {
    return this.#total;
  }

  /** Offsets behind a range of time where records of it may be, and which were not looked at. */
  get unsearched(): number {
    return this.#hasEndTime && this.#phase !== 'loading' ? this.#remainingOffsets : 0;
  }

  get problems(): readonly MessagesProblem[] {
    return [...this.#problems.values()];
  }

  /** Begins, or goes on after `interrupt`. Failures are told as problems, never thrown. */
  async run(): Promise<void> {
    const runId = ++this.#runId;
    try {
      await this.#pendingAdd;
      const ends = await this.#fetchBounds();
      if (!this.#hasStarted) await this.#initPositions(ends);
      if (runId !== this.#runId) return;
      this.#hasStarted = true;
      this.#problems.delete(null); // What still fails will be told again.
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

  /** Reads no further until `run`. */
  async interrupt(): Promise<void> {
    this.#runId++;
    const reading = this.#reading;
    this.#reading = undefined;
    await reading?.close();
  }

  /** Ends it for good. */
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
    const { partition, end, stable } = bounds;
    const next = this.#resolveStartOffset(bounds, starts);
    return { partition, next, end, last: end, stable };
  }

  #resolveStartOffset(
    { partition, low, high, end }: PartitionBounds,
    starts: ReadonlyMap<number, number> | undefined,
  ): number {
    const { from } = this.#options.query;
    switch (from.kind) {
      case 'tail': // As far back as it takes: see `#readNewest`.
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
    if (result === 'read') this.#setPhase('failed'); // It does not end by itself.
  }

  /** Reads what was there from the first to the last; false when it did not get there. */
  async #readForward(runId: number): Promise<boolean> {
    const { store, query } = this.#options;
    const remaining = this.#positions.map(({ partition, next, end }) => ({
      partition,
      offset: next,
      until: end,
    }));
    for (const step of splitByIsolation(query.topic, remaining, this.#positions)) {
      const result = await this.#read(step, runId, (records) => this.#addRecords(records));
      if (result === 'over') return false;
      if (result === 'enough' && store.isFull) {
        this.#setPhase('full');
        return false;
      }
      if (result === 'enough') return true;
      this.#finish(step.ranges);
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
    const accepted = this.#isTail ? inRange : inRange.slice(0, store.remainingCapacity); // What was read first stays.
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
   * Behind the first record that is later than a range there are more of it where producers set the
   * timestamps: their clocks differ, and some send late. Only the end of the partition is the end of that, or
   * when it gets too much.
   */
  async #searchAfterRange(runId: number): Promise<boolean> {
    for (const position of this.#positions) position.end = position.last;
    this.#skipLogAppendTimePartitions();
    if (this.#remainingOffsets === 0) return true;
    this.#setPhase('searching');
    return await this.#readForward(runId);
  }

  /** Where brokers set the timestamps, nothing of the range comes behind its end. */
  #skipLogAppendTimePartitions(): void {
    for (const position of this.#positions) {
      if (this.#logAppendTimePartitions.has(position.partition)) position.end = position.next;
    }
  }

  /** Partitions without a leader when it began are read as soon as they have one. */
  async #awaitLeaders(runId: number): Promise<void> {
    const isRead = (partition: number): boolean =>
      this.#positions.some((position) => position.partition === partition);
    while (runId === this.#runId && !this.#options.partitions.every(isRead)) {
      await pause(leaderPollIntervalMs, undefined, { ref: false });
      const ends = await this.#fetchBounds().catch(() => new Map<number, PartitionBounds>());
      const recovered = [...ends.values()].filter(({ partition }) => !isRead(partition));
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
    const reading = await service.read(query.uncommitted ? { ...options, transactions } : options, {
      onRecords: async (records) => {
        if (!isCurrent() || isEnough) return;
        for (const { partition, batch } of records) {
          if (batch.timestampType === 'LogAppendTime') this.#logAppendTimePartitions.add(partition);
        }
        const pendingAdd = handleRecords(records);
        this.#pendingAdd = pendingAdd;
        isEnough = !(await pendingAdd);
        this.#problems.delete(null); // It works again.
        onChange();
        if (isEnough) void this.#reading?.close(); // It cannot wait for its end within itself.
      },
      onError: (error) => isCurrent() && this.#reportError(error),
      onRecovered: () => {
        if (isCurrent() && this.#problems.delete(null)) onChange();
      },
    });
    if (isCurrent()) this.#reading = reading;
    if (isEnough || !isCurrent()) await reading.close();
    await reading.done;
    if (!isCurrent()) return 'over';
    this.#reading = undefined;
    if (isEnough) return 'enough';
    // One that ended without having read everything has failed for good; why, it has said.
    if (this.#problems.has(null)) this.#setPhase('failed');
    return this.#phase === 'failed' ? 'over' : 'read';
  }

  get #isTail(): boolean {
    const { kind } = this.#options.query.from;
    return kind === 'tail' || kind === 'latest';
  }

  get #hasEndTime(): boolean {
    const { from } = this.#options.query;
    return from.kind === 'time' && from.until !== null;
  }

  /** Offsets between what was read and where that ends. */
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

  /** The last offsets may hold no records. */
  #finish(ranges: readonly ReadRange[]): void {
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

/** As it is after an interruption: a tail reads again to where the partition ends now. */
function extendToEnd(position: ReadPosition, ends: PartitionBounds | undefined): ReadPosition {
  if (ends === undefined) return position;
  const end = Math.max(position.next, ends.end);
  return { ...position, end, last: end, stable: ends.stable };
}

/** Whether a range of time was asked for and the record is of another time. */
function isOutsideTimeRange({ timestamp }: StoredRecord, { from }: MessagesQuery): boolean {
  return from.kind === 'time' && from.until !== null && !(timestamp >= from.at && timestamp < from.until);
}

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
import { type Ends, endsOf, offsetsAt, type ReadingService } from './readingEnds.ts';
import { type Outcome, type Part, type Position, partsOf, type Take } from './readingParts.ts';
import type { RecordStore } from './recordStore.ts';
import type { RecordsPhase, RecordsProblem } from './recordsProtocol.ts';
import type { RecordsQuery } from './recordsRequests.ts';

export interface ReadingOptions {
  readonly service: ReadingService;
  readonly query: RecordsQuery;
  /** Those of the topic that the query is about. */
  readonly partitions: readonly number[];
  readonly store: RecordStore;
  /** Something of it has changed. */
  readonly onChange: () => void;
}

/** Bytes of one answer: it is decoded without a pause. */
const answerBytes = 512 * 1024;
const partitionBytes = 128 * 1024;

/** Milliseconds between looks for partitions that have no leader. */
const leaderInterval = 500;

/** Bytes that are searched behind a range of time for records whose timestamps lie in it. */
const searchedBytes = 128 * 1024 * 1024;

export class RecordsReading {
  readonly #options: ReadingOptions;
  readonly #transactions: OpenTransactions = new Map();
  /** Partitions whose brokers stamp the records: there timestamps are in order. */
  readonly #stamped = new Set<number>();
  #positions: Position[] = [];
  #phase: RecordsPhase = 'loading';
  #problems = new Map<number | null, RecordsProblem>();
  #total = 0;
  #searched = 0;
  #reading: Reading | undefined;
  /** Of the reading that counts; one that was interrupted says nothing any more. */
  #turn = 0;
  #begun = false;
  /**
   * Records on their way into the store, which may wait for a schema: the positions are behind them only
   * afterwards.
   */
  #taking: Promise<unknown> = Promise.resolve();

  constructor(options: ReadingOptions) {
    this.#options = options;
  }

  get phase(): RecordsPhase {
    return this.#phase;
  }

  /** There is more to come, unless it is interrupted. */
  get goesOn(): boolean {
    return this.#phase === 'loading' || this.#phase === 'searching' || this.#phase === 'live';
  }

  /** The most records there can have been to read when it began: offsets have gaps. */
  get total(): number {
    return this.#total;
  }

  /** Offsets behind a range of time where records of it may be, and which were not looked at. */
  get unsearched(): number {
    return this.#endsThere && this.#phase !== 'loading' ? this.#left : 0;
  }

  get problems(): readonly RecordsProblem[] {
    return [...this.#problems.values()];
  }

  /** Begins, or goes on after `interrupt`. Failures are told as problems, never thrown. */
  async run(): Promise<void> {
    const turn = ++this.#turn;
    try {
      await this.#taking;
      const ends = await this.#ends();
      if (!this.#begun) await this.#begin(ends);
      if (turn !== this.#turn) return;
      this.#begun = true;
      this.#problems.delete(null); // What still fails will be told again.
      if (this.#isTail) this.#positions = this.#positions.map((one) => moved(one, ends.get(one.partition)));
      this.#options.onChange();
      void this.#readOn(turn).catch((error: unknown) => this.#fail(error, turn));
    } catch (error) {
      this.#fail(error, turn);
    }
  }

  /** Reads no further until `run`. */
  async interrupt(): Promise<void> {
    this.#turn++;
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

  async #begin(ends: ReadonlyMap<number, Ends>): Promise<void> {
    const { service, query, partitions, store } = this.#options;
    const { from, topic } = query;
    const starts = await this.#timedStarts();
    for (const partition of partitions) {
      if (!ends.has(partition)) {
        this.#problem({ partition, name: 'LEADER_NOT_AVAILABLE', message: '', offset: null });
      }
    }
    const isRange = from.kind === 'time' && from.until !== null;
    const untils = isRange ? await offsetsAt(service, topic, partitions, from.until) : undefined;
    this.#positions = [...ends.values()].map((known) => {
      const position = this.#positionOf(known, starts);
      const until = Math.min(untils?.get(known.partition) ?? known.end, known.end);
      return { ...position, end: Math.max(position.next, until) };
    });
    this.#total = from.kind === 'tail' ? Math.min(this.#left, store.bounds.records) : this.#left;
  }

  #positionOf(known: Ends, starts: ReadonlyMap<number, number> | undefined): Position {
    const { partition, end, stable } = known;
    const next = this.#startOf(known, starts);
    return { partition, next, end, last: end, stable };
  }

  #startOf({ partition, low, high, end }: Ends, starts: ReadonlyMap<number, number> | undefined): number {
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
          this.#problem({ partition, name: 'OFFSET_OUT_OF_RANGE', message: '', offset });
        }
        return offset;
      }
    }
  }

  async #readOn(turn: number): Promise<void> {
    const { store, query } = this.#options;
    const isMuch = this.#isTail && this.#left > store.bounds.records;
    if (!(await (isMuch ? this.#readNewest(turn) : this.#readForward(turn)))) return;
    if (this.#endsThere) {
      if (await this.#searchFurther(turn)) this.#change('ended');
      return;
    }
    this.#change('live');
    void this.#awaitLeaders(turn);
    const isolation = query.uncommitted ? 'read_uncommitted' : 'read_committed';
    const ranges = this.#positions.map(({ partition, next }) => ({
      topic: query.topic,
      partition,
      offset: next,
    }));
    if (ranges.length === 0) return;
    const outcome = await this.#read({ isolation, ranges }, turn, async (records) => {
      await store.add(records);
      this.#advance(records);
      return true;
    });
    if (outcome === 'read') this.#change('failed'); // It does not end by itself.
  }

  /** Reads what was there from the first to the last; false when it did not get there. */
  async #readForward(turn: number): Promise<boolean> {
    const { store, query } = this.#options;
    const left = this.#positions.map(({ partition, next, end }) => ({ partition, offset: next, until: end }));
    for (const part of partsOf(query.topic, left, this.#positions)) {
      const outcome = await this.#read(part, turn, (records) => this.#take(records));
      if (outcome === 'over') return false;
      if (outcome === 'enough' && store.isFull) {
        this.#change('full');
        return false;
      }
      if (outcome === 'enough') return true;
      this.#finish(part.ranges);
    }
    return true;
  }

  async #readNewest(turn: number): Promise<boolean> {
    const { store, query } = this.#options;
    return await readNewest({
      topic: query.topic,
      store,
      positions: this.#positions,
      transactions: this.#transactions,
      read: (part, take, transactions) => this.#read(part, turn, take, transactions),
    });
  }

  async #take(records: readonly StoredRecord[]): Promise<boolean> {
    const { store, query } = this.#options;
    const wanted = records.filter((record) => !isOutside(record, query));
    const taken = this.#isTail ? wanted : wanted.slice(0, store.room); // What was read first stays.
    await store.add(taken, false);
    this.#advance(taken.length < wanted.length ? taken : records);
    if (this.#phase === 'searching') {
      this.#searched += records.reduce((sum, { storedSize }) => sum + storedSize, 0);
      this.#passStamped();
      if (this.#left === 0 || this.#searched >= searchedBytes) return false;
    }
    return this.#isTail || !store.isFull;
  }

  /**
   * Behind the first record that is later than a range there are more of it where producers set the
   * timestamps: their clocks differ, and some send late. Only the end of the partition is the end of that, or
   * when it gets too much.
   */
  async #searchFurther(turn: number): Promise<boolean> {
    for (const position of this.#positions) position.end = position.last;
    this.#passStamped();
    if (this.#left === 0) return true;
    this.#change('searching');
    return await this.#readForward(turn);
  }

  /** Where brokers set the timestamps, nothing of the range comes behind its end. */
  #passStamped(): void {
    for (const position of this.#positions) {
      if (this.#stamped.has(position.partition)) position.end = position.next;
    }
  }

  /** Partitions without a leader when it began are read as soon as they have one. */
  async #awaitLeaders(turn: number): Promise<void> {
    const isRead = (partition: number): boolean => this.#positions.some((one) => one.partition === partition);
    while (turn === this.#turn && !this.#options.partitions.every(isRead)) {
      await pause(leaderInterval, undefined, { ref: false });
      const ends = await this.#ends().catch(() => new Map<number, Ends>());
      const found = [...ends.values()].filter(({ partition }) => !isRead(partition));
      if (turn !== this.#turn || found.length === 0) continue;
      const starts = await this.#timedStarts().catch(() => undefined);
      for (const known of found) {
        this.#problems.delete(known.partition);
        this.#positions.push(this.#positionOf(known, starts));
      }
      await this.interrupt();
      await this.run();
    }
  }

  async #read(
    part: Part,
    turn: number,
    take: Take,
    transactions: OpenTransactions = this.#transactions,
  ): Promise<Outcome> {
    const { service, query, onChange } = this.#options;
    const isCurrent = (): boolean => turn === this.#turn;
    let isEnough = false;
    const options = { ...part, maxBytes: answerBytes, maxPartitionBytes: partitionBytes };
    const reading = await service.read(query.uncommitted ? { ...options, transactions } : options, {
      onRecords: async (records) => {
        if (!isCurrent() || isEnough) return;
        for (const { partition, batch } of records) {
          if (batch.timestampType === 'LogAppendTime') this.#stamped.add(partition);
        }
        const taking = take(records);
        this.#taking = taking;
        isEnough = !(await taking);
        this.#problems.delete(null); // It works again.
        onChange();
        if (isEnough) void this.#reading?.close(); // It cannot wait for its end within itself.
      },
      onError: (error) => isCurrent() && this.#note(error),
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
    if (this.#problems.has(null)) this.#change('failed');
    return this.#phase === 'failed' ? 'over' : 'read';
  }

  get #isTail(): boolean {
    const { kind } = this.#options.query.from;
    return kind === 'tail' || kind === 'latest';
  }

  get #endsThere(): boolean {
    const { from } = this.#options.query;
    return from.kind === 'time' && from.until !== null;
  }

  /** Offsets between what was read and where that ends. */
  get #left(): number {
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
    const untils = new Map(ranges.map(({ partition, until }) => [partition, until]));
    for (const position of this.#positions) {
      position.next = Math.max(position.next, untils.get(position.partition) ?? 0);
    }
  }

  async #ends(): Promise<ReadonlyMap<number, Ends>> {
    const { service, query, partitions } = this.#options;
    return await endsOf(service, query, partitions);
  }

  async #timedStarts(): Promise<ReadonlyMap<number, number> | undefined> {
    const { service, query, partitions } = this.#options;
    const { from } = query;
    return from.kind === 'time' ? await offsetsAt(service, query.topic, partitions, from.at) : undefined;
  }

  #change(phase: RecordsPhase): void {
    this.#phase = phase;
    this.#options.onChange();
  }

  #note({ name, message }: KafkaError): void {
    this.#problem({ partition: null, name, message, offset: null });
    this.#options.onChange();
  }

  #fail(error: unknown, turn: number): void {
    if (turn === this.#turn) {
      this.#phase = 'failed';
      this.#note(toKafkaError(error));
    }
  }

  #problem(problem: RecordsProblem): void {
    this.#problems.set(problem.partition, problem);
  }
}

/** As it is after an interruption: a tail reads again to where the partition ends now. */
function moved(position: Position, ends: Ends | undefined): Position {
  if (ends === undefined) return position;
  const end = Math.max(position.next, ends.end);
  return { ...position, end, last: end, stable: ends.stable };
}

/** Whether a range of time was asked for and the record is of another time. */
function isOutside({ timestamp }: StoredRecord, { from }: RecordsQuery): boolean {
  return from.kind === 'time' && from.until !== null && !(timestamp >= from.at && timestamp < from.until);
}

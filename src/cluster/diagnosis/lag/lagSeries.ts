/** The recent lag of one group on one topic. Only changes are stored, so an idle group has one period. */

export const historySpanMs = 15 * 60_000;

/**
 * A time in which nothing changed, as JSON data. Times are relative to the request, because a client's clock
 * can differ. The arrays are indexed by partition number, and unknown values are null.
 */
export interface LagPeriod {
  readonly startAgoMs: number;
  readonly endAgoMs: number;
  readonly ends: readonly (number | null)[];
  readonly committed: readonly (number | null)[];
  readonly lags: readonly (number | null)[];
  /** The parts of `lags` that consumers have received. */
  readonly received: readonly (number | null)[];
  /** The results of `findOwnerIndex`. */
  readonly owners: readonly (number | null)[];
  /** The timestamps of the oldest waiting messages. */
  readonly oldestAgoMs: readonly (number | null)[];
}

/** The positions of one partition's values. An unknown value is NaN. */
export const lagFields = { end: 0, committed: 1, lag: 2, oldestAt: 3, received: 4, owner: 5 } as const;
export const lagFieldCount = 6;

/** A period starts with its start time and its end time. */
const headerLength = 2;
const minPeriods = 4;
/** Eight bytes, and the spare capacity of a growing array. */
const bytesPerNumber = 12;
const overheadBytes = 600;
/** Removing old periods copies the array, so it happens only once per minute. */
const expiryDelayMs = 60_000;

export class LagSeries {
  readonly #nameBytes: number;
  /** The periods, oldest first. Objects would take several times as much memory. The last one has no end. */
  #numbers: number[] = [];
  #periodLength = headerLength;

  constructor(name: string) {
    this.#nameBytes = name.length * 2;
  }

  get sizeBytes(): number {
    return overheadBytes + this.#nameBytes + this.#numbers.length * bytesPerNumber;
  }

  /** The start time of the current period. */
  get changedAt(): number {
    return this.#get(this.#numbers.length - this.#periodLength);
  }

  /**
   * Starts a new period if a value has changed. Missing values are unknown.
   * @param previousAt the last time at which the previous values were valid
   */
  add(values: readonly number[], at: number, previousAt: number): void {
    if (headerLength + values.length > this.#periodLength) this.#widen(headerLength + values.length);
    const last = this.#numbers.length - this.#periodLength;
    if (last >= 0) {
      if (this.#hasValues(last, values)) return;
      this.#numbers[last + 1] = previousAt;
    }
    this.#numbers.push(at, Number.POSITIVE_INFINITY);
    for (let index = 0; index < this.#periodLength - headerLength; index++)
      this.#numbers.push(values[index] ?? Number.NaN);
    if (this.#getEnd(0) < at - historySpanMs - expiryDelayMs)
      this.#retain(this.#listPeriods().filter((period) => this.#getEnd(period) >= at - historySpanMs));
  }

  /**
   * Lowers the resolution, but still covers the same time. Long periods are retained.
   * @returns false if there are too few periods
   */
  downsample(): boolean {
    let periods = this.#listPeriods();
    if (periods.length <= minPeriods) return false;
    const maxCount = periods.length * 0.75;
    for (let stepMs = 2_000; periods.length > maxCount; stepMs *= 2) {
      const steps = periods.map((period) => Math.floor(this.#getEnd(period) / stepMs));
      periods = periods.filter((_, index) => steps[index] !== steps[index - 1]);
    }
    this.#retain(periods);
    return true;
  }

  /** Returns the periods between two times, oldest first. */
  read(from: number, until: number, now: number): readonly LagPeriod[] {
    return this.#listPeriods()
      .filter((period) => Math.min(this.#getEnd(period), until) >= from)
      .map((period) => ({
        startAgoMs: now - Math.max(this.#get(period), from),
        endAgoMs: now - Math.min(this.#getEnd(period), until),
        ends: this.#readField(period, lagFields.end),
        committed: this.#readField(period, lagFields.committed),
        lags: this.#readField(period, lagFields.lag),
        received: this.#readField(period, lagFields.received),
        owners: this.#readField(period, lagFields.owner),
        oldestAgoMs: this.#readField(period, lagFields.oldestAt).map((at) => (at === null ? null : now - at)),
      }));
  }

  #readField(period: number, field: number): readonly (number | null)[] {
    const values: (number | null)[] = [];
    for (let index = headerLength + field; index < this.#periodLength; index += lagFieldCount) {
      const value = this.#get(period + index);
      values.push(Number.isNaN(value) ? null : value);
    }
    return values;
  }

  #hasValues(period: number, values: readonly number[]): boolean {
    for (let index = headerLength; index < this.#periodLength; index++)
      if (!Object.is(this.#get(period + index), values[index - headerLength] ?? Number.NaN)) return false;
    return true;
  }

  /** The topic has new partitions. In earlier periods, they count as empty. */
  #widen(periodLength: number): void {
    const padding = Array.from({ length: periodLength - this.#periodLength }, (_, index) =>
      index % lagFieldCount === lagFields.end ? 0 : Number.NaN,
    );
    this.#retain(this.#listPeriods(), padding);
    this.#periodLength = periodLength;
  }

  #retain(periods: readonly number[], padding: readonly number[] = []): void {
    const numbers: number[] = [];
    for (const period of periods) {
      for (let index = 0; index < this.#periodLength; index++) numbers.push(this.#get(period + index));
      for (const value of padding) numbers.push(value);
    }
    this.#numbers = numbers;
  }

  /** Returns the index of each period's first number. */
  #listPeriods(): readonly number[] {
    const length = this.#numbers.length / this.#periodLength;
    return Array.from({ length }, (_, index) => index * this.#periodLength);
  }

  #getEnd(period: number): number {
    return this.#get(period + 1);
  }

  #get(index: number): number {
    return this.#numbers[index] ?? Number.NaN;
  }
}

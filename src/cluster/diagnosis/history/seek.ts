/**
 * The consecutive seeks of a consumer to one message. After a failure, Spring Kafka moves back in every
 * partition of the poll, so the first messages of the other partitions arrive again without having failed.
 * They can be recognized only afterwards: they arrive once more when the failing message no longer does.
 *
 *     response        1   2   3   4
 *     partition 0     A   A   A        A fails three times, and the consumer then drops it.
 *     partition 1     B   B   B   B    B waits behind A, and is handled once.
 *
 * Responses 2 to 4 are rounds. In 2 and 3, either message can be the failing one. Round 4 shows that it was
 * A, so the three repeats of B are discounted. The responses of several brokers change their order, so the
 * failing message can remain unknown there.
 */
import type { DeliveryLog } from './deliveryLog.ts';

/** The seeks whose messages one consumer has received at the same time. */
export interface SeekRound {
  readonly at: number;
  readonly connectionId: number;
  /** The partitions of one response are in the same poll. Those of several brokers may not be. */
  isOneResponse: boolean;
  readonly seeks: Seek[];
  /** The consumer's latest seeks. All its rounds share this list. */
  readonly recent: Seek[];
}

const maxRecentSeeks = 16;
/** The longest time between the repeated fetches from several brokers that one failure causes. */
const maxSkewMs = 500;

export class Seek {
  readonly fetchOffset: number;
  /** The first message from `fetchOffset`, which can be a transaction marker. */
  readonly offset: number;
  /** The end of the latest response that has started at the message. */
  until = 0;
  /** The number of seeks that have counted as a delivery. */
  count = 0;
  readonly #log: DeliveryLog;
  #connectionId: number | undefined;
  #round: SeekRound | undefined;
  #previousRound: SeekRound | undefined;
  /** The times of the first round and of the latest one. */
  #firstRoundAt = 0;
  #roundAt = 0;
  /** The number of consecutive rounds with other partitions, before the latest round. */
  #sharedCount = 0;
  #hasFetchedBeyond = false;
  /** True if the consumer has also fetched later messages between two attempts. */
  #isPrefetching = false;

  constructor(log: DeliveryLog, fetchOffset: number, offset: number) {
    this.#log = log;
    this.fetchOffset = fetchOffset;
    this.offset = offset;
  }

  /** True if the consumer has retried the message, and its fetches do not show that it has moved on. */
  get isFailing(): boolean {
    return this.count > 1 && (this.#isPrefetching || !this.#hasFetchedBeyond);
  }

  /** The number of deliveries, including the one before the first seek. */
  get #deliveryCount(): number {
    return this.count + 1;
  }

  addFetch(offset: number): void {
    this.#hasFetchedBeyond ||= offset >= this.until;
  }

  addDelivery(until: number): void {
    this.until = until;
    this.#isPrefetching = this.#hasFetchedBeyond;
    this.#hasFetchedBeyond = false;
  }

  /** A poll starts at one message per partition, so a second seek in a partition belongs to the next poll. */
  canJoin({ seeks }: SeekRound): boolean {
    return seeks.every((seek) => seek.#log !== this.#log);
  }

  join(round: SeekRound, connectionId: number): void {
    this.#connectionId = connectionId;
    const wasBehind = this.#previousRound?.isOneResponse === true && this.#discountIfBehind();
    const wasShared = !wasBehind && (this.#round?.seeks.length ?? 0) > 1;
    this.#sharedCount = wasShared ? this.#sharedCount + 1 : 0;
    this.#previousRound = this.#round;
    this.#round = round;
    this.#roundAt = round.at;
    this.#firstRoundAt ||= round.at;
    if (!round.recent.includes(this)) round.recent.push(this);
    if (round.recent.length > maxRecentSeeks) round.recent.shift();
    this.#markIfUncertain(round.recent);
    const [first] = round.seeks;
    round.seeks.push(this);
    if (first === undefined) return;
    // The seeks between these two were marked when they joined.
    first.#log.markCauseUncertain(first.offset);
    this.#log.markCauseUncertain(this.offset);
  }

  /** Called when the consumer has moved on. It releases the rounds, which refer to other seeks. */
  finish(): void {
    this.#discountIfBehind();
    const recent = this.#round?.recent ?? [];
    if (!this.#isUncertain(recent)) for (const other of recent) this.#explainRepeatsOf(other);
    for (const seek of recent) seek.#markIfUncertain(recent);
    this.#round = undefined;
    this.#previousRound = undefined;
  }

  /**
   * A partition on another broker is repeated only until its response arrives first. A consumer has one retry
   * limit, so it has not dropped a message that it received far less often during these retries.
   */
  #explainRepeatsOf(other: Seek): void {
    const isDuring = other.#firstRoundAt >= this.#firstRoundAt - maxSkewMs && other.#roundAt <= this.#roundAt;
    const isOtherPartition = other.#log !== this.#log;
    const hasFinishedEarlier = other.#round === undefined && other.count < this.count;
    if (!isDuring || !isOtherPartition || !hasFinishedEarlier) return;
    other.#log.markCauseUncertain(other.offset);
    const hasSimilarAttempts = other.#deliveryCount >= this.#deliveryCount / 2;
    if (!hasSimilarAttempts) other.#log.clearAttempts(other.offset);
  }

  #markIfUncertain(recent: readonly Seek[]): void {
    if (this.#isUncertain(recent)) this.#log.markCauseUncertain(this.offset);
  }

  /** Returns true if failures on other brokers can have caused all repeats of this message. */
  #isUncertain(recent: readonly Seek[]): boolean {
    let failureCount = 0;
    for (const other of recent) {
      if (other.#connectionId === this.#connectionId || other.#log === this.#log) continue;
      // A message that was committed after a single seek was not retried.
      if (other.count <= 1 && other.#round === undefined) continue;
      const gapMs = Math.max(other.#firstRoundAt - this.#roundAt, this.#firstRoundAt - other.#roundAt);
      if (gapMs <= 0) failureCount += other.#deliveryCount;
      else if (gapMs <= maxSkewMs) failureCount++;
    }
    return failureCount > 0 && failureCount >= this.count;
  }

  /**
   * Returns true if a retried message of the previous round is missing in the latest one, like A in round 4.
   */
  #discountIfBehind(): boolean {
    const failed = this.#previousRound?.seeks.find(
      (seek) =>
        seek.#connectionId === this.#connectionId &&
        seek.count > 1 &&
        !this.#round?.seeks.includes(seek) &&
        seek.#roundAt === this.#previousRound?.at,
    );
    if (failed === undefined) return false;
    failed.#log.markCauseCertain(failed.offset);
    const excessCount = this.#sharedCount + 1;
    this.#log.discountRepeats(this.offset, excessCount);
    this.count -= excessCount;
    return true;
  }
}

/** Stores the offsets that one group has received, received again and committed in one partition. */
import type { OffsetSpan, RepeatReason } from './messageHistory.ts';
import { clipSpans, findSpan, listGaps, replaceSpan } from './spans.ts';

export interface TimedSpan extends OffsetSpan {
  end: number;
  at: number;
  /** False if spans were joined to save memory. `at` is then an upper bound. */
  isExact: boolean;
}

export interface Repeat extends OffsetSpan {
  /** The number of deliveries, including the first one. */
  readonly count: number;
  /** The number of deliveries since the latest offset reset that can be attempts to process it. */
  readonly attempts: number;
  readonly at: number;
  readonly reason: RepeatReason;
  /** True if a seek has caused one of the attempts. */
  readonly hasSeek: boolean;
  /** True if the first seek has repeated a whole batch, in which any message can have failed. */
  readonly isBatchRetry?: boolean | undefined;
  /** True if the consumer has moved back in several partitions together. */
  readonly isShared: boolean;
  /** True if a consumer may have handled it, and has then lost the partition without a commit. */
  readonly wasInterrupted: boolean;
  /** The coordinator whose failure explains the latest delivery, unless an earlier one was exceptional. */
  readonly failedBroker?: number | undefined;
}

export interface RepeatCause {
  readonly reason: RepeatReason;
  readonly kind: RepeatKind;
  readonly isBatchRetry?: boolean;
  /** Set if an outage of this coordinator explains the repeat. It is then no attempt. */
  readonly failedBroker?: number | undefined;
}

/**
 * The meaning of a repeated delivery for the application. Clients fetch ahead, so fetched is not handled.
 *
 * - `attempt`: the consumer has moved back to the message, or has stopped at it in an orderly way.
 * - `interrupted`: a timeout, a crash or a rejected commit has discarded the consumer's progress.
 * - `refetch`: the consumer has probably not reached the message before.
 * - `replay`: the message is read again on purpose, so its earlier attempts no longer count.
 */
export type RepeatKind = 'attempt' | 'interrupted' | 'refetch' | 'replay';

/** The earlier deliveries of a span. It has no reason if it was delivered once. */
type Delivered = OffsetSpan & Pick<Repeat, 'count'> & Partial<Repeat>;

/** The number of spans that all logs have added since they were last counted. */
export interface Usage {
  spanCount: number;
}

/** A consumer also fetches a message twice after a pause, or after it has dropped the previous one. */
export const minRetryAttempts = 3;
/** A wait takes two or three deliveries. The default retries of KafkaJS take 6, and those of Spring 10. */
const maxBackoffAttempts = 5;
/** Deliveries or commits that follow each other this closely share one span. */
export const historyResolutionMs = 500;

export function isExceptionalRepeat(repeat: Partial<Repeat>): boolean {
  const { reason, attempts = 1, wasInterrupted = false, failedBroker } = repeat;
  if (reason === 'backoff' || failedBroker !== undefined) return false;
  return wasInterrupted || attempts >= minRetryAttempts;
}

export class DeliveryLog {
  /** The first deliveries. */
  received: TimedSpan[] = [];
  commits: TimedSpan[] = [];
  repeats: Repeat[] = [];
  /** The offsets that a forward offset reset has passed. After a backward one, they can exceed the commit. */
  skips: OffsetSpan[] = [];
  /** The overdue offsets that only the commit of a later message has passed. */
  passedOver: OffsetSpan[] = [];
  committed: number | undefined;
  /** The lowest offset that the group has fetched or committed. */
  origin = Number.POSITIVE_INFINITY;
  /** The deliveries of earlier offsets were evicted. */
  knownFrom: number;
  /** After the commit has moved back, the messages from this offset wait for their next delivery. */
  awaitedFrom: number | undefined;
  /** The offsets that have not been delivered since an offset reset has moved the group before them. */
  #rewound: OffsetSpan | undefined;
  readonly #usage: Usage;

  constructor(usage: Usage, knownFrom: number) {
    this.#usage = usage;
    this.knownFrom = knownFrom;
  }

  get spanCount(): number {
    return (
      this.received.length +
      this.commits.length +
      this.repeats.length +
      this.skips.length +
      this.passedOver.length
    );
  }

  /** The offset after the highest delivered one. */
  get end(): number {
    return this.received.at(-1)?.end ?? this.knownFrom;
  }

  isAwaited(offset: number): boolean {
    return this.awaitedFrom !== undefined && offset >= this.awaitedFrom;
  }

  addDelivery(start: number, end: number, at: number): void {
    if (this.awaitedFrom !== undefined) this.awaitedFrom = end < this.end ? end : undefined;
    this.#advanceReplay(start, end);
    if (start >= this.end) {
      this.#append(this.received, start, end, at);
      return;
    }
    for (const gap of listGaps(this.received, { start, end }))
      this.#put(this.received, { start: gap.start, end: gap.end, at, isExact: true });
  }

  /** @param offset undefined if the group's offset was deleted */
  addCommit(offset: number | undefined, at: number): void {
    const [previous, next] = [this.committed ?? 0, offset ?? 0];
    this.committed = offset;
    this.origin = Math.min(this.origin, offset ?? this.origin);
    if (next > previous) this.#append(this.commits, previous, next, at);
    if (next >= previous) return;
    replaceSpan(this.commits, { start: next, end: Number.POSITIVE_INFINITY });
    replaceSpan(this.passedOver, { start: next, end: Number.POSITIVE_INFINITY });
    this.awaitedFrom = next;
  }

  /**
   * Treats the next delivery of each message from this offset as a replay, whichever consumer receives it.
   */
  startReplay(offset: number): void {
    this.#rewound = offset < this.end ? { start: offset, end: this.end } : undefined;
  }

  #advanceReplay(start: number, end: number): void {
    const rewound = this.#rewound;
    if (rewound === undefined || end <= rewound.start) return;
    // A fetch that was already waiting can complete after the reset.
    if (start > Math.max(rewound.start, this.committed ?? start)) return;
    this.#rewound = end < rewound.end ? { start: end, end: rewound.end } : undefined;
  }

  addPassedOver(span: OffsetSpan): void {
    this.#put(this.passedOver, span);
  }

  addSkip(start: number, end: number): void {
    if (start < end) this.#put(this.skips, { start, end });
  }

  removeSkips(start: number, end: number): void {
    const { length } = this.skips;
    if (length === 0 || end <= start) return;
    replaceSpan(this.skips, { start, end });
    this.#usage.spanCount += this.skips.length - length;
  }

  /** Counts another delivery for the offsets of the range that were received before. */
  addRepeat(range: OffsetSpan, cause: RepeatCause, at: number): void {
    if (range.end <= range.start) return;
    const rewound = this.#rewound === undefined ? [] : [this.#rewound];
    for (const span of clipSpans(rewound, range))
      this.#countRepeat(span, { reason: 'offsetReset', kind: 'replay' }, at);
    for (const span of listGaps(rewound, range)) this.#countRepeat(span, cause, at);
  }

  #countRepeat(range: OffsetSpan, cause: RepeatCause, at: number): void {
    for (const previous of this.#listDelivered(range))
      this.#put(this.repeats, toNextRepeat(previous, cause, at));
  }

  #listDelivered(range: OffsetSpan): readonly Delivered[] {
    // A consumer that retries a message repeats the same range with every fetch.
    const repeat = findSpan(this.repeats, range.start);
    if (repeat?.start === range.start && repeat.end === range.end) return [repeat];
    return listGaps(listGaps(this.received, range), range).flatMap((received) => [
      ...clipSpans(this.repeats, received),
      ...listGaps(this.repeats, received).map((gap) => ({ count: 1, ...gap })),
    ]);
  }

  /** Records that a message in another partition can have caused the repeats of this one. */
  markCauseUncertain(offset: number): void {
    this.#revise(offset, { isShared: true });
  }

  markCauseCertain(offset: number): void {
    this.#revise(offset, { isShared: false });
  }

  /** Removes the deliveries of a message that the failure of another one has provably caused. */
  discountRepeats(offset: number, excessCount: number): void {
    const repeat = findSpan(this.repeats, offset);
    if (repeat === undefined) return;
    const count = repeat.count - excessCount;
    if (count <= 1) replaceSpan(this.repeats, { start: offset, end: offset + 1 });
    else this.#revise(offset, { count, attempts: repeat.attempts - excessCount, isShared: false });
  }

  /** Keeps the number of deliveries of a message, but no longer reports it as retried. */
  clearAttempts(offset: number): void {
    this.#revise(offset, { attempts: 1 });
  }

  /** Clears the attempts of all messages that the group has not committed. */
  clearWaitingAttempts(): void {
    for (const repeat of clipSpans(this.repeats, { start: this.committed ?? 0, end: this.end }))
      if (repeat.attempts > 1) this.#put(this.repeats, { ...repeat, attempts: 1 });
  }

  #revise(offset: number, changes: Partial<Repeat>): void {
    const repeat = findSpan(this.repeats, offset);
    if (repeat !== undefined)
      this.#put(this.repeats, { ...repeat, ...changes, start: offset, end: offset + 1 });
  }

  /** Copies the deliveries of a connection that is now known to belong to this group. */
  adopt(other: DeliveryLog): void {
    for (const { start, end, at } of other.received) this.addDelivery(start, end, at);
    for (const repeat of other.repeats) this.#put(this.repeats, repeat);
    this.origin = Math.min(this.origin, other.origin);
    this.knownFrom = Math.max(this.knownFrom, other.knownFrom);
  }

  /** Forgets the offsets that a new leader assigns to other messages. */
  truncate(offset: number): void {
    this.#retain({ start: 0, end: offset });
    this.#rewound &&= clipSpans([this.#rewound], { start: 0, end: offset })[0];
    this.knownFrom = Math.min(this.knownFrom, offset);
  }

  /** Limits each list of spans. It drops the times of old spans first, and then the spans themselves. */
  shrink(maxSpans: number): void {
    this.received = joinOldSpans(this.received, maxSpans);
    this.commits = joinOldSpans(this.commits, maxSpans).slice(-maxSpans);
    const start = Math.max(
      ...[this.received, this.repeats, this.skips, this.passedOver].map(
        (spans) => spans.at(-maxSpans - 1)?.end ?? 0,
      ),
    );
    if (start === 0) return;
    this.knownFrom = Math.max(this.knownFrom, start);
    this.#retain({ start, end: Number.POSITIVE_INFINITY });
  }

  #retain(range: OffsetSpan): void {
    this.received = clipSpans(this.received, range);
    this.commits = clipSpans(this.commits, range);
    this.repeats = clipSpans(this.repeats, range);
    this.skips = clipSpans(this.skips, range);
    this.passedOver = clipSpans(this.passedOver, range);
  }

  #append(spans: TimedSpan[], start: number, end: number, at: number): void {
    const last = spans.at(-1);
    if (last?.end === start && at - last.at < historyResolutionMs) {
      last.end = end;
      return;
    }
    spans.push({ start, end, at, isExact: true });
    this.#usage.spanCount++;
  }

  #put<Span extends OffsetSpan>(spans: Span[], span: Span): void {
    const { length } = spans;
    replaceSpan(spans, span, span);
    this.#usage.spanCount += spans.length - length;
  }
}

function toNextRepeat(previous: Delivered, cause: RepeatCause, at: number): Repeat {
  const { start, end } = previous;
  const { kind } = cause;
  // The wait on a retry topic starts again with a new consumer.
  const hasOnlyWaited = previous.reason === 'backoff' && cause.reason !== 'backoff';
  const earlier = kind === 'replay' || hasOnlyWaited ? undefined : previous;
  const isExplained = cause.failedBroker !== undefined;
  const isAttempt = !isExplained && (kind === 'attempt' || kind === 'interrupted');
  const attempts = (earlier?.attempts ?? 1) + Number(isAttempt);
  const reason = cause.reason === 'backoff' && attempts > maxBackoffAttempts ? 'seek' : cause.reason;
  const hasSeek = (reason === 'seek' && !isExplained) || earlier?.hasSeek === true;
  // An interruption by an outage must not make a later, harmless repeat exceptional.
  const inheritsInterruption = isExplained || earlier?.failedBroker === undefined;
  const wasInterrupted = kind === 'interrupted' || (inheritsInterruption && earlier?.wasInterrupted === true);
  const count = previous.count + 1;
  let repeat: Repeat = { start, end, count, attempts, at, reason, hasSeek, isShared: false, wasInterrupted };
  // Later retries also fetch the messages that have arrived since.
  const { isBatchRetry } = earlier?.hasSeek ? earlier : cause;
  if (isBatchRetry) repeat = { ...repeat, isBatchRetry };
  if (!isExplained || isExceptionalRepeat(earlier ?? {})) return repeat;
  return { ...repeat, failedBroker: cause.failedBroker };
}

function joinOldSpans(spans: TimedSpan[], maxSpans: number): TimedSpan[] {
  let excessCount = spans.length - maxSpans;
  if (excessCount <= 0) return spans;
  const joined: TimedSpan[] = [];
  for (const span of spans) {
    const last = joined.at(-1);
    if (last?.end === span.start && excessCount-- > 0) {
      last.end = span.end;
      last.at = Math.max(last.at, span.at);
      last.isExact = false;
    } else joined.push(span);
  }
  return joined;
}

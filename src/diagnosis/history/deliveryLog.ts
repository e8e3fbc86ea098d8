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
  /** True if the consumer has moved back in several partitions together. */
  readonly isShared: boolean;
}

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

export function isExceptionalRepeat({ reason, attempts }: Repeat): boolean {
  if (reason === 'backoff' || reason === 'offsetReset') return false;
  return reason !== 'seek' || attempts >= minRetryAttempts;
}

export class DeliveryLog {
  /** The first deliveries. */
  received: TimedSpan[] = [];
  commits: TimedSpan[] = [];
  repeats: Repeat[] = [];
  /** The offsets that a forward offset reset has passed. After a backward one, they can exceed the commit. */
  skips: OffsetSpan[] = [];
  committed: number | undefined;
  /** The lowest offset that the group has fetched or committed. */
  origin = Number.POSITIVE_INFINITY;
  /** The deliveries of earlier offsets were evicted. */
  knownFrom: number;
  /** After the commit has moved back, the messages from this offset wait for their next delivery. */
  awaitedFrom: number | undefined;
  readonly #usage: Usage;

  constructor(usage: Usage, knownFrom: number) {
    this.#usage = usage;
    this.knownFrom = knownFrom;
  }

  get spanCount(): number {
    return this.received.length + this.commits.length + this.repeats.length + this.skips.length;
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
    this.awaitedFrom = next;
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
  addRepeat(range: OffsetSpan, cause: RepeatReason, at: number): void {
    for (const previous of this.#listDelivered(range)) {
      const { start, end, count } = previous;
      const attempts = cause === 'offsetReset' ? 1 : previous.attempts + 1;
      const reason = cause === 'backoff' && attempts > maxBackoffAttempts ? 'seek' : cause;
      const hasSeek = reason === 'seek' || (previous.hasSeek && attempts > 1);
      this.#put(this.repeats, {
        start,
        end,
        count: count + 1,
        attempts,
        at,
        reason,
        hasSeek,
        isShared: false,
      });
    }
  }

  #listDelivered(range: OffsetSpan): readonly Omit<Repeat, 'at' | 'reason' | 'isShared'>[] {
    // A consumer that retries a message repeats the same range with every fetch.
    const repeat = findSpan(this.repeats, range.start);
    if (repeat?.start === range.start && repeat.end === range.end) return [repeat];
    return listGaps(listGaps(this.received, range), range).flatMap((received) => [
      ...clipSpans(this.repeats, received),
      ...listGaps(this.repeats, received).map((gap) => ({ count: 1, attempts: 1, hasSeek: false, ...gap })),
    ]);
  }

  /** Corrects the repeats of one message, after later fetches have explained them. */
  reviseRepeat(offset: number, isShared: boolean, excessCount = 0): void {
    const repeat = findSpan(this.repeats, offset);
    if (repeat === undefined) return;
    const range = { start: offset, end: offset + 1 };
    const [count, attempts] = [repeat.count - excessCount, repeat.attempts - excessCount];
    if (count <= 1) replaceSpan(this.repeats, range);
    else this.#put(this.repeats, { ...repeat, ...range, count, attempts, isShared });
  }

  /** Keeps the number of deliveries of a message, but no longer reports it as retried. */
  clearAttempts(offset: number): void {
    const repeat = findSpan(this.repeats, offset);
    if (repeat !== undefined)
      this.#put(this.repeats, { ...repeat, start: offset, end: offset + 1, attempts: 1 });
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
    this.knownFrom = Math.min(this.knownFrom, offset);
  }

  /** Limits each list of spans. It drops the times of old spans first, and then the spans themselves. */
  shrink(maxSpans: number): void {
    this.received = joinOldSpans(this.received, maxSpans);
    this.commits = joinOldSpans(this.commits, maxSpans).slice(-maxSpans);
    const start = Math.max(
      ...[this.received, this.repeats, this.skips].map((spans) => spans.at(-maxSpans - 1)?.end ?? 0),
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

/**
 * Decides which messages of a fetch response count as delivered again, and why. After a handover, all of them
 * count. After a seek, only the first one and those that the group had committed do, because the consumer has
 * probably not processed the others. After an orderly handover, a repeat is no evidence of a duplicate.
 */

import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import { isRetryName } from '../../../formats/naming/derivedTopics.ts';
import type { ClientFamily } from '../clientFamily.ts';
import {
  classifyRelease,
  hasStoppedWithoutLeaving,
  type LastActivity,
  type Release,
} from './classifyRelease.ts';
import type { Outage } from './coordinatorOutages.ts';
import { type DeliveryLog, historyResolutionMs, type Repeat, type RepeatCause } from './deliveryLog.ts';
import { findPassedOver, type TimedOffset } from './findPassedOver.ts';
import { type Claim, explainHandover } from './handovers.ts';
import type { RepeatReason } from './messageHistory.ts';
import type { Reader } from './reader.ts';
import { Seek } from './seek.ts';
import { findSpan } from './spans.ts';

/** Returns the first offset from `offset` that is not a marker, aborted or compacted. */
export type MessageFinder = (partition: TopicPartition, offset: number) => number;

/** Offsets that count as repeated when they arrive. They can take several responses. */
interface ExpectedRepeat extends RepeatCause {
  start: number;
  readonly end: number;
}

const maxOtherCommitters = 8;
/** These clients fetch again only after a batch, so their session can expire without another fetch. */
const sequentialFamilies: readonly ClientFamily[] = ['kafkajs', 'eddy'];

export class DeliveryRecorder {
  readonly log: DeliveryLog;
  /** The group, or the ID of a connection whose group is not known. */
  readonly owner: string | number;
  /** The reader of the latest fetch. */
  reader: Reader | undefined;
  activeAt = 0;
  /** True after its removal from the history. */
  isRemoved = false;
  /** The offset of the latest commit request, if that is an offset reset. The coordinator can reject it. */
  #requestedReset: number | undefined;
  /** The offset of a consumer's commit that has not taken effect. It has handled the earlier messages. */
  #handledUntil = 0;
  /** The end of the messages that the receiver's client has taken while it was still a member. */
  #takenUntil = 0;
  #committedAt = Number.NEGATIVE_INFINITY;
  readonly #partition: TopicPartition;
  readonly #findMessage: MessageFinder;
  /** The reader of the latest delivery, and its claim. */
  #receiver: Reader | undefined;
  #claim: Claim | undefined;
  #nextClaim: Claim | undefined;
  #seek: Seek | undefined;
  #expected: readonly ExpectedRepeat[] = [];
  /** The highest commit since the consumer last moved back. */
  #passedUntil = 0;
  #wasRewound = false;
  #overdue: TimedOffset | undefined;
  /** The client IDs that have committed without being the reader. Once it is full, any client may have. */
  #otherCommitterIds: readonly string[] = [];

  constructor(
    log: DeliveryLog,
    owner: string | number,
    partition: TopicPartition,
    findMessage: MessageFinder,
  ) {
    this.log = log;
    this.owner = owner;
    this.#partition = partition;
    this.#findMessage = findMessage;
  }

  /** True if the latest member that had the partition is no longer in the group. */
  get isAbandoned(): boolean {
    return (this.#nextClaim ?? this.#claim)?.member?.removal !== undefined;
  }

  /** True if the latest delivery went to a member of the group. */
  get isReadByMember(): boolean {
    return this.#claim?.member !== undefined;
  }

  /** The repeats of the message to which the consumer has last moved back. */
  get currentRepeat(): Repeat | undefined {
    return this.#seek && findSpan(this.log.repeats, this.#seek.offset);
  }

  /** Returns true if the consumer of the latest delivery has stopped in an orderly way, without leaving. */
  hasStoppedWithoutLeaving(now: number): boolean {
    if (this.#receiver === undefined) return false;
    return hasStoppedWithoutLeaving(this.#getLastActivity(this.#receiver, this.#claim, now));
  }

  mayHaveCommitted(clientId: string): boolean {
    return this.#otherCommitterIds.length >= maxOtherCommitters || this.#otherCommitterIds.includes(clientId);
  }

  addCommitRequest(clientId: string, offset: number, isReset: boolean): void {
    this.#requestedReset = isReset ? offset : undefined;
    if (!isReset) this.#handledUntil = offset;
    if (clientId === this.reader?.client.clientId || this.mayHaveCommitted(clientId)) return;
    this.#otherCommitterIds = this.#otherCommitterIds.concat(clientId);
  }

  addClaim(claim: Claim): void {
    // Monitoring tools read offsets too.
    if (claim.member !== undefined || this.#nextClaim?.member === undefined || this.isAbandoned)
      this.#nextClaim = claim;
    this.log.committed ??= claim.offset;
    this.log.origin = Math.min(this.log.origin, claim.offset ?? this.log.origin);
  }

  /** Records that the commit of a received message is overdue. */
  markOverdue(offset: number, at: number): void {
    if (offset >= (this.log.committed ?? 0)) this.#overdue ??= { offset, at };
  }

  /** Returns true if it is an offset reset that skips messages. */
  addCommit(offset: number | undefined, at: number): boolean {
    const next = offset ?? 0;
    const previous = this.log.committed ?? 0;
    const isReset = next === this.#requestedReset;
    // A reset that only undoes a backward reset skips nothing.
    if (isReset) this.log.addSkip(Math.max(previous, this.#passedUntil), next);
    else this.log.removeSkips(previous, next);
    if (isReset && next < previous) this.log.startReplay(next);
    if (isReset || next < previous) this.#overdue = undefined;
    this.#settleOverdue({ offset: next, at });
    this.#requestedReset = undefined;
    this.#handledUntil = 0;
    this.#committedAt = at;
    this.#wasRewound ||= next < previous;
    this.#passedUntil = Math.max(this.#passedUntil, next);
    if (this.#seek !== undefined && next > this.#seek.offset) this.#seek.finish();
    this.log.addCommit(offset, at);
    this.activeAt = at;
    return isReset && next > previous;
  }

  addFetch(offset: number): void {
    this.log.origin = Math.min(this.log.origin, offset);
    this.#seek?.addFetch(offset);
    if (this.reader === this.#receiver) this.#setTaken(offset);
    // After its offsets were deleted, a group can start after the messages that it has received.
    const startsWithoutCommit = this.log.committed === undefined && this.#nextClaim !== undefined;
    if (startsWithoutCommit && this.log.isAwaited(offset)) this.log.awaitedFrom = offset;
  }

  /**
   * Call it before the reader is updated. Returns the seek, if its message has counted as repeated.
   * @param outage the current or recent outage of the group's coordinator
   */
  addDelivery(reader: Reader, until: number, at: number, outage?: Outage): Seek | undefined {
    const from = reader.fetchOffset;
    const hasMovedBack = from < (reader.delivery?.until ?? 0);
    const previousClaim = this.#claim;
    const handover = this.#takeClaim(reader, hasMovedBack) ?? this.#checkReconnect(reader);
    let seek: Seek | undefined;
    if (handover !== undefined) {
      const isExplained = outage !== undefined && this.#isExplained(from, handover, previousClaim, outage);
      const release = this.#classifyRelease(previousClaim, reader, at);
      this.#addHandover(from, handover, release, isExplained ? outage.brokerId : undefined);
    } else if (reader.hasDiscarded && from === reader.delivery?.offset) this.#addRefetch(from, at);
    else if (hasMovedBack && mayHaveAbandonedBatch(reader, outage))
      this.#addRefetch(from, at, outage?.brokerId);
    else if (hasMovedBack) seek = this.#addSeek(reader, until, at);
    this.#countExpected(from, until, at);
    this.log.addDelivery(from, until, at);
    this.#receiver = reader;
    // The socket of a frozen process accepts a response, so usually only the next fetch confirms a delivery.
    this.#setTaken(sequentialFamilies.includes(reader.client.family) ? until : from);
    // A fetch that was already waiting can complete after an offset reset.
    if (from <= (this.log.committed ?? from)) this.#wasRewound = false;
    this.activeAt = at;
    return seek;
  }

  #settleOverdue(commit: TimedOffset): void {
    if (this.#overdue === undefined || commit.offset <= this.#overdue.offset) return;
    const span = findPassedOver(this.log, this.#overdue, commit, this.#receiver?.client.family);
    if (span !== undefined) this.log.addPassedOver(span);
    this.#overdue = undefined;
  }

  #takeClaim(reader: Reader, hasMovedBack: boolean): RepeatReason | undefined {
    const [previous, next] = [this.#claim, this.#nextClaim];
    if (next?.clientId !== reader.client.clientId) return undefined;
    const isContinuing = reader === this.#receiver && !hasMovedBack;
    // The previous owner can still be fetching.
    if (isContinuing && reader.fetchOffset !== next.offset) return undefined;
    this.#claim = next;
    this.#nextClaim = undefined;
    return explainHandover(previous, next, this.#receiver?.connection.closedAt);
  }

  /** A response can be lost with its connection. Only the next fetch proves that it has arrived. */
  #checkReconnect({ fetchOffset }: Reader): RepeatReason | undefined {
    const previous = this.#receiver;
    return previous?.connection.isClosed && fetchOffset < previous.fetchOffset ? 'unknown' : undefined;
  }

  #classifyRelease(previousClaim: Claim | undefined, reader: Reader, at: number): Release {
    // Without a new claim, the consumer has moved back after a lost connection.
    if (this.#receiver === undefined || previousClaim === this.#claim) return 'interrupted';
    const next = { connection: reader.connection, member: this.#claim?.member };
    return classifyRelease({ ...this.#getLastActivity(this.#receiver, previousClaim, at), next });
  }

  #getLastActivity(receiver: Reader, claim: Claim | undefined, at: number): LastActivity {
    const next = this.#findMessage(this.#partition, this.log.committed ?? receiver.firstOffset);
    return {
      previous: { connection: receiver.connection, member: claim?.member },
      committedAt: this.#committedAt,
      hasPolledUncommitted: receiver.fetchOffset > next,
      at,
    };
  }

  #addHandover(from: number, reason: RepeatReason, release: Release, failedBroker: number | undefined): void {
    const seek = this.#seek;
    if (this.#wasRewound) this.log.startReplay(from);
    // KafkaJS restarts its consumer after the last retry. It has not reached the later messages.
    const isFailing = seek?.isFailing === true && seek.offset >= Math.max(from, this.#passedUntil);
    const end = isFailing ? seek.offset + 1 : this.log.end;
    const clamp = (offset: number): number => Math.max(from, Math.min(offset, end));
    const handledUntil = clamp(this.#findHandledEnd(from, release));
    let attemptedUntil = handledUntil;
    if (isFailing) attemptedUntil = end;
    else if (release === 'stopped' && handledUntil < end)
      attemptedUntil = clamp(this.#findMessage(this.#partition, handledUntil) + 1);
    const cause = { reason, failedBroker: isFailing ? undefined : failedBroker };
    this.#expected = [
      { start: from, end: handledUntil, ...cause, kind: 'interrupted' },
      { start: handledUntil, end: attemptedUntil, ...cause, kind: 'attempt' },
      { start: attemptedUntil, end, ...cause, kind: 'refetch' },
    ];
    this.#handledUntil = 0;
    this.#passedUntil = 0;
    seek?.finish();
    if (!isFailing) this.#seek = undefined;
  }

  /** Returns true if the outage has prevented the commit of the next message, and has caused the handover. */
  #isExplained(from: number, reason: RepeatReason, previous: Claim | undefined, outage: Outage): boolean {
    // The coordinator's return to its preferred broker causes a rebalance, but no crash of a new member.
    const hasOtherCause = reason !== 'rebalance' && (previous?.member?.joinedAt ?? 0) >= outage.until;
    if (reason === 'pollTimeout' || hasOtherCause) return false;
    const receipt = findSpan(this.log.received, this.#findMessage(this.#partition, from));
    return receipt !== undefined && receipt.at <= outage.until;
  }

  /** A consumer that resumes after its session timeout fetches again, and often discards the response. */
  #setTaken(until: number): void {
    const member = this.#claim?.member;
    if (member?.removal === undefined && !member?.isDropped) this.#takenUntil = until;
  }

  /** Returns the end of the uncommitted messages that the previous consumer has probably handled. */
  #findHandledEnd(from: number, release: Release): number {
    if (release === 'interrupted') return this.log.end;
    if (release !== 'silent') return this.#handledUntil;
    const next = this.#findMessage(this.#partition, from);
    // If the latest commit has omitted an older delivery, the later messages were waiting in a queue.
    const receivedAt = findSpan(this.log.received, next)?.at ?? Infinity;
    const hadBacklog = this.#committedAt - receivedAt > historyResolutionMs;
    return Math.max(this.#handledUntil, hadBacklog ? next + 1 : this.#takenUntil);
  }

  #addRefetch(from: number, at: number, failedBroker?: number): void {
    const start = this.#findMessage(this.#partition, from);
    this.log.addRepeat(
      { start, end: start + 1 },
      { reason: this.#seekReason, kind: 'refetch', failedBroker },
      at,
    );
  }

  get #seekReason(): RepeatReason {
    return isRetryName(this.#partition.topic) ? 'backoff' : 'seek';
  }

  #addSeek(reader: Reader, until: number, at: number): Seek | undefined {
    const from = reader.fetchOffset;
    const previous = this.#seek;
    const offset =
      previous?.fetchOffset === from ? previous.offset : this.#findMessage(this.#partition, from);
    const seek = previous?.offset === offset ? previous : new Seek(this.log, from, offset);
    if (seek !== previous) previous?.finish();
    const passedUntil = this.#passedUntil;
    this.#passedUntil = 0;
    this.#seek = seek;
    seek.addDelivery(until);
    if (offset >= until || (offset >= passedUntil && this.#isBehind(previous, offset))) return undefined;
    const reason = this.#seekReason;
    const isBatchRetry = this.#repeatsBatch(reader, offset);
    this.log.addRepeat({ start: offset, end: offset + 1 }, { reason, kind: 'attempt', isBatchRetry }, at);
    if (passedUntil > offset + 1)
      this.#expected = [{ start: offset + 1, end: passedUntil, reason, kind: 'replay' }];
    seek.count++;
    return seek;
  }

  /**
   * After a failure in `eachBatch`, KafkaJS fetches the whole response again, whichever message has failed. A
   * failure of `eachMessage` on the first message looks the same.
   */
  #repeatsBatch({ client, fetchOffset, delivery }: Reader, offset: number): boolean {
    if (client.family !== 'kafkajs' || delivery?.offset !== fetchOffset) return false;
    return this.#findMessage(this.#partition, offset + 1) < delivery.until;
  }

  /** A consumer that gives up on a message seeks to the next one, which it has not processed yet. */
  #isBehind(retried: Seek | undefined, offset: number): boolean {
    if (!retried?.count || offset <= retried.offset || offset >= retried.until) return false;
    return offset === this.#findMessage(this.#partition, retried.offset + 1);
  }

  #countExpected(from: number, until: number, at: number): void {
    if (this.#expected.length === 0) return;
    for (const expected of this.#expected) {
      const range = { start: Math.max(from, expected.start), end: Math.min(until, expected.end) };
      this.log.addRepeat(range, expected, at);
      expected.start = Math.max(expected.start, until);
    }
    this.#expected = this.#expected.filter(({ start, end }) => start < end);
  }
}

/**
 * KafkaJS abandons its batch after each failed heartbeat, and fetches the rest again. A failure of its
 * handler looks the same, so that shows only after the outage.
 */
function mayHaveAbandonedBatch({ client }: Reader, outage: Outage | undefined): boolean {
  return client.family === 'kafkajs' && outage?.until === Infinity;
}

/** Reads the history of one group in one partition. It reports a gap wherever the history proves nothing. */

import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import { type GroupState, isSamePartition } from '../clusterState.ts';
import type { ConnectionIndex } from '../connections/connectionIndex.ts';
import type { DeliveryHistory } from './deliveryHistory.ts';
import { type DeliveryLog, isExceptionalRepeat, type Repeat, type TimedSpan } from './deliveryLog.ts';
import type { DeliveryRecorder } from './deliveryRecorder.ts';
import type { GroupDelivery, HistoryGap, OffsetSpan, RepeatedDelivery } from './messageHistory.ts';
import { clipSpans, findSpan, listGaps, mergeSpans } from './spans.ts';

/** The part of the progress model that the records need. */
export interface RecordSource {
  readonly connections: ConnectionIndex;
  readonly deliveries: DeliveryHistory;
  expectsConsumer(groupId: string, partition: TopicPartition): boolean;
  getSkipEnd(groupId: string, partition: TopicPartition): number;
}

/** Returns a record for each group that reads the partition or has read it, sorted by group ID. */
export function listGroupRecords(
  partition: TopicPartition,
  source: RecordSource,
  groups: readonly GroupState[],
): readonly GroupRecord[] {
  const recorded = source.deliveries.find(partition);
  const states = new Map(groups.map((group) => [group.groupId, group]));
  const unattributed: DeliveryRecorder[] = [];
  for (const [owner, recorder] of recorded?.recorders ?? []) {
    if (typeof owner === 'number') unattributed.push(recorder);
    else if (!states.has(owner)) {
      // The coordinator is down, or the consumer has neither joined nor committed.
      const offset = recorder.log.committed;
      const offsets = offset === undefined ? [] : [{ ...partition, offset }];
      states.set(owner, { groupId: owner, kind: 'classic', state: 'Unknown', members: [], offsets });
    }
  }
  const isReading = ({ groupId, offsets, members }: GroupState): boolean =>
    recorded?.recorders.get(groupId)?.reader !== undefined ||
    offsets.some((offset) => isSamePartition(offset, partition)) ||
    members.some((member) => readsTopic(member, partition.topic));
  return [...states.values()]
    .filter(isReading)
    .sort((a, b) => (a.groupId < b.groupId ? -1 : 1))
    .map((group) => new GroupRecord(partition, source, group, unattributed));
}

export class GroupRecord {
  readonly #group: GroupState;
  readonly #own: DeliveryRecorder | undefined;
  /** The connections that belong to this group or to another one with the same client ID. */
  readonly #candidates: readonly DeliveryRecorder[];
  /** The offsets that the group may have received on connections without a known group. */
  readonly #possible: readonly OffsetSpan[];
  readonly #committed: number | undefined;
  /** The commit, or the position of a consumer without one. */
  readonly #passedUntil: number;
  readonly #knownFrom: number;
  /** From this offset, a message without a recorded delivery was not delivered. */
  readonly #completeFrom: number;
  readonly #hasLeftTopic: boolean;

  constructor(
    partition: TopicPartition,
    source: RecordSource,
    group: GroupState,
    unattributed: readonly DeliveryRecorder[],
  ) {
    const { groupId, members, offsets } = group;
    const recorded = source.deliveries.find(partition);
    const own = recorded?.recorders.get(groupId);
    this.#group = group;
    this.#own = own;
    this.#committed = offsets.find((item) => isSamePartition(item, partition) && item.offset >= 0)?.offset;
    const reached = this.#committed ?? own?.reader?.fetchOffset ?? 0;
    this.#passedUntil = Math.max(reached, source.getSkipEnd(groupId, partition));
    this.#candidates = unattributed.filter(({ reader }) => reader?.connection.groupIds.includes(groupId));
    this.#possible = mergeSpans(
      unattributed.flatMap((recorder) => this.#listPossible(recorder, source.connections)),
    );
    this.#knownFrom = this.#candidates.reduce(
      (max, { log }) => Math.max(max, log.knownFrom),
      own?.log.knownFrom ?? 0,
    );
    this.#completeFrom = Math.max(
      this.#knownFrom,
      recorded?.evictedUntil ?? 0,
      recorded?.appendedFrom ?? Number.POSITIVE_INFINITY,
    );
    const isSettled = group.state === 'Stable' && members.some(({ assignment }) => assignment.length > 0);
    const isSubscribed = members.some((member) => readsTopic(member, partition.topic));
    this.#hasLeftTopic = isSettled && !isSubscribed && !source.expectsConsumer(groupId, partition);
  }

  /**
   * Returns undefined if the group no longer reads the topic, and has not reached the message.
   * @param isAborted true for a transaction marker and for a message of an aborted transaction
   */
  read(offset: number, isAborted: boolean): GroupDelivery | undefined {
    if (this.#group.kind === 'share') return this.#toGap(offset, 'notRecorded');
    if (offset < this.#knownFrom) return this.#toGap(offset, 'beyondHistory');
    const group = this.#group.groupId;
    // The client library discards these, so the application never receives them.
    if (isAborted && (this.#own?.reader ?? this.#candidates[0]?.reader)?.readsCommitted)
      return { group, state: 'skipped', count: 0, isExceptional: false };
    const log = this.#findLog(offset);
    if (log === 'ambiguous') return this.#toGap(offset, 'ambiguousClient');
    if (log !== undefined) return this.#toDelivery(offset, log);
    const isPassed = offset < this.#passedUntil;
    if (this.#hasLeftTopic && !isPassed) return undefined;
    if (offset < this.#completeFrom) return this.#toGap(offset, 'beyondHistory');
    if (!isPassed) return { group, state: 'waiting', count: 0, isExceptional: false };
    // It is normal that a new group starts at the end.
    const isExceptional = this.#own !== undefined && offset >= this.#own.log.origin;
    return {
      group,
      state: 'skipped',
      count: 0,
      committedAt: findTime(this.#own?.log.commits, offset),
      isExceptional,
    };
  }

  /** Returns the exceptional offsets, and the offset before which there can be others. */
  listExceptions(): { readonly spans: readonly OffsetSpan[]; readonly completeFrom: number } {
    const recorders = this.#own === undefined ? this.#candidates : [this.#own, ...this.#candidates];
    const repeats = recorders.flatMap(({ log }) => log.repeats.filter(isExceptionalRepeat));
    const spans: OffsetSpan[] = [];
    let completeFrom = this.#completeFrom;
    for (const repeat of repeats) {
      const start = Math.max(repeat.start, this.#knownFrom);
      if (start < repeat.end && this.#findLog(start) !== 'ambiguous') spans.push({ start, end: repeat.end });
      else completeFrom = Math.max(completeFrom, repeat.end);
    }
    if (this.#own === undefined) return { spans, completeFrom };
    const received = mergeSpans([...this.#possible, ...recorders.flatMap(({ log }) => log.received)]);
    const passed = { start: Math.max(this.#own.log.origin, this.#completeFrom), end: this.#passedUntil };
    const skips = clipSpans(this.#own.log.skips, { start: this.#knownFrom, end: this.#committed ?? 0 });
    for (const span of skips.flatMap((skip) => clipSpans(received, skip))) {
      if (this.#findLog(span.start) !== 'ambiguous') spans.push(span);
      else completeFrom = Math.max(completeFrom, span.end);
    }
    return { spans: [...spans, ...this.#own.log.passedOver, ...listGaps(received, passed)], completeFrom };
  }

  /** A consumer that stores its own position reads no offset, so its fetches have no group. */
  #listPossible({ reader, log }: DeliveryRecorder, connections: ConnectionIndex): readonly OffsetSpan[] {
    if (reader?.connection.certainty !== 'unknown') return [];
    if (connections.isForeign(reader.connection, this.#group.groupId)) return [];
    const { clientId } = reader.client;
    const known = this.#own?.reader;
    const isMember = this.#group.members.some((member) => member.clientId === clientId);
    if (isMember && known?.connection.isClosed !== false) return log.received;
    const isOtherClient = known !== undefined && known.client.clientId !== clientId;
    if (isOtherClient && !this.#own?.mayHaveCommitted(clientId)) return [];
    return clipSpans(log.received, { start: 0, end: this.#committed ?? 0 });
  }

  /** Returns the log that has the group's deliveries of the message. */
  #findLog(offset: number): DeliveryLog | 'ambiguous' | undefined {
    const receivers = this.#candidates.filter(({ log }) => findSpan(log.received, offset));
    const [first] = receivers;
    const own = this.#own?.log;
    if (own !== undefined && findSpan(own.received, offset)) return first === undefined ? own : 'ambiguous';
    if (first === undefined) return findSpan(this.#possible, offset) && 'ambiguous';
    // If each of the possible groups has received the message once, their connections are interchangeable.
    const isComplete = receivers.every(
      ({ reader }) => reader?.connection.groupIds.length === receivers.length,
    );
    const isUniform = receivers.length === 1 || receivers.every(({ log }) => !findSpan(log.repeats, offset));
    return isComplete && isUniform && wereConcurrent(receivers) ? first.log : 'ambiguous';
  }

  #toDelivery(offset: number, log: DeliveryLog): GroupDelivery {
    const repeat = findSpan(log.repeats, offset);
    const isCommitted = offset < (this.#committed ?? 0);
    const isSkipped = isCommitted && findSpan(this.#own?.log.skips ?? [], offset) !== undefined;
    const committedState = isSkipped ? 'skipped' : 'committed';
    const uncommittedState = log.isAwaited(offset) ? 'waiting' : 'received';
    const delivery: GroupDelivery = {
      group: this.#group.groupId,
      state: isCommitted ? committedState : uncommittedState,
      count: repeat?.count ?? 1,
      receivedAt: findTime(log.received, offset),
      committedAt: isCommitted ? findTime(this.#own?.log.commits, offset) : undefined,
      repeat: repeat && toRepeatedDelivery(repeat),
      isExceptional: isSkipped || (repeat !== undefined && isExceptionalRepeat(repeat)),
    };
    if (findSpan(log.passedOver, offset) === undefined) return delivery;
    return { ...delivery, wasPassedOver: true, isExceptional: true };
  }

  #toGap(offset: number, gap: HistoryGap): GroupDelivery {
    const unknown = { group: this.#group.groupId, count: undefined, isExceptional: false, gap };
    if (offset < (this.#committed ?? 0)) return { ...unknown, state: 'committed' };
    if (offset < this.#passedUntil) return { ...unknown, state: 'unknown' };
    // A share group acknowledges messages in any order.
    const isWaiting = this.#committed !== undefined && this.#group.kind !== 'share';
    return { ...unknown, state: isWaiting ? 'waiting' : 'unknown' };
  }
}

function toRepeatedDelivery({ reason, at, isShared, failedBroker }: Repeat): RepeatedDelivery {
  const delivery = { reason, at, isShared: isShared || undefined };
  return failedBroker === undefined ? delivery : { ...delivery, failedBroker };
}

/** Connections that follow each other can belong to one consumer that has reconnected. */
function wereConcurrent(recorders: readonly DeliveryRecorder[]): boolean {
  const lastStart = recorders.reduce((max, { reader }) => Math.max(max, reader?.startedAt ?? 0), 0);
  return recorders.every(({ reader }) => (reader?.connection.closedAt ?? lastStart) >= lastStart);
}

function readsTopic({ subscription, assignment }: GroupState['members'][number], topic: string): boolean {
  return subscription.includes(topic) || assignment.some((partition) => partition.topic === topic);
}

function findTime(spans: readonly TimedSpan[] | undefined, offset: number): number | undefined {
  const span = findSpan(spans ?? [], offset);
  return span?.isExact ? span.at : undefined;
}

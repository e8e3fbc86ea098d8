/**
 * Slows the writes to a topic whose backlog exceeds its share of the limit, and rejects them if its group is
 * stuck. Each such topic has a credit of bytes that it accepts without a delay, from any connection.
 */
import type { ThrottledTopic } from '../../base/kafka/limitStatus.ts';
import type { Backlog, LimitUsage } from './measureBacklogs.ts';

interface TopicState {
  backlog: Backlog;
  /** False if the backlog has returned to its share. It may exceed the share again before a commit. */
  isLarge: boolean;
  /** Negative after writes that were accepted at the end of their delay. */
  creditBytes: number;
  /** The size of all backlogs of the group after its last commit of this topic, and after the one before. */
  groupSizesBytes: { readonly last: number; readonly previous: number };
  /** The first delayed write since the group's last commit. */
  waitStartMs: number | undefined;
  delayedAtMs: number;
  isRejected: boolean;
}

/** Java's five requests in flight then stay within its request timeout of 30 s. */
const maxDelayMs = 5_000;
/**
 * Above this multiple of the limit, a write to a slowed topic waits until there is room, even if its client
 * times out and retries. The rest below the ceiling is for other topics.
 */
export const nearCeilingRatio = 19 / 16;
/** The grace of other groups' topics ends here, because their writers may have yet to flush. */
const otherGroupsRatio = 18 / 16;
/** Writers get this part of what a commit frees, so that their buffered messages do not expire. */
const creditRatio = 1 / 2;
/**
 * Kafka Streams commits every 30 s, after a short flush. A group that is later may be waiting for its own
 * writes to a slowed topic. If its commit were not due yet, it would fill any new room before the flush.
 */
const overdueMs = 32_000;
/** The size of such a flush, as a fraction of the limit. */
const flushRatio = 1 / 4;
/** The time for that flush, before the group's next topic gets its grace. */
const flushMs = 10_000;
/** The time in which a group reaches a commit, waits `overdueMs` for its writes, and flushes them. */
const stuckMs = 90_000;
/** A backlog at its share alternates between the two states, so the report outlasts a delay by this time. */
const reportMs = 10_000;

export class BacklogThrottle {
  readonly #describe: (backlog: Backlog) => string;
  readonly #topics = new Map<string, TopicState>();
  /** The topics that have a grace. */
  readonly #graceIds = new Set<string>();
  /** The IDs of all topics, in the order of their first write. */
  readonly #writtenIds = new Set<string>();
  #isNearCeiling = false;
  /** True if the remaining room is for flushes. A delay then has no bound. */
  #isRoomReserved = false;

  /** @param describe returns the reason for a rejection */
  constructor(describe: (backlog: Backlog) => string) {
    this.#describe = describe;
  }

  get isActive(): boolean {
    return this.#topics.size > 0;
  }

  /** Returns true if the backlog of the topic exceeds its share. */
  isLarge(topicId: string): boolean {
    return this.#topics.get(topicId)?.isLarge === true;
  }

  /** Applies a new measurement. */
  update(measured: readonly Backlog[], usage: LimitUsage, now: number): void {
    const backlogs = new Map(measured.map((backlog) => [backlog.topic.id, backlog]));
    this.#restartWaits(backlogs);
    for (const [topicId, state] of this.#topics) {
      updateState(state, backlogs.get(topicId));
      if (!state.isLarge && now >= state.delayedAtMs + reportMs) this.#topics.delete(topicId);
    }
    for (const [topicId, backlog] of backlogs) {
      if (exceedsShare(backlog) && !this.#topics.has(topicId))
        this.#topics.set(topicId, createState(backlog));
    }
    this.#updateGrace(usage, now);
  }

  /** A group that commits one of its large backlogs is not stuck, and may read the others later. */
  #restartWaits(backlogs: ReadonlyMap<string, Backlog>): void {
    const activeGroupIds = new Set<string | undefined>();
    for (const [topicId, state] of this.#topics) {
      if (hasCommitted(state, backlogs.get(topicId))) activeGroupIds.add(state.backlog.groupId);
    }
    for (const state of this.#topics.values()) {
      if (activeGroupIds.has(state.backlog.groupId)) state.waitStartMs = undefined;
    }
  }

  #updateGrace({ limitBytes, usedBytes }: LimitUsage, now: number): void {
    const backlogs = [...this.#writtenIds].flatMap((topicId) => this.#topics.get(topicId)?.backlog ?? []);
    const flushBytes = limitBytes * flushRatio;
    this.#isNearCeiling = usedBytes > limitBytes * nearCeilingRatio;
    // A group with several inputs may need the room above the limit to flush its own output.
    const mayReadOwnOutput = backlogs.some(({ hasOtherInput }) => hasOtherInput);
    this.#isRoomReserved = mayReadOwnOutput ? usedBytes > limitBytes : this.#isNearCeiling;
    this.#graceIds.clear();
    if (this.#isNearCeiling) return;
    for (const { backlog, waitStartMs = now } of this.#topics.values()) {
      if (now < waitStartMs + overdueMs || now >= waitStartMs + stuckMs) continue;
      for (const { topic } of listPossibleOutputs(backlog, backlogs, now - waitStartMs - overdueMs))
        this.#graceIds.add(topic.id);
      if (this.#isRoomReserved || usedBytes > limitBytes * otherGroupsRatio) continue;
      // The backlog of another group shrinks without this commit, so it needs less room.
      for (const { topic, sizeBytes, groupId } of backlogs)
        if (groupId !== backlog.groupId && sizeBytes < flushBytes) this.#graceIds.add(topic.id);
    }
  }

  /** Returns the time for which a write to the topic must wait, unless a commit ends that wait. */
  getDelayMs(topicId: string, now: number): number {
    const state = this.#topics.get(topicId);
    if (!state?.isLarge || this.isStuck(topicId, now) || this.#graceIds.has(topicId)) return 0;
    if (state.creditBytes > 0 && this.#mayUseCredit(state)) return 0;
    // After a restart, the first write to a stored backlog can be the flush that needs a grace.
    this.#writtenIds.add(topicId);
    state.waitStartMs ??= now;
    state.delayedAtMs = now;
    return this.#isRoomReserved ? Number.POSITIVE_INFINITY : maxDelayMs;
  }

  /** A group that only moves messages to its own output frees no room, although it commits its input. */
  #mayUseCredit({ backlog, groupSizesBytes }: TopicState): boolean {
    if (this.#isNearCeiling) return false;
    return !this.#isRoomReserved || backlog.groupSizeBytes < groupSizesBytes.previous;
  }

  /** Returns true if the topic's writes must be rejected until its group commits. */
  isStuck(topicId: string, now: number): boolean {
    const state = this.#topics.get(topicId);
    if (!state?.isLarge) return false;
    return state.isRejected || now >= (state.waitStartMs ?? now) + stuckMs;
  }

  recordWrite(topicId: string, bytes: number): void {
    this.#writtenIds.add(topicId);
    const state = this.#topics.get(topicId);
    if (state !== undefined && !this.#graceIds.has(topicId)) state.creditBytes -= bytes;
  }

  /** Rejects the writes to a large backlog until its group commits, and returns the reason. */
  reject(topicId: string): string {
    const state = this.#topics.get(topicId) as TopicState;
    state.isRejected = true;
    return this.#describe(state.backlog);
  }

  remove(topicId: string): void {
    this.#topics.delete(topicId);
    this.#writtenIds.delete(topicId);
  }

  list(now: number): readonly ThrottledTopic[] {
    const isReported = ({ waitStartMs, isRejected, delayedAtMs }: TopicState): boolean =>
      waitStartMs !== undefined || isRejected || now < delayedAtMs + reportMs;
    return [...this.#topics.values()].filter(isReported).map(({ backlog }) => ({
      name: backlog.topic.name,
      groupId: backlog.groupId,
      rejectionReason: this.isStuck(backlog.topic.id, now) ? this.#describe(backlog) : undefined,
    }));
  }
}

function exceedsShare({ sizeBytes, shareBytes }: Backlog): boolean {
  return sizeBytes > shareBytes;
}

function createState(backlog: Backlog): TopicState {
  return {
    backlog,
    isLarge: true,
    creditBytes: 0,
    groupSizesBytes: { last: backlog.groupSizeBytes, previous: 0 },
    waitStartMs: undefined,
    delayedAtMs: Number.NEGATIVE_INFINITY,
    isRejected: false,
  };
}

/** @param next undefined if the backlog has become too small to be measured */
function hasCommitted({ backlog, isLarge }: TopicState, next: Backlog | undefined): boolean {
  if (next === undefined) return isLarge;
  return next.positionKey !== undefined && next.positionKey !== backlog.positionKey;
}

function updateState(state: TopicState, next: Backlog | undefined): void {
  const previous = state.backlog;
  // Writes within the share cause no debt.
  if (!state.isLarge) state.creditBytes = Math.max(0, state.creditBytes);
  if (hasCommitted(state, next)) {
    const freedBytes = Math.max(0, previous.sizeBytes - (next?.sizeBytes ?? 0));
    state.creditBytes = Math.min(state.creditBytes, 0) + freedBytes * creditRatio;
    state.groupSizesBytes = { last: next?.groupSizeBytes ?? 0, previous: state.groupSizesBytes.last };
    state.isRejected = false;
  }
  state.isLarge = next !== undefined && exceedsShare(next);
  if (next !== undefined) state.backlog = { ...next, positionKey: next.positionKey ?? previous.positionKey };
}

/**
 * Returns the topics that an overdue group may both read and write. No request reveals them, so its
 * repartition topics are first. The topic with the latest first write follows, because an input has messages
 * before its output. The writer of an input would take all room.
 * @param backlogs in the order of their topics' first writes
 */
function listPossibleOutputs(
  { groupId, hasOtherInput }: Backlog,
  backlogs: readonly Backlog[],
  lateMs: number,
): readonly Backlog[] {
  const own = backlogs.filter((backlog) => backlog.groupId === groupId);
  const repartitions = own.filter(({ isRepartition }) => isRepartition);
  if (!hasOtherInput) return repartitions;
  const otherCount = Math.floor(lateMs / flushMs) + (repartitions.length === 0 ? 1 : 0);
  const others = own.filter(({ isRepartition }) => !isRepartition).reverse();
  return [...repartitions, ...others.slice(0, otherCount)];
}

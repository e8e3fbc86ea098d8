/**
 * Slows the writes to a topic whose backlog exceeds its share of the limit, and rejects them if its group is
 * stuck. Each such topic has a credit of bytes that it accepts without a delay, from any connection.
 */
import type { ThrottledTopic } from '../../base/kafka/limitStatus.ts';
import type { LargeBacklog, LimitUsage } from './measureBacklogs.ts';

interface TopicState {
  backlog: LargeBacklog;
  /** False if the backlog has returned to its share, and is only retained for the report. */
  isLarge: boolean;
  /** Negative after writes that were accepted at the end of their delay. */
  creditBytes: number;
  /** The first delayed write since the group's last commit. */
  waitStartMs: number | undefined;
  delayedAtMs: number;
  rejectionReason: string | undefined;
}

/** Java's five requests in flight then stay within its request timeout of 30 s. */
const maxDelayMs = 5_000;
/**
 * Above this multiple of the limit, a write to a slowed topic waits until there is room, even if its client
 * times out and retries. The rest below the ceiling is for other topics.
 */
export const nearCeilingRatio = 19 / 16;
/** The same for topics without a grace, if a group may need the rest to flush its own output. */
const ownOutputRatio = 17 / 16;
/** Writers get this part of what a commit frees, so that their buffered messages do not expire. */
const creditRatio = 1 / 2;
/**
 * Kafka Streams commits every 30 s. A group that is later may be waiting for its own writes to a slowed
 * topic, because it flushes them before a commit. If its commit were not due yet, it would fill any new
 * room before the flush.
 */
const overdueMs = 35_000;
/** The size of such a flush, as a fraction of the limit. Its possible targets get this room as a grace. */
const flushRatio = 1 / 4;
/** The time for that flush, before the group's next topic gets its grace. */
const flushMs = 10_000;
/** The time in which a group reaches a commit, waits `overdueMs` for its writes, and flushes them. */
const stuckMs = 90_000;
/** A backlog at its share alternates between the two states, so the report outlasts a delay by this time. */
const reportMs = 10_000;

export class BacklogThrottle {
  readonly #topics = new Map<string, TopicState>();
  /** The topics that have a grace. */
  readonly #graceIds = new Set<string>();
  /** The first of its own topics that each overdue group has a grace for. */
  readonly #flushedTopics = new Map<string | undefined, string>();
  /** The time at which the grace of such a topic has last led to a commit, by topic ID. */
  readonly #flushedAtMs = new Map<string, number>();
  #isNearCeiling = false;

  get isActive(): boolean {
    return this.#topics.size > 0;
  }

  /** Returns true if the backlog of the topic exceeds its share. */
  isLarge(topicId: string): boolean {
    return this.#topics.get(topicId)?.isLarge === true;
  }

  /** Applies a new measurement. */
  update(measured: readonly LargeBacklog[], usage: LimitUsage, now: number): void {
    const backlogs = measured.flatMap((backlog) => this.#adjustShare(backlog, now));
    const large = new Map(backlogs.map((backlog) => [backlog.topic.id, backlog]));
    this.#restartWaits(large, now);
    for (const [topicId, state] of this.#topics) {
      if (large.has(topicId)) continue;
      if (now >= state.delayedAtMs + reportMs) this.#topics.delete(topicId);
      else this.#topics.set(topicId, { ...createState(state.backlog, state.delayedAtMs), isLarge: false });
    }
    for (const backlog of backlogs) {
      const state = this.#topics.get(backlog.topic.id);
      if (state?.isLarge) updateState(state, backlog);
      else this.#topics.set(backlog.topic.id, createState(backlog, state?.delayedAtMs));
    }
    this.#updateGrace(backlogs, usage, now);
  }

  /**
   * A topic whose grace has recently led to a commit is its group's own output. It gets all room, because the
   * group reads no input while it waits.
   */
  #adjustShare(backlog: LargeBacklog, now: number): readonly LargeBacklog[] {
    if (now >= (this.#flushedAtMs.get(backlog.topic.id) ?? Number.NEGATIVE_INFINITY) + stuckMs)
      return [backlog];
    return backlog.sizeBytes > backlog.roomBytes ? [{ ...backlog, shareBytes: backlog.roomBytes }] : [];
  }

  /** A group that commits one of its large backlogs is not stuck, and may read the others later. */
  #restartWaits(large: ReadonlyMap<string, LargeBacklog>, now: number): void {
    const activeGroupIds = new Set<string | undefined>();
    for (const [topicId, state] of this.#topics) {
      if (state.isLarge && hasCommitted(state, large.get(topicId))) activeGroupIds.add(state.backlog.groupId);
    }
    for (const [groupId, topicId] of this.#flushedTopics) {
      if (activeGroupIds.has(groupId)) this.#flushedAtMs.set(topicId, now);
    }
    for (const state of this.#topics.values()) {
      if (activeGroupIds.has(state.backlog.groupId)) state.waitStartMs = undefined;
    }
  }

  #updateGrace(backlogs: readonly LargeBacklog[], { limitBytes, usedBytes }: LimitUsage, now: number): void {
    const flushBytes = limitBytes * flushRatio;
    const maxRatio = backlogs.some(({ hasOtherInput }) => hasOtherInput) ? ownOutputRatio : nearCeilingRatio;
    this.#isNearCeiling = usedBytes > limitBytes * maxRatio;
    this.#graceIds.clear();
    this.#flushedTopics.clear();
    if (usedBytes > limitBytes * nearCeilingRatio) return;
    for (const { backlog, waitStartMs = now } of this.#topics.values()) {
      if (now < waitStartMs + overdueMs || now >= waitStartMs + stuckMs) continue;
      const own = listOwnOutputs(backlog, backlogs, now - waitStartMs - overdueMs);
      if (own[0] !== undefined) this.#flushedTopics.set(backlog.groupId, own[0].topic.id);
      for (const { topic, sizeBytes, shareBytes } of own)
        if (sizeBytes < shareBytes + flushBytes) this.#graceIds.add(topic.id);
      // The backlog of another group shrinks without this commit, so it needs less room.
      for (const { topic, sizeBytes, groupId } of this.#isNearCeiling ? [] : backlogs)
        if (groupId !== backlog.groupId && sizeBytes < flushBytes) this.#graceIds.add(topic.id);
    }
  }

  /** Returns the time for which a write to the topic must wait, unless a commit ends that wait. */
  getDelayMs(topicId: string, now: number): number {
    const state = this.#topics.get(topicId);
    if (!state?.isLarge || this.isStuck(topicId, now) || this.#graceIds.has(topicId)) return 0;
    if (state.creditBytes > 0 && !this.#isNearCeiling) return 0;
    state.waitStartMs ??= now;
    state.delayedAtMs = now;
    return this.#isNearCeiling ? Number.POSITIVE_INFINITY : maxDelayMs;
  }

  /** Returns true if the topic's writes must be rejected until its group commits. */
  isStuck(topicId: string, now: number): boolean {
    const { rejectionReason, waitStartMs = now } = this.#topics.get(topicId) ?? {};
    return rejectionReason !== undefined || now >= waitStartMs + stuckMs;
  }

  recordWrite(topicId: string, bytes: number): void {
    const state = this.#topics.get(topicId);
    if (state !== undefined && !this.#graceIds.has(topicId)) state.creditBytes -= bytes;
  }

  /** Rejects the writes to a large backlog until its group commits, and returns the reason. */
  reject(topicId: string, describe: (backlog: LargeBacklog) => string): string {
    const state = this.#topics.get(topicId) as TopicState;
    state.rejectionReason = describe(state.backlog);
    return state.rejectionReason;
  }

  remove(topicId: string): void {
    this.#topics.delete(topicId);
    this.#flushedAtMs.delete(topicId);
  }

  list(now: number): readonly ThrottledTopic[] {
    const isReported = ({ waitStartMs, rejectionReason, delayedAtMs }: TopicState): boolean =>
      waitStartMs !== undefined || rejectionReason !== undefined || now < delayedAtMs + reportMs;
    return [...this.#topics.values()]
      .filter(isReported)
      .map(({ backlog: { topic, groupId }, rejectionReason }) => ({
        name: topic.name,
        groupId,
        rejectionReason,
      }));
  }
}

function createState(backlog: LargeBacklog, delayedAtMs = Number.NEGATIVE_INFINITY): TopicState {
  return {
    backlog,
    isLarge: true,
    creditBytes: 0,
    waitStartMs: undefined,
    delayedAtMs,
    rejectionReason: undefined,
  };
}

/** @param next undefined if the backlog has returned to its share */
function hasCommitted({ backlog }: TopicState, next: LargeBacklog | undefined): boolean {
  return next === undefined || (next.positionKey !== undefined && next.positionKey !== backlog.positionKey);
}

function updateState(state: TopicState, backlog: LargeBacklog): void {
  const previous = state.backlog;
  const isCommit = hasCommitted(state, backlog);
  state.backlog = { ...backlog, positionKey: backlog.positionKey ?? previous.positionKey };
  if (!isCommit) return;
  const freedBytes = Math.max(0, previous.sizeBytes - backlog.sizeBytes);
  state.creditBytes = Math.min(state.creditBytes, 0) + freedBytes * creditRatio;
  state.rejectionReason = undefined;
}

/**
 * Returns the topics that an overdue group may both read and write, such as a repartition topic. No request
 * reveals them. The smallest is first, because a larger one is usually the input, whose writer would take
 * all room.
 */
function listOwnOutputs(
  { groupId, hasOtherInput }: LargeBacklog,
  backlogs: readonly LargeBacklog[],
  lateMs: number,
): readonly LargeBacklog[] {
  if (!hasOtherInput) return [];
  return backlogs
    .filter((backlog) => backlog.groupId === groupId)
    .sort((left, right) => left.sizeBytes - right.sizeBytes)
    .slice(0, 1 + Math.floor(lateMs / flushMs));
}

/** Decides the status of a group in one partition, and selects the fact that explains it. */

import { isRetryName } from '../../../formats/naming/derivedTopics.ts';
import { type GroupState, isSamePartition } from '../clusterState.ts';
import { isSinkClientId } from '../connect/parseConnectClientId.ts';
import { findSkip } from './findSkip.ts';
import type { Progress, ProgressFact, Redelivery } from './groupProgress.ts';
import {
  findLatestPassedOver,
  findOutageRepeat,
  findTimeoutRepeat,
  listUnreceived,
  wasSkipped,
} from './listRedeliveries.ts';
import type { Measurement, PartitionView } from './measurePartition.ts';
import { minLoopRestarts, minOvertakes, type Wait } from './partitionHistory.ts';

export type Verdict = Pick<Progress, 'status' | 'isFine' | 'fact'>;

/** Three times the default commit interval of clients. */
export const maxCommitDelayMs = 15_000;
/** Kafka Streams commits every 30 s by default. */
const maxStreamsCommitDelayMs = 40_000;
/** A sink of Kafka Connect commits every 60 s by default (`offset.flush.interval.ms`). */
const maxSinkCommitDelayMs = 75_000;
/** Covers a group that commits once per minute, and the delay of the polls. */
const maxUnknownIntervalMs = 75_000;
/** The time by which a wait on an Eddy cluster may exceed the learned interval. */
const learnedMarginMs = 30_000;
/** Shorter waits for a transaction are normal. */
const minBlockedMs = 10_000;
/** A consumer that has not received a message again for this long is no longer retrying it. */
const maxRetryAgeMs = 20_000;
/** The time for which a group's note reports messages that it may have lost. */
export const lossNoteMs = 5 * 60_000;
/** A message that waits longer on a retry topic is overdue. */
const maxBackoffMs = 5 * 60_000;
/** A partition that waits longer for a working member is reported, even if nothing has overtaken it. */
const maxQueuedMs = 30 * 60_000;
/** A few offsets that were not read can be transaction markers, which many clients never commit. */
const maxMarkerOffsets = 10;

/** Judges a partition that has a running consumer. */
export function judgePartition(view: PartitionView, measurement: Measurement): Verdict {
  const { range, waiting } = measurement;
  if (range === undefined) return judgeOfflinePartition(view);
  if (waiting === undefined)
    return { status: 'reading', isFine: false, fact: explainUnknown(view, measurement) };
  const trouble = waiting.count > 0 ? checkCommits(view, measurement) : checkTransaction(view);
  const skip = findSkip(view, measurement);
  const skipFact = skip && ({ type: 'skippedAhead', ...skip } as const);
  if (trouble?.fact?.type === 'notReceived') return { ...trouble, fact: skipFact ?? trouble.fact };
  if (trouble !== undefined) return trouble;
  const { source, group, history } = view;
  const status = waiting.count === 0 && range.lastStable >= range.end ? 'caught-up' : 'reading';
  const passed = findPassedRepeat(view, measurement);
  if (passed !== undefined)
    return { status, isFine: false, fact: { type: 'redeliveredAndCommitted', ...passed } };
  const passedOver = findLatestPassedOver(view.readers);
  if (passedOver !== undefined && source.now - passedOver.at <= lossNoteMs)
    return { status, isFine: false, fact: { type: 'passedOver', ...passedOver } };
  if (skipFact !== undefined && source.now - skipFact.at <= lossNoteMs)
    return { status, isFine: false, fact: skipFact };
  if (group.members.length === 0 && history.commits.hasSeveralCommitters(source.now))
    return { status, isFine: false, fact: { type: 'severalCommitters' } };
  if (waiting.count > 0) return judgeBacklog(view, measurement);
  return { status, isFine: true, fact: findHarmlessFact(view, measurement) };
}

/** Judges waiting messages whose commit is not overdue. */
function judgeBacklog(view: PartitionView, measurement: Measurement): Verdict {
  const { share } = view.history;
  const advancedAt = (share === undefined ? view.history.advancedAt : share.acknowledgedAt) ?? -Infinity;
  const growingSince = view.work?.rate?.growingSince;
  const status = 'reading';
  if (growingSince !== undefined)
    return { status, isFine: false, fact: { type: 'lagGrowing', at: growingSince } };
  if (isQueued(view) || view.source.now - advancedAt <= getAllowedDelayMs(view))
    return { status, isFine: true, fact: findHarmlessFact(view, measurement) };
  if (view.group.kind === 'share') return { status, isFine: false, fact: { type: 'unknownActivity' } };
  return {
    status,
    isFine: false,
    fact: findDelivery(view, measurement) ?? findOldMessage(view, measurement),
  };
}

/** A timestamp does not prove a stall, but it is the only evidence that a single poll has. */
function findOldMessage(view: PartitionView, { waiting }: Measurement): ProgressFact | undefined {
  const first = waiting?.first;
  if (view.source.reportsFetches || first === undefined || first.timestamp < 0) return undefined;
  const ageMs = view.source.now - first.timestamp;
  return ageMs < getAllowedDelayMs(view) ? undefined : { type: 'oldMessage', offset: first.offset, ageMs };
}

/** A commit that was overdue before the outage is still overdue. The outage itself does not count. */
function judgeOfflinePartition(view: PartitionView): Verdict {
  const { wait, committed = 0 } = view.history;
  const isWaiting = wait !== undefined && committed <= wait.from && view.group.kind !== 'share';
  const isOverdue = isWaiting && isCommitOverdue(view);
  return { status: isOverdue ? 'not-committing' : 'reading', isFine: false, fact: { type: 'noLeader' } };
}

/** The consumer may have dropped a retried message, or processed one twice after a timeout. */
function findPassedRepeat(view: PartitionView, { redeliveries }: Measurement): Redelivery | undefined {
  const { history, readers } = view;
  return [findTimeoutRepeat(readers, history.takeover?.at), ...redeliveries].findLast((repeat) =>
    isRecentlyPassed(view, repeat),
  );
}

function isRecentlyPassed(
  { source, history, readers }: PartitionView,
  repeat: Redelivery | undefined,
): repeat is Redelivery {
  if (repeat === undefined || wasSkipped(readers, repeat.offset)) return false;
  return repeat.offset < (history.committed ?? 0) && source.now - repeat.at <= lossNoteMs;
}

interface GroupClients {
  readonly kind: GroupState['kind'] | undefined;
  readonly members: readonly { readonly clientId: string }[];
}

/** With the classic protocol, only the client IDs identify Kafka Streams. */
export function isStreamsApplication({ kind, members }: GroupClients): boolean {
  return kind === 'streams' || members.some(({ clientId }) => clientId.includes('-StreamThread-'));
}

/** The group ID does not identify a sink, because a connector can override it. */
export function isConnectSink({ members }: Pick<GroupClients, 'members'>): boolean {
  return members.some(({ clientId }) => isSinkClientId(clientId));
}

/** Returns the time after which a commit is overdue with the default settings of the group's clients. */
export function getMaxCommitDelayMs(group: GroupClients): number {
  if (isConnectSink(group)) return maxSinkCommitDelayMs;
  return isStreamsApplication(group) ? maxStreamsCommitDelayMs : maxCommitDelayMs;
}

/** Returns the time after which a group without a commit is `not-committing`. */
export function getAllowedDelayMs({ source, group, commitInterval }: PartitionView): number {
  const defaultMs = getMaxCommitDelayMs(group);
  if (commitInterval === undefined) return defaultMs;
  if (!source.reportsFetches) return Math.max(defaultMs, 2 * commitInterval.durationMs);
  // An Eddy cluster observes whole waits, so the default applies until it has proved too short.
  const { repeatedDurationMs } = commitInterval;
  return repeatedDurationMs < defaultMs ? defaultMs : repeatedDurationMs + learnedMarginMs;
}

/** Returns true if the partition only waits for its turn at a member that is working. */
export function isQueued(view: PartitionView): boolean {
  return view.work?.isWorking === true && !isNeglected(view);
}

/** Returns true if the owner's work in other partitions does not explain the wait. */
export function isNeglected({ group, history: { wait } }: PartitionView): boolean {
  if (wait === undefined) return false;
  if (hasFailed(wait)) return true;
  const { queuedMs = 0, hasInheritedStall, overtaken } = wait;
  if ((overtaken?.count ?? 0) >= minOvertakes || (hasInheritedStall && !isRepaired(wait))) return true;
  // A single thread finishes a delivery before it changes the partition, except in Kafka Streams.
  const isParallel = wait.isInDelivery && !isStreamsApplication(group);
  return queuedMs >= (isParallel ? maxCommitDelayMs : maxQueuedMs);
}

/**
 * Returns true if a working member has committed up to a message, and has not continued there in time. An
 * application can process its partitions in parallel, so it can be blocked in only one of them.
 */
export function mayBeBlockedAlone(view: PartitionView): boolean {
  const { committed = 0, wait } = view.history;
  return committed > 0 && isQueued(view) && (wait?.ownedMs ?? 0) >= getAllowedDelayMs(view);
}

/** A takeover alone repairs nothing, because the new owner can hang when it reaches the same message. */
function isRepaired({ hasSteadyOwner = false, timeout, restarts }: Wait): boolean {
  return hasSteadyOwner && (restarts >= minLoopRestarts || timeout?.connection?.isClosed === true);
}

function hasFailed({ wasRetried = false, restarts, hasSteadyOwner }: Wait): boolean {
  return !hasSteadyOwner && (wasRetried || restarts >= minLoopRestarts);
}

function isCommitOverdue(view: PartitionView): boolean {
  const { ownedMs = 0, queuedMs = 0 } = view.history.wait ?? {};
  if (view.work === undefined || isNeglected(view)) return ownedMs >= getAllowedDelayMs(view);
  return ownedMs - queuedMs >= view.work.allowedMs;
}

/** During the first polls, a group that commits rarely differs from a stuck one only by newer messages. */
function mayCommitRarely({ source, history, commitInterval }: PartitionView): boolean {
  const { now, firstPolledAt } = source;
  if (firstPolledAt === undefined || commitInterval?.isKnown) return false;
  const { since = now, messageAgeMs } = history.wait ?? {};
  if (since - firstPolledAt >= maxUnknownIntervalMs) return false;
  // Without a timestamp or an observed commit, the wait can have any length.
  if (messageAgeMs === undefined && history.advancedAt === undefined) return false;
  return Math.max(messageAgeMs ?? 0, now - since) < maxUnknownIntervalMs;
}

/** Returns true if the offsets and members justify reading the waiting messages of a polled cluster. */
export function isSuspectedStall(view: PartitionView): boolean {
  return isCommitOverdue(view) || mayBeBlockedAlone(view) || (view.history.wait?.restarts ?? 0) > 0;
}

/** A share group commits no offsets, and the broker limits the deliveries of a message. */
function checkCommits(view: PartitionView, measurement: Measurement): Verdict | undefined {
  const { source, group, history } = view;
  const { wait } = history;
  if (wait === undefined || group.kind === 'share') return undefined;
  const isOverdue = isCommitOverdue(view);
  const retry = measurement.redeliveries.findLast(({ offset }) => offset >= wait.from);
  // A healthy group has the same committed offset as a failing one until its next commit.
  if (retry !== undefined && (isOverdue || !measurement.isAmbiguous)) {
    const fact = { type: 'redelivered', ...retry } as const;
    if (source.now - retry.at <= maxRetryAgeMs) return { status: 'retrying', isFine: false, fact };
    return { status: isOverdue ? 'not-committing' : 'reading', isFine: false, fact };
  }
  const { first, count = 0 } = measurement.waiting ?? {};
  if (first === undefined && (source.reportsFetches || count <= maxMarkerOffsets)) return undefined;
  const offset = first?.offset ?? wait.from;
  if (wait.receivedAt !== undefined && wait.ownedMs < maxBackoffMs && isRetryName(history.topic))
    return { status: 'reading', isFine: false, fact: { type: 'backoff', offset, at: wait.receivedAt } };
  if (wait.timeout?.cause === 'pollInterval' && !wait.timeout.connection?.isClosed && !isRepaired(wait)) {
    const batch = { type: 'slowOrBlocked', count, isReceived: false, isOverdue: true } as const;
    return { status: 'not-committing', isFine: false, fact: { ...batch, timedOutAt: wait.timeout.at } };
  }
  if (!isOverdue || mayCommitRarely(view)) return undefined;
  const excuse = wait.wasOverdue || hasFailed(wait) ? undefined : view.work?.fact;
  if (excuse?.type === 'publishing') return { status: 'reading', isFine: false, fact: excuse };
  if (excuse !== undefined) return { status: 'not-committing', isFine: false, fact: excuse };
  const type = source.reportsFetches && !measurement.isAmbiguous ? 'notReceived' : 'notCommitted';
  const fact = findDelivery(view, measurement) ?? { type, offset, at: wait.since };
  return { status: 'not-committing', isFine: false, fact };
}

function checkTransaction({ source, history }: PartitionView): Verdict | undefined {
  if (history.blocked === undefined) return undefined;
  const [oldest] = source.openTransactions
    .filter(({ partitions }) => partitions.some((partition) => isSamePartition(partition, history)))
    .sort((a, b) => a.startedAt - b.startedAt);
  const at = oldest?.startedAt ?? history.blocked.since;
  const readsUncommitted = (history.committed ?? 0) > history.blocked.offset;
  if (readsUncommitted || source.now - at < minBlockedMs) return undefined;
  const fact = { type: 'transaction', transactionalId: oldest?.transactionalId, at } as const;
  return { status: 'waiting-for-transaction', isFine: false, fact };
}

function findDelivery(
  { history }: PartitionView,
  { waiting, isAmbiguous }: Measurement,
): ProgressFact | undefined {
  const at = history.wait?.receivedAt;
  const offset = waiting?.first?.offset;
  if (at === undefined || offset === undefined || isAmbiguous) return undefined;
  return { type: 'received', offset, at, hasCommitted: history.committed !== undefined };
}

/** Returns the note of a consumer that works correctly. */
function findHarmlessFact(view: PartitionView, measurement: Measurement): ProgressFact | undefined {
  const repeat = findOutageRepeat(view.readers);
  if (isRecentlyPassed(view, repeat)) return { type: 'redeliveredAndCommitted', ...repeat };
  return findLateStart(view, measurement);
}

function findLateStart(view: PartitionView, { range, from }: Measurement): ProgressFact | undefined {
  const { source, history } = view;
  if (
    history.committed !== undefined ||
    !source.reportsFetches ||
    range === undefined ||
    from === undefined ||
    from <= range.start
  )
    return undefined;
  // The group can have received messages before its offsets were deleted.
  const count = countUnreceived(view, range.start, from);
  return count > 0 ? { type: 'startedLate', offset: from, count } : undefined;
}

/** Counts the messages from `from` up to, but not including, `until` that the group has not received. */
export function countUnreceived(
  { source, history, readers }: PartitionView,
  from: number,
  until: number,
): number {
  let count = 0;
  for (const { start, end } of listUnreceived(readers, { start: from, end: until }))
    count += source.countMessages(history, start).count - source.countMessages(history, end).count;
  return count;
}

function explainUnknown(
  { source, history }: PartitionView,
  { range, isAmbiguous }: Measurement,
): ProgressFact {
  const { committed, consumer } = history;
  if (committed !== undefined && range !== undefined) return { type: 'beyondEnd', committed, end: range.end };
  if (isAmbiguous && consumer !== undefined) return { type: 'sharedClientId', clientId: consumer.clientId };
  return { type: source.reportsFetches ? 'notFetching' : 'unknownStart' };
}

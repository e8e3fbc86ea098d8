/** Selects the progress of one subscription from the progress model's results. */
import type { GroupProgress } from '../../cluster/diagnosis/progress/groupProgress.ts';
import { findNotableMessage, needsAttention } from '../../cluster/diagnosis/progress/needsAttention.ts';
import { compareProgress, summarizeProgress } from '../../cluster/diagnosis/progress/summarizeProgress.ts';
import type { FlowProblem, FlowReading } from './flowGraph.ts';
import { compareIds } from './flowIds.ts';
import type { Subscription } from './subscriptions.ts';

type Summary = Omit<GroupProgress, 'groupId' | 'partitions'>;

/** Returns undefined for a topic without partitions, if the group has partitions of other topics. */
export function toReading(subscription: Subscription, service: string): FlowReading | undefined {
  const { group, topic, partitions, foldedGroups } = subscription;
  const summary = summarize(subscription);
  if (summary === undefined) return undefined;
  const { status, isFine, waiting, isApproximate, oldestAgeMs, fact, subject } = summary;
  const progress = { status, isFine, waiting, isApproximate, oldestAgeMs, fact, subject };
  const isUnmeasured = group.progress === undefined;
  return {
    groupId: group.groupId,
    topic,
    service,
    ...progress,
    hasNoMessages: summary.hasNoMessages,
    needsAttention: !isUnmeasured && needsAttention(progress),
    message: findNotableMessage({ ...progress, partitions }) ?? findOldestMessage(subscription),
    foldedGroups: [...foldedGroups],
    isUnmeasured,
    unreadReason: group.unreadReason,
    staleAt: group.staleAt,
  };
}

export function withProblem(reading: FlowReading, problem: FlowProblem | undefined): FlowReading {
  if (problem === undefined) return reading;
  const marked = { ...reading, problem, needsAttention: true };
  if (reading.needsAttention || !isWorking(reading)) return marked;
  // The note and the waiting message of a working group change with every update, and are not the cause.
  return { ...marked, fact: undefined, message: undefined };
}

/** Sorts the worst reading first. The lag is ignored, so that rows do not move with every update. */
export function compareReadings(a: FlowReading, b: FlowReading): number {
  return compareStates(a, b) || compareIds(a.groupId, b.groupId) || compareIds(a.topic ?? '', b.topic ?? '');
}

/** An arrow opens its first group, so the lag decides between groups in the same state. */
export function compareEdgeReadings(a: FlowReading, b: FlowReading): number {
  return compareStates(a, b) || (b.waiting ?? 0) - (a.waiting ?? 0) || compareIds(a.groupId, b.groupId);
}

function compareStates(a: FlowReading, b: FlowReading): number {
  const byAttention = Number(b.needsAttention) - Number(a.needsAttention);
  const byProblem = Number(b.problem !== undefined) - Number(a.problem !== undefined);
  const byProgress =
    a.needsAttention && b.needsAttention ? compareProgress({ ...a, waiting: 0 }, { ...b, waiting: 0 }) : 0;
  return (
    byAttention ||
    byProblem ||
    (a.problem?.rank ?? 0) - (b.problem?.rank ?? 0) ||
    byProgress ||
    Number(isWorking(a)) - Number(isWorking(b))
  );
}

function isWorking({ status }: FlowReading): boolean {
  return status === 'reading' || status === 'caught-up';
}

function summarize({ group, topic, partitions, foldedGroups }: Subscription): Summary | undefined {
  const { progress, members } = group;
  if (progress === undefined)
    return { ...summarizeProgress([]), status: members.length > 0 ? 'reading' : 'stopped' };
  // The group's own result also contains the facts that concern no single partition.
  const isWholeGroup = foldedGroups.size === 0 && partitions.length === progress.partitions.length;
  if (isWholeGroup || topic === undefined) return progress;
  if (partitions.length > 0) return summarizeProgress(partitions);
  return undefined;
}

function findOldestMessage({ partitions }: Subscription): FlowReading['message'] {
  const [oldest] = partitions
    .filter(({ next, fact }) => next !== undefined && fact?.type !== 'slowOrBlocked')
    .sort((a, b) => (b.oldestAgeMs ?? 0) - (a.oldestAgeMs ?? 0));
  if (oldest?.next === undefined) return undefined;
  return { topic: oldest.topic, partition: oldest.partition, offset: oldest.next };
}

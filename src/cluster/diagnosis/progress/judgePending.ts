/** Completes `judgeOutcome` for messages that a group has not passed, with the group's current progress. */
import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import { isSamePartition } from '../clusterState.ts';
import type { Outcome } from '../history/judgeOutcome.ts';
import type { GroupDelivery } from '../history/messageHistory.ts';
import type { BlockingMessage, MeasuredGroup } from './findBlockingMessages.ts';
import {
  findIdleReason,
  hasAbsentConsumer,
  type PartitionProgress,
  type ProgressFact,
} from './groupProgress.ts';
import { judgeStalls } from './judgeStalls.ts';

interface PendingRange extends TopicPartition {
  readonly first: number;
  readonly last: number;
  readonly progress: PartitionProgress | undefined;
  readonly lastDelivery: GroupDelivery | undefined;
}

interface PendingEvidence {
  readonly group: MeasuredGroup & { readonly members: readonly unknown[] };
  readonly pending: readonly PendingRange[];
  /** The pending message that blocks the group. */
  readonly blocking: BlockingMessage | undefined;
  readonly deliveries: readonly GroupDelivery[];
  /** The most serious outcome among the messages that the group has already passed or forwarded. */
  readonly outcome: Outcome;
  readonly previous: Outcome | undefined;
}

interface PendingOutcome extends Outcome {
  readonly next?: BlockingMessage;
  readonly fact?: ProgressFact | undefined;
  /** True if a copy determines the state, although the group has not committed all messages. */
  readonly isUncommitted?: true;
}

export function judgePending(evidence: PendingEvidence): PendingOutcome {
  const { outcome } = evidence;
  const wait = findStall(evidence) ?? judgeWait(evidence);
  const hasFailed = outcome.state === 'forwarded' || outcome.state === 'retrying';
  if (hasFailed && wait.state === 'waiting') return { ...outcome, isUncommitted: true };
  return { ...wait, copy: outcome.copy };
}

function findStall({ group, pending, blocking }: PendingEvidence): PendingOutcome | undefined {
  const suspects = pending.filter((range) => blocking === undefined || isSamePartition(range, blocking));
  const stalls = judgeStalls(group);
  for (const range of suspects) {
    const found = stalls.find((item) => isSamePartition(item, range) && item.offset <= range.last);
    if (found === undefined) continue;
    return found.offset < range.first ? { ...found.stall, state: 'stuckEarlier' } : found.stall;
  }
  return undefined;
}

function judgeWait(evidence: PendingEvidence): PendingOutcome {
  const { group, pending } = evidence;
  const progress = pending.find((range) => range.progress?.fact !== undefined)?.progress;
  const { status = 'stopped', fact } = progress ?? group.progress ?? {};
  // A consumer whose process has ended remains a member until its session expires.
  const hasEnded = group.progress?.partitions.every((item) => item.fact?.type === 'disconnected');
  if ((group.members.length === 0 || hasEnded) && status === 'stopped' && !hasAbsentConsumer({ fact })) {
    const hasReason = findIdleReason(fact) !== undefined;
    const state = hasReachedMessages(evidence) ? 'interrupted' : 'stopped';
    return { state, fact: hasReason ? fact : undefined };
  }
  if (pending.every(isBeforeStart)) return { state: 'missed', fact: progress?.fact };
  // The other facts of the group are about other partitions, or about messages that it has passed.
  const isPassed = fact?.type === 'redeliveredAndCommitted' || fact?.type === 'passedOver';
  const isRelevant = progress === undefined ? fact?.type === 'noPartitions' : !isPassed;
  return { state: 'waiting', fact: isRelevant ? fact : undefined };
}

/** Returns true if the history lacks the messages, but a consumer is known to have started after them. */
function isBeforeStart({ progress, last, lastDelivery }: PendingRange): boolean {
  return lastDelivery === undefined && progress?.fact?.type === 'startedLate' && progress.fact.offset > last;
}

/** Returns true if the group was stuck on one of the messages, or has received one without a commit. */
function hasReachedMessages({ previous, deliveries }: PendingEvidence): boolean {
  if (previous?.state === 'stuck' || previous?.state === 'interrupted') return true;
  return deliveries.some(({ state }) => state === 'received');
}

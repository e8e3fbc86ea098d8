/** Explains why a group does not yet meet the condition that a test or an agent waits for. */

import { formatPartition, type GroupState, listSubscribedTopics } from '../clusterState.ts';
import { isElectionGroup } from '../isElectionGroup.ts';
import type { ProgressLocalizer } from '../progressLocalizer.ts';
import { describeNote } from './describeProgress.ts';
import type { GroupProgress, PartitionProgress } from './groupProgress.ts';
import { summarizeProgress } from './summarizeProgress.ts';

const maxListedPartitions = 10;

/** Returns a description of the group's state, or undefined if the group is stable and has partitions. */
export function checkAssignment(group: GroupState): string | undefined {
  const { state, members, protocolType } = group;
  if (isElectionGroup(group))
    return `It consumes no messages, because its protocol type is "${protocolType}". Wait for a consumer group instead.`;
  if (members.length === 0) return `Its state is ${state}, and it has no members. Start a consumer.`;
  const summary = `Its state is ${state}. Members: ${members.length}.`;
  if (state !== 'Stable') return `${summary} The rebalance has not finished.`;
  if (members.some(({ assignment }) => assignment.length > 0)) return undefined;
  return `${summary} No partition is assigned. Check that the subscribed topics exist.`;
}

/**
 * Returns the facts of the partitions in which the group has not caught up, if there are any. The offsets of
 * a former subscription do not count. On a remote cluster, a partition with messages but no commit has not
 * caught up, because a consumer that started at the end looks like one that fails on its first message.
 */
export function checkCaughtUp(
  group: GroupState,
  { partitions }: GroupProgress,
  l10n: ProgressLocalizer,
): string | undefined {
  const subscribed = new Set(listSubscribedTopics(group));
  const behind = partitions.filter(({ topic, isOwned, status, waiting }) =>
    isOwned ? status !== 'caught-up' : subscribed.has(topic) && waiting !== 0,
  );
  if (behind.length === 0) return undefined;
  const note = describeNote(summarizeProgress(behind), l10n);
  const summary = `Its state is Stable, but it has not committed all messages of ${formatList(behind.map(describeLag))}.`;
  return note === undefined ? summary : `${summary} ${note}`;
}

export function formatList(items: readonly string[]): string {
  const omitted = items.length - maxListedPartitions;
  return `${items.slice(0, maxListedPartitions).join(', ')}${omitted > 0 ? ` and ${omitted} more` : ''}`;
}

function describeLag(progress: PartitionProgress): string {
  return `${formatPartition(progress)} (lag ${progress.waiting ?? 'unknown'})`;
}

/** Decides whether a consumer is running for a partition, and reports what happened to it otherwise. */

import { mayReadNestJsReplies } from '../clientFamily.ts';
import { formatMember, type GroupState, listSubscribedTopics, type MemberState } from '../clusterState.ts';
import { countKnownPartitions } from './addedPartitions.ts';
import { findDepartureFact, judgeDisconnect } from './findDepartureFact.ts';
import { isAbruptDeparture, type ProgressFact } from './groupProgress.ts';
import { judgePartition, type Verdict } from './judgePartition.ts';
import { findAwaitedPause } from './judgePause.ts';
import { hasManualConsumer } from './manualConsumer.ts';
import type { MeasuredPartition, Measurement, PartitionView } from './measurePartition.ts';
import type { Membership } from './membership.ts';
import { needsAttention } from './needsAttention.ts';

/** The time that a member gets to finish its batch and release a partition. */
const maxRevocationMs = 60_000;

export function judgeMembers(membership: Membership, view: PartitionView, measurement: Measurement): Verdict {
  if (membership.rebalancingSince !== undefined) return judgeWithoutPartitions(membership);
  if (view.owner !== undefined) return judgeOwner(membership, view.owner, view, measurement);
  if (view.group.members.length > 0)
    return judgeRevocation(view) ?? unassigned(explainNoOwner(membership, view, measurement));
  if (hasManualConsumer(view)) return judgePartition(view, measurement);
  const { consumer } = view.history;
  if (consumer !== undefined && membership.isManual) return unassigned({ type: 'noOwner' });
  const departure = consumer && membership.index.resolveDeparture(consumer.memberId, membership.now);
  const fact = departure && findDepartureFact(membership, view, measurement, departure);
  return fact?.offset !== undefined ? stopped(fact) : judgeWithoutPartitions(membership);
}

/** Judges a group that has no partitions. Kafka Streams does not leave its group when it shuts down. */
export function judgeIdleGroup(membership: Membership): Verdict {
  const { group, index, now } = membership;
  const stopTimes = group.members.flatMap(({ memberId }) => index.findStopTime(memberId, now) ?? []);
  if (stopTimes.length === 0 || stopTimes.length < group.members.length)
    return judgeWithoutPartitions(membership);
  const at = Math.max(...stopTimes);
  const last = group.members[stopTimes.indexOf(at)];
  const closeReason = last && index.findCloseReason(last.memberId, now);
  return stopped({ type: 'disconnected', at, ...judgeDisconnect(closeReason) });
}

function judgeOwner(
  membership: Membership,
  { memberId }: MemberState,
  view: PartitionView,
  measurement: Measurement,
): Verdict {
  const { index, now } = membership;
  // A stored cluster restores its members. Those that have ended stay until their session expires.
  if (mayBeRestored(membership, view) && index.isUnseen(memberId)) return stopped({ type: 'notConnected' });
  // A static member keeps its partitions after it has left (KIP-848).
  const leave = index.findLeave(memberId);
  if (leave !== undefined) return stopped(findDepartureFact(membership, view, measurement, leave));
  const stoppedAt = index.findStopTime(memberId, now);
  if (stoppedAt !== undefined) {
    const unfinished = view.history.wait?.receivedAt === undefined ? undefined : view;
    const disconnect = judgeDisconnect(index.findCloseReason(memberId, now), unfinished);
    const exitDelayMs = index.findExitDelayMs(memberId);
    return stopped({ type: 'disconnected', at: stoppedAt, exitDelayMs, ...disconnect });
  }
  const verdict = judgePartition(view, measurement);
  if (index.awaitsReconnect(memberId))
    return needsAttention({ ...verdict, waiting: measurement.waiting?.count })
      ? verdict
      : { ...verdict, isFine: false, fact: { type: 'notReconnected' } };
  const at = index.findSilenceStart(memberId, now);
  // The heartbeat interval is a client setting, so a consumer that fetches is not silent.
  if (at === undefined || view.readers.some((reader) => reader.isFetching(now))) return verdict;
  if (verdict.fact?.type === 'redelivered' || verdict.fact?.type === 'noLeader') return verdict;
  if (verdict.fact?.type === 'received') return { ...verdict, fact: { ...verdict.fact, isSilent: true } };
  return { ...verdict, isFine: false, fact: { type: 'silent', at } };
}

/** A classic rebalance removes absent dynamic members. A new one has partitions before its SyncGroup. */
function mayBeRestored({ group, hasRebalanced }: Membership, { source, owner }: PartitionView): boolean {
  const hasJoined = hasRebalanced && group.kind === 'classic' && owner?.instanceId === undefined;
  return source.reportsFetches && !hasJoined;
}

/** Between the two rounds of a cooperative rebalance, a moving partition has no owner (KIP-429). */
function judgeRevocation({ source, group, history }: PartitionView): Verdict | undefined {
  const { topic, consumer, unownedSince: at } = history;
  if (at === undefined || source.now - at > maxRevocationMs) return undefined;
  const subscribers = group.members.filter(({ subscription }) => subscription.includes(topic));
  const previous = subscribers.find(({ memberId }) => memberId === consumer?.memberId);
  if (previous === undefined || subscribers.length < 2) return undefined;
  const fact = { type: 'rebalancing', at, member: formatMember(previous) } as const;
  return { status: 'rebalancing', isFine: false, fact };
}

/**
 * Listeners of different topics can share a group. If one fails while another continues, its topic also
 * disappears from the subscriptions, but its messages still wait.
 */
function explainNoOwner(membership: Membership, view: PartitionView, measurement: Measurement): ProgressFact {
  const { topics } = membership;
  const { topic, consumer, committed } = view.history;
  if (topics === undefined || topics.has(topic)) {
    const wasRead = consumer !== undefined || committed !== undefined;
    return { type: 'noOwner', mayBeNew: !wasRead && countKnownPartitions(view.group, topic) !== undefined };
  }
  membership.failedTopics ??= findFailedTopics(membership);
  if (!membership.failedTopics.has(topic)) return { type: 'unsubscribed', topic };
  // Often only one partition shows the failure, but the others have lost their listener too.
  return findListenerFailure(membership, { view, measurement }) ?? { type: 'noOwner' };
}

function findFailedTopics(membership: Membership): ReadonlySet<string> {
  const failed = membership.partitions.filter((partition) => findListenerFailure(membership, partition));
  return new Set(failed.map(({ view }) => view.history.topic));
}

/** Returns the abrupt departure of the partition's last owner, if another member has continued. */
function findListenerFailure(
  membership: Membership,
  { view, measurement }: MeasuredPartition,
): ProgressFact | undefined {
  const { group, index, now } = membership;
  const { consumer } = view.history;
  if (consumer === undefined || view.owner !== undefined) return undefined;
  if (group.members.some(({ memberId }) => memberId === consumer.memberId)) return undefined;
  const departure = index.resolveDeparture(consumer.memberId, now);
  if (departure === undefined) return undefined;
  const fact = findDepartureFact(membership, view, measurement, departure);
  const hasSurvivor = group.members.some(({ memberId }) => index.wasConnected(memberId, departure.at));
  return hasSurvivor && isAbruptDeparture(fact) ? fact : undefined;
}

function judgeWithoutPartitions(membership: Membership): Verdict {
  const { group, index, now, rebalancingSince, lastDeparture } = membership;
  if (rebalancingSince !== undefined) {
    const awaited = group.members.find(({ isAwaited }) => isAwaited);
    const member = awaited && formatMember(awaited);
    const isDisconnected = awaited !== undefined && index.findStopTime(awaited.memberId, now) !== undefined;
    const fact = { type: 'rebalancing', at: rebalancingSince, member, isDisconnected } as const;
    return { status: 'rebalancing', isFine: false, fact: findAwaitedPause(membership) ?? fact };
  }
  if (group.members.length > 0) {
    const topics = listSubscribedTopics(group);
    const isIdle = topics.length === 0 && !mayHaveOtherSubscription(group);
    return unassigned({ type: 'noPartitions', topics, isIdle });
  }
  if (lastDeparture === undefined || lastDeparture.cause === 'left')
    return stopped({ type: 'noMembers', at: lastDeparture?.at });
  const { cause, at, closeReason } = lastDeparture;
  return stopped({ type: 'departed', cause, at, ...judgeDisconnect(closeReason) });
}

function stopped(fact: ProgressFact): Verdict {
  return { status: 'stopped', isFine: false, fact };
}

function unassigned(fact: ProgressFact): Verdict {
  return { status: 'unassigned', isFine: false, fact };
}

/** Returns true if a group can have a subscription that names no topic. */
function mayHaveOtherSubscription({ groupId, kind, members }: GroupState): boolean {
  // The members of a streams group always have source topics, but Kafka does not report them.
  if (kind === 'streams') return true;
  // A classic member matches its pattern itself, so a pattern without matches is an empty subscription.
  if (kind === 'classic') return !members.every(({ family }) => mayReadNestJsReplies(groupId, family));
  return members.some(({ hasPattern }) => hasPattern);
}

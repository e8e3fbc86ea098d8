/** Summarizes a group's progress and the cluster's history for one send. It sends no requests. */
import type { FormattingLocalizer } from '../../../base/formattingLocalizer.ts';
import { findBlockingMessages, findSkippableMessage } from '../../../client/groups/findBlockingMessages.ts';
import { findCommittedOffset } from '../../../client/history/inferHistories.ts';
import type { GroupDetail, PartitionOffset } from '../../../client/model.ts';
import { isSamePartition } from '../../../cluster/diagnosis/clusterState.ts';
import { historyResolutionMs } from '../../../cluster/diagnosis/history/deliveryLog.ts';
import {
  describeDelivery,
  describeDeliveryState,
  describeInference,
} from '../../../cluster/diagnosis/history/describeDelivery.ts';
import {
  type GroupDelivery,
  listFailedGroups,
  type MessageHistory,
} from '../../../cluster/diagnosis/history/messageHistory.ts';
import { describeNote } from '../../../cluster/diagnosis/progress/describeProgress.ts';
import { findIdleReason, type ProgressFact } from '../../../cluster/diagnosis/progress/groupProgress.ts';
import { isConnectSink, isStreamsApplication } from '../../../cluster/diagnosis/progress/judgePartition.ts';
import type { MessageProgress } from './progressProtocol.ts';

/** The messages of one send. */
export interface PublishedMessages {
  readonly topic: string;
  /** The first and last offset in each partition. */
  readonly partitions: readonly {
    readonly partition: number;
    readonly first: number;
    readonly last: number;
  }[];
  /** The time of the acknowledgement, in milliseconds since the epoch. */
  readonly at: number;
}

export interface SampledMessage extends PartitionOffset {
  readonly history: MessageHistory;
}

export interface FollowContext {
  readonly now: number;
  readonly l10n: FormattingLocalizer;
  readonly previous: MessageProgress | undefined;
  readonly samples: readonly SampledMessage[];
}

interface SampledDelivery extends SampledMessage {
  readonly delivery: GroupDelivery;
}

type SentRange = ReturnType<typeof listRanges>[number];
type Outcome = Pick<MessageProgress, 'state' | 'next'> & { readonly fact?: ProgressFact | undefined };

export function followMessages(
  group: GroupDetail,
  messages: PublishedMessages,
  { now, l10n, previous, samples }: FollowContext,
): MessageProgress {
  if (previous?.state === 'skipped') return previous;
  const deliveries = listDeliveries(group.groupId, samples);
  const final = previous !== undefined && isFinal(previous) ? previous : undefined;
  const ranges = listRanges(group, messages, deliveries);
  const pending = ranges.filter((range) => !hasPassed(group, range));
  // The result remains after an offset reset, and after the history has discarded the messages.
  if (final !== undefined && (pending.length > 0 || deliveries.length === 0)) return final;
  const common = { groupId: group.groupId, kind: getKind(group), elapsedMs: now - messages.at };
  if (pending.length > 0) {
    const blocking = findBlockingSent(group, pending, previous);
    const { state, next, fact } = describeWait(group, pending, blocking);
    const note = describeNote({ fact }, l10n) ?? '';
    const isInterrupted = state === 'stopped' && hasReachedMessages(previous, deliveries);
    return { ...common, state: isInterrupted ? 'interrupted' : state, next, blocking, note };
  }
  const recordedMs =
    Math.max(...ranges.map(({ lastDelivery }) => lastDelivery?.committedAt ?? now)) - messages.at;
  const observedMs = final?.elapsedMs ?? common.elapsedMs;
  // The broker's clock can differ from this one, and it records one time for commits that are close together.
  const elapsedMs = recordedMs > 0 ? Math.min(recordedMs + historyResolutionMs, observedMs) : observedMs;
  return { ...common, elapsedMs, ...describePassed(group.groupId, samples, l10n) };
}

/** Describes the latest dead letter of the messages, or else their latest copy in a retry topic. */
export function describeCopy(
  samples: readonly SampledMessage[],
  l10n: FormattingLocalizer,
): string | undefined {
  const copies = samples.flatMap((sample) =>
    (sample.history.deadLetters ?? []).map((link) => ({ ...sample, link })),
  );
  const copy = copies.findLast(({ link }) => link.kind === 'deadLetter') ?? copies.at(-1);
  if (copy === undefined) {
    const [possible] = samples.flatMap(({ history }) => history.possibleDeadLetter ?? []);
    return possible && l10n.t('This message or another one was forwarded to {0}.', possible.topic);
  }
  const { offset, partition, link } = copy;
  const target = link.topic + describeInference(link, l10n);
  const sentence = l10n.t('Offset {0} of partition {1} was forwarded to {2}.', offset, partition, target);
  const latest = link.reason === undefined ? sentence : `${sentence} ${link.reason}`;
  // The samples can repeat a message, and they cover only a part of a large send.
  const count = new Set(copies.map((message) => `${message.partition}:${message.offset}`)).size;
  if (count === 1) return latest;
  return `${l10n.t('At least {0} messages were forwarded.', count)} ${latest}`;
}

/** Returns true if the group is past the messages. */
export function isFinal({ state }: MessageProgress): boolean {
  return !['waiting', 'stopped', 'interrupted', 'stuck', 'stuckEarlier'].includes(state);
}

/** Returns the deliveries to the group that the cluster has recorded. */
function listDeliveries(groupId: string, samples: readonly SampledMessage[]): readonly SampledDelivery[] {
  return samples.flatMap((sample) => {
    const delivery = sample.history.deliveries.find(({ group }) => group === groupId);
    return delivery === undefined || delivery.gap !== undefined ? [] : { ...sample, delivery };
  });
}

function listRanges(
  group: GroupDetail,
  { topic, partitions }: PublishedMessages,
  deliveries: readonly SampledDelivery[],
) {
  return partitions.map((sent) => {
    const range = { ...sent, topic };
    const offsets = group.partitions.find((item) => isSamePartition(item, range));
    const progress = group.progress?.partitions.find((item) => isSamePartition(item, range));
    const last = deliveries.find((item) => isSamePartition(item, range) && item.offset === range.last);
    return { ...range, offsets, progress, lastDelivery: last?.delivery };
  });
}

/** Returns true if the group was stuck on one of the messages, or has received one without a commit. */
function hasReachedMessages(
  previous: MessageProgress | undefined,
  deliveries: readonly SampledDelivery[],
): boolean {
  if (previous?.state === 'stuck' || previous?.state === 'interrupted') return true;
  return deliveries.some(({ delivery }) => delivery.state === 'received');
}

function hasPassed(group: GroupDetail, range: SentRange): boolean {
  const state = range.lastDelivery?.state;
  if (state !== undefined) return state === 'committed' || state === 'skipped';
  return (findCommittedOffset(group, range) ?? 0) > range.last;
}

/** Describes the most serious exception among the messages. */
function describePassed(
  groupId: string,
  samples: readonly SampledMessage[],
  l10n: FormattingLocalizer,
): Pick<MessageProgress, 'state' | 'note'> {
  if (samples.some(({ history }) => hasForwarded(groupId, history))) return { state: 'forwarded', note: '' };
  const deliveries = listDeliveries(groupId, samples);
  for (const state of ['skipped', 'retried', 'repeated', 'missed'] as const) {
    const sample = deliveries.findLast((item) => classify(item) === state);
    if (sample === undefined) continue;
    const { offset, partition, delivery } = sample;
    const summary = l10n.t(
      'Offset {0} of partition {1}: {2}.',
      offset,
      partition,
      describeDeliveryState(delivery, l10n),
    );
    return { state, note: `${summary} ${describeDelivery(delivery, l10n)}`.trimEnd() };
  }
  if (samples.some(({ history }) => hasUnattributedCopy(history))) return { state: 'uncertain', note: '' };
  const hasGap = samples.some(({ history }) => history.hasDeadLetterGap);
  const note = hasGap ? l10n.t('Not all dead letters were searched for this message.') : '';
  return { state: 'committed', note };
}

function hasForwarded(groupId: string, { deadLetters = [], deliveries }: MessageHistory): boolean {
  return listFailedGroups(deadLetters, deliveries).includes(groupId);
}

function hasUnattributedCopy({ deadLetters = [], possibleDeadLetter }: MessageHistory): boolean {
  return possibleDeadLetter !== undefined || deadLetters.some(({ group }) => group === undefined);
}

function classify({ delivery }: SampledDelivery): MessageProgress['state'] {
  const { state, count, isExceptional, repeat } = delivery;
  if (state === 'skipped') return count === 0 ? 'missed' : 'skipped';
  if (!isExceptional || repeat === undefined) return 'committed';
  return repeat.reason === 'seek' ? 'retried' : 'repeated';
}

function describeWait(
  group: GroupDetail,
  pending: readonly SentRange[],
  blocking: PartitionOffset | undefined,
): Outcome {
  const suspects = pending.filter((range) => blocking === undefined || isSamePartition(range, blocking));
  for (const { topic, partition, first, last, progress } of suspects) {
    if (progress?.status !== 'retrying' && progress?.status !== 'not-committing') continue;
    const { next: offset, fact } = progress;
    if (offset === undefined || offset > last || fact?.type === 'slowOrBlocked') continue;
    // The group cannot be stuck on a message that it has not received.
    if (fact?.type === 'notReceived') return { state: 'stuckEarlier', fact };
    const [cause] = findBlockingMessages(group);
    const isBlockedElsewhere = cause?.topic === topic && cause.partition !== partition;
    if (blocking === undefined && isBlockedElsewhere) return { state: 'stuckEarlier', next: cause };
    return { state: offset < first ? 'stuckEarlier' : 'stuck', next: { topic, partition, offset }, fact };
  }
  const progress = pending.find((range) => range.progress?.fact !== undefined)?.progress;
  const { status = 'stopped', fact } = progress ?? group.progress ?? {};
  // A consumer whose process has ended remains a member until its session expires.
  const hasEnded = group.progress?.partitions.every((item) => item.fact?.type === 'disconnected');
  if ((group.members.length === 0 || hasEnded) && status === 'stopped') {
    const hasReason = findIdleReason(fact) !== undefined;
    return { state: 'stopped', fact: hasReason ? fact : undefined };
  }
  if (pending.every(isBeforeStart)) return { state: 'missed', fact: progress?.fact };
  // The other facts of the group are about other partitions, or about messages that it has passed.
  const isRelevant =
    progress === undefined ? fact?.type === 'noPartitions' : fact?.type !== 'redeliveredAndCommitted';
  return { state: 'waiting', fact: isRelevant ? fact : undefined };
}

/** Returns true if the history lacks the messages, but a consumer is known to have started after them. */
function isBeforeStart({ progress, last, lastDelivery }: SentRange): boolean {
  return lastDelivery === undefined && progress?.fact?.type === 'startedLate' && progress.fact.offset > last;
}

/** Returns the message of the send that blocks the group. */
function findBlockingSent(
  group: GroupDetail,
  pending: readonly SentRange[],
  previous: MessageProgress | undefined,
): PartitionOffset | undefined {
  const candidates = [findSkippableMessage(group)];
  // Stopping the consumers removes the evidence, but not the message.
  const hasStopped = group.progress?.status === 'stopped';
  if (hasStopped) candidates.unshift(previous?.blocking);
  return candidates.find((message) => message && pending.some((range) => isNextSent(range, message)));
}

function isNextSent(range: SentRange, message: PartitionOffset): boolean {
  const { first, last, progress, offsets } = range;
  const next = progress?.next ?? progress?.from ?? offsets?.committed ?? offsets?.start;
  return isSamePartition(range, message) && next === message.offset && next >= first && next <= last;
}

function getKind({ type, members }: GroupDetail): MessageProgress['kind'] {
  if (type === 'share') return 'share';
  if (isConnectSink({ members })) return 'sink';
  return isStreamsApplication({ kind: type, members }) ? 'streams' : 'consumer';
}

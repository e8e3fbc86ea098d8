/** Summarizes a group's progress and the cluster's history for one send. It sends no requests. */
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { findCommittedOffset } from '../../client/history/inferHistories.ts';
import type { GroupDetail, PartitionOffset } from '../../client/model.ts';
import { isSamePartition } from '../../cluster/diagnosis/clusterState.ts';
import type { DeadLetterLink } from '../../cluster/diagnosis/history/deadLetterLinks.ts';
import { historyResolutionMs } from '../../cluster/diagnosis/history/deliveryLog.ts';
import {
  describeDeadLetterLink,
  describeDelivery,
  describeDeliveryState,
  describeInference,
} from '../../cluster/diagnosis/history/describeDelivery.ts';
import {
  compareOutcomes,
  getSeverity,
  judgeOutcome,
  type Outcome,
} from '../../cluster/diagnosis/history/judgeOutcome.ts';
import type {
  GroupDelivery,
  MessageHistory,
  OffsetSpan,
} from '../../cluster/diagnosis/history/messageHistory.ts';
import { describeNote } from '../../cluster/diagnosis/progress/describeProgress.ts';
import { isConnectSink, isStreamsApplication } from '../../cluster/diagnosis/progress/judgePartition.ts';
import { judgePending } from '../../cluster/diagnosis/progress/judgePending.ts';
import { findSkippableMessage, findSuspects } from '../../cluster/diagnosis/progress/singleOutMessage.ts';
import type { MessageProgress, SendProgress } from './sendProgress.ts';

/** The messages of one send. */
export interface PublishedMessages {
  readonly topic: string;
  /** The first and last offset in each partition. */
  readonly partitions: readonly {
    readonly partition: number;
    readonly first: number;
    readonly last: number;
    /** The offsets of other producers. */
    readonly gaps?: readonly OffsetSpan[];
  }[];
  readonly startedAt: number;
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
  const outcome = judgeSamples(group.groupId, samples, l10n);
  // The result remains after an offset reset, and after the cluster has discarded its evidence.
  const hasEvidence = deliveries.length > 0 || outcome.copy !== undefined;
  if (final !== undefined && (pending.length > 0 || !hasEvidence)) return final;
  const isCopyDeleted = !samples.some(({ history }) => hasCopyIn(history, final?.copy?.topic));
  if (final?.state === 'forwarded' && isCopyDeleted) return final;
  if (final?.state === 'retrying' && isCopyDeleted && outcome.copy === undefined) return final;
  const common = { groupId: group.groupId, kind: getKind(group), elapsedMs: now - messages.at };
  if (pending.length > 0) {
    const blocking = findBlockingSent(group, pending, previous);
    const { fact, ...judged } = judgePending({
      group,
      pending,
      blocking,
      deliveries: deliveries.map(({ delivery }) => delivery),
      outcome,
      previous,
    });
    if (judged.isUncommitted) return { ...common, ...judged, note: outcome.note };
    const isHalted = blocking === undefined && getSeverity(judged) === 'warning';
    const suspects = isHalted ? findSuspects(group) : undefined;
    return { ...common, ...judged, blocking, suspects, note: describeNote({ fact }, l10n) ?? '' };
  }
  const recordedMs =
    Math.max(...ranges.map(({ lastDelivery }) => lastDelivery?.committedAt ?? now)) - messages.at;
  const observedMs = final?.elapsedMs ?? common.elapsedMs;
  // The broker's clock can differ from this one, and it records one time for commits that are close together.
  const elapsedMs = recordedMs > 0 ? Math.min(recordedMs + historyResolutionMs, observedMs) : observedMs;
  return { ...common, elapsedMs, ...outcome };
}

/** Describes the dead letters that belong to none of the groups, or else the latest such retry copy. */
export function describeUnattributedCopy(
  samples: readonly SampledMessage[],
  groupIds: readonly string[],
  unlinkedCopy: PartitionOffset | undefined,
  l10n: FormattingLocalizer,
): Pick<SendProgress, 'deadLetter' | 'deadLetters' | 'deadLetterNote'> {
  const messages = removeRepeats(samples);
  const links = messages.flatMap(({ history }) => findUnattributedCopy(history, groupIds) ?? []);
  const deadLetters = links.filter(({ kind }) => kind === 'deadLetter');
  const link = deadLetters.at(-1) ?? links.at(-1);
  if (link !== undefined) {
    const label = describeDeadLetterLink(link, l10n);
    const text = l10n.t('{0}: {1}', label, link.reason ?? link.topic) + describeInference(link, l10n);
    if (deadLetters.length <= 1) return { deadLetter: link, deadLetterNote: text };
    const count = l10n.t('Failed messages: at least {0}.', deadLetters.length);
    return { deadLetter: link, deadLetters, deadLetterNote: `${count} ${text}` };
  }
  const possible = removeRepeats(messages.flatMap(({ history }) => history.possibleDeadLetter ?? []));
  const [deadLetter = unlinkedCopy] = possible;
  if (deadLetter === undefined) return {};
  return {
    deadLetter,
    deadLetters: possible.length > 1 ? possible : undefined,
    deadLetterNote: l10n.t(
      'Outcome unknown: this message or another one was forwarded to {0}.',
      deadLetter.topic,
    ),
  };
}

/** Returns true if the group is past the messages. */
export function isFinal({ state, isUncommitted }: MessageProgress): boolean {
  return !isUncommitted && !['waiting', 'stopped', 'interrupted', 'stuck', 'stuckEarlier'].includes(state);
}

function findUnattributedCopy(
  { deliveries, deadLetters = [] }: MessageHistory,
  groupIds: readonly string[],
): DeadLetterLink | undefined {
  const attributed = deliveries
    .filter(({ group }) => groupIds.includes(group))
    .flatMap(({ copies = [] }) => copies.map(({ link }) => formatPosition(link)));
  const links = deadLetters.filter((link) => !attributed.includes(formatPosition(link)));
  return links.findLast(({ kind }) => kind === 'deadLetter') ?? links.at(-1);
}

function removeRepeats<Item extends PartitionOffset>(items: readonly Item[]): readonly Item[] {
  return [...new Map(items.map((item) => [formatPosition(item), item])).values()];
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

function hasPassed(group: GroupDetail, range: SentRange): boolean {
  const state = range.lastDelivery?.state;
  if (state !== undefined) return state === 'committed' || state === 'skipped';
  return (findCommittedOffset(group, range) ?? 0) > range.last;
}

/** Returns the most serious outcome among the messages that the group has passed or forwarded. */
function judgeSamples(
  groupId: string,
  samples: readonly SampledMessage[],
  l10n: FormattingLocalizer,
): Outcome & Pick<MessageProgress, 'note' | 'affected'> {
  // The samples can repeat a message, and they cover only a part of a large send.
  const messages = removeRepeats(samples);
  const judged = messages
    .flatMap((sample) => {
      const delivery = sample.history.deliveries.find(({ group }) => group === groupId);
      return delivery === undefined ? [] : { ...sample, delivery, outcome: judgeOutcome(delivery) };
    })
    .filter(({ outcome }) => outcome.state !== 'waiting' && outcome.state !== 'stuck');
  const [worst] = judged.reverse().sort((a, b) => compareOutcomes(a.outcome, b.outcome));
  const outcome = worst?.outcome ?? { state: 'committed' };
  const notes: string[] = [];
  if (worst !== undefined && outcome.copy === undefined)
    notes.push(explainDelivery(worst, messages.length === 1, l10n));
  const affected = judged
    .filter((message) => getSeverity(message.outcome) === 'warning')
    .map(({ topic, partition, offset }) => ({ topic, partition, offset }))
    .sort((a, b) => a.partition - b.partition || a.offset - b.offset);
  const failedCount = judged.filter((message) => message.outcome.state === 'forwarded').length;
  if (failedCount > 0 && messages.length > 1)
    notes.push(l10n.t('Failed messages: at least {0}.', failedCount));
  if (affected.length > Math.max(1, failedCount))
    notes.push(l10n.t('Affected messages: at least {0}.', affected.length));
  if (failedCount === 0 && samples.some(({ history }) => history.hasDeadLetterGap))
    notes.push(l10n.t('Not all dead letters were searched for this message.'));
  return { ...outcome, affected, note: notes.join(' ').trim() };
}

function explainDelivery(
  { offset, partition, delivery }: SampledDelivery,
  isOnlyMessage: boolean,
  l10n: FormattingLocalizer,
): string {
  const { isExceptional, state, repeat } = delivery;
  const isOrdinary = !isExceptional && state === 'committed' && repeat?.failedBroker === undefined;
  if (isOrdinary || (isOnlyMessage && repeat === undefined)) return '';
  const summary = l10n.t(
    'Offset {0} of partition {1}: {2}.',
    offset,
    partition,
    describeDeliveryState(delivery, l10n),
  );
  return `${summary} ${describeDelivery({ ...delivery, receivedAt: undefined }, l10n)}`;
}

function hasCopyIn(
  { deadLetters = [], possibleDeadLetter }: MessageHistory,
  topic: string | undefined,
): boolean {
  return [...deadLetters, possibleDeadLetter].some((copy) => copy !== undefined && copy.topic === topic);
}

function formatPosition({ topic, partition, offset }: PartitionOffset): string {
  return `${topic} ${partition} ${offset}`;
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
  if (hasStopped && findSuspects(group) === undefined) candidates.unshift(previous?.blocking);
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

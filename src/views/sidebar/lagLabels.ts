/**
 * Formats the progress of a group for rows, lenses and tooltips. Ages and counts of retries are rounded,
 * because VS Code closes the tooltip and the context menu of a row whenever the row changes.
 */

import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { formatOffset } from '../../base/kafka/formatOffset.ts';
import { roundedAgeText } from '../../base/time/duration.ts';
import type { PartialProgress } from '../../client/groups/groupsOfTopic.ts';
import type { GroupPartition } from '../../client/model.ts';
import { formatPartition } from '../../cluster/diagnosis/clusterState.ts';
import { describeHold } from '../../cluster/diagnosis/progress/describeHold.ts';
import { describePace } from '../../cluster/diagnosis/progress/describePace.ts';
import {
  describeNotableStatus,
  describeNote,
  describeStatus,
} from '../../cluster/diagnosis/progress/describeProgress.ts';
import { hasCheckMark, isPaused, type Progress } from '../../cluster/diagnosis/progress/groupProgress.ts';
import { needsAttention } from '../../cluster/diagnosis/progress/needsAttention.ts';
import type { ItemView } from './tree.ts';

/** The maximum number of partitions that a tooltip lists. */
const maxListedPartitions = 3;
/** Younger messages are normal in a group that commits periodically. */
const minShownAgeMs = 10_000;
const maxExactDeliveries = 10;

export function progressIcon(progress: Progress | undefined): Pick<ItemView, 'icon' | 'color'> {
  if (hasCheckMark(progress)) return { icon: 'pass' };
  if (isPaused(progress)) return { icon: 'debug-pause' };
  if (needsAttention(progress)) return { icon: 'warning', color: 'list.warningForeground' };
  if (progress?.status === 'stopped' || progress?.status === 'unassigned') return { icon: 'circle-slash' };
  if (progress?.status === 'rebalancing') return { icon: 'sync' };
  return { icon: progress?.waiting === undefined ? 'question' : 'circle-large-outline' };
}

/** Returns the main part first, for example `not committing`, `lag 1`, `time lag 2 min`. */
export function progressTexts(progress: Progress | undefined, l10n: FormattingLocalizer): readonly string[] {
  const { oldestAgeMs = 0 } = progress ?? {};
  const texts = shortProgressTexts(progress, l10n).toReversed();
  if (oldestAgeMs < minShownAgeMs) return texts;
  return [...texts, l10n.t('time lag {0}', roundedAgeText(oldestAgeMs, l10n))];
}

/** Returns the lag, and the status if it is notable. In a narrow row, a long status must not hide the lag. */
export function shortProgressTexts(
  progress: Progress | undefined,
  l10n: FormattingLocalizer,
): readonly string[] {
  const { waiting, isApproximate } = progress ?? {};
  const lag =
    waiting === undefined
      ? l10n.t('lag unknown')
      : l10n.t('lag {0}', `${isApproximate ? '~' : ''}${l10n.count(waiting)}`);
  return [lag, progress && describeNotableStatus(progress, l10n)].filter((text) => text !== undefined);
}

/** Like `progressTexts`, but always with a status, and with the offsets that are outside of the log. */
export function progressRowTexts(
  progress: Progress | undefined,
  partitions: readonly GroupPartition[],
  l10n: FormattingLocalizer,
): readonly string[] {
  const hasPlainStatus =
    progress?.waiting !== undefined && describeNotableStatus(progress, l10n) === undefined;
  return [
    ...progressTexts(progress, l10n),
    ...outsideLogTexts(partitions, l10n),
    hasPlainStatus ? describeStatus(progress, l10n) : undefined,
  ].filter((text) => text !== undefined);
}

/** Returns no texts if all committed offsets are inside of the log. */
export function outsideLogTexts(
  partitions: readonly GroupPartition[],
  l10n: FormattingLocalizer,
): readonly string[] {
  const removedCount = countRemoved(partitions);
  return [
    removedCount === 0 ? undefined : l10n.t('unread messages removed: {0}', l10n.count(removedCount)),
    partitions.some(isBeyondEnd) ? l10n.t('offset beyond the end') : undefined,
  ].filter((text) => text !== undefined);
}

export function noteText(
  progress: PartialProgress | undefined,
  l10n: FormattingLocalizer,
): string | undefined {
  if (progress === undefined) return undefined;
  const { fact, subject, partitions } = progress;
  const count = (value: number): string => {
    if (fact?.type !== 'redelivered' || value <= maxExactDeliveries) return l10n.count(value);
    return `${l10n.count(10 ** Math.floor(Math.log10(value)))}+`;
  };
  const note = describeNote({ fact }, { ...l10n, count });
  if (note === undefined || subject === undefined) return note;
  const hasOtherTopics = partitions.some(({ topic }) => topic !== subject.topic);
  return l10n.t(
    '{0}: {1}',
    hasOtherTopics ? formatPartition(subject) : l10n.t('Partition {0}', subject.partition),
    note,
  );
}

/** Returns the note, and the sentences that explain the lag. Returns no lines for most groups. */
export function progressTooltipLines(
  progress: PartialProgress | undefined,
  partitions: readonly GroupPartition[],
  l10n: FormattingLocalizer,
): readonly string[] {
  const isApproximate = progress?.waiting !== undefined && progress.isApproximate;
  return [
    noteText(progress, l10n),
    ...describeHold(progress?.hold, l10n.t('Select Hold consumer in the Groups view.'), l10n),
    progress?.pace && describePace(progress.pace, l10n),
    isApproximate ? l10n.t('The lag is approximate, because not all offsets could be checked.') : undefined,
    ...(progress === undefined ? [] : explainKafkaLag(progress, partitions, l10n)),
    ...explainOffsetsOutsideLog(partitions, l10n),
  ].filter((line) => line !== undefined);
}

/** Explains why Kafka's tools, which subtract the committed offset from the end offset, show another lag. */
function explainKafkaLag(
  progress: PartialProgress,
  partitions: readonly GroupPartition[],
  l10n: FormattingLocalizer,
): readonly (string | undefined)[] {
  const measured = new Map(progress.partitions.map((partition) => [formatPartition(partition), partition]));
  let [kafkaLag, hasGaps, lacksCommit] = [0, false, false];
  for (const partition of partitions) {
    const { committed, lag } = partition;
    kafkaLag += lag ?? 0;
    const { waiting, from } = measured.get(formatPartition(partition)) ?? {};
    if (waiting === undefined) continue;
    lacksCommit ||= committed === undefined && lag === undefined && waiting > 0;
    // The offsets and the progress come from separate requests. A commit between them is not a gap.
    hasGaps ||= from === committed && lag !== undefined && lag > waiting;
  }
  return [
    hasGaps
      ? l10n.t(
          "Kafka's tools show lag {0}. They also count transaction markers, compacted offsets, and messages of aborted or open transactions.",
          l10n.count(kafkaLag),
        )
      : undefined,
    lacksCommit
      ? l10n.t("Kafka's tools show no lag without a commit. Eddy counts from where the consumer started.")
      : undefined,
  ];
}

function explainOffsetsOutsideLog(
  partitions: readonly GroupPartition[],
  l10n: FormattingLocalizer,
): readonly string[] {
  const removedCount = countRemoved(partitions);
  const lines = partitions
    .filter(isBeyondEnd)
    .slice(0, maxListedPartitions)
    .map(({ partition, committed = 0, end }) =>
      l10n.t(
        'Partition {0}: committed offset {1} is beyond the end, {2}.',
        partition,
        formatOffset(committed),
        String(end),
      ),
    );
  if (removedCount > 0)
    lines.unshift(l10n.t('Messages removed before they were read: {0}.', l10n.count(removedCount)));
  if (lines.length > 0) lines.push(l10n.t('auto.offset.reset determines where its consumers continue.'));
  return lines;
}

function countRemoved(partitions: readonly GroupPartition[]): number {
  return partitions.reduce((sum, { removed }) => sum + removed, 0);
}

function isBeyondEnd({ committed, end }: GroupPartition): boolean {
  return committed !== undefined && end !== undefined && committed > end;
}

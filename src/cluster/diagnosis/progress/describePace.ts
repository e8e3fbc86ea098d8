/** Turns the pace of a group that is behind into text. */

import type { Localizer } from '../../../base/localizer.ts';
import { roundedAgeText } from '../../../base/time/duration.ts';
import { formatPartition } from '../clusterState.ts';
import type { ProgressLocalizer } from '../progressLocalizer.ts';
import { describeMetadataDelay } from './addedPartitions.ts';
import type { HotPartition, Pace, ScalingAdvice } from './pace.ts';

/** Returns the rates, the time to catch up and the advice. */
export function describePace(pace: Pace, l10n: ProgressLocalizer): string {
  const { advice } = pace;
  const sentences = [describeRates(pace, l10n), describeOutlook(pace, l10n)];
  if (advice !== undefined) sentences.push(describeScalingAdvice(advice, l10n));
  return sentences.join(' ');
}

/** Returns a few words for a lens, or undefined if the group does not catch up. */
export function describeCatchUp(pace: Pace | undefined, l10n: Localizer): string | undefined {
  if (pace?.catchUpMs === undefined) return undefined;
  return l10n.t('catches up in about {0}', formatEstimate(pace.catchUpMs, l10n));
}

function describeRates({ processedPerSecond, arrivingPerSecond }: Pace, l10n: ProgressLocalizer): string {
  const processed = formatRate(processedPerSecond, l10n);
  if (arrivingPerSecond < processedPerSecond / 100)
    return l10n.t('Works through its backlog at {0} messages/s.', processed);
  const arriving = formatRate(arrivingPerSecond, l10n);
  return l10n.t('Works through its backlog at {0} messages/s, while {1}/s arrive.', processed, arriving);
}

export function describeOutlook(
  { catchUpMs, processedPerSecond, arrivingPerSecond }: Pace,
  l10n: Localizer,
): string {
  if (catchUpMs !== undefined) return l10n.t('It catches up in about {0}.', formatEstimate(catchUpMs, l10n));
  // The rates are too close for an estimate, or their sums hide a member that falls behind.
  if (processedPerSecond > arrivingPerSecond) return l10n.t('It catches up very slowly or not at all.');
  return l10n.t('It does not catch up at this rate.');
}

export function describeScalingAdvice(advice: ScalingAdvice, l10n: Localizer): string {
  switch (advice.type) {
    case 'addConsumers':
      return l10n.t('More consumers would help, up to {0}, one per partition.', advice.partitionCount);
    case 'addPartitions':
      return l10n.t(
        'Only one consumer of a group can read a partition. Make the consumer faster, or add partitions to spread new messages over more consumers.',
      );
    case 'fewKeys': {
      const text = l10n.t(
        'The waiting messages have too few keys, and each key goes to one consumer. Make the consumer faster, or use more distinct keys.',
      );
      return addHotPartition(text, advice.hot, l10n);
    }
    case 'awaitMetadata':
      return describeMetadataDelay(l10n);
    case 'emptyPartitions': {
      const text = l10n.t(
        'The topic has empty partitions, so more would not help. Existing messages stay in their partitions. Make the consumer faster, or spread new messages over all partitions.',
      );
      return addHotPartition(text, advice.hot, l10n);
    }
    case 'hotKey':
      return l10n.t(
        "One key in {0} has most of that partition's lag, so more consumers or partitions would not help. Make the consumer faster, or use more distinct keys.",
        formatPartition(advice),
      );
    case 'hotPartition':
      return addHotPartition(describeSpreading(l10n), advice, l10n);
    case 'idlePartitions': {
      const problem = l10n.t(
        '{0} has a backlog, while some partitions have almost none.',
        formatPartition(advice),
      );
      return `${problem} ${addMissingKeys(describeSpreading(l10n), advice, l10n)}`;
    }
  }
}

function addHotPartition(advice: string, hot: HotPartition | undefined, l10n: Localizer): string {
  if (hot === undefined) return advice;
  const name = formatPartition(hot);
  const problem = hot.isOnlyInMember
    ? l10n.t("{0} has most of its consumer's lag, and no other consumer can read it.", name)
    : l10n.t('Most of the lag is in {0}, which only one consumer can read.', name);
  return `${problem} ${addMissingKeys(advice, hot, l10n)}`;
}

function describeSpreading(l10n: Localizer): string {
  return l10n.t('Make the consumer faster, or spread the messages more evenly.');
}

function addMissingKeys(advice: string, { isKeyless }: HotPartition, l10n: Localizer): string {
  if (!isKeyless) return advice;
  const cause = l10n.t(
    'The sampled messages have no key. Distinct keys spread the messages, unless the publisher selects the partition.',
  );
  return `${advice} ${cause}`;
}

function formatRate(perSecond: number, l10n: ProgressLocalizer): string {
  const rounded = Number(perSecond.toPrecision(2));
  return rounded < 10 ? String(rounded) : l10n.count(rounded);
}

/** Rounds to the nearest step of `roundedAgeText`, which rounds down. */
function formatEstimate(durationMs: number, l10n: Localizer): string {
  const stepMs = durationMs < 60_000 ? 10_000 : 60_000;
  return roundedAgeText(Math.max(stepMs, durationMs + stepMs / 2), l10n);
}

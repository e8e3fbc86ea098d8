/**
 * The reading of a group as a sentence: what happens, and why or what to do next. Pure: the words are the
 * host's, the numbers are formatted here.
 */

import { fillPlaceholders } from '../../src/base/localizer.ts';
import type {
  GroupDiagnosis,
  GroupEvent,
  GroupSnapshot,
  PanelStrings,
  PartitionRow,
} from '../../src/dashboard/dashboardProtocol.ts';
import { reasonWords } from '../reasonWords.ts';
import type { Numbers } from '../words.ts';

export interface Sentence {
  /** In bold. */
  readonly lead: string;
  readonly rest: string;
}

export function sentenceOf(
  { diagnosis, events, kind }: Pick<GroupSnapshot, 'reading' | 'events' | 'kind'>,
  strings: PanelStrings,
  numbers: Numbers,
): Sentence {
  const ofQueue = kind === 'share' ? queueSentence(diagnosis, strings, numbers) : undefined;
  if (ofQueue !== undefined) return ofQueue;
  switch (diagnosis.kind) {
    case 'missingTopics':
      return {
        lead: strings.missingTopicsLead,
        rest: fillPlaceholders(strings.missingTopics, diagnosis.topics.join(', ')),
      };
    case 'unknown':
      return { lead: '', rest: strings.readingUnknown };
    case 'rebalancing':
      return { lead: rebalancingLead(events, strings), rest: strings.readingRebalancing };
    case 'killed':
      return {
        lead: fillPlaceholders(strings.readingKilledLead, diagnosis.consumer),
        rest: fillPlaceholders(strings.readingKilled, diagnosis.seconds),
      };
    case 'idle':
      return { lead: strings.readingIdleLead, rest: strings.readingIdle };
    case 'neverCommitted':
      return { lead: strings.readingNeverCommittedLead, rest: strings.readingNeverCommitted };
    case 'beyondEnd':
      return {
        lead: fillPlaceholders(
          strings.readingBeyond,
          diagnosis.partition,
          diagnosis.committed,
          diagnosis.end,
        ),
        rest: strings.resetDecides,
      };
    case 'nobodyReads':
      return {
        lead: strings.readingNobodyLead,
        rest: waitingWords(diagnosis.waiting, strings, numbers),
      };
    case 'fallsBehind':
      return fallsBehind(diagnosis, strings, numbers);
    case 'waits': {
      const { partition, transactionalId, seconds } = diagnosis;
      return {
        lead: fillPlaceholders(
          strings.readingWaitsLead,
          partition,
          transactionalId,
          numbers.seconds(seconds),
        ),
        rest: strings.readingWaits,
      };
    }
    case 'standsStill':
      return {
        lead: fillPlaceholders(strings.readingStillLead, diagnosis.partition),
        rest: fillPlaceholders(strings.readingStill, numbers.count(diagnosis.waiting), diagnosis.consumer),
      };
    case 'catchesUp':
      return {
        lead: fillPlaceholders(
          strings.readingCatchesUpLead,
          numbers.seconds(roundedSeconds(diagnosis.seconds)),
        ),
        rest:
          diagnosis.producedPerSecond === 0
            ? fillPlaceholders(strings.readingCatchesUpQuiet, numbers.rate(diagnosis.consumedPerSecond))
            : fillPlaceholders(
                strings.readingCatchesUp,
                numbers.rate(diagnosis.consumedPerSecond),
                numbers.rate(diagnosis.producedPerSecond),
              ),
      };
    case 'keepsUp':
      return {
        lead: strings.readingKeepsUpLead,
        rest: fillPlaceholders(strings.readingKeepsUp, numbers.rate(diagnosis.producedPerSecond)),
      };
  }
}

/**
 * A share group commits nothing, and all of its consumers may read a partition. undefined where that makes no
 * difference.
 */
function queueSentence(
  reading: GroupDiagnosis,
  strings: PanelStrings,
  numbers: Numbers,
): Sentence | undefined {
  switch (reading.kind) {
    case 'neverCommitted':
      return { lead: strings.queueUnreadLead, rest: strings.queueUnread };
    case 'nobodyReads':
      return reading.waiting === 0
        ? { lead: strings.readingNobodyLead, rest: strings.queueEmpty }
        : undefined;
    case 'standsStill':
      return {
        lead: fillPlaceholders(strings.readingStillLead, reading.partition),
        rest: fillPlaceholders(strings.queueStill, numbers.count(reading.waiting)),
      };
    case 'fallsBehind':
      return {
        lead: fillPlaceholders(strings.readingBehindLead, reading.partition),
        rest: fillPlaceholders(
          strings.queueBehind,
          numbers.rate(reading.consumedPerSecond),
          numbers.rate(reading.producedPerSecond),
        ),
      };
    default:
      return undefined;
  }
}

function waitingWords(waiting: number | null, strings: PanelStrings, numbers: Numbers): string {
  if (waiting === null) return strings.readingNobodyUnknown;
  return waiting === 0
    ? strings.readingNobodyNothing
    : fillPlaceholders(strings.readingNobodyWaiting, numbers.count(waiting));
}

/** With the cause, where the cluster tells it. */
function rebalancingLead(events: readonly GroupEvent[], strings: PanelStrings): string {
  const last = events.findLast((event) => event.kind === 'rebalance');
  return last?.to === null
    ? fillPlaceholders(strings.readingRebalancingWhy, reasonWords(last.reason, strings))
    : strings.readingRebalancingLead;
}

/** What no lag shows any more; empty for most groups. */
export function removedWords(
  partitions: readonly PartitionRow[],
  strings: PanelStrings,
  numbers: Numbers,
): string {
  const removed = partitions.reduce((sum, row) => sum + row.removed, 0);
  return removed === 0
    ? ''
    : `${fillPlaceholders(strings.removedUnread, numbers.count(removed))} ${strings.resetDecides}`;
}

function fallsBehind(
  reading: Extract<GroupDiagnosis, { readonly kind: 'fallsBehind' }>,
  strings: PanelStrings,
  numbers: Numbers,
): Sentence {
  const lead = fillPlaceholders(strings.readingBehindLead, reading.partition);
  if (reading.consumer === null) {
    return { lead, rest: strings.readingBehindNobody };
  }
  const { consumedPerSecond, producedPerSecond, consumer, ownedByConsumer, idleConsumers } = reading;
  const what = fillPlaceholders(
    strings.readingBehind,
    consumer,
    numbers.rate(consumedPerSecond),
    numbers.rate(producedPerSecond),
  );
  return { lead, rest: `${what} ${nextStep()}` };

  function nextStep(): string {
    if (ownedByConsumer > 1) {
      return fillPlaceholders(strings.readingBehindShare, consumer, ownedByConsumer);
    }
    return idleConsumers > 0 ? strings.readingBehindIdle : strings.readingBehindFaster;
  }
}

/** Whole seconds below ten, then steps of five: an estimate must not pretend to be exact, nor tick. */
function roundedSeconds(seconds: number): number {
  return seconds < 10 ? Math.max(1, Math.round(seconds)) : Math.round(seconds / 5) * 5;
}

/** Turns a group's diagnosis into a sentence that states what is happening, and why or what to do next. */

import { fillPlaceholders } from '../../src/base/localizer.ts';
import type {
  DashboardStrings,
  FindingRow,
  GroupDiagnosis,
  GroupEvent,
  GroupSnapshot,
  PartitionRow,
} from '../../src/dashboard/dashboardProtocol.ts';
import { describeRebalanceReason } from '../describeRebalanceReason.ts';
import type { NumberFormatter } from '../format.ts';

export interface DiagnosisSentence {
  /** The first part, which is shown in bold. */
  readonly lead: string;
  readonly rest: string;
}

/** The diagnoses that a finding explains better, or that would contradict it. */
const weakerDiagnoses: ReadonlySet<GroupDiagnosis['kind']> = new Set([
  'unknown',
  'stalled',
  'neverCommitted',
  'idle',
  'keepingUp',
]);

export function replacesDiagnosis(findings: readonly FindingRow[], { kind }: GroupDiagnosis): boolean {
  return kind === 'waitingForTransaction'
    ? findings.some(({ rule }) => rule === 'open-transaction')
    : findings.length > 0 && weakerDiagnoses.has(kind);
}

export function describeDiagnosis(
  { diagnosis, events, kind }: Pick<GroupSnapshot, 'diagnosis' | 'events' | 'kind'>,
  strings: DashboardStrings,
  numbers: NumberFormatter,
): DiagnosisSentence {
  const shareSentence = kind === 'share' ? describeShareDiagnosis(diagnosis, strings, numbers) : undefined;
  if (shareSentence !== undefined) return shareSentence;
  switch (diagnosis.kind) {
    case 'missingTopics':
      return {
        lead: strings.missingTopicsLead,
        rest: fillPlaceholders(strings.missingTopics, diagnosis.topics.join(', ')),
      };
    case 'unknown':
      return { lead: '', rest: strings.diagnosisUnknown };
    case 'rebalancing':
      return { lead: formatRebalancingLead(events, strings), rest: strings.diagnosisRebalancing };
    case 'killed':
      return {
        lead: fillPlaceholders(strings.diagnosisKilledLead, diagnosis.consumer),
        rest: fillPlaceholders(strings.diagnosisKilled, diagnosis.seconds),
      };
    case 'idle':
      return { lead: strings.diagnosisIdleLead, rest: strings.diagnosisIdle };
    case 'neverCommitted':
      return { lead: strings.diagnosisNeverCommittedLead, rest: strings.diagnosisNeverCommitted };
    case 'beyondEnd':
      return {
        lead: fillPlaceholders(
          strings.diagnosisBeyond,
          diagnosis.partition,
          diagnosis.committed,
          diagnosis.end,
        ),
        rest: strings.offsetResetHint,
      };
    case 'noConsumers':
      return {
        lead: strings.diagnosisNoConsumersLead,
        rest: describeBacklog(diagnosis.waiting, strings, numbers),
      };
    case 'fallingBehind':
      return describeFallingBehind(diagnosis, strings, numbers);
    case 'waitingForTransaction': {
      const { partition, transactionalId, seconds } = diagnosis;
      const age = numbers.seconds(seconds);
      const lead = fillPlaceholders(strings.diagnosisWaitsLead, partition, transactionalId, age);
      return { lead, rest: strings.diagnosisWaits };
    }
    case 'stalled':
      return {
        lead: fillPlaceholders(strings.diagnosisStalledLead, diagnosis.partition),
        rest: fillPlaceholders(
          strings.diagnosisStalled,
          numbers.count(diagnosis.waiting),
          diagnosis.consumer,
        ),
      };
    case 'catchingUp':
      return describeCatchingUp(diagnosis, strings, numbers);
    case 'keepingUp':
      return {
        lead: strings.diagnosisKeepsUpLead,
        rest: fillPlaceholders(strings.diagnosisKeepsUp, numbers.rate(diagnosis.producedPerSecond)),
      };
  }
}

function describeCatchingUp(
  diagnosis: Extract<GroupSnapshot['diagnosis'], { kind: 'catchingUp' }>,
  strings: DashboardStrings,
  numbers: NumberFormatter,
): DiagnosisSentence {
  return {
    lead: fillPlaceholders(strings.diagnosisCatchesUpLead, numbers.seconds(roundEstimate(diagnosis.seconds))),
    rest:
      diagnosis.producedPerSecond === 0
        ? fillPlaceholders(strings.diagnosisCatchesUpQuiet, numbers.rate(diagnosis.consumedPerSecond))
        : fillPlaceholders(
            strings.diagnosisCatchesUp,
            numbers.rate(diagnosis.consumedPerSecond),
            numbers.rate(diagnosis.producedPerSecond),
          ),
  };
}

/**
 * Returns the sentence for a share group, which commits no offsets and lets several consumers read one
 * partition. Returns undefined if the normal sentence applies.
 */
function describeShareDiagnosis(
  diagnosis: GroupDiagnosis,
  strings: DashboardStrings,
  numbers: NumberFormatter,
): DiagnosisSentence | undefined {
  switch (diagnosis.kind) {
    case 'neverCommitted':
      return { lead: strings.queueUnreadLead, rest: strings.queueUnread };
    case 'noConsumers':
      return diagnosis.waiting === 0
        ? { lead: strings.diagnosisNoConsumersLead, rest: strings.queueEmpty }
        : undefined;
    case 'stalled':
      return {
        lead: fillPlaceholders(strings.diagnosisStalledLead, diagnosis.partition),
        rest: fillPlaceholders(strings.queueStill, numbers.count(diagnosis.waiting)),
      };
    case 'fallingBehind':
      return {
        lead: fillPlaceholders(strings.diagnosisBehindLead, diagnosis.partition),
        rest: fillPlaceholders(
          strings.queueBehind,
          numbers.rate(diagnosis.consumedPerSecond),
          numbers.rate(diagnosis.producedPerSecond),
        ),
      };
    default:
      return undefined;
  }
}

function describeBacklog(
  waiting: number | null,
  strings: DashboardStrings,
  numbers: NumberFormatter,
): string {
  if (waiting === null) return strings.diagnosisNoConsumersUnknown;
  return waiting === 0
    ? strings.diagnosisNoConsumersNothing
    : fillPlaceholders(strings.diagnosisNoConsumersWaiting, numbers.count(waiting));
}

/** Includes the reason for the rebalance if the cluster reports it. */
function formatRebalancingLead(events: readonly GroupEvent[], strings: DashboardStrings): string {
  const last = events.findLast((event) => event.kind === 'rebalance');
  return last?.to === null
    ? fillPlaceholders(strings.diagnosisRebalancingWhy, describeRebalanceReason(last.reason, strings))
    : strings.diagnosisRebalancingLead;
}

/**
 * Describes messages that were deleted before the group read them. The lag does not include these messages.
 * Returns an empty string if there are none.
 */
export function describeRemovedMessages(
  partitions: readonly PartitionRow[],
  strings: DashboardStrings,
  numbers: NumberFormatter,
): string {
  const removed = partitions.reduce((sum, row) => sum + row.removed, 0);
  return removed === 0
    ? ''
    : `${fillPlaceholders(strings.removedUnread, numbers.count(removed))} ${strings.offsetResetHint}`;
}

function describeFallingBehind(
  diagnosis: Extract<GroupDiagnosis, { readonly kind: 'fallingBehind' }>,
  strings: DashboardStrings,
  numbers: NumberFormatter,
): DiagnosisSentence {
  const lead = fillPlaceholders(strings.diagnosisBehindLead, diagnosis.partition);
  if (diagnosis.consumer === null) {
    return { lead, rest: strings.diagnosisBehindUnassigned };
  }
  const { consumedPerSecond, producedPerSecond, consumer, ownedByConsumer, idleConsumers } = diagnosis;
  const rates = fillPlaceholders(
    strings.diagnosisBehind,
    consumer,
    numbers.rate(consumedPerSecond),
    numbers.rate(producedPerSecond),
  );
  return { lead, rest: `${rates} ${suggestNextStep()}` };

  function suggestNextStep(): string {
    if (ownedByConsumer > 1) {
      return fillPlaceholders(strings.diagnosisBehindShare, consumer, ownedByConsumer);
    }
    return idleConsumers > 0 ? strings.diagnosisBehindIdle : strings.diagnosisBehindFaster;
  }
}

/**
 * Rounds to whole seconds below ten seconds, and otherwise to multiples of five. A more precise estimate
 * would look exact and would change constantly.
 */
function roundEstimate(seconds: number): number {
  return seconds < 10 ? Math.max(1, Math.round(seconds)) : Math.round(seconds / 5) * 5;
}

/** Builds the sentences that follow a group's status, and the tooltips of its lag. */
import * as l10n from '@vscode/l10n';
import type {
  FindingRow,
  GroupPace,
  GroupTopicSnapshot,
  LagFields,
  PartitionRow,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import type { NumberFormatter } from '../format/format.ts';
import { describeRebalanceReason } from '../texts/describeRebalanceReason.ts';

type Sentences = readonly string[];

/** The type of fact that the finding of each rule repeats. */
const factTypeByRule: Readonly<Record<string, string>> = {
  'skipped-messages': 'startedLate',
  'ignored-commits': 'skippedAhead',
  'open-transaction': 'transaction',
  'blocked-rebalance': 'rebalancing',
  'empty-assignment': 'noPartitions',
  'missing-source-topic': 'noPartitions',
  'mixed-subscriptions': 'noOwner',
};

/** A finding about the same message or fact replaces the status, so that the problem appears once. */
export function explainsStatus(
  { rule, subject }: FindingRow,
  { message, progress }: GroupTopicSnapshot,
): boolean {
  if (subject.offset !== undefined && message !== null)
    return subject.topic === message.topic && subject.partition === message.partition;
  const fact = progress?.fact;
  if (fact === undefined || fact.type !== factTypeByRule[rule]) return false;
  return fact.topic === undefined || subject.topic === undefined || fact.topic === subject.topic;
}

/** Sorts errors first. Within a severity, the finding that explains the status comes first. */
export function rankFindings(
  findings: readonly FindingRow[],
  snapshot: GroupTopicSnapshot,
): readonly FindingRow[] {
  return findings.toSorted(
    (finding, other) =>
      Number(other.severity === 'error') - Number(finding.severity === 'error') ||
      Number(explainsStatus(other, snapshot)) - Number(explainsStatus(finding, snapshot)),
  );
}

/** Returns what the view knows beyond the status and the note. */
export function describeGroup(snapshot: GroupTopicSnapshot, numbers: NumberFormatter): string {
  const sentences = [...explainStatus(snapshot, numbers)];
  const removed = snapshot.partitions.reduce((sum, row) => sum + row.removed, 0);
  if (removed > 0)
    sentences.push(l10n.t('Messages removed before they were read: {0}.', numbers.count(removed)));
  if (removed > 0 || snapshot.partitions.some(({ committed, end }) => (committed ?? 0) > (end ?? Infinity)))
    sentences.push(l10n.t('auto.offset.reset determines where its consumers continue.'));
  return sentences.join(' ');
}

/** A check mark would contradict the sentence about a killed consumer or about growing lag. */
export function showsCheckMark(snapshot: GroupTopicSnapshot): boolean {
  const { progress, pace } = snapshot;
  return progress?.isFine === true && pace?.kind !== 'fallingBehind' && findKilled(snapshot) === undefined;
}

/** Explains why the lag of some partitions differs from the lag that Kafka's tools report. */
export function explainLag(
  { lag, isApproximate }: LagFields,
  rows: readonly PartitionRow[],
  numbers: NumberFormatter,
): string {
  if (lag === null) return '';
  const sentences: string[] = [];
  const offsetLag = rows.reduce((sum, row) => sum + (row.offsetLag ?? 0), 0);
  if (offsetLag > lag)
    sentences.push(
      l10n.t(
        "Kafka's tools show lag {0}. They also count transaction markers, compacted offsets, and messages of aborted or open transactions.",
        numbers.count(offsetLag),
      ),
    );
  if (rows.some((row) => row.lag !== null && (row.committed ?? row.startOffset) === null))
    sentences.push(
      l10n.t("Kafka's tools show no lag without a commit. Eddy counts from where the consumer started."),
    );
  if (isApproximate)
    sentences.push(l10n.t('The lag is approximate, because not all offsets could be checked.'));
  return sentences.join(' ');
}

function findKilled({ consumers }: GroupTopicSnapshot): string | undefined {
  return consumers.find(({ killed, partitions }) => killed && partitions.length > 0)?.name;
}

function explainStatus(snapshot: GroupTopicSnapshot, numbers: NumberFormatter): Sentences {
  const { topology, progress, events, pace, kind } = snapshot;
  const missing = topology.flatMap((subtopology) => subtopology.missing);
  if (missing.length > 0)
    return [
      l10n.t('Source topics are missing.'),
      l10n.t('Create {0}. The application cannot start processing until then.', missing.join(', ')),
    ];
  if (progress?.status === 'rebalancing') {
    const last = events.findLast((event) => event.kind === 'rebalance');
    if (last?.to !== null) return [];
    return [l10n.t('Reason: {0}.', describeRebalanceReason(last.reason))];
  }
  const killed = findKilled(snapshot);
  if (killed !== undefined) {
    return [
      l10n.t('{0} stopped:', killed),
      l10n.t(
        'its partitions are reassigned within {0} s, when its session times out.',
        snapshot.sessionTimeoutMs / 1_000,
      ),
    ];
  }
  return pace === null ? [] : describePace(pace, kind, numbers);
}

function describePace(
  pace: GroupPace,
  kind: GroupTopicSnapshot['kind'],
  numbers: NumberFormatter,
): Sentences {
  const produced = numbers.rate(pace.producedPerSecond);
  if (pace.kind === 'keepingUp')
    return [
      l10n.t('Keeping up:'),
      l10n.t('{0} messages arrive per second, and about as many are processed.', produced),
    ];
  const consumed = numbers.rate(pace.consumedPerSecond);
  if (pace.kind === 'catchingUp') {
    const rates =
      pace.producedPerSecond === 0
        ? l10n.t('{0} messages per second are processed, and no new messages arrive.', consumed)
        : l10n.t('{0} messages per second are processed, and {1} arrive.', consumed, produced);
    return [l10n.t('Catching up in about {0}:', numbers.seconds(roundEstimate(pace.seconds))), rates];
  }
  const lead = l10n.t('Partition {0} is falling behind:', pace.partition);
  if (kind === 'share')
    return [
      lead,
      l10n.t(
        '{0} of the {1} messages that arrive per second are processed. Add a consumer: several can read one partition.',
        consumed,
        produced,
      ),
    ];
  const rates = l10n.t(
    '{0} processes {1} of the {2} messages that arrive per second.',
    l10n.t('Consumer'),
    consumed,
    produced,
  );
  return [lead, rates];
}

/**
 * Rounds to whole seconds below ten seconds, and otherwise to multiples of five. A more precise estimate
 * would look exact and would change constantly.
 */
function roundEstimate(seconds: number): number {
  return seconds < 10 ? Math.max(1, Math.round(seconds)) : Math.round(seconds / 5) * 5;
}

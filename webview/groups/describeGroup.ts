/** Builds the sentences that follow a group's status, and the tooltips of its lag. */
import * as l10n from '@vscode/l10n';
import type {
  DeadLetterNote,
  FindingRow,
  GroupPace,
  GroupTopicSnapshot,
  LagFields,
  PartitionRow,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { formatLagCount, type NumberFormatter } from '../format/format.ts';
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
  if (isExcludedFromTotal(snapshot))
    sentences.push(l10n.t('The group no longer reads the selected topic, so the total excludes it.'));
  const removal = describeRemovedMessages(snapshot, numbers);
  if (removal) sentences.push(removal);
  if (removal || snapshot.partitions.some(({ committed, end }) => (committed ?? 0) > (end ?? Infinity)))
    sentences.push(l10n.t('auto.offset.reset determines where its consumers continue.'));
  return sentences.join(' ');
}

/** Old offsets count only if the group has no current topic. */
function isExcludedFromTotal({ topic, topicRows }: GroupTopicSnapshot): boolean {
  if (topicRows.every(({ isOld }) => isOld)) return false;
  return topicRows.some((row) => row.isOld && row.topic === topic);
}

/** With several topics, the preceding note can be about another one. */
function describeRemovedMessages(
  { topic, partitions }: GroupTopicSnapshot,
  numbers: NumberFormatter,
): string {
  const rows = partitions.filter(({ removed }) => removed > 0);
  const [first] = rows;
  if (first === undefined) return '';
  const count = numbers.count(rows.reduce((sum, { removed }) => sum + removed, 0));
  if (topic !== '') return l10n.t('Messages removed before they were read: {0}.', count);
  const topicCount = new Set(rows.map((row) => row.topic)).size;
  const source = topicCount === 1 ? first.topic : l10n.t('{0} topics', topicCount);
  return l10n.t('Messages removed from {0} before they were read: {1}.', source, count);
}

/** Names the partition, because the preceding note can count several. The picker can name the topic. */
export function describeMessageLink(
  { topic, partition, offset }: NonNullable<GroupTopicSnapshot['message']>,
  shownTopic: string,
): string {
  if (topic === shownTopic) return l10n.t('Show offset {0} of partition {1}', offset, partition);
  return l10n.t('Show offset {0} of {1}, partition {2}', offset, topic, partition);
}

export function describeLag(
  fields: Pick<LagFields, 'lag' | 'isApproximate'>,
  numbers: NumberFormatter,
): string {
  return fields.lag === null ? l10n.t('lag unknown') : l10n.t('lag {0}', formatLagCount(fields, numbers));
}

/** Counts the partitions that the total omits, except those that the group has never read. */
export function describeCoverage({ partitions }: GroupTopicSnapshot): string {
  const unknown = partitions.filter(
    ({ lag, progress, leader }) => lag === null && (progress !== null || leader < 0),
  );
  if (unknown.length === 0) return '';
  if (unknown.length === partitions.length) return l10n.t('unknown');
  return l10n.t('unknown in {0} of {1} partitions', unknown.length, partitions.length);
}

/** Returns the line with the rates and the time lag. It omits unknown values. */
export function describeRates(
  { publishedPerSecond, processedPerSecond, timeLagMs, lag }: GroupTopicSnapshot,
  numbers: NumberFormatter,
): string {
  const parts: string[] = [];
  if (publishedPerSecond !== null)
    parts.push(l10n.t('{0} published', formatRate(publishedPerSecond, numbers)));
  if (processedPerSecond !== null)
    parts.push(l10n.t('{0} processed', formatRate(processedPerSecond, numbers)));
  if (timeLagMs !== null && lag !== 0) parts.push(l10n.t('time lag {0}', numbers.age(timeLagMs)));
  return parts.join(' · ');
}

/** A low rate has two significant digits, so that a slow consumer does not look stopped. */
export function formatRate(perSecond: number, numbers: NumberFormatter): string {
  return l10n.t(
    '{0}/s',
    perSecond < 10 ? Number(Number(perSecond.toFixed(3)).toPrecision(2)) : numbers.count(perSecond),
  );
}

/** A check mark would contradict the sentence about a killed consumer, growing lag or dead letters. */
export function showsCheckMark(
  snapshot: GroupTopicSnapshot,
  deadLetters: readonly DeadLetterNote[],
): boolean {
  if (deadLetters.length > 0) return false;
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
  const { topology, progress, events, pace } = snapshot;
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
  return pace === null ? [] : describePace(pace, snapshot, numbers);
}

function describePace(
  pace: GroupPace,
  { kind, topic }: GroupTopicSnapshot,
  numbers: NumberFormatter,
): Sentences {
  if (pace.kind === 'keepingUp') return [l10n.t('Keeping up with new messages.')];
  if (pace.kind === 'catchingUp')
    return [l10n.t('It catches up in about {0}.', numbers.seconds(roundEstimate(pace.seconds)))];
  const partition = topic === '' ? `${pace.topic}-${pace.partition}` : pace.partition;
  const sentences = [l10n.t('Partition {0} is falling behind.', partition)];
  if (kind === 'share') sentences.push(l10n.t('Add a consumer: several can read one partition.'));
  return sentences;
}

/**
 * Rounds to whole seconds below ten seconds, and otherwise to multiples of five. A more precise estimate
 * would look exact and would change constantly.
 */
function roundEstimate(seconds: number): number {
  return seconds < 10 ? Math.max(1, Math.round(seconds)) : Math.round(seconds / 5) * 5;
}

/** The texts of the Topics table's cells for partitions, messages, size and retention. */

import * as l10n from '@vscode/l10n';
import { formatSize } from '../../src/base/text/formatSize.ts';
import type { TopicFacts, TopicNode } from '../../src/views/dashboard/dashboardProtocol.ts';
import type { NumberFormatter } from '../format/format.ts';

export interface FactCell {
  readonly text: string;
  readonly tooltip?: string;
  readonly isDenied?: boolean;
}

const unknown: FactCell = { text: '–' };

export function listFactColumns(): readonly string[] {
  return [l10n.t('Partitions'), l10n.t('Messages'), l10n.t('Size'), l10n.t('Retention')];
}

/** Returns one cell for each column of `listFactColumns`. */
export function describeTopicFacts(
  { messageCount, facts }: Pick<TopicNode, 'messageCount' | 'facts'>,
  numbers: NumberFormatter,
): readonly FactCell[] {
  return [
    facts === undefined ? unknown : { text: numbers.count(facts.partitionCount) },
    describeCount({ messageCount, facts }, numbers),
    describeSize(facts?.sizeBytes),
    describeRetention(facts?.retention, numbers),
  ];
}

export function describeCount(
  { messageCount, facts }: Pick<TopicNode, 'messageCount' | 'facts'>,
  numbers: NumberFormatter,
): FactCell {
  if (messageCount === undefined) return unknown;
  const text = numbers.count(messageCount);
  if (!facts?.isApproximate) return { text };
  const tooltip = l10n.t('Estimated from offsets, which include compacted messages and transaction markers.');
  return { text: `~${text}`, tooltip };
}

function describeSize(sizeBytes: TopicFacts['sizeBytes']): FactCell {
  if (sizeBytes === undefined) return unknown;
  if (sizeBytes === 'denied')
    return {
      text: l10n.t('denied'),
      tooltip: l10n.t('Requires the Describe permission on the cluster.'),
      isDenied: true,
    };
  return {
    text: formatSize(sizeBytes),
    tooltip: l10n.t('The size of one replica of each partition.'),
  };
}

function describeRetention(retention: TopicFacts['retention'], numbers: NumberFormatter): FactCell {
  if (retention === undefined) return unknown;
  if (retention === 'denied')
    return {
      text: l10n.t('denied'),
      tooltip: l10n.t('Requires the DescribeConfigs permission on the topic.'),
      isDenied: true,
    };
  const { ms, bytes, cleanupPolicy } = retention;
  const parts = cleanupPolicy.includes('compact') ? [l10n.t('compacted')] : [];
  // Kafka ignores both limits without the delete policy.
  if (cleanupPolicy.includes('delete')) {
    if (isLimit(ms)) parts.push(ms % 60_000 === 0 ? numbers.span(ms / 60_000) : numbers.age(ms));
    if (isLimit(bytes)) parts.push(l10n.t('{0} per partition', formatSize(bytes)));
  }
  return { text: parts.join(', ') || l10n.t('unlimited') };
}

/** Both -1 and Java's `Long.MAX_VALUE` are used for "unlimited". */
function isLimit(value: number): boolean {
  return value >= 0 && Number.isSafeInteger(value);
}

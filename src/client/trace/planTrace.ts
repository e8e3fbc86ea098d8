/** Selects the topics and the offset ranges of a trace. */

import { partitionKey } from '../../base/kafka/topicPartition.ts';
import { isPattern } from '../../base/text/wildcard.ts';
import type { ClusterService } from '../clusterService.ts';
import { groupByTopic } from '../connection/metadata.ts';
import type { BoundedRange } from '../consume/readRanges.ts';
import { selectTopics } from '../consume/selectTopics.ts';
import type { TopicInfo } from '../model.ts';
import { countOffsets } from '../search/scanState.ts';
import type { TraceGap } from './traceValue.ts';

export interface TracePlan {
  readonly topics: readonly string[];
  readonly ranges: readonly BoundedRange[];
  readonly gaps: readonly TraceGap[];
}

export async function planTrace(
  service: Pick<ClusterService, 'admin' | 'metadata' | 'offsets'>,
  patterns: readonly string[] | undefined,
  maxMessages: number,
): Promise<TracePlan> {
  const { selected, gaps } = await selectTracedTopics(service, patterns ?? []);
  const topics = selected.map(({ name }) => name);
  // The high watermarks are read first. Otherwise, new messages would look like an open transaction.
  const uncommitted = await service.offsets(topics);
  const committed = await service.offsets(topics, { isolation: 'read_committed' });
  const ends = new Map(committed.map(({ topic, partition, high }) => [partitionKey(topic, partition), high]));
  for (const { name: topic, partitions } of selected) {
    if (partitions.some(({ partition }) => !ends.has(partitionKey(topic, partition))))
      gaps.push({ topic, reason: 'failed' });
  }
  for (const { topic, partition, high } of uncommitted) {
    const messages = high - (ends.get(partitionKey(topic, partition)) ?? high);
    if (messages > 0) gaps.push({ topic, reason: 'uncommitted', messages });
  }
  const whole = committed.map(({ topic, partition, low, high }) => ({
    topic,
    partition,
    offset: low,
    until: high,
  }));
  const ranges: BoundedRange[] = [];
  const topicShares = shareLimit(groupByTopic(whole), ({ items }) => countOffsets(items), maxMessages);
  for (const [{ topic, items }, topicShare] of topicShares) {
    const messages = countOffsets(items) - topicShare;
    if (messages > 0) gaps.push({ topic, reason: 'limit', messages });
    for (const [range, share] of shareLimit(items, (item) => countOffsets([item]), topicShare))
      ranges.push({ ...range, offset: range.until - share });
  }
  return { topics, ranges, gaps };
}

/** Without patterns, all topics are selected. The gaps are the topics that the selection omits. */
async function selectTracedTopics(
  service: Pick<ClusterService, 'admin' | 'metadata'>,
  patterns: readonly string[],
): Promise<{ readonly selected: readonly TopicInfo[]; readonly gaps: TraceGap[] }> {
  const entries = patterns.length > 0 ? patterns : ['*'];
  const { selected, skipped, unmatched, completeness } = selectTopics(await service.metadata(), entries);
  const unlisted = patterns.length > 0 ? unmatched : [];
  const denied = new Set(await service.admin.listDeniedTopics(unlisted));
  const gaps = skipped.map((topic): TraceGap => ({ topic, reason: 'internal' }));
  for (const topic of unlisted) {
    if (denied.has(topic)) gaps.push({ topic, reason: 'describeDenied' });
    else if (isPattern(topic) && completeness !== 'complete') gaps.push({ topic, reason: 'notVisible' });
    else gaps.push({ topic, reason: 'notFound' });
  }
  if (completeness !== 'complete') {
    const reason = completeness === 'filtered' ? 'hidden' : 'unconfirmed';
    for (const topic of entries.filter(isPattern)) gaps.push({ topic, reason });
  }
  return { selected, gaps };
}

/** Gives each item an equal share of the limit. Larger items get what smaller ones do not need. */
function shareLimit<Item>(
  items: readonly Item[],
  count: (item: Item) => number,
  limit: number,
): readonly (readonly [item: Item, share: number])[] {
  let remaining = limit;
  return items
    .toSorted((a, b) => count(a) - count(b))
    .map((item, index) => {
      const share = Math.min(count(item), Math.floor(remaining / (items.length - index)));
      remaining -= share;
      return [item, share];
    });
}

/** Selects the topics and the offset ranges of a trace, and the order in which they are read. */
import type { ClusterService } from '../clusterService.ts';
import type { BoundedRange } from '../consume/readRanges.ts';
import { selectTopics } from '../consume/selectTopics.ts';
import type { PartitionOffsets } from '../model.ts';
import type { TraceGap } from './traceValue.ts';

interface TracePlan {
  readonly topics: readonly string[];
  /** The ranges of each read, newest messages first. A partition occurs at most once per read. */
  readonly reads: readonly (readonly BoundedRange[])[];
  readonly gaps: readonly TraceGap[];
}

/** The first round reads this many offsets from the end of each partition. */
const firstRoundOffsets = 1_000;
/** Each round opens new connections and fetches past its end, so there are only a few. */
const roundGrowth = 8;
/** The bookkeeping of a larger read would block the event loop. */
const maxRangesPerRead = 500;

export async function planTrace(
  service: Pick<ClusterService, 'admin' | 'metadata' | 'offsets'>,
  patterns: readonly string[] | undefined,
  maxMessages: number,
): Promise<TracePlan> {
  const cluster = await service.metadata();
  const { selected, skipped, unmatched } = selectTopics(cluster.topics, patterns?.length ? patterns : ['*']);
  const unlisted = patterns?.length ? unmatched : [];
  const denied = new Set(await service.admin.listDeniedTopics(unlisted));
  const gaps = [
    ...skipped.map((topic): TraceGap => ({ topic, reason: 'internal' })),
    ...unlisted.map(
      (topic): TraceGap => ({ topic, reason: denied.has(topic) ? 'describeDenied' : 'notFound' }),
    ),
  ];
  const topics = selected.map(({ name }) => name);
  // The high watermarks are read first. Otherwise, new messages would look like an open transaction.
  const uncommitted = await service.offsets(topics);
  const committed = await service.offsets(topics, { isolation: 'read_committed' });
  const ends = new Map(committed.map(({ topic, partition, high }) => [`${topic}/${partition}`, high]));
  for (const { name: topic, partitions } of selected) {
    if (partitions.some(({ partition }) => !ends.has(`${topic}/${partition}`)))
      gaps.push({ topic, reason: 'failed' });
  }
  for (const { topic, partition, high } of uncommitted) {
    const messages = high - (ends.get(`${topic}/${partition}`) ?? high);
    if (messages > 0) gaps.push({ topic, reason: 'uncommitted', messages });
  }
  const ranges = shareLimit(committed, maxMessages).map(({ topic, partition, low, high, count }) => {
    if (high - count > low) gaps.push({ topic, reason: 'limit', messages: high - count - low });
    return { topic, partition, offset: high - count, until: high };
  });
  return { topics, reads: splitIntoReads(ranges), gaps };
}

/** Gives each partition an equal share of the limit. Larger partitions get what smaller ones do not need. */
function shareLimit(
  offsets: readonly PartitionOffsets[],
  maxMessages: number,
): readonly (PartitionOffsets & { readonly count: number })[] {
  let remaining = maxMessages;
  return [...offsets]
    .sort((a, b) => a.high - a.low - (b.high - b.low))
    .map((range, index) => {
      const share = Math.floor(remaining / (offsets.length - index));
      const count = Math.max(0, Math.min(range.high - range.low, share));
      remaining -= count;
      return { ...range, count };
    });
}

function splitIntoReads(ranges: readonly BoundedRange[]): readonly (readonly BoundedRange[])[] {
  const reads: BoundedRange[][] = [];
  for (let skipped = 0, size = firstRoundOffsets; ; skipped += size, size *= roundGrowth) {
    const round = ranges
      .map((range) => {
        const until = range.until - skipped;
        return { ...range, offset: Math.max(range.offset, until - size), until };
      })
      .filter(({ offset, until }) => offset < until);
    if (round.length === 0) return reads;
    while (round.length > 0) reads.push(round.splice(0, maxRangesPerRead));
  }
}

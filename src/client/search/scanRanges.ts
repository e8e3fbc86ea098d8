/**
 * The scanner behind every search for messages. It limits the matches and not the messages that it reads, and
 * its memory use does not depend on the size of the ranges.
 */

import { toPartitionKey } from '../../base/kafka/topicPartition.ts';
import { mergeSpans } from '../../cluster/diagnosis/history/spans.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import type { ClusterService } from '../clusterService.ts';
import { copyRecord } from '../consume/copyRecord.ts';
import { toPartitionSpans, toRanges } from '../consume/partitionSpans.ts';
import type { BoundedRange } from '../consume/readRanges.ts';
import { BackwardWindows } from './backwardWindows.ts';
import { MergedPass } from './mergedPass.ts';
import type { ScanRequest, ScanResult } from './scanRequest.ts';
import { ScanState } from './scanState.ts';

/**
 * Reads only committed messages.
 * @throws {KafkaError} if a partition cannot be read and the request has no `onFailure`
 */
export async function scanRanges(
  service: Pick<ClusterService, 'read'>,
  request: ScanRequest,
): Promise<ScanResult> {
  const state = new ScanState(request);
  const windows = new BackwardWindows(state);
  const deliver = (matches: readonly StoredRecord[]): Promise<number> =>
    state.deliver(request.isStreaming ? matches : matches.map(copyRecord));
  let remaining = joinRanges(request.ranges);
  state.reportProgress();
  while (state.isRunning) {
    const next = selectNextRanges(remaining, state);
    if (next.length === 0) break;
    const unsearched =
      request.order === 'newestFirst'
        ? await windows.searchNext(service, next)
        : await new MergedPass(state, next, deliver).run(service);
    const replaced = new Set(next);
    remaining = joinRanges([...remaining.filter((range) => !replaced.has(range)), ...unsearched]);
  }
  return state.finish(remaining);
}

/** Returns the next range of each partition in the first group that is not finished. */
function selectNextRanges(remaining: readonly BoundedRange[], state: ScanState): readonly BoundedRange[] {
  const { order, firstPartitions = [] } = state.request;
  const next = new Map<string, BoundedRange>();
  for (const range of remaining) {
    if (state.hasFailed(range)) continue;
    if (order === 'newestFirst' || !next.has(toPartitionKey(range))) next.set(toPartitionKey(range), range);
  }
  for (const group of firstPartitions) {
    const ranges = new Set(group.flatMap((partition) => next.get(toPartitionKey(partition)) ?? []));
    if (ranges.size > 0) return [...ranges];
  }
  return [...next.values()];
}

/** Sorts the ranges, removes the empty ones, and joins the adjacent ones. */
export function joinRanges(ranges: readonly BoundedRange[]): readonly BoundedRange[] {
  const sorted = ranges.filter(({ offset, until }) => offset < until).sort(comparePartitions);
  const partitions = [...toPartitionSpans(sorted).values()];
  return toRanges(partitions.map((partition) => ({ ...partition, spans: mergeSpans(partition.spans) })));
}

function comparePartitions(a: BoundedRange, b: BoundedRange): number {
  if (a.topic !== b.topic) return a.topic < b.topic ? -1 : 1;
  return a.partition - b.partition;
}

/** Combines the measurement and the verdict of one partition into the data that the front ends receive. */
import type { DeliveryLog } from '../history/deliveryLog.ts';
import type { PartitionProgress, ProgressFact } from './groupProgress.ts';
import type { Verdict } from './judgePartition.ts';
import { findReceivedEnd } from './listRedeliveries.ts';
import type { Measurement, PartitionView } from './measurePartition.ts';

/** The warnings that a consumer can have while it advances. */
const advancingFactTypes: ReadonlySet<ProgressFact['type'] | undefined> = new Set([
  'lagGrowing',
  'passedOver',
  'redeliveredAndCommitted',
  'rejoinedAfterPause',
  'skippedAhead',
]);

export function toPartitionProgress(
  { source, history, owner, pace, readers }: PartitionView,
  { range, waiting, blocked, position, countBeforePosition, from, redeliveries, isAmbiguous }: Measurement,
  verdict: Verdict,
  groupLog: DeliveryLog | undefined,
): PartitionProgress {
  const isWorking =
    verdict.isFine || verdict.status === 'retrying' || advancingFactTypes.has(verdict.fact?.type);
  const timestamp = waiting?.first?.timestamp ?? -1;
  return {
    topic: history.topic,
    partition: history.partition,
    status: verdict.status,
    isFine: verdict.isFine,
    fact: verdict.fact,
    waiting: waiting && waiting.count + (blocked?.count ?? 0),
    isApproximate: waiting !== undefined && (waiting.isApproximate || blocked?.isApproximate === true),
    oldestAgeMs: timestamp < 0 ? undefined : Math.max(0, source.now - timestamp),
    position,
    receivedUntil: source.reportsFetches && !isAmbiguous ? findReceivedEnd(readers, groupLog) : undefined,
    received: verdict.status === 'stopped' ? undefined : countBeforePosition,
    family: owner?.family,
    next: waiting?.first?.offset,
    from,
    offsets: range && { end: range.end, committed: history.committed },
    isOwned: owner !== undefined,
    redeliveries,
    pace: isWorking ? pace : undefined,
  };
}

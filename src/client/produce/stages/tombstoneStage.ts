/** Rejects a tombstone whose partition is unknown. In another partition than its key, it deletes nothing. */
import { LineError } from '../../../formats/messages/lineError.ts';
import { toKeyName } from '../send/partitioner.ts';
import type { PublishStage, StageContext } from './publishStage.ts';

export function createTombstoneStage(context: StageContext): PublishStage {
  const { topic, keepsPartition, loadLimits, produceOptions } = context;
  return async (batch) => {
    const routed = batch.filter(
      ({ value, partition, isPinned }) =>
        value === null && (partition === undefined || !(keepsPartition || isPinned)),
    );
    const limits = routed.length > 0 ? await loadLimits() : undefined;
    const { requiresKey, partitionCount = 1 } = limits ?? {};
    // A topic whose configs cannot be read may be compacted.
    if (requiresKey === false || partitionCount === 1) return batch;
    const routing = await produceOptions.choosePartitioner?.(topic, partitionCount);
    if (!routing?.isHashUnknown && !routing?.isUnread) return batch;
    const lost = routed.find(({ key }) => key !== undefined && !routing.keyPartitions?.has(toKeyName(key)));
    if (lost === undefined) return batch;
    const template = routing.isUnread
      ? 'Eddy could not read {0} to detect its partitioner, so this tombstone could miss its key.'
      : 'No known partitioner explains the recent keys of {0}, so this tombstone could miss its key. Export the message, and set its value to null.';
    const goal = 'If you know where the key is stored, {0}.';
    throw new LineError(lost.line, template, topic).withRemedies(
      'unknownPartitioner',
      { option: 'partition', goal },
      { option: 'partitioner', goal },
    );
  };
}

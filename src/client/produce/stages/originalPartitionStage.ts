/**
 * Returns an exported message of a compacted topic to its own partition. After partitions were added, its key
 * can hash to another one, where an edit or a tombstone would not replace the old value.
 */
import { LineError } from '../../../formats/messages/lineError.ts';
import { toKafkaError } from '../../errors.ts';
import type { LineMessage } from '../input/messageReader.ts';
import { routeKey } from '../send/partitioner.ts';
import type { PublishStage, StageContext } from './publishStage.ts';
import { StoredKeys } from './storedKeys.ts';

interface ExportedMessage extends LineMessage {
  readonly key: Uint8Array;
  readonly partition: number;
  readonly offset: number;
}

export function createOriginalPartitionStage(context: StageContext): PublishStage {
  const { service, topic, loadLimits, produceOptions } = context;
  const storedKeys = new StoredKeys(service, topic);
  return async (batch) => {
    if (!batch.some(isExported)) return batch;
    const { requiresKey, partitionCount = 1 } = (await loadLimits()) ?? {};
    if (!requiresKey || partitionCount === 1) return batch;
    const routing = await produceOptions.choosePartitioner?.(topic, partitionCount);
    const moved = batch.filter(isExported).filter(({ key, partition }) => {
      if (partition >= partitionCount) return false;
      return routing?.isHashUnknown || routeKey(key, partitionCount, routing) !== partition;
    });
    const [first] = moved;
    if (first === undefined) return batch;
    try {
      await storedKeys.load(moved);
    } catch (error) {
      const template = 'Eddy could not read the compacted topic {0} to check where this key is stored. {1}';
      throw new LineError(first.line, template, topic, toKafkaError(error).message).withRemedies(
        'unknownPartition',
        { option: 'keep-partition', goal: 'To send each message to its exported partition, {0}.' },
      );
    }
    // An export does not name its topic, so its position counts only if that holds the same key.
    const stored = new Set<LineMessage>(moved.filter((message) => storedKeys.has(message)));
    return batch.map((message) => (stored.has(message) ? { ...message, isPinned: true } : message));
  };
}

function isExported(message: LineMessage): message is ExportedMessage {
  return message.offset !== undefined && message.partition !== undefined && message.key !== undefined;
}

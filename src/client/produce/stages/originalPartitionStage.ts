/**
 * Returns an exported message of a compacted topic to its own partition. After partitions were added, its key
 * can hash to another one, where an edit or a tombstone would not replace the old value.
 */
import { once } from 'node:events';
import { asBuffer } from '../../../formats/messages/bytes.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import type { LineMessage } from '../input/messageReader.ts';
import { partitionForKey } from '../send/partitioner.ts';
import type { PublishStage, StageContext } from './publishStage.ts';

interface ExportedMessage extends LineMessage {
  readonly key: Uint8Array;
  readonly partition: number;
  readonly offset: number;
}

/** Messages that are further apart are read separately. */
const maxOffsetGap = 1_000;

export function createOriginalPartitionStage(context: StageContext): PublishStage {
  const { topic, loadLimits, produceOptions } = context;
  return async (batch) => {
    if (!batch.some(isExported)) return batch;
    const { requiresKey, partitionCount = 1 } = (await loadLimits()) ?? {};
    if (!requiresKey || partitionCount === 1) return batch;
    const partitioner = await produceOptions.choosePartitioner?.(topic, partitionCount);
    const moved = batch
      .filter(isExported)
      .filter(({ key, partition }) => partitionForKey(key, partitionCount, partitioner) !== partition);
    const stored = await findStored(moved, context);
    return batch.map((message) => (stored.has(message) ? { ...message, isPinned: true } : message));
  };
}

function isExported(message: LineMessage): message is ExportedMessage {
  return message.offset !== undefined && message.partition !== undefined && message.key !== undefined;
}

/** An export does not name its topic, so this returns the messages whose position holds the same key. */
async function findStored(
  messages: readonly ExportedMessage[],
  { service, topic }: StageContext,
): Promise<ReadonlySet<LineMessage>> {
  const found = new Set<LineMessage>();
  if (messages.length === 0) return found;
  // A producer may lack the Read permission.
  const bounds = await service.offsets([topic], { isolation: 'read_committed' }).catch(() => []);
  for (const { partition, low, high } of bounds) {
    const candidates = messages
      .filter((message) => message.partition === partition && low <= message.offset && message.offset < high)
      .sort((left, right) => left.offset - right.offset);
    const keys = new Map<number, Uint8Array | null>(candidates.map(({ offset }) => [offset, null]));
    const onRecords = (records: readonly StoredRecord[]): void => {
      for (const { offset, key } of records) if (keys.has(offset)) keys.set(offset, key && Buffer.from(key));
    };
    for (const range of toRanges(candidates)) {
      const failure = new AbortController();
      const failed = once(failure.signal, 'abort');
      const reader = await service.read(
        { ranges: [{ topic, partition, ...range }] },
        { onRecords, onError: () => failure.abort() },
      );
      await Promise.race([reader.done, failed]);
      await reader.close();
    }
    for (const message of candidates) {
      const key = keys.get(message.offset);
      if (key && asBuffer(key).equals(message.key)) found.add(message);
    }
  }
  return found;
}

function toRanges(sorted: readonly ExportedMessage[]): readonly { offset: number; until: number }[] {
  const ranges: { offset: number; until: number }[] = [];
  for (const { offset } of sorted) {
    const last = ranges.at(-1);
    if (last !== undefined && offset - last.until < maxOffsetGap) last.until = offset + 1;
    else ranges.push({ offset, until: offset + 1 });
  }
  return ranges;
}

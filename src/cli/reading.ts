/** Reads ranges of partitions to their ends. What passes is waited for, but not for ever. */
import type { ClusterService, ReadHandlers } from '../client/clusterService.ts';
import type { KafkaError } from '../client/errors.ts';
import type { PartitionOffset } from '../client/model.ts';
import type { StoredRecord } from '../messages/message.ts';

export interface BoundedRange extends PartitionOffset {
  /** It ends right before. */
  readonly until: number;
}

/** False = that is enough. */
export type RecordsCallback = (records: readonly StoredRecord[]) => Promise<boolean> | boolean;

interface ReadingOptions extends Pick<ReadHandlers, 'wants' | 'onEnd'> {
  readonly take: RecordsCallback;
  /** What one partition, and what all together may bring at once, about. */
  readonly partitionBytes: number;
  readonly responseBytes: number;
}

/** So long (ms) without a message, while brokers report failures, is too long. */
const stallTimeoutMs = 30_000;

/**
 * @returns false when some messages were removed from the topic before they could be read.
 * @throws {KafkaError}
 */
export async function readRanges(
  service: Pick<ClusterService, 'read'>,
  ranges: readonly BoundedRange[],
  { take, partitionBytes, responseBytes, ...handlers }: ReadingOptions,
): Promise<boolean> {
  let failure: KafkaError | undefined;
  let progressAt = Date.now();
  let isComplete = true;
  const reading = await service.read(
    { ranges, isolation: 'read_committed', maxBytes: responseBytes, maxPartitionBytes: partitionBytes },
    {
      ...handlers,
      onRecords: async (records) => {
        if (!(await take(records))) void reading.close();
        // Whoever takes the output may have let it wait.
        progressAt = Date.now();
      },
      onError: (error) => {
        if (error.name === 'OFFSET_OUT_OF_RANGE') isComplete = false;
        else if (!error.retriable || Date.now() - progressAt > stallTimeoutMs) {
          failure ??= error;
          void reading.close();
        }
      },
    },
  );
  await reading.done;
  if (failure !== undefined) throw failure;
  return isComplete;
}

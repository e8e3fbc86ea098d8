/** Reads partition ranges to their ends. Retriable errors are tolerated for a limited time. */

import { monotonicNow } from '../../base/time/clock.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import type { ClusterService, ReadHandlers } from '../clusterService.ts';
import type { KafkaError } from '../errors.ts';
import type { PartitionOffset } from '../model.ts';

export interface BoundedRange extends PartitionOffset {
  /** The end offset (exclusive). */
  readonly until: number;
}

/** Returns false to stop reading. */
export type RecordsCallback = (records: readonly StoredRecord[]) => Promise<boolean> | boolean;

interface ReadingOptions extends Pick<ReadHandlers, 'shouldFetch' | 'onEnd'> {
  readonly take: RecordsCallback;
  /** The approximate fetch limits per partition and per response. */
  readonly partitionBytes: number;
  readonly responseBytes: number;
}

/** Reading fails if brokers keep reporting errors and no message arrives for this long. */
const stallTimeoutMs = 30_000;

/**
 * @returns false if some messages were deleted before they could be read
 * @throws {KafkaError}
 */
export async function readRanges(
  service: Pick<ClusterService, 'read'>,
  ranges: readonly BoundedRange[],
  { take, partitionBytes, responseBytes, ...handlers }: ReadingOptions,
): Promise<boolean> {
  let failure: KafkaError | undefined;
  let lastProgressMs = monotonicNow();
  let isComplete = true;
  const reading = await service.read(
    { ranges, isolation: 'read_committed', maxBytes: responseBytes, maxPartitionBytes: partitionBytes },
    {
      ...handlers,
      onRecords: async (records) => {
        if (!(await take(records))) void reading.close();
        // Updated after `take` returns, so that time spent waiting for slow output does not count as a stall.
        lastProgressMs = monotonicNow();
      },
      onError: (error) => {
        if (error.name === 'OFFSET_OUT_OF_RANGE') isComplete = false;
        else if (!error.retriable || monotonicNow() - lastProgressMs > stallTimeoutMs) {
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

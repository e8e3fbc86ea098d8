/** Reads ranges of partitions to their ends. What passes is waited for, but not for ever. */
import type { ClusterService, ReadHandlers } from '../client/clusterService.ts';
import type { KafkaError } from '../client/errors.ts';
import type { PartitionOffset } from '../client/model.ts';
import type { StoredRecord } from '../messages/message.ts';

export interface Range extends PartitionOffset {
  /** It ends right before. */
  readonly until: number;
}

/** False = that is enough. */
export type Take = (records: readonly StoredRecord[]) => Promise<boolean> | boolean;

interface ReadingOptions extends Pick<ReadHandlers, 'wants' | 'onEnd'> {
  readonly take: Take;
  /** What one partition, and what all together may bring at once, about. */
  readonly partitionBytes: number;
  readonly answerBytes: number;
}

/** So long (ms) without a message, while brokers report failures, is too long. */
const patience = 30_000;

/**
 * @returns false when some messages were removed from the topic before they could be read.
 * @throws {KafkaError}
 */
export async function readRanges(
  service: Pick<ClusterService, 'read'>,
  ranges: readonly Range[],
  { take, partitionBytes, answerBytes, ...others }: ReadingOptions,
): Promise<boolean> {
  let failure: KafkaError | undefined;
  let progressAt = Date.now();
  let isWhole = true;
  const reading = await service.read(
    { ranges, isolation: 'read_committed', maxBytes: answerBytes, maxPartitionBytes: partitionBytes },
    {
      ...others,
      onRecords: async (records) => {
        if (!(await take(records))) void reading.close();
        // Whoever takes the output may have let it wait.
        progressAt = Date.now();
      },
      onError: (error) => {
        if (error.name === 'OFFSET_OUT_OF_RANGE') isWhole = false;
        else if (!error.retriable || Date.now() - progressAt > patience) {
          failure ??= error;
          void reading.close();
        }
      },
    },
  );
  await reading.done;
  if (failure !== undefined) throw failure;
  return isWhole;
}

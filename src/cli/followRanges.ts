/** Implements `read --follow`: reads new messages in arrival order until the user presses Ctrl+C. */
import type { ClusterService } from '../client/clusterService.ts';
import type { BoundedRange, RecordsCallback } from '../client/consume/readRanges.ts';
import type { KafkaError } from '../client/errors.ts';
import { printError } from './output.ts';

/**
 * @param ranges the ranges that were already read. Reading continues at their ends.
 * @param onInterrupted called on each error, so that the caller can drop cached state in case the cluster has
 * restarted
 * @throws {KafkaError} if reading cannot continue
 */
export async function followRanges(
  service: Pick<ClusterService, 'read'>,
  ranges: readonly BoundedRange[],
  onRecords: RecordsCallback,
  onInterrupted?: () => void,
): Promise<void> {
  let failure: KafkaError | undefined;
  let isStopped = false;
  let isFailing = false;
  const reading = await service.read(
    {
      ranges: ranges.map(({ topic, partition, until }) => ({ topic, partition, offset: until })),
      isolation: 'read_committed',
    },
    {
      onRecords: async (records) => {
        if (isStopped || (await onRecords(records))) return;
        isStopped = true;
        void reading.close();
      },
      onError: (error) => {
        onInterrupted?.();
        if (error.retriable && !isFailing) printError(`${error.message} Trying again.`);
        isFailing ||= error.retriable;
        if (!error.retriable && error.name !== 'OFFSET_OUT_OF_RANGE') failure = error;
      },
      onRecovered: () => {
        isFailing = false;
        printError('the cluster is responding again');
      },
    },
  );
  const stop = (): void => {
    isStopped = true;
    void reading.close();
  };
  process.once('SIGINT', stop).once('SIGTERM', stop);
  await reading.done;
  process.off('SIGINT', stop).off('SIGTERM', stop);
  if (!isStopped && failure !== undefined) throw failure;
}

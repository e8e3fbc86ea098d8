/** Reads what comes, in the order in which it comes, until somebody presses Ctrl+C. */
import type { ClusterService } from '../client/clusterService.ts';
import type { KafkaError } from '../client/errors.ts';
import { complain } from './output.ts';
import type { Range, Take } from './reading.ts';

/**
 * @param read what was read before: it goes on where that ended
 * @param onInterrupted what comes afterwards may be of a cluster that was started anew
 * @throws {KafkaError} when nothing more can be read
 */
export async function followRanges(
  service: Pick<ClusterService, 'read'>,
  read: readonly Range[],
  take: Take,
  onInterrupted?: () => void,
): Promise<void> {
  let failure: KafkaError | undefined;
  let isOver = false;
  let isFailing = false;
  const reading = await service.read(
    {
      ranges: read.map(({ topic, partition, until }) => ({ topic, partition, offset: until })),
      isolation: 'read_committed',
    },
    {
      onRecords: async (records) => {
        if (isOver || (await take(records))) return;
        isOver = true;
        void reading.close();
      },
      onError: (error) => {
        onInterrupted?.();
        if (error.retriable && !isFailing) complain(`${error.message} Trying again.`);
        isFailing ||= error.retriable;
        if (!error.retriable && error.name !== 'OFFSET_OUT_OF_RANGE') failure = error;
      },
      onRecovered: () => {
        isFailing = false;
        complain('the cluster answers again');
      },
    },
  );
  const stop = (): void => {
    isOver = true;
    void reading.close();
  };
  process.once('SIGINT', stop).once('SIGTERM', stop);
  await reading.done;
  process.off('SIGINT', stop).off('SIGTERM', stop);
  if (!isOver && failure !== undefined) throw failure;
}

/**
 * Finds the message that a group reads next. The committed offset alone does not identify it, because
 * transaction markers, aborted messages and compacted messages also occupy offsets.
 */
import { pause } from '../../base/async/retry.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import type { ClusterService } from '../clusterService.ts';
import { type KafkaError, localError } from '../errors.ts';
import type { PartitionOffset } from '../model.ts';

export type MessageLookup = Pick<ClusterService, 'offsets' | 'read'>;

const timeoutMs = 3_000;
const maxPartitionBytes = 16 * 1024;

/**
 * Returns the first committed message from `offset` up to, but not including, `until`. Returns
 * `none` if there is no message, and `openTransaction` if an open transaction hides the rest of the range.
 * @throws {KafkaError} if the partition cannot be read in time
 */
export async function findNextMessage(
  service: MessageLookup,
  { topic, partition, offset, until }: PartitionOffset & { readonly until: number },
): Promise<StoredRecord | 'none' | 'openTransaction'> {
  const isolation = 'read_committed';
  const stable = (await service.offsets([topic], { isolation })).find((item) => item.partition === partition);
  const timeoutError = localError('NETWORK', `Cannot read partition ${partition} of "${topic}". Try again.`);
  if (stable === undefined) throw timeoutError;
  const range = {
    topic,
    partition,
    offset: Math.max(offset, stable.low),
    until: Math.min(until, stable.high),
  };
  const notFound = stable.high < until ? 'openTransaction' : 'none';
  if (range.offset >= range.until) return notFound;
  const finished = new AbortController();
  const result: { record?: StoredRecord | undefined; error?: KafkaError } = {};
  const reading = await service.read(
    { ranges: [range], isolation, maxPartitionBytes },
    {
      onRecords([first]) {
        result.record ??= first;
        if (first !== undefined) finished.abort();
      },
      onError(error) {
        result.error = error;
      },
    },
  );
  void reading.done.then(() => finished.abort());
  await pause(timeoutMs, finished.signal);
  const isTimedOut = !finished.signal.aborted;
  await reading.close();
  // After an error, an unreadable batch may have been skipped, so a later message is not the next one.
  if (result.error !== undefined || isTimedOut) throw result.error ?? timeoutError;
  return result.record ?? notFound;
}

/** Removes the messages that the brokers have deleted from the Messages view. */

import { toPartitionKey } from '../../../base/kafka/topicPartition.ts';
import { inBackground } from '../../../client/connection/inBackground.ts';
import type { PartitionOffsets } from '../../../client/model.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import type { MessagesSource } from './messagesSource.ts';
import type { SearchController } from './search/searchController.ts';

/** Returns true if the list may have changed. */
export async function removeDeleted(source: MessagesSource, search: SearchController): Promise<boolean> {
  const { store, polledOffsets } = source;
  if (!source.isActive || source.reader?.phase === 'loading') return false;
  if (polledOffsets.every(({ low }) => low === 0)) return false;
  const matches = search.current?.options.list.all ?? [];
  const isFrozen = (): boolean => store.isPaused || search.current !== undefined;
  if (![...store.retained, ...matches].some(createDeletedTest(polledOffsets, isFrozen()))) return false;
  // The polled offsets can belong to an earlier topic with the same name.
  const isDeleted = createDeletedTest(await inBackground(() => source.fetchOffsets()), isFrozen());
  if (store !== source.store) return false;
  store.forget(isDeleted);
  if (matches.some(isDeleted)) search.restart();
  return true;
}

/** Only emptied partitions affect a frozen list, so that retention does not remove what the user reads. */
function createDeletedTest(
  offsets: readonly PartitionOffsets[],
  isFrozen: boolean,
): (record: StoredRecord) => boolean {
  const affected = offsets.filter(({ low, high }) => !isFrozen || low === high);
  const startOffsets = new Map(affected.map((partition) => [toPartitionKey(partition), partition.low]));
  return (record) => record.offset < (startOffsets.get(toPartitionKey(record)) ?? 0);
}

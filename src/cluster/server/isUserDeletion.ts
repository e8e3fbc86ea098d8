/** Recognizes the requests after which the saved copy of an in-memory cluster has deleted data. */
import type { ClientRequest } from '../broker/clusterObserver.ts';
import { isEddyClientId } from '../diagnosis/clientFamily.ts';

/** Applications send some of these all the time. For example, Kafka Streams purges its repartition topics. */
const routineDeletions = new Set([
  'DeleteRecords',
  'DeleteGroups',
  'OffsetDelete',
  'DeleteShareGroupOffsets',
]);

export function isUserDeletion({ api, clientId }: ClientRequest): boolean {
  if (api.name === 'DeleteTopics') return true;
  return routineDeletions.has(api.name) && isEddyClientId(clientId);
}

/** Creates cluster IDs with a fixed prefix. Any Kafka client can recognize an Eddy cluster by this prefix. */
import { randomUuid } from '../broker/randomUuid.ts';

/** The editor's port probe checks for this prefix. */
const clusterIdPrefix = 'Eddy';

/** Returns a UUID in Kafka's base64 format that starts with the prefix. */
export function newClusterId(random: () => number): string {
  return clusterIdPrefix + randomUuid(random).slice(clusterIdPrefix.length);
}

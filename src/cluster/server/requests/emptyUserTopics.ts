/** Removes the messages of all topics, except those with the state of the registry or of Kafka Connect. */

import { schemasTopic } from '../../../formats/schema/schemasTopic.ts';
import type { Cluster } from '../../broker/cluster.ts';
import { describeKeptTopics } from '../../diagnosis/connect/describeKeptTopics.ts';
import type { ServerHost } from '../serverHost.ts';
import { findConnectTopics } from './findConnectTopics.ts';

/**
 * Logs and returns the retained topics of Kafka Connect.
 * @param run runs an action that modifies the cluster
 */
export function emptyUserTopics(
  cluster: Cluster,
  host: ServerHost,
  run: (action: () => void) => void,
): readonly string[] {
  const keptTopics = findConnectTopics(cluster);
  run(() => cluster.resetMessages([schemasTopic, ...keptTopics]));
  if (keptTopics.length > 0) host.log(describeKeptTopics(keptTopics));
  return keptTopics;
}

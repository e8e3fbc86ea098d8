/** Reads the publishers and group members of an Eddy cluster, without the numbers that change constantly. */

import { isEddyClientId } from '../../../cluster/diagnosis/clientFamily.ts';
import type { ReadableCluster } from '../../../services/clusters/live/clusterSnapshot.ts';
import type { FlowCluster } from '../../../services/flow/flowInput.ts';
import { PublisherWatcher } from './publisherWatcher.ts';

/**
 * Returns undefined, after a single request, if the cluster reports no application.
 * @throws {KafkaError}
 */
export async function readTraffic(
  service: ReadableCluster,
  watcher = new PublisherWatcher(service),
): Promise<FlowCluster | undefined> {
  await watcher.refresh();
  const publishers = watcher.publishers?.filter(({ clientId }) => !isEddyClientId(clientId)) ?? [];
  if (publishers.length === 0 && watcher.readers.length === 0) return undefined;
  const [{ topics }, groups] = await Promise.all([service.metadata(), service.describeGroups()]);
  return {
    topics: topics.map(({ name }) => ({ name, messageCount: undefined, rate: undefined })),
    groups: groups.map(({ groupId, protocolType, members }) => ({
      groupId,
      protocolType,
      members,
      processes: watcher.members.filter((member) => member.groupId === groupId),
    })),
    publishers: publishers.map((publisher) => ({ ...publisher, rate: 0 })),
    findings: [],
  };
}

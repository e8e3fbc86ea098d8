/** Reads the publishers and group members of an Eddy cluster, without the numbers that change constantly. */

import { hasElapsed } from '../../../base/time/clock.ts';
import type { GroupDetail, TopicInfo } from '../../../client/model.ts';
import { isEddyClientId } from '../../../cluster/diagnosis/clientFamily.ts';
import { fullReadIntervalMs } from '../../../services/clusters/live/changeReader.ts';
import type { ReadableCluster } from '../../../services/clusters/live/clusterSnapshot.ts';
import type { FlowCluster } from '../../../services/flow/flowInput.ts';
import { PublisherWatcher } from './publisherWatcher.ts';

interface Membership {
  readonly topics: readonly TopicInfo[];
  readonly groups: readonly GroupDetail[];
  readonly hash: string | undefined;
  readonly at: number;
  /** True if it is complete, and the previous read had the same hash. A first read can be transient. */
  readonly isReusable: boolean;
}

const memberships = new WeakMap<ReadableCluster, Membership>();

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
  const { topics, groups } = await readMembership(service, watcher.membershipHash);
  return {
    topics: topics.map(({ name }) => ({ name, messageCount: undefined, rate: undefined })),
    groups: groups.map(({ groupId, protocolType, members }) => ({
      groupId,
      protocolType,
      members,
      processes: watcher.members.filter((member) => member.groupId === groupId),
    })),
    publishers: publishers.map((publisher) => ({ ...publisher, rate: 0, lastSentAt: undefined })),
    findings: [],
  };
}

async function readMembership(service: ReadableCluster, hash: string | undefined): Promise<Membership> {
  const at = Date.now();
  const known = memberships.get(service);
  const isUnchanged = hash !== undefined && known?.hash === hash;
  if (isUnchanged && known.isReusable && !hasElapsed(fullReadIntervalMs, known.at, at)) return known;
  // The second call reuses the metadata.
  const { topics } = await service.metadata();
  const groups = await service.describeGroups({ omitsLag: true });
  const isComplete = !service.isGroupListPartial && groups.every(({ failure }) => !failure?.retriable);
  const membership = { topics, groups, hash, at, isReusable: isUnchanged && isComplete };
  memberships.set(service, membership);
  return membership;
}
